import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

test('only a file named .slow needs another program, or skips a test', () => {
  const needsSlowTier = /\.(skipIf|runIf)\(|support\/(programs|installedPackage|realNodes|share)\.ts/;
  const offenders = readdirSync('test', { recursive: true })
    .filter((file) => /(?<!\.slow)\.test\.ts$/.test(file))
    .filter((file) => needsSlowTier.test(readFileSync(`test/${file}`, 'utf8')));
  expect(offenders).toEqual([]);
});
