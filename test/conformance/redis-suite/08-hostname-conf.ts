/** Checks ported from Redis's 08-hostname-conf.tcl. */
import { expect } from 'vitest';
import type { RespJson, RunDocument } from '../../../src/domain/runResult/runDocument.ts';
import { agreedMasterAddress, expectAllReply, field, repliesTo, type SuiteUnit } from './suiteAssertions.ts';

/** Returns the master's address and the replica addresses that each Sentinel reports, in one list. */
function reportedAddresses(run: RunDocument, atS: number): string[] {
  const replicas = repliesTo(run, atS, 'SENTINEL REPLICAS mymaster').flatMap(({ reply }) =>
    (reply as RespJson[]).map((replica) => field(replica, 'ip') ?? ''),
  );
  expect(replicas.length).toBeGreaterThanOrEqual(20);
  return [agreedMasterAddress(run, atS), ...replicas];
}

export const hostnameConf: SuiteUnit = {
  name: '08-hostname-conf',
  checks: {
    'with announce-hostnames yes, master and replicas are reported by hostname (S-HOST-7)': (run) => {
      expect([...new Set(reportedAddresses(run, -1))].sort()).toEqual(['r1', 'r2', 'r3', 'r4', 'r5']);
    },

    'with announce-hostnames no set at run time, master and replicas are reported by address (S-HOST-7)': (
      run,
    ) => {
      expectAllReply(run, 0, 'SENTINEL CONFIG SET announce-hostnames no', 'OK');
      const addresses = new Set(reportedAddresses(run, 1));
      expect(addresses.size).toBe(5);
      for (const address of addresses) expect(address).toMatch(/^\d+\.\d+\.\d+\.\d+$/);
    },
  },
};
