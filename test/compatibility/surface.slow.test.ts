/** `fixtures/surface.txt` lists what the releases have offered. `UPDATE_GOLDEN=1` adds to it, and never removes. */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { groupBy } from '../../src/util/sorted.ts';
import { currentSurface } from './surface.ts';

const FILE = new URL('fixtures/surface.txt', import.meta.url);

test('every flag, key, name and exit status of a release is still offered', async () => {
  const released = [...readFileSync(FILE, 'utf8').matchAll(/^(.+?): (.*)$/gm)].flatMap(([, group, names]) =>
    names.split(' ').map((name) => `${group}: ${name}`),
  );
  const current = await currentSurface();
  const offered = new Set(current.map((pair) => pair.join(': ')));
  expect(released).toContain('flags of test: --baseline');
  expect(released.filter((item) => !offered.has(item))).toEqual([]);
  if (process.env.UPDATE_GOLDEN !== '1') return;
  const lines = [...groupBy(current, ([group]) => group)].map(
    ([group, pairs]) => `${group}: ${[...new Set(pairs.map(([, name]) => name))].sort().join(' ')}\n`,
  );
  writeFileSync(FILE, lines.sort().join(''));
});
