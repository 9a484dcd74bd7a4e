import { noReplicaKnown } from '../../domain/causes/sentinelCauses.ts';
import { areAllNodesKnown, hasTruncatedLine, type LintContext, nameOf } from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';

/** A server without `replicaof` is not among the nodes, so only a note tells of it. */
function standaloneRemark({ problems }: LintContext): string | undefined {
  const note = problems.find(({ code }) => code === 'unmonitored-server');
  return note && `Or ${note.hint}, which discards its data.`;
}

export const noReplica: SimulatedRule = {
  id: 'no-replica',
  severity: 'error',
  when: 'The master has no replica.',
  costs: 'No failover is possible.',
  cause: noReplicaKnown,
  repairs: ['add-replica'],
  source: 'sentinelSelectSlave; S-SELECT-1',
  find: (context) =>
    context.groups
      .filter(() => !context.draft.redis.some((server) => hasTruncatedLine(context, server)))
      // Skip a group whose top server has `replicaof`: it is a replica of a master outside the known nodes.
      .filter(({ master }) => master.node.config.replicaof === null)
      .filter(({ replicas }) => replicas.length === 0 && areAllNodesKnown(context, 'redis'))
      .map((group) => ({
        at: group.master.node.at,
        message: `${nameOf(group.master)} has no replica to promote.`,
        detail: 'No failover is possible.',
        remark: standaloneRemark(context),
        fault: { outage: 'no-failover', group },
      })),
};
