import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { LIMITS } from '../../src/util/limits.ts';

test('docs/reference/limits.md states every limit, with the value of the table', () => {
  const rows = readFileSync('docs/reference/limits.md', 'utf8').matchAll(
    /\| ([\d,]+) (MiB )?[^|]*<!-- (\w+) --> \|/g,
  );
  const stated = [...rows].map(([, digits, mib, key]) => [
    key,
    Number(digits.replaceAll(',', '')) * (mib ? 2 ** 20 : 1),
  ]);
  expect(stated.sort()).toEqual(Object.entries(LIMITS).sort());
});
