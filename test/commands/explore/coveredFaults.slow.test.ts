/** Which faults and which targets the verdict of a study covers. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { studyOf } from '../../../src/commands/explore/defineStudy.ts';
import { parseOutput, runCli } from '../../support/cli.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const cwd = temporaryFolder();

const topology = (downAfterMs) => `
topology:
  redis: { r1: [appendonly yes], r2: [appendonly yes, replicaof r1 6379] }
  sentinels:
    s1: &s [sentinel resolve-hostnames yes, sentinel monitor m r1 6379 2, sentinel down-after-milliseconds m ${downAfterMs}]
    s2: *s
    s3: *s`;
const scenario = (entry) =>
  `{ deployment: 'example:basic', clients: [{ name: app, write: 100ms }], timeline: [{ at: 0s, ${entry} }] }`;
for (const [name, text] of Object.entries({
  gentle: scenario('shutdown: redis-2, for: 20s'),
  rough: scenario('crash: redis-1, for: 20s'),
  third: scenario('crash: redis-3, for: 20s'),
  fatal: scenario('crash: [redis-1, sentinel-1, sentinel-2], for: 60s'),
  fast: topology(2000),
  slow: topology(9000),
  rates:
    '{ crash: 0, down: 0, pause: 0, link-down: 0, partition: 0, zone: 0, loss: 0, upgrade: 0, disk: 0, all: 0, shutdown: 2, failover: 1 }',
}))
  writeFileSync(join(cwd, `${name}.yaml`), text);

const report = (...args) => runCli(['explore', ...args, '--workers', '1'], { cwd });
const explore = async (...args) => parseOutput(await report(...args, '--json'));
/** JSON would add a year to the timelines. */
async function verdictOfTimelines(...args) {
  const { status, out } = await report(...args);
  return [status, out.split(' ')[0]];
}
const overYear = (...args) =>
  explore(...args, '--faults', 'rates.yaml', '--change', 'data=1mb', '--runs', '1');

test('scenarios run their own timelines, the worse one leads, and the JSON keeps its year', {
  tags: 'long',
}, async () => {
  const { schema, verdict, sentences, variants, timelines } = await explore(
    'gentle.yaml',
    'rough.yaml',
    '--runs',
    '2',
    '--change',
    'data=1mb',
  );
  expect(schema).toBe('sentinelsim/study/1');
  expect(variants[0].year.withoutWrites.value).toBeGreaterThan(0);
  expect(variants.map(({ figures }) => figures[0].value > 0)).toEqual([false, true]);
  expect(timelines.variants.map(({ runsWithFailover }) => runsWithFailover)).toEqual([0, 2]);
  expect(verdict).toBe('WARN');
  expect(sentences[0]).toMatch(
    /^“rough.yaml” is worse than “gentle.yaml” under their timelines: write downtime/,
  );
});

test('a comparison is judged by the later target', { tags: 'long' }, async () => {
  const goal = ['--require', 'downtime within 2s', '--runs', '2'];
  expect(await verdictOfTimelines('gentle.yaml', 'rough.yaml', ...goal)).toEqual([1, 'FAIL']);
  expect(await verdictOfTimelines('rough.yaml', 'gentle.yaml', ...goal)).toEqual([0, 'PASS']);
  const yearly = await overYear('fast.yaml', 'slow.yaml', '--require', 'p50 failover within 8s');
  expect(yearly).toMatchObject({ verdict: 'FAIL', status: 1 });
  expect(yearly.sentences[0]).toMatch(
    /^“slow.yaml” is worse than “fast.yaml”: it misses .* after a master crash/,
  );
});

test('a variant that test fails gives way to one that it passes', { tags: 'long' }, async () => {
  const { variants } = await overYear(
    'example:basic',
    '--change',
    'min-replicas-to-write=0',
    '--vary',
    'min-replicas-to-write=0,1',
    '--require',
    'lostWrites atMost 60',
  );
  expect(variants).toMatchObject([
    { isRecommended: false, testFailure: expect.stringContaining('is not met when') },
    { isRecommended: true },
  ]);
});

test('a threshold that holds only after a master crash is missed, with the fault that breaks it', async () => {
  const answer = await overYear('example:basic', '--vary', 'quorum=2', '--require', 'lostWrites atMost 5');
  expect(answer).toMatchObject({ verdict: 'FAIL', status: 1, recommended: null, advice: [] });
  expect(answer.variants[0].requirements[0].verdict).toBe('missed');
  expect(answer.sentences.join(' ')).toMatch(/is not met when .*(partitioned|FAILOVER)/);
});

test('studyOf plans the timeline too, or says why it cannot run', () => {
  const target = join(cwd, 'third.yaml');
  const study = studyOf(target, { vary: { quorum: [2, 3] }, require: ['inSync within 1m'] });
  expect(study.timelines.configurations.map(({ name }) => name)).toEqual(['quorum 2', 'quorum 3']);
  const smaller = studyOf(target, { vary: { replicas: [1] } });
  expect(smaller.timelines).toBeUndefined();
  expect(smaller.timelineError).toMatch(/timeline is not run: .*redis-3/);
});

test('without a threshold, a timeline that fails a check is a WARN', async () => {
  const { out, status } = await report('fatal.yaml', '--vary', 'quorum=2', '--runs', '1');
  expect(out).toMatch(/^WARN +None of.*^Accept +--set allow=worse-variant/ms);
  expect(status).toBe(1);
});
