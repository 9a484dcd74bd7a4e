import { noReplicaKnown } from '../../../domain/causes/sentinelCauses.ts';
import { formatList } from '../../../util/text/format.ts';
import {
  areAllNodesKnown,
  hasTruncatedLine,
  type LintContext,
  nameOf,
  type ReplicationGroup,
  serversOf,
} from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';

function standaloneRemark({ draft, groups }: LintContext, own: ReplicationGroup): string | undefined {
  const used = groups
    .filter((each) => each === own || each.monitors.length + each.replicas.length > 0)
    .flatMap(serversOf);
  const names = draft.redis
    .filter((each) => !used.includes(each) && each.node.config.replicaof === null)
    .map(nameOf);
  return names.length === 0
    ? undefined
    : `If that is the purpose of ${formatList(names)}, set replicaof there, which discards their data.`;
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
        message: `${nameOf(group.master)} has no replica to promote, so no failover is possible.`,
        remark: standaloneRemark(context, group),
        fault: { outage: 'no-failover', group },
      })),
};
