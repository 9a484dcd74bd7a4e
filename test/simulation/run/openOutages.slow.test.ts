import { join } from 'node:path';
import { expect, test } from 'vitest';
import { compareMeasured } from '../../../src/domain/verdict/propertyVerdict.ts';
import { writeFiles } from '../../support/inputFiles.ts';
import { runWithoutFix } from '../../support/stages.ts';

async function call(command, scenario, ...flags) {
  const cwd = writeFiles({ 's.yaml': JSON.stringify({ deployment: 'example:basic', ...scenario }) });
  const { status, out } = await runWithoutFix([command, join(cwd, 's.yaml'), ...flags], { cwd });
  return { status, text: out.replace(/\s+/g, ' ') };
}

const clients = [{ name: 'app', write: '100ms' }];
const endless = { clients, timeline: [{ at: '0s', kill: ['@master', '@sentinels'] }], duration: '8s' };
const limit = [{ downtime: { atMost: '45s' } }];

test('an outage that has not ended meets no upper limit, but can meet a lower one', async () => {
  expect(await call('run', { ...endless, expect: limit })).toEqual({
    status: 1,
    text: expect.stringMatching(/downtime is over 8\.\d s/),
  });
  expect((await call('run', { ...endless, expect: [{ downtime: { atLeast: '5s' } }] })).status).toBe(0);
});

test('nor does it meet a percentile, and summaries mark it', async () => {
  expect(await call('test', endless, '--runs', '2', '--require', 'p50 downtime within 45s')).toEqual({
    status: 1,
    text: expect.stringContaining('p50 is over 8.'),
  });
  expect((await call('run', endless, '--runs', '2')).text).toMatch(
    /had not resumed at the end of 2 runs.*Write downtime over 8/,
  );
});

test('the wait between two writes of a slow client is no open outage', async () => {
  expect(
    (await call('run', { clients: [{ name: 'app', write: '7s' }], duration: '20s', expect: limit })).status,
  ).toBe(0);
});

test.each([
  [0, true],
  [1, false],
])('with min-replicas-to-write %i, lost writes grow with a partition: %s', async (count, grows) => {
  const scenario = {
    clients: [{ ...clients[0], at: 'redis-1' }],
    timeline: [{ at: '0s', isolate: 'redis-1', for: '40s' }],
    duration: '80s',
  };
  const { status, text } = await call('run', scenario, '--change', `min-replicas-to-write=${count}`);
  expect([status, text.includes('Lost writes grow with the length of the partition')]).toEqual([0, grows]);
});

test('open outages rank after longer ones that ended', () => {
  const runs = [{ value: 2, isOpen: true }, { value: 1, isOpen: true }, { value: 9 }] as const;
  expect(runs.toSorted(compareMeasured).map(({ value }) => value)).toEqual([9, 1, 2]);
});
