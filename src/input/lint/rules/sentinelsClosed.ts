import { findLocalOnlySentinels } from '../reachability.ts';
import type { SimulatedRule } from '../rule.ts';

export const sentinelsClosed: SimulatedRule = {
  id: 'sentinels-closed',
  severity: 'error',
  when: 'A Sentinel lets nobody in from other machines: protected-mode yes without a password, or bind 127.0.0.1.',
  costs: 'The others take it for dead. Where all are like that, nobody takes over.',
  fix: 'protected-mode no, and no bind, in the sentinel.conf of each.',
  source: 'clientAcceptHandler; S-CONF-4',
  find: (context) => context.monitorSets.flatMap((monitorSet) => findLocalOnlySentinels(context, monitorSet)),
};
