import { areAllNodesKnown, nameOf } from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';

export const singleReplica: SimulatedRule = {
  id: 'single-replica',
  severity: 'warning',
  when: 'The master has one replica.',
  costs: 'A failover leaves a single copy of the data.',
  fix: 'Add a second replica.',
  repairs: ['add-replica'],
  source: 'R-MINREP-8',
  find: (context) =>
    context.groups
      .filter(({ replicas }) => replicas.length === 1 && areAllNodesKnown(context, 'redis'))
      .map((group) => {
        const {
          master,
          replicas: [replica],
        } = group;
        return {
          at: replica!.node.at,
          message: `${nameOf(replica!)} is the only replica.`,
          detail: `After a failover, the data has no second copy until ${nameOf(master)} is back.`,
          fault: { outage: 'new-master-crashes', group, nextMasterCandidates: [nameOf(replica!)] },
        };
      }),
};
