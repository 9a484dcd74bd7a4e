/** Compares the failover times that a study simulates for a master crash with recordings of real clusters. */
import { describe, expect, test } from 'vitest';
import { sampleRun } from '../../src/commands/explore/jobs/runJob.ts';
import { PERMANENT_CRASH } from '../../src/commands/explore/yearly/faultCases.ts';
import { maxMasterSetting } from '../../src/domain/deployment/deployment.ts';
import { failoverTimeMs, promotionsOf } from '../../src/domain/metrics/runMetrics.ts';
import { failoversOf } from '../../src/domain/runResult/failovers.ts';
import { measureFault } from '../../src/experiment/runner/measureFault.ts';
import { exampleStudy } from '../commands/explore/exampleStudy.ts';
import { RECORDED_CLUSTERS, readRecordings, SEEDS, scenarioOf } from './recordings.ts';
import { formatUncoveredRow, formatUncoveredTime, listedRows } from './uncovered.ts';

/**
 * Returns the recorded failover times for 1 master, 2 replicas, 3 Sentinels and down-after 5 s, where the
 * master's crash is the only action before the promotion.
 */
function recordedFailovers(): { name: string; ms: number }[] {
  return RECORDED_CLUSTERS.flatMap((name) => {
    const { deployment } = scenarioOf(name);
    const { redis, sentinels } = deployment;
    if (redis.length !== 3 || sentinels.length !== 3 || maxMasterSetting(deployment, 'downAfterMs') !== 5000)
      return [];
    const names = sentinels.map((sentinel) => sentinel.name);
    return readRecordings(name).flatMap(({ events, actions }) => {
      const [first] = promotionsOf({ failovers: failoversOf(events, names) });
      if (first === undefined) return [];
      const before = actions.filter(({ t }) => t <= first.promotedAt!);
      const [crash] = before;
      const isCrash = crash?.do === 'kill' && crash.args[0] === 'r1' && crash.args[1] !== 'SIGTERM';
      return before.length === 1 && isCrash
        ? [{ name, ms: failoverTimeMs(first, { actions, events: [] }) }]
        : [];
    });
  });
}

function simulatedFailoversMs(): number[] {
  const [variant] = exampleStudy(['down-after-milliseconds=5000']).variants;
  const { scenario } = variant!;
  return Array.from({ length: SEEDS }, (_, run) => {
    const { injections, seed } = sampleRun(scenario, PERMANENT_CRASH, 1, run);
    return measureFault(scenario, injections, seed).failover!;
  });
}

describe('a master crash with 2 replicas, 3 Sentinels and down-after 5 s', () => {
  test('docs/contributing/conformance.md lists exactly the recorded failover times outside the range of a study', () => {
    const recorded = recordedFailovers();
    const simulated = simulatedFailoversMs();
    expect(recorded.length).toBeGreaterThan(20);
    const uncovered = recorded
      .filter(({ ms }) => !(ms >= Math.min(...simulated) && ms <= Math.max(...simulated)))
      .map(({ name, ms }) => formatUncoveredRow(name, 'study failover time', formatUncoveredTime(ms)));
    expect(uncovered.sort()).toEqual(listedRows('study failover time'));
  });
});
