import { expect, test } from 'vitest';
import { runCli } from '../../support/cli.ts';

test.each([
  [
    'failover-timeout=10s,60s',
    /played no part .* After a split vote .* 20 s if set to 10000, and 2 min if set to 60000/,
  ],
  [
    'down-after-milliseconds=9s',
    /differs most while the Sentinels wait for a reply .* 9\.\d s with .* 5\.\d s with the current/,
  ],
])('a comparison of %s says what moved', async (values, sentence) => {
  const { out } = await runCli([
    'explore',
    'example:basic',
    '--vary',
    values,
    '--fault',
    'crash @master',
    '--runs',
    '1',
    '--workers',
    '1',
    '--json',
  ]);
  expect(JSON.parse(out).sentences.at(-1)).toMatch(sentence);
});
