import { directivePosition, nameOf } from '../lintContext.ts';
import { loginAsReplica } from '../logins.ts';
import type { SimulatedRule } from '../rule.ts';

export const masterWithoutMasterauth: SimulatedRule = {
  id: 'master-without-masterauth',
  severity: 'warning',
  when: 'The nodes ask for a password, the replicas have it, and the first master does not.',
  costs: 'After a failover the old master is refused by the new one for ever: the group stays a node short.',
  fix: 'The same masterauth on every node.',
  source: 'syncWithMaster; R-RSM-8',
  find: ({ groups }) =>
    groups.flatMap((group) => {
      const { master, replicas } = group;
      const rejecting = replicas.find((replica) => loginAsReplica(master.node, replica.node) === null);
      const replicasHaveMasterauth = replicas.some(({ node }) => node.config.masterauth !== '');
      if (master.node.config.masterauth !== '' || rejecting === undefined || !replicasHaveMasterauth)
        return [];
      const message = `${nameOf(master)} has no masterauth: when it is back after a failover, the new master refuses it, and it gets no data from there.`;
      return [
        {
          at: directivePosition(master, 'requirepass', 'aclfile'),
          message,
          fault: { outage: 'no-return', group },
        },
      ];
    }),
};
