import { serverPlacementAdvice } from '../../domain/deployment/placementAdvice.ts';
import { formatList } from '../../util/text/format.ts';
import { areAllNodesKnown, deploymentOf, nameOf, serversOf } from '../lintContext.ts';
import type { SimulatedHit, SimulatedRule } from '../rule.ts';
import { findWriteObstacles, lacksVotes } from '../writeObstacles.ts';

export const replicasOnOneMachine: SimulatedRule = {
  id: 'replicas-on-one-machine',
  severity: 'error',
  when: 'Without one host or site, no replica can be promoted, or too few remain for min-replicas-to-write.',
  costs: 'Writes stop while that host or site is down.',
  fix: 'Spread the servers over more hosts or sites.',
  source: 'sentinelSelectSlave, refreshGoodSlavesCount; S-SELECT-1, R-MINREP-8',
  find: (context) =>
    context.groups.flatMap((group): SimulatedHit[] => {
      if (!areAllNodesKnown(context, 'redis')) return [];
      const obstacles = findWriteObstacles(context, group).filter((each) => !lacksVotes(each));
      // If the loss of one server is enough, the placement is not the cause.
      if (obstacles.length === 0 || obstacles.some(({ lost }) => lost.kind === 'server')) return [];
      const { cause, lost } = obstacles.find((each) => each.lost.condition === undefined) ?? obstacles[0]!;
      const inside = serversOf(group).filter((server) => lost.nodes.includes(nameOf(server)));
      const effect =
        cause === 'min-replicas'
          ? 'too few replicas remain for min-replicas-to-write, so writes stop'
          : 'no replica is left to promote';
      const fix = serverPlacementAdvice(deploymentOf(context), serversOf(group).map(nameOf));
      return [
        {
          at: inside[0]!.node.at,
          message: `If the ${lost.kind} ${lost.name} goes down with ${formatList(inside.map(nameOf))}, ${effect}${lost.condition ?? ''}.`,
          ...(lost.condition !== undefined && { severity: 'warning', outcome: 'writes-stop' }),
          ...(fix !== null && { fix }),
          consequence: { explains: (each) => each.cause === cause && each.lost.name === lost.name },
          fault: { outage: 'crash', group, nodes: lost.nodes },
        },
      ];
    }),
};
