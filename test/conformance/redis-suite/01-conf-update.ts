/** Checks ported from Redis's 01-conf-update.tcl. */
import { expect } from 'vitest';
import { agreedMasterAddress, expectMasterRole, repliesTo, type SuiteUnit } from './suiteAssertions.ts';

const ADDRESS = 'SENTINEL GET-MASTER-ADDR-BY-NAME mymaster';

export const confUpdate: SuiteUnit = {
  name: '01-conf-update',
  checks: {
    'a failover succeeds with one of five Sentinels down': (run) => {
      expect(repliesTo(run, 50, ADDRESS)).toHaveLength(4);
      expect(agreedMasterAddress(run, 50)).not.toBe(agreedMasterAddress(run, -1));
    },

    'the Sentinel that was down learns of the new master after its restart (S-HELLO-10)': (run) =>
      expect(agreedMasterAddress(run, 60)).toBe(agreedMasterAddress(run, 50)),

    'the new master has the master role': (run) => expect(expectMasterRole(run, 60)).not.toBe('r1'),
  },
};
