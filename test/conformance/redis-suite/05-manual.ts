/** Checks ported from Redis's 05-manual.tcl. */
import { expect } from 'vitest';
import {
  agreedMasterAddress,
  expectAllReplicateFrom,
  expectMasterRole,
  replyOf,
  type SuiteUnit,
} from './suiteAssertions.ts';

export const manual: SuiteUnit = {
  name: '05-manual',
  checks: {
    'SENTINEL FAILOVER is accepted, and every Sentinel learns of the new master (S-FORCE-1)': (run) => {
      expect(replyOf(run, 0, 's1', 'SENTINEL FAILOVER mymaster')).toBe('OK');
      expect(agreedMasterAddress(run, 10)).not.toBe(agreedMasterAddress(run, -1));
    },

    'the new master has the master role': (run) => expect(expectMasterRole(run, 11)).not.toBe('r1'),

    'the other replicas and the old master replicate from the new master': (run) =>
      expectAllReplicateFrom(run, 40, agreedMasterAddress(run, 10)),
  },
};
