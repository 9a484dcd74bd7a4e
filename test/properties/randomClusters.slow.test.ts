/** Checks the whole catalogue on random runs. `.ci/run release` searches further, with a new seed. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { convergenceMs } from '../../src/domain/scenario/timeSpans.ts';
import { defineCluster } from '../../src/index.ts';
import {
  assertProperty,
  catalogue,
  clusterOf,
  evaluateRun,
  phasedClusterOf,
  runOf,
} from '../../src/properties.ts';

const properties = catalogue.filter(({ holds }) => holds);

test('random clusters exercise every property, and violate none', { tags: 'long' }, () => {
  const { exercised } = assertProperty(properties, clusterOf(), {
    numRuns: 200,
    mustReach: ['second-election', 'split-vote', 'tilt'],
  });
  expect(Math.min(exercised['writes-resume'], exercised.convergence)).toBeGreaterThan(60);
});

test('most phased runs of random clusters are judged for convergence', () => {
  const { exercised } = assertProperty('convergence', phasedClusterOf(), { numRuns: 30 });
  expect(exercised.convergence).toBeGreaterThan(15);
});

test('pods violate no property, and exercise the liveness properties', { tags: 'long' }, () => {
  const runs = fc.sample(runOf('example:kubernetes'), 12);
  const judgements = runs.flatMap(({ prepared, seed }) => evaluateRun(prepared, seed, properties).judgements);
  expect(judgements.flatMap(({ verdict }) => verdict.violation ?? [])).toEqual([]);
  const exercised = judgements.flatMap(({ property, verdict }) => (verdict.witnessed ? property.name : []));
  expect(exercised).toEqual(
    expect.arrayContaining(['writes-resume', 'convergence', 'sentinel-keeps-periods']),
  );
});

test('most runs outlast the limit of convergence with the default timers of Redis', () => {
  const cluster = defineCluster({ downAfter: '30s', failoverTimeout: '3m' });
  const limitUs = 1000 * convergenceMs(cluster.prepared.scenario.deployment);
  const runs = fc.sample(runOf(cluster, { atEvents: false }), 400);
  expect(runs.filter(({ prepared }) => prepared.scenario.durationUs > limitUs).length).toBeGreaterThan(200);
});

test('a Compose project violates no property that holds with any settings', { tags: 'long' }, () => {
  const unconditional = properties.filter(({ dependsOnSettings }) => !dependsOnSettings);
  const holds = ({ prepared, seed }) => {
    const { judgements } = evaluateRun(prepared, seed, unconditional);
    expect(judgements.flatMap(({ verdict }) => verdict.violation ?? [])).toEqual([]);
  };
  fc.assert(fc.property(runOf('examples/redis-ha'), holds), { numRuns: 60 });
});
