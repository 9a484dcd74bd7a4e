/**
 * Tests the settings that `explore` finds with five new seeds, and sweeps down-after for the goals that it cannot meet.
 * Arguments select goals by their number.
 */
import { printRow, SEED_COUNT, timed } from './goals/commandLine.ts';

/** The target with its options, then the thresholds. No target needs a repair, which the printed command would lack. */
const GOALS = [
  ['example:basic', 'downtime within 25s', 'no failover when pause @master for 8s'],
  ['example:basic', 'downtime within 16s'],
  ['example:basic', 'failover within 5s', 'no failover when pause @master for 1s'],
  ['example:basic', 'lostWrites atMost 36'],
  ['example:basic', 'downtime within 5s when crash @master'],
  ['example:basic --change min-replicas-to-write=0', 'lostWrites atMost 80 when partition @master for 60s'],
  ['example:basic --change down-after-milliseconds=30s --change appendonly=no', 'downtime within 30s'],
  ['example:basic --client ioredis', 'downtime within 25s'],
  ['example:basic --change load=1mb/s', 'no full resync when partition redis-2 for 90s'],
  ['test/conformance/docker/projects/redis-ha-fixed', 'lostWrites atMost 36', 'downtime within 16s'],
  ['example:basic', 'downtime within 8s', 'no failover when pause @master for 10s'],
  ['example:basic', 'failover within 300ms'],
  ['example:basic', 'failover within 4s when crash @master', 'no failover when pause @master for 6s'],
] as const;
const SEEDS = Array.from({ length: SEED_COUNT }, (_, index) => 50_000 + 1000 * index);

const selected = process.argv.slice(2).map(Number);
for (const [index, [target, ...thresholds]] of GOALS.entries()) {
  if (selected.length > 0 && !selected.includes(index + 1)) continue;
  const require = thresholds.flatMap((text) => ['--require', text]);
  const goal = await timed(['explore', ...target.split(' '), ...require, '--fail-on', 'error']);
  const [headline] = goal.out.split('\n');
  if (goal.status !== 0) {
    const sweep = await timed([
      'explore',
      target,
      ...require,
      '--vary',
      'down-after-milliseconds=500ms..60s',
    ]);
    printRow(index + 1, headline, `${Math.round(goal.cpuMs)} ms`, `sweep: ${sweep.out.split('\n')[0]}`);
    continue;
  }
  const next = /^Next +sentinelsim (.*)/m.exec(goal.out)![1]!;
  const words = [...next.matchAll(/'([^']*)'|\S+/g)].map(([word, quoted]) => quoted ?? word);
  const tests = [];
  for (const seed of SEEDS) tests.push(await timed([...words, '--seed', String(seed), '--fail-on', 'error']));
  const testMs = tests.reduce((sum, { cpuMs }) => sum + cpuMs, 0) / tests.length;
  const passed = tests.filter(({ status }) => status === 0).length;
  printRow(
    index + 1,
    headline,
    `${passed} of ${tests.length} pass`,
    `${Math.round(goal.cpuMs)} ms`,
    `${(goal.cpuMs / testMs).toFixed(1)} tests`,
  );
}
