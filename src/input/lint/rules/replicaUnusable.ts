import { attachFault, hitsFromDiagnostics, oncePerLine } from '../hits.ts';
import {
  findChainedReplicas,
  findLocalOnlyServers,
  findMasterListedAsReplica,
  findReplicasBehindNat,
  findReplicasOnOtherNetworks,
  findWrongAnnouncements,
} from '../reachability.ts';
import type { SimulatedRule } from '../rule.ts';

export const replicaUnusable: SimulatedRule = {
  id: 'replica-unusable',
  severity: 'warning',
  when: 'The Sentinels cannot use a replica: it announces an address where it does not listen, lets nobody in, follows another replica, or is seen at the address of the network.',
  costs: 'It is never promoted, and after a failover it goes on following the old master.',
  fix: 'Announce what is true, set a password or protected-mode no, and follow the master itself.',
  source: 'sentinelRefreshInstanceInfo, sentinelSelectSlave; S-ROLE-5',
  find: (context) => [
    ...attachFault(oncePerLine(hitsFromDiagnostics(context, 'replica-unusable')), {
      outage: 'no-failover',
      group: context.groups[0],
    }),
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
