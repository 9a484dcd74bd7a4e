import {
  requiredReplicaDown,
  minReplicasTooHigh as tooHighCause,
} from '../../domain/causes/replicationCauses.ts';
import { pluralize } from '../../util/text/format.ts';
import { adviseValue } from '../advice.ts';
import { areAllNodesKnown, directivePosition, nameOf } from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';
import { possibleMastersOf, requiredReplicas } from '../writeObstacles.ts';

export const minReplicasTooHigh: SimulatedRule = {
  id: 'min-replicas-too-high',
  outcome: 'writes-stop',
  severity: 'warning',
  when: 'min-replicas-to-write is at least the number of replicas.',
  costs: 'Losing one replica blocks all writes.',
  cause: requiredReplicaDown,
  repairs: ['add-replica', 'lower-min-replicas'],
  source: 'refreshGoodSlavesCount; R-MINREP-8',
  find: (context) =>
    context.groups.flatMap((group) => {
      const { master, replicas } = group;
      const { length } = replicas;
      const server = possibleMastersOf(group).find((each) => requiredReplicas(each) >= length);
      if (server === undefined || length === 0) return [];
      const required = requiredReplicas(server);
      // After a failover the new master has one replica fewer, and its own config decides how many it
      // requires.
      const isSetOnAllReplicas = replicas.every(({ node }) => node.config.minReplicasToWrite >= length);
      const cause = `min-replicas-to-write is ${required}, and ${nameOf(server)} has ${pluralize(length, 'replica')}${server === master ? '' : ' once it is promoted'}`;
      return [
        {
          at: directivePosition(server, 'min-replicas-to-write'),
          ...(areAllNodesKnown(context, 'redis') && { consequence: 'stops-writes' }),
          ...(required > length && { cause: tooHighCause }),
          // With one replica, a lower value turns the protection off.
          ...(length === 1
            ? {
                fix: `Add ${pluralize(required, 'replica')}.`,
                remark: 'Or set min-replicas-to-write 0 on every server.',
              }
            : { remark: `Or add ${pluralize(required - length + 1, 'replica')}.` }),
          message: required > length ? `${cause}.` : `${cause}, so it has none to spare.`,
          detail:
            required > length
              ? 'It refuses every write.'
              : `Writes are refused while ${length === 1 ? 'that' : 'any'} replica is down${isSetOnAllReplicas ? ', and after a failover until the old master is back' : ''}.`,
          advice: adviseValue('min-replicas-to-write', required, length - 1),
          fault:
            server === master ? { outage: 'crash', group, nodes: replicas.slice(0, 1).map(nameOf) } : null,
        },
      ];
    }),
};
