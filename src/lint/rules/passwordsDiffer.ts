import { peerPassword, replicaPassword, sentinelPassword } from '../../domain/causes/accessCauses.ts';
import { findLoginFailures, findPeerLoginFailures } from '../logins.ts';
import type { SimulatedRule } from '../rule.ts';

export const passwordsDiffer: SimulatedRule = {
  id: 'passwords-differ',
  severity: 'warning',
  when: 'A node cannot authenticate to another, now or after a failover.',
  costs: 'Replicas cannot sync, or Sentinel cannot fail over.',
  causes: [replicaPassword, sentinelPassword, peerPassword],
  repairs: ['masterauth', 'auth-pass'],
  source: 'syncWithMaster, sentinelSendAuthIfNeeded; R-RSM-6, R-RSM-8',
  find: (context) => [...context.groups.flatMap(findLoginFailures), ...findPeerLoginFailures(context)],
};
