/** Checks the property catalogue on the example deployment under random faults. */

import { expect, test } from 'vitest';
import { prepare } from '../../src/input/load/prepare.ts';
import { shortRunOf } from '../support/shortRuns.ts';
import { countWitnesses } from './countWitnesses.ts';

const { deployment } = prepare('examples/redis-ha').scenario;
/** Not exercised here: one needs a long quiet period and writable config files, the other a load. */
const NOT_EXERCISED = ['convergence', 'output-buffer-within-limit'];
const MIN_WITNESSES = 3;
const RARELY_EXERCISED: ReadonlySet<string> = new Set([
  // Needs the master's disk to stay full for a long time.
  'full-disk-takes-no-writes',
  // After a failover, a containerized Sentinel cannot restart while the old master's hostname does not
  // resolve.
  'restart-remembers',
]);

test('1 master, 2 replicas, 3 sentinels: the properties hold under random faults, and the runs exercise them', () => {
  const counts = countWitnesses(shortRunOf(deployment, { durationMs: 34_000 }), 1200);
  for (const [name, count] of counts) {
    if (!NOT_EXERCISED.includes(name))
      expect(count, `witnesses of ${name}`).toBeGreaterThanOrEqual(
        RARELY_EXERCISED.has(name) ? 1 : MIN_WITNESSES,
      );
  }
});
