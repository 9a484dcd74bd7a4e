/** Checks ported from Redis's 04-slave-selection.tcl. */
import { expect } from 'vitest';
import { agreedMasterAddress, eventsIn, expectAllReplicateFrom, type SuiteUnit } from './suiteAssertions.ts';

export const slaveSelection: SuiteUnit = {
  name: '04-slave-selection',
  checks: {
    'the failover is aborted if all replicas have priority 0 (S-SELECT-2)': (run) => {
      expect(eventsIn(run, '-failover-abort-no-good-slave', 0, 12)).toHaveLength(1);
      expect(agreedMasterAddress(run, 12)).toBe(agreedMasterAddress(run, -1));
    },

    'an up-to-date replica is chosen over two that are two seconds behind (S-SELECT-3)': (run) => {
      const chosen = eventsIn(run, '+selected-slave', 52, 100).at(-1)!.message;
      expect(chosen).toMatch(/^slave r[45]:/);
      expectAllReplicateFrom(run, 100, agreedMasterAddress(run, 100), 4);
    },
  },
};
