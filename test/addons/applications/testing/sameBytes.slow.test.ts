import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';

const RUNS = ['ioredis5:1', 'ioredis5:2', 'ioredis:1', 'ioredis:2', 'redis:1', 'redis:2'];

/** The process must also end by itself, although the runs leave their clients open. */
async function hashesInNewProcess(mode, runs) {
  const { stdout } = await promisify(execFile)(process.execPath, [
    'test/addons/applications/testing/wireHashes.cjs',
    mode,
    ...runs,
  ]);
  return JSON.parse(stdout);
}

test('the same seed gives the same bytes in another process, in another order and side by side', async () => {
  const [first, reversed] = await Promise.all([
    hashesInNewProcess('in-turn', RUNS),
    hashesInNewProcess('side-by-side', RUNS.toReversed()),
  ]);
  expect(reversed).toEqual(first);
  expect(new Set(Object.values(first)).size).toBe(RUNS.length);
});
