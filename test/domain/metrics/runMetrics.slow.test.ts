/** Tests run metrics on 1 master, 2 replicas and 3 Sentinels with down-after 5 s. */
import { expect, test } from 'vitest';
import { runMetricsOf } from '../../../src/domain/metrics/runMetrics.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { simulateTimeline } from '../../support/simulateTimeline.ts';

test('a restarted old master causes split brain until it is demoted', () => {
  const run = simulateTimeline({
    timeline: [
      { at: '0s', kill: 'r1' },
      { at: '30s', start: 'r1' },
    ],
    durationS: 50,
  });
  const [ready, demoted] = ['ready', 'role-changed'].map(
    (name) => run.events.find(({ node, event }) => node === 'r1' && event === name)!.t,
  );
  const { twoMasters, needless, failovers, downtime, lost, ...figures } = runMetricsOf(run);
  expect(twoMasters).toBeCloseTo(demoted! - ready!, 1);
  expect(twoMasters).toBeGreaterThan(8000);
  expect({ needless, failovers, lost }).toEqual({ needless: 0, failovers: 1, lost: 0 });
  const { detect, agree, elect, promote, notice, spread } = figures;
  const phases = [detect, agree, elect, promote, notice, spread].map(Number);
  expect(phases.reduce((sum, ms) => sum + ms, 0)).toBeCloseTo(figures.switch!, 1);
  expect(downtime).toBeGreaterThan(5000);
});

test('the failover of a paused master counts as false, that of a partitioned one does not', () => {
  const run = simulateTimeline({ timeline: [{ at: '0s', pause: 'r1', for: '8s' }] });
  expect(runMetricsOf(run)).toMatchObject({ failovers: 1, needless: 1 });
  const isolated = simulateTimeline({ timeline: [{ at: '0s', isolate: 'r1', for: '8s' }] });
  expect(runMetricsOf(isolated)).toMatchObject({ failovers: 1, needless: 0 });
});

test('a planned failover does not count as false', () => {
  const run = simulateTimeline({
    timeline: [{ at: '0s', command: ['s1', 'SENTINEL', 'FAILOVER', 'mymaster'] }],
  });
  expect(runMetricsOf(run)).toMatchObject({ failovers: 1, needless: 0 });
});

test('with min-replicas-to-write 1 a restarted old master refuses writes, so there is no split brain (R-MINREP-3)', () => {
  const prepared = prepare('examples/redis-ha');
  for (const seed of [1, 38]) expect(runMetricsOf(simulate(prepared, seed).document).twoMasters).toBe(0);
});
