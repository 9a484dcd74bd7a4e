import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

export function folderWith(...names) {
  const folder = temporaryFolder();
  for (const name of names) writeFileSync(join(folder, name), `old ${name}`);
  const path = (name) => join(folder, name);
  return { path, read: (name) => readFileSync(path(name), 'utf8'), list: () => readdirSync(folder).sort() };
}
