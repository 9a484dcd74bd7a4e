/** Checks the property catalogue on random clusters under random faults. */

import { expect, test } from 'vitest';
import { phasedClusterOf } from '../../src/experiment/arbitraries/phases.ts';
import { defineCluster } from '../../src/index.ts';
import { shortClusterOf, shortRunOf } from '../support/shortRuns.ts';
import { countWitnesses } from './countWitnesses.ts';

/** Properties that are exercised by dedicated runs, or on the example deployment. */
const EXERCISED_ELSEWHERE = [
  'convergence',
  'full-disk-takes-no-writes',
  'shutdown-waits',
  'output-buffer-within-limit',
];

test('1 to 3 masters, 0 to 6 replicas, 1 to 9 sentinels: the properties hold under random faults', () => {
  const counts = countWitnesses(shortClusterOf(), 450);
  for (const [name, count] of counts) {
    if (!EXERCISED_ELSEWHERE.includes(name)) expect(count, `witnesses of ${name}`).toBeGreaterThanOrEqual(2);
  }
});

test('1 or 2 masters, 0 to 3 replicas: after faults, repair and a quiet period, the properties hold, including convergence (S-HELLO-10, S-ROLE-5)', () => {
  const runs = phasedClusterOf({
    masters: { min: 1, max: 2 },
    replicas: { min: 0, max: 3 },
    sentinels: { min: 1, max: 5 },
  });
  expect(countWitnesses(runs, 200).get('convergence')).toBeGreaterThan(80);
});

test.each(['redis:6.2', 'redis:7.0', 'redis:8.2'])('the properties hold under a load on %s', (server) => {
  const settings = { 'client-output-buffer-limit': 'replica 32mb 8mb 5' };
  const runs = shortRunOf(defineCluster({ data: '50mb', load: '4mb/s', server, settings }));
  expect(countWitnesses(runs, 25).get('output-buffer-within-limit')).toBeGreaterThan(0);
});
