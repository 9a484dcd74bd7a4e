import { apartFrom, astrayIn, behindHost, behindReplicas, closedIn, itsOwnReplica } from '../reaching.ts';
import { about, oncePerLine, saidOf } from '../reading.ts';
import type { PlayedRule } from '../rule.ts';

export const replicaUnusable: PlayedRule = {
  id: 'replica-unusable',
  severity: 'warning',
  when: 'The Sentinels cannot use a replica: it announces an address where it does not listen, lets nobody in, follows another replica, or is seen at the address of the network.',
  costs: 'It is never promoted, and after a failover it goes on following the old master.',
  fix: 'Announce what is true, set a password or protected-mode no, and follow the master itself.',
  source: 'sentinelRefreshInstanceInfo, sentinelSelectSlave; S-ROLE-5',
  find: (context) => [
    ...about(oncePerLine(saidOf(context, 'replica-unusable')), {
      outage: 'no-failover',
      group: context.groups[0],
    }),
    ...context.groups.flatMap((group) =>
      [closedIn, itsOwnReplica, apartFrom, astrayIn, behindReplicas, behindHost].flatMap((check) =>
        check(context, group),
      ),
    ),
  ],
};
