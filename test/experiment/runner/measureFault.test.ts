import { describe, expect, test } from 'vitest';
import type { TimelineEntry } from '../../../src/domain/scenario/scenario.ts';
import { injectionsOf, victimsOf } from '../../../src/experiment/faults/injections.ts';
import { measureFault, timelineOf } from '../../../src/experiment/runner/measureFault.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { studyOf } from '../../analysis/study/asking.ts';

const { scenario } = studyOf(['down-after-milliseconds=5000']).variants[0]!;
const { deployment } = scenario;

function blows(mishap: 'isolate' | 'power-off' | 'pause' | 'crash', forMs: number) {
  const per = mishap === 'pause' || mishap === 'crash' ? 'master' : 'machine';
  return injectionsOf({ mishap }, victimsOf({ per }, 'master', deployment)[0]!, forMs, deployment);
}

describe('1 master, 2 replicas, 3 Sentinels: a fault', () => {
  test.each(['isolate', 'power-off', 'pause'] as const)(
    '%s of 10 min costs the same whether it is played in full or only until nothing changes any more',
    (mishap) => {
      const short = measureFault(scenario, blows(mishap, 600_000), 7);
      const whole = measureFault(scenario, blows(mishap, 600_000), 7, { playsAll: true });
      expect(short.withoutWrites).toBeCloseTo(whole.withoutWrites, -3);
      expect(short.needless).toBe(whole.needless);
      expect(Math.abs(short.lost - whole.lost)).toBeLessThanOrEqual(2);
      expect(short.isStuck).toBe(false);
    },
  );

  test('that outlasts no failover costs for its whole length: without Sentinels nobody takes over', () => {
    const [alone] = studyOf(['sentinels=0']).variants;
    const { withoutWrites } = measureFault(alone!.scenario, blows('power-off', 3_600_000), 7);
    expect(withoutWrites).toBeGreaterThan(3_599_000);
    expect(withoutWrites).toBeLessThan(3_620_000);
  });

  test('that a scenario file describes costs what the same fault of the list costs', () => {
    const [cluster] = victimsOf({ per: 'cluster' }, 'master', deployment);
    const crash = [
      { atUs: 0, verb: { do: 'kill', target: ['@master'] } },
      { atUs: 20_000_000, verb: { do: 'start', target: ['redis-master'] } },
    ] as const;
    const drill = (timeline: readonly TimelineEntry[]) =>
      measureFault(scenario, injectionsOf({ mishap: 'drill', timeline }, cluster!, 20_000, deployment), 7);
    const victim = victimsOf({ per: 'master' }, 'master', deployment)[0]!;
    const listed = measureFault(scenario, injectionsOf({ mishap: 'crash' }, victim, 20_000, deployment), 7);
    expect(listed.withoutWrites).toBeGreaterThan(5000);
    expect(drill(crash).withoutWrites).toBeCloseTo(listed.withoutWrites, -1);
    // What it leaves down is started at its end.
    expect(drill(crash.slice(0, 1))).toMatchObject({ isStuck: false, lost: listed.lost });
  });

  test('that is over before a failover brings back the latest dump, where there is no append-only file', () => {
    const crashed = (lines: readonly string[]) =>
      measureFault(studyOf([...lines, 'save=300 10']).variants[0]!.scenario, blows('crash', 500), 7);
    const dump = crashed(['appendonly=no']);
    expect(dump).toMatchObject({ isEmptied: false, failover: null });
    expect(dump.lost).toBeGreaterThan(50);
    expect(dump.lost).toBeLessThan(3100);
    expect(crashed(['appendonly=yes']).lost).toBeLessThan(20);
  });

  test('that takes the only replica away leaves nothing to read from', () => {
    const [pair] = studyOf(['replicas=1', 'min-replicas-to-write=0']).variants;
    const [others] = victimsOf({ per: 'machine' }, 'others', pair!.scenario.deployment);
    const away = injectionsOf({ mishap: 'isolate' }, others!, 600_000, pair!.scenario.deployment);
    const { withoutReplicas, withoutWrites } = measureFault(pair!.scenario, away, 7);
    expect(withoutReplicas).toBeGreaterThan(599_000);
    expect(withoutReplicas).toBeLessThan(630_000);
    expect(withoutWrites).toBe(0);
    expect(measureFault(scenario, blows('pause', 2000), 7).withoutReplicas).toBe(0);
  });

  test('is the same run again as a timeline', () => {
    const outcome = measureFault(scenario, blows('pause', 9000), 11);
    const timeline = timelineOf(scenario, blows('pause', 9000), 11);
    const again = simulate({ scenario: { ...scenario, ...timeline }, isDeployment: false, path: '' }, 11);
    const lost = again.document.clients[0]!.lost!.count;
    expect(lost).toBe(outcome.lost);
    expect(again.document.failovers).toHaveLength(outcome.needless);
  });
});
