/** Checks ported from Redis's 11-port-0.tcl. */
import { expect } from 'vitest';
import { masterField, masterFields, replyOf, type SuiteUnit } from './suiteAssertions.ts';

export const portZero: SuiteUnit = {
  name: '11-port-0',
  checks: {
    'a Sentinel with a new id replaces its old entry, so the Sentinel count is unchanged (S-HELLO-7)': (
      run,
    ) => {
      const before = masterField(run, 0, 's1', 'num-other-sentinels');
      expect(before).toBe('4');
      expect(masterField(run, 1.5, 's1', 'num-other-sentinels')).toBe(before);
      expect(masterFields(run, 20, 'num-other-sentinels')).toEqual(Array(5).fill(before));
    },

    'the restarted Sentinel has a different id': (run) =>
      expect(replyOf(run, 20, 's5', 'SENTINEL MYID')).not.toBe(replyOf(run, -1, 's5', 'SENTINEL MYID')),
  },
};
