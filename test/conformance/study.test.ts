/** What a study plays when the master dies, against recordings of real clusters that lost theirs. */
import { describe, expect, test } from 'vitest';
import { DEATH } from '../../src/analysis/study/trials.ts';
import { drawn } from '../../src/analysis/study/work.ts';
import { greatest } from '../../src/domain/deployment/deployment.ts';
import { failoversOf } from '../../src/domain/document/failovers.ts';
import { failoverTimeMs, promotionsOf } from '../../src/domain/metrics/figures.ts';
import { measureFault } from '../../src/experiment/runner/measureFault.ts';
import { studyOf } from '../analysis/study/asking.ts';
import { RECORDED_CLUSTERS, readRecordings, scenarioOf } from './recordings.ts';

const RUNS = 400;

/** 1 master, 2 replicas, 3 Sentinels, down-after 5 s, and nothing but the master's crash before another is promoted. */
function recordedFailoversMs(): number[] {
  return RECORDED_CLUSTERS.flatMap((name) => {
    const { deployment } = scenarioOf(name);
    const { redis, sentinels } = deployment;
    if (redis.length !== 3 || sentinels.length !== 3 || greatest(deployment, 'downAfterMs') !== 5000)
      return [];
    const names = sentinels.map((sentinel) => sentinel.name);
    return readRecordings(name).flatMap(({ events, actions }) => {
      const [first] = promotionsOf({ failovers: failoversOf(events, names) });
      if (first === undefined) return [];
      const before = actions.filter(({ t }) => t <= first.promotedAt!);
      const [crash] = before;
      const isCrash = crash?.do === 'kill' && crash.args[0] === 'r1' && crash.args[1] !== 'SIGTERM';
      return before.length === 1 && isCrash ? [failoverTimeMs(first, { actions })] : [];
    });
  });
}

function playedFailoversMs(): number[] {
  const [variant] = studyOf(['down-after-milliseconds=5000']).variants;
  const { scenario } = variant!;
  return Array.from({ length: RUNS }, (_, run) => {
    const { blows, seed } = drawn(scenario, DEATH, 1, run);
    return measureFault(scenario, blows, seed).failover!;
  });
}

describe('1 master, 2 replicas, 3 Sentinels, down-after 5 s: the master crashes', () => {
  test('every recorded failover took as long as some of those that a study plays', () => {
    const recorded = recordedFailoversMs().sort((a, b) => a - b);
    const played = playedFailoversMs().sort((a, b) => a - b);
    expect(recorded.length).toBeGreaterThan(20);
    expect(recorded[0]).toBeGreaterThanOrEqual(played[0]!);
    expect(recorded.at(-1)).toBeLessThanOrEqual(played.at(-1)!);
  });
});
