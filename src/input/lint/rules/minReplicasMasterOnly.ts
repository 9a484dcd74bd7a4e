import { formatList } from '../../../util/text/format.ts';
import { writeFenceEdits } from '../edits.ts';
import { directivePosition, nameOf } from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';

export const minReplicasMasterOnly: SimulatedRule = {
  id: 'min-replicas-master-only',
  severity: 'warning',
  when: 'min-replicas-to-write stands on the first master, and on no replica.',
  costs: 'After the first failover nothing keeps a master that is cut off from taking writes.',
  fix: 'The same two lines on all nodes.',
  source: 'refreshGoodSlavesCount; R-MINREP-9',
  find: ({ groups }) =>
    groups.flatMap((group) => {
      const { master, replicas } = group;
      const unfenced = replicas.filter(({ node }) => node.config.minReplicasToWrite === 0);
      if (master.node.config.minReplicasToWrite === 0 || unfenced.length === 0) return [];
      const message = `min-replicas-to-write is missing on ${formatList(unfenced.map(nameOf))}: after a failover nothing keeps a master that is cut off from taking writes.`;
      return [
        {
          at: directivePosition(master, 'min-replicas-to-write'),
          message,
          edits: writeFenceEdits(unfenced),
          fault: { outage: 'new-master-cut-off', group, nextMasterCandidates: unfenced.map(nameOf) },
        },
      ];
    }),
};
