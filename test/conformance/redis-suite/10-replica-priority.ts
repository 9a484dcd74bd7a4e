/** Checks ported from Redis's 10-replica-priority.tcl. */
import { expect } from 'vitest';
import type { RespJson, RunDocument } from '../../../src/domain/runResult/runDocument.ts';
import { repliesTo, replyOf, type SuiteUnit } from './suiteAssertions.ts';

const SET = 'CONFIG SET replica-announced';

function expectReplicaCount(run: RunDocument, atS: number, count: number): void {
  const lists = repliesTo(run, atS, 'SENTINEL REPLICAS mymaster');
  expect(lists.map(({ reply }) => (reply as RespJson[]).length)).toEqual(Array(5).fill(count));
}

export const replicaPriority: SuiteUnit = {
  name: '10-replica-priority',
  checks: {
    'replica-announced accepts only yes and no': (run) => {
      for (const value of ['yes', 'no']) expect(replyOf(run, -2, 'r2', `${SET} ${value}`)).toBe('OK');
      for (const value of ['321', 'a3b2c1']) {
        expect(replyOf(run, -2, 'r2', `${SET} ${value}`)).toMatch(/^ERR CONFIG SET failed/);
      }
    },

    'every Sentinel lists the four replicas': (run) => expectReplicaCount(run, 0, 4),

    'with two replicas unannounced, every Sentinel lists the other two': (run) =>
      expectReplicaCount(run, 4, 2),

    'all four replicas are listed once they are announced again': (run) => expectReplicaCount(run, 8, 4),
  },
};
