import { oldMasterKeptRunning } from '../../domain/causes/lossCauses.ts';
import { formatList } from '../../util/text/format.ts';
import { adviseWriteFence, writeFenceConditions } from '../advice.ts';
import { directivePosition, nameOf } from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';

export const minReplicasMasterOnly: SimulatedRule = {
  id: 'min-replicas-master-only',
  severity: 'warning',
  when: 'min-replicas-to-write is set on the master, but missing on a replica.',
  costs: 'After a failover, a partitioned master accepts writes that are later lost.',
  cause: oldMasterKeptRunning,
  repairs: ['min-replicas'],
  source: 'refreshGoodSlavesCount; R-MINREP-9',
  find: (context) =>
    context.groups.flatMap((group) => {
      const { master, replicas } = group;
      const unfenced = replicas.filter(({ node }) => node.config.minReplicasToWrite === 0);
      if (master.node.config.minReplicasToWrite === 0 || unfenced.length === 0) return [];
      const message = `min-replicas-to-write is missing on ${formatList(unfenced.map(nameOf))}.`;
      const detail = `Once promoted, ${unfenced.length === 1 ? 'it' : 'each'} loses writes in a partition.`;
      return [
        {
          at: directivePosition(master, 'min-replicas-to-write'),
          message,
          detail,
          remark: writeFenceConditions(context, group),
          advice: adviseWriteFence(unfenced[0]!),
          fault: { outage: 'new-master-partitioned', group, nextMasterCandidates: unfenced.map(nameOf) },
        },
      ];
    }),
};
