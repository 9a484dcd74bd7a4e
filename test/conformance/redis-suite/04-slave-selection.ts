/** Checks ported from Redis's 04-slave-selection.tcl. */
import { expect } from 'vitest';
import { addressKnown, allFollow, eventsIn, type Unit } from './unit.ts';

export const slaveSelection: Unit = {
  name: '04-slave-selection',
  checks: {
    'the failover is aborted if all replicas have priority 0 (S-SELECT-2)': (run) => {
      expect(eventsIn(run, '-failover-abort-no-good-slave', 0, 12)).toHaveLength(1);
      expect(addressKnown(run, 12)).toBe(addressKnown(run, -1));
    },

    'an up-to-date replica is chosen over two that are two seconds behind (S-SELECT-3)': (run) => {
      const chosen = eventsIn(run, '+selected-slave', 52, 100).at(-1)!.message;
      expect(chosen).toMatch(/^slave r[45]:/);
      allFollow(run, 100, addressKnown(run, 100), 4);
    },
  },
};
