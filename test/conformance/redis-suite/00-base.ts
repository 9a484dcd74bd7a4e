/** Checks ported from Redis's 00-base.tcl. */
import { expect } from 'vitest';
import {
  agreedMasterAddress,
  eventsIn,
  expectAllReplicateFrom,
  expectAllReply,
  expectMasterRole,
  masterFields,
  type SuiteUnit,
} from './suiteAssertions.ts';

export const base: SuiteUnit = {
  name: '00-base',
  checks: {
    'the Sentinels have discovered each other and the replicas (init-tests.tcl)': (run) => {
      expect(masterFields(run, -1, 'num-other-sentinels')).toEqual(Array(5).fill('4'));
      expect(masterFields(run, -1, 'num-slaves')).toEqual(Array(5).fill('4'));
    },

    'a Sentinel has 15 commands (S-CMD-1)': (run) => expectAllReply(run, -1, 'COMMAND COUNT', 15),

    'after the master dies, every Sentinel reports a new master': (run) =>
      expect(agreedMasterAddress(run, 50)).not.toBe(agreedMasterAddress(run, -1)),

    'the new master has the master role': (run) => expect(expectMasterRole(run, 75)).not.toBe('r1'),

    'the other replicas and the restarted old master replicate from the new master': (run) =>
      expectAllReplicateFrom(run, 75, agreedMasterAddress(run, 50)),

    'a quorum above the number of Sentinels prevents ODOWN and failover (S-ODOWN-1)': (run) => {
      expect(eventsIn(run, '+sdown', 80, 105).length).toBeGreaterThanOrEqual(5);
      expect(eventsIn(run, '+odown', 76, 110)).toEqual([]);
      expect(eventsIn(run, '+try-failover', 76, 110)).toEqual([]);
      expect(agreedMasterAddress(run, 105)).toBe(agreedMasterAddress(run, 50));
    },

    'no failover happens with two of five Sentinels alive (S-ELECT-2)': (run) => {
      expect(eventsIn(run, '+sdown', 115, 145).length).toBeGreaterThanOrEqual(2);
      expect(eventsIn(run, '+elected-leader', 110, 155)).toEqual([]);
      expect(agreedMasterAddress(run, 145)).toBe(agreedMasterAddress(run, 50));
    },

    'restarted Sentinels monitor the master again': (run) => {
      for (const age of masterFields(run, 175, 'info-refresh')) expect(Number(age)).toBeLessThan(100_000);
    },

    'a failover succeeds with a quorum of all five Sentinels': (run) => {
      expect(agreedMasterAddress(run, 260)).not.toBe(agreedMasterAddress(run, 145));
      expect(eventsIn(run, '+odown', 180, 260)[0]!.message).toContain('#quorum 5/5');
    },

    'the master promoted in the last failover has the master role': (run) => {
      expectMasterRole(run, 265);
    },
  },
};
