/** Checks ported from Redis's 02-slaves-reconf.tcl. */
import { expect } from 'vitest';
import {
  agreedMasterAddress,
  expectAllReplicateFrom,
  masterFields,
  replyOf,
  type SuiteUnit,
} from './suiteAssertions.ts';

export const slavesReconf: SuiteUnit = {
  name: '02-slaves-reconf',
  checks: {
    'initially the replicas replicate from the master': (run) => expectAllReplicateFrom(run, -1, 'r1'),

    'after a failover, the replicas and the old master replicate from the new master': (run) => {
      expect(agreedMasterAddress(run, 35)).not.toBe(agreedMasterAddress(run, -1));
      expectAllReplicateFrom(run, 50, agreedMasterAddress(run, 35));
    },

    'a failover with one dead replica reconfigures the others': (run) => {
      expect(replyOf(run, 100, 'r1', 'INFO replication')).toBeNull();
      expect(agreedMasterAddress(run, 85)).not.toBe(agreedMasterAddress(run, 35));
      expectAllReplicateFrom(run, 100, agreedMasterAddress(run, 85), 4);
    },

    'the failover ends and clears failover-state although a replica is dead (S-RECONF-6)': (run) =>
      expect(masterFields(run, 100, 'failover-state')).toEqual(Array(5).fill(undefined)),

    'a replica that was dead during the failover is reconfigured once it is back (S-ROLE-6)': (run) =>
      expectAllReplicateFrom(run, 130, agreedMasterAddress(run, 85)),

    'a replica that was partitioned during the failover is reconfigured once it is back (S-ROLE-6)': (
      run,
    ) => {
      expect(agreedMasterAddress(run, 170)).not.toBe(agreedMasterAddress(run, 85));
      expectAllReplicateFrom(run, 230, agreedMasterAddress(run, 170));
    },
  },
};
