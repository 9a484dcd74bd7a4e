import { wrongMasterAddress } from '../../domain/causes/sentinelCauses.ts';
import { attachFault, hitsFromDiagnostics, oncePerLine } from '../hits.ts';
import type { LintContext } from '../lintContext.ts';
import {
  findChainedReplicas,
  findLocalOnlyServers,
  findMasterListedAsReplica,
  findReplicasBehindNat,
  findReplicasOnOtherNetworks,
  findWrongAnnouncements,
} from '../reachability.ts';
import type { SimulatedHit, SimulatedRule } from '../rule.ts';
import { lacksVotes } from '../writeObstacles.ts';

/** The rules that would be met if every replica reached the master. */
function rulesAboutMissingReplicas({ draft }: LintContext): string[] {
  const configs = draft.redis.map(({ node }) => node.config);
  const count = configs.filter(({ replicaof }) => replicaof !== null).length;
  return [
    'no-replica',
    'single-replica',
    ...(configs.every(({ minReplicasToWrite }) => minReplicasToWrite < count)
      ? ['min-replicas-too-high']
      : []),
    ...((draft.conditions?.waitReplicas ?? 0) < count ? ['wait-too-high'] : []),
  ];
}

export const replicaUnusable: SimulatedRule = {
  id: 'replica-unusable',
  severity: 'warning',
  when: 'Sentinel cannot reach a replica: wrong announced address, protected mode, chained replication or NAT.',
  costs: 'The replica is never promoted or reconfigured.',
  fix: 'Announce a reachable address, accept remote connections, and replicate directly from the master.',
  source: 'sentinelRefreshInstanceInfo, sentinelSelectSlave; S-ROLE-5',
  find: (context) => [
    ...attachFault(oncePerLine(hitsFromDiagnostics(context, 'replica-unusable')), {
      outage: 'no-failover',
      group: context.groups[0],
    }).map(
      (hit): SimulatedHit => ({
        ...hit,
        cause: wrongMasterAddress,
        entails: rulesAboutMissingReplicas(context),
        consequence: { explains: (obstacle) => !lacksVotes(obstacle) },
      }),
    ),
    ...context.groups.flatMap((group) =>
      [
        findLocalOnlyServers,
        findMasterListedAsReplica,
        findReplicasOnOtherNetworks,
        findWrongAnnouncements,
        findChainedReplicas,
        findReplicasBehindNat,
      ].flatMap((check) => check(context, group)),
    ),
  ],
};
