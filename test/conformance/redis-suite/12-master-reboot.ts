/** Checks ported from Redis's 12-master-reboot.tcl. */
import { expect } from 'vitest';
import { addressKnown, allFollow, answer, namedMasterIsOne, type Unit } from './unit.ts';

export const masterReboot: Unit = {
  name: '12-master-reboot',
  checks: {
    'the master restarts immediately and is loading': (run) =>
      expect(answer(run, 2, 'r1', 'PING')).toMatch(/^LOADING/),

    'a failover starts while the rebooted master is loading (S-SDOWN-8)': (run) => {
      expect(addressKnown(run, 50)).not.toBe(addressKnown(run, -9));
      const ready = run.events.find(({ event, node }) => event === 'ready' && node === 'r1');
      expect(run.failovers[0]!.odownAt).toBeLessThan(ready!.t);
    },

    'the new master has the master role': (run) => expect(namedMasterIsOne(run, 51)).not.toBe('r1'),

    'the other replicas and the old master replicate from the new master': (run) =>
      allFollow(run, 100, addressKnown(run, 50)),
  },
};
