import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { rateOf } from '../../../src/verdict/search/splitVote.ts';
import { runCli } from '../../support/cli.ts';
import { runInFormats, runWithoutFix } from '../../support/stages.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const cwd = temporaryFolder();
const LIMIT = ['--require', 'downtime within 30s'];
const SITES = ['--change', 'sites=3', '--change', 'site-latency=10ms'];
const TEST = ['test', 'example:basic', '--runs', '1'];
const resultOf = async (...flags) => JSON.parse((await runWithoutFix([...TEST, '--json', ...flags])).out);

test('a likely split vote that breaks a threshold is a WARN, and its saved run replays', async () => {
  const tested = await runCli([...TEST, '--json', ...SITES, ...LIMIT], { cwd });
  const { verdict, knownFailures, splitVote } = JSON.parse(tested.out);
  expect([verdict, knownFailures[0].code]).toEqual(['WARN', 'split-vote']);
  expect(splitVote).toMatchObject({ latencyUs: 10_000, failoverTimeoutMs: 20_000, isLowerBound: false });
  // down-after-milliseconds and twice failover-timeout, then an ordinary election.
  expect(splitVote.downtimeMs).toBeGreaterThan(45_000);
  expect(splitVote.downtimeMs).toBeLessThan(50_000);
  const { status, out } = await runCli([...splitVote.replay.split(' ').slice(1), '--json'], { cwd });
  const [[from, to]] = JSON.parse(out).clients[0].gaps;
  expect([status, to - from]).toEqual([1, splitVote.downtimeMs]);
});

test('a rare one passes, and only the row of the election names it', async () => {
  const [{ out }, verbose] = await runInFormats([...TEST, ...LIMIT], [[], ['--verbose']], { cwd });
  expect(out).toMatch(/^PASS [^\n]*\n\n.*a split vote would stop writes for 4\d[^\n]*, over your threshold/s);
  expect(verbose.out).toMatch(
    /! Split vote +20 s +4\d\.\d s .*failover-timeout\n.* at 0.05 ms latency \(95 % CI/,
  );
});

test('a lower failover-timeout meets the threshold', async () => {
  const result = await resultOf(...SITES, ...LIMIT, '--change', 'failover-timeout=10s');
  expect(result).toMatchObject({ verdict: 'PASS', splitVote: { breaks: [] } });
});

test('with two masters, it is that of the master whose client has a threshold', async () => {
  const monitor = (name, timeoutMs) => [
    `sentinel monitor ${name} ${name}1 6379 2`,
    `sentinel down-after-milliseconds ${name} 1000`,
    `sentinel failover-timeout ${name} ${timeoutMs}`,
  ];
  const sentinel = ['sentinel resolve-hostnames yes', ...monitor('a', 30_000), ...monitor('b', 20_000)];
  const redis = { a1: [], a2: ['replicaof a1 6379'], b1: [], b2: ['replicaof b1 6379'] };
  const topology = { redis, sentinels: { s1: sentinel, s2: sentinel, s3: sentinel } };
  const clients = [{ name: 'shop', master: 'b', write: '100ms' }];
  writeFileSync(join(cwd, 'two.yaml'), JSON.stringify({ topology, clients }));
  const limit = 'downtime within 30s of shop';
  const { out } = await runWithoutFix(['test', 'two.yaml', '--runs', '1', '--json', '--require', limit], {
    cwd,
  });
  expect(JSON.parse(out).splitVote).toMatchObject({ master: 'b', breaks: [limit] });
});

test('one Sentinel cannot split a vote', async () => {
  expect(await resultOf('--change', 'sentinels=1', '--change', 'quorum=1')).not.toHaveProperty('splitVote');
});

test("the interval is Wilson's, and wider if the split votes come from few start-ups", () => {
  const intervalOf = (counts) => rateOf(counts.map((splitVotes) => ({ splitVotes, elections: 20 }))).interval;
  expect(intervalOf([2, 2, 2, 2, 2])).toEqual([expect.closeTo(0.0552, 4), expect.closeTo(0.1744, 4)]);
  expect(intervalOf([0, 0, 0, 0, 0])).toEqual([0, expect.closeTo(0.037, 4)]);
  expect(intervalOf([10, 0, 0, 0, 0])[1]).toBeGreaterThan(0.4);
});
