/**
 * Checks ported from Redis's 07-down-conditions.tcl: when a Sentinel marks the master as down (SDOWN), and as
 * up again.
 */
import { expect } from 'vitest';
import type { RunDocument } from '../../../src/domain/runResult/runDocument.ts';
import { masterField, replyOf, type SuiteUnit } from './suiteAssertions.ts';

const flagsAt = (run: RunDocument, atS: number) => masterField(run, atS, 's5', 'flags');

function expectDownThenUp(run: RunDocument, downS: number, upS: number): void {
  expect(flagsAt(run, downS)).toContain('s_down');
  expect(flagsAt(run, upS)).toBe('master');
}

export const downConditions: SuiteUnit = {
  name: '07-down-conditions',
  checks: {
    'initially the master is up': (run) => expect(flagsAt(run, 4)).toBe('master'),

    'a paused master is marked as down (S-SDOWN-1)': (run) => expectDownThenUp(run, 9, 14),

    'a dead master is marked as down (S-SDOWN-2)': (run) => expectDownThenUp(run, 19, 24),

    'a master that reports the replica role is marked as down (S-SDOWN-5)': (run) =>
      expectDownThenUp(run, 35, 40),

    'a master that answers PING with an error after a failed snapshot is marked as down (S-PING-4)': (
      run,
    ) => {
      expect(replyOf(run, 56, 'r1', 'BGSAVE')).toBe('Background saving started');
      expectDownThenUp(run, 55, 61);
    },

    'a master is marked as down if the Sentinel renames PING to PONG (S-LINK-14, S-PING-4)': (run) =>
      expectDownThenUp(run, 67, 72),
  },
};
