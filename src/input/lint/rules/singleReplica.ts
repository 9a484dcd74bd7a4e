import { areAllNodesKnown, nameOf } from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';

export const singleReplica: SimulatedRule = {
  id: 'single-replica',
  severity: 'warning',
  when: 'The master has one replica.',
  costs: 'After a failover there is no second copy until the old master is back.',
  fix: 'Two replicas.',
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
          message: `${nameOf(replica!)} is the only replica: after a failover there is no second copy until ${nameOf(master)} is back.`,
          fault: { outage: 'new-master-dies', group, nextMasterCandidates: [nameOf(replica!)] },
        };
      }),
};
