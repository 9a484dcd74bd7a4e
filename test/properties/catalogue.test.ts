/** The catalogue under random faults, around a deployment. */
import { expect, test } from 'vitest';
import { runOf } from '../../src/experiment/arbitraries/clusters.ts';
import { prepare } from '../../src/input/load/prepare.ts';
import { witnesses } from './witnesses.ts';

const { deployment } = prepare('examples/redis-ha').scenario;
/** Needs a quiet time of its own, and servers that can write their files. */
const AFTERWARDS = 'convergence';
const LEAST = 3;
const RARE: ReadonlySet<string> = new Set([
  // Needs a full disk of the master, for long.
  'full-disk-takes-no-writes',
  // After a failover a Sentinel of containers does not start again while the name of the old master is gone.
  'restart-remembers',
]);

test('1 master, 2 replicas, 3 sentinels: the catalogue holds under random faults, and is put to the test', () => {
  const counts = witnesses(runOf(deployment, { durationMs: 34_000 }), 1200);
  for (const [name, count] of counts) {
    if (name !== AFTERWARDS)
      expect(count, `witnesses of ${name}`).toBeGreaterThanOrEqual(RARE.has(name) ? 1 : LEAST);
  }
});
