import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';
import { FORMS } from '../mutations/forms.ts';
import { add, soundLayout } from '../mutations/layout.ts';

/** A Compose project that passes `test`. `replica` has further lines for redis-1, and `service` further keys. */
export function soundProject({
  replica = [],
  servers = [],
  sentinel = [],
  service = {},
  edit = (_) => {},
} = {}) {
  const layout = soundLayout();
  add(layout.servers, ...servers);
  add(layout.servers[1], ...replica);
  add(layout.sentinels[0], ...sentinel);
  const folder = FORMS.Compose(layout);
  const file = join(folder, 'compose.yaml');
  const compose = parse(readFileSync(file, 'utf8'));
  Object.assign(compose.services['redis-1'], service);
  edit(compose);
  writeFileSync(file, stringify(compose));
  return folder;
}
