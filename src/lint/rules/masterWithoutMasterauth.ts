import { replicaPassword } from '../../domain/causes/accessCauses.ts';
import { directivePosition, nameOf, serversOf } from '../lintContext.ts';
import { isReplicaRefused, loginAsReplica, replicaCorrectionOf } from '../logins.ts';
import type { SimulatedRule } from '../rule.ts';

export const masterWithoutMasterauth: SimulatedRule = {
  id: 'master-without-masterauth',
  severity: 'warning',
  when: 'The replicas have masterauth, but the initial master does not.',
  costs: 'The old master cannot rejoin after a failover.',
  cause: replicaPassword,
  repairs: ['masterauth'],
  source: 'syncWithMaster; R-RSM-8',
  find: ({ groups }) =>
    groups.flatMap((group) => {
      const { master, replicas } = group;
      const rejecting = replicas.find((replica) => loginAsReplica(master.node, replica.node) === null);
      const replicasHaveMasterauth = replicas.some(({ node }) => node.config.masterauth !== '');
      if (master.node.config.masterauth !== '' || rejecting === undefined || !replicasHaveMasterauth)
        return [];
      const message = `${nameOf(master)} has no masterauth.`;
      const detail = `After a failover, it cannot authenticate to the new master and never syncs.`;
      return [
        {
          at: directivePosition(master, 'requirepass', 'aclfile'),
          message,
          detail,
          denial: replicaCorrectionOf(serversOf(group))?.denial,
          consequence: { breaks: (from, to) => from === master && isReplicaRefused(from, to) },
          fault: { outage: 'old-master-rejected', group },
        },
      ];
    }),
};
