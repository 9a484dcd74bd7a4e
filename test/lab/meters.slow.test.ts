import { expect, test } from 'vitest';
import { recordTrace } from '../../src/explain/trace/recordTrace.ts';
import { replicaTalliesAt, talliesAt } from '../../src/lab/tallies.ts';
import { timersAt } from '../../src/lab/timers.ts';
import { prepare } from '../../src/load/prepare.ts';

const MAX_TICK_MS = 100;

const traceOf = (name: string) => recordTrace(prepare(`examples/surprises/${name}.yaml`), 1);

test('each timer reaches its setting within a tick of the event that it causes', () => {
  const trace = traceOf('quorum-1');
  for (const [setting, name, after] of [
    ['down-after', '+sdown', 0],
    ['election timeout', '-failover-abort-not-elected', 0],
    ['2 × failover-timeout =', '+try-failover', 10_000],
  ] as const) {
    const { t } = trace.document.events.find((each) => each.event === name && each.t > after);
    const [timer] = timersAt(trace, t - MAX_TICK_MS);
    expect(timer.setting).toBe(setting);
    expect(Math.abs(timer.elapsedMs - timer.limitMs)).toBeLessThanOrEqual(MAX_TICK_MS);
  }
});

test('a partitioned master shows its good replicas, and a healthy cluster shows no meter', () => {
  const trace = traceOf('isolated-master-keeps-writing');
  expect(replicaTalliesAt(trace, 9000)).toMatchObject([{ label: 'Good replicas of r1', count: 2 }]);
  expect(timersAt(trace, 9000)).toMatchObject([{ setting: 'min-replicas-max-lag', limitMs: 10_000 }]);
  expect(replicaTalliesAt(trace, 12_000)).toMatchObject([{ count: 0, thresholds: [{ count: 1 }] }]);
  for (const t of [-500, 60_000])
    expect([replicaTalliesAt, talliesAt, timersAt].map((at) => at(trace, t))).toEqual([[], [], []]);
});

test('while replicas switch to the new master, they are counted against parallel-syncs', () => {
  const trace = recordTrace(prepare('examples/lessons/parallel-syncs.yaml'), 1);
  const { t } = trace.document.events.find(({ event }) => event === '+slave-reconf-sent');
  expect(talliesAt(trace, t + 1)).toMatchObject([
    { count: 1, known: 3, thresholds: [{ name: 'parallel-syncs', count: 1 }] },
  ]);
});
