import { expect, test } from 'vitest';
import { rateOf } from '../../../src/analysis/search/splitVote.ts';
import { runCli } from '../../support/cli.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const cwd = temporaryFolder();
const LIMIT = ['--require', 'downtime within 30s'];
const SITES = ['--change', 'sites=3', '--change', 'site-latency=10ms'];
const testBasic = (...flags) => runCli(['test', 'example:basic', '--runs', '1', ...flags], { cwd });
const resultOf = async (...flags) => JSON.parse((await testBasic('--json', ...flags)).out);

test('a likely split vote that breaks a threshold is a WARN, and its saved run replays', async () => {
  const { verdict, knownFailures, splitVote } = await resultOf(...SITES, ...LIMIT);
  expect([verdict, knownFailures[0].code]).toEqual(['WARN', 'split-vote']);
  expect(splitVote).toMatchObject({ latencyUs: 10_000, failoverTimeoutMs: 20_000, isLowerBound: false });
  // down-after-milliseconds and twice failover-timeout, then an ordinary election.
  expect(splitVote.downtimeMs).toBeGreaterThan(45_000);
  expect(splitVote.downtimeMs).toBeLessThan(50_000);
  const { status, out } = await runCli([...splitVote.replay.split(' ').slice(1), '--json'], { cwd });
  const [[from, to]] = JSON.parse(out).clients[0].gaps;
  expect([status, to - from]).toEqual([1, splitVote.downtimeMs]);
});

test('a rare one passes, and the headline names the threshold', async () => {
  const { out } = await testBasic(...LIMIT);
  expect(out).toMatch(/^PASS .* Worst of 1 run: .*\n +A split vote .* would break "downtime within 30s/);
  expect(out).toMatch(/! Split vote +20 s +4\d\.\d s .*failover-timeout\n.* at 0.05 ms latency \(95 % CI/);
});

test('a lower failover-timeout meets the threshold', async () => {
  const result = await resultOf(...SITES, ...LIMIT, '--change', 'failover-timeout=10s');
  expect(result).toMatchObject({ verdict: 'PASS', splitVote: { breaks: [] } });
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
