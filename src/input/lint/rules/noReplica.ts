import { areAllNodesKnown, hasTruncatedLine, nameOf } from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';

export const noReplica: SimulatedRule = {
  id: 'no-replica',
  severity: 'error',
  when: 'The watched master has no replica.',
  costs: 'The master dies and the Sentinels give up: there is nothing to promote.',
  fix: 'Two replicas.',
  source: 'sentinelSelectSlave; S-SELECT-1',
  find: (context) =>
    context.groups
      .filter(() => !context.draft.redis.some((server) => hasTruncatedLine(context, server)))
      // Skip a group whose top server has `replicaof`: it is a replica of a master outside the known nodes.
      .filter(({ master }) => master.node.config.replicaof === null)
      .filter(({ replicas }) => replicas.length === 0 && areAllNodesKnown(context, 'redis'))
      .map((group) => ({
        at: group.master.node.at,
        message: `${nameOf(group.master)} has no replica: when it dies, there is nobody who could take over.`,
        fault: { outage: 'no-failover', group },
      })),
};
