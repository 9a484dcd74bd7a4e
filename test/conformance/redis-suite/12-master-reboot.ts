/** Checks ported from Redis's 12-master-reboot.tcl. */
import { expect } from 'vitest';
import {
  agreedMasterAddress,
  expectAllReplicateFrom,
  expectMasterRole,
  replyOf,
  type SuiteUnit,
} from './suiteAssertions.ts';

export const masterReboot: SuiteUnit = {
  name: '12-master-reboot',
  checks: {
    'the master restarts immediately and is loading': (run) =>
      expect(replyOf(run, 2, 'r1', 'PING')).toMatch(/^LOADING/),

    'a failover starts while the rebooted master is loading (S-SDOWN-8)': (run) => {
      expect(agreedMasterAddress(run, 50)).not.toBe(agreedMasterAddress(run, -9));
      const ready = run.events.find(({ event, node }) => event === 'ready' && node === 'r1');
      expect(run.failovers[0]!.odownAt).toBeLessThan(ready!.t);
    },

    'the new master has the master role': (run) => expect(expectMasterRole(run, 51)).not.toBe('r1'),

    'the other replicas and the old master replicate from the new master': (run) =>
      expectAllReplicateFrom(run, 100, agreedMasterAddress(run, 50)),
  },
};
