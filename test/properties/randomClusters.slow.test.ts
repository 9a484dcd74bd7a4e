/** Checks the whole catalogue on random runs. `.ci/run release` searches further, with a new seed. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  assertProperty,
  catalogue,
  clusterOf,
  evaluateRun,
  phasedClusterOf,
  runOf,
} from '../../properties/index.ts';
import { propertiesNamed } from './propertiesNamed.ts';

const properties = catalogue.filter(({ holds }) => holds);

test('random clusters exercise every property, and violate none', () => {
  const { exercised } = assertProperty(properties, clusterOf(), {
    numRuns: 300,
    mustReach: ['second-election', 'split-vote', 'tilt'],
  });
  expect(Math.min(exercised['writes-resume'], exercised.convergence)).toBeGreaterThan(90);
});

test('most phased runs of random clusters are judged for convergence', () => {
  const { exercised } = assertProperty(propertiesNamed('convergence'), phasedClusterOf(), { numRuns: 30 });
  expect(exercised.convergence).toBeGreaterThan(15);
});

test('the liveness properties are exercised on pods', () => {
  const liveness = propertiesNamed('writes-resume', 'convergence');
  const { exercised } = assertProperty(liveness, runOf('example:kubernetes'), { numRuns: 8 });
  expect(Object.keys(exercised)).toHaveLength(2);
});

test('a Compose project violates no property that holds with any settings', () => {
  const unconditional = properties.filter(({ dependsOnSettings }) => !dependsOnSettings);
  const holds = ({ prepared, seed }) => {
    const { judgements } = evaluateRun(prepared, seed, unconditional);
    expect(judgements.flatMap(({ verdict }) => verdict.violation ?? [])).toEqual([]);
  };
  fc.assert(fc.property(runOf('examples/redis-ha'), holds), { numRuns: 60 });
});
