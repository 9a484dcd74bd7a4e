import { findLoginFailures, findPeerLoginFailures } from '../logins.ts';
import type { SimulatedRule } from '../rule.ts';

export const passwordsDiffer: SimulatedRule = {
  id: 'passwords-differ',
  severity: 'warning',
  when: 'A password does not fit everywhere: it may do for the present roles only.',
  costs: 'Replicas that are refused have no data, Sentinels that are refused promote nobody.',
  fix: 'One password for all nodes, as requirepass, masterauth and auth-pass.',
  source: 'syncWithMaster, sentinelSendAuthIfNeeded; R-RSM-6, R-RSM-8',
  find: (context) => [...context.groups.flatMap(findLoginFailures), ...findPeerLoginFailures(context)],
};
