import { inWords } from '../../../util/text/numbers.ts';
import type { PlayedRule } from '../rule.ts';
import { lineOf, nameOf } from '../site.ts';

export const minReplicasTooHigh: PlayedRule = {
  id: 'min-replicas-too-high',
  severity: 'warning',
  when: 'min-replicas-to-write is the number of replicas, or more.',
  costs:
    'One replica that is down stops all writes, and where all nodes ask for as many, so does a failover.',
  mend: 'At most one less than there are replicas.',
  source: 'refreshGoodSlavesCount; R-MINREP-8',
  find: ({ groups }) =>
    groups.flatMap((group) => {
      const { master, replicas } = group;
      const { length } = replicas;
      const { minReplicasToWrite: least } = master.node.config;
      if (least === 0 || least < length || length === 0) return [];
      // The new master has one replica less, and asks for as many as its own file says.
      const isOfAll = replicas.every(({ node }) => node.config.minReplicasToWrite >= length);
      const there = `there ${length === 1 ? 'is' : 'are'} ${inWords(length)}`;
      return [
        {
          at: lineOf(master, 'min-replicas-to-write'),
          severity: least > length ? 'error' : 'warning',
          message:
            least > length
              ? `${nameOf(master)} never takes a write: it asks for ${inWords(least)} replicas, and ${there}.`
              : `${nameOf(master)} asks for ${inWords(least)} ${least === 1 ? 'replica' : 'replicas'}, and ${there}: one that is down stops all writes${isOfAll ? ', and so does a failover' : ''}.`,
          fault: { outage: 'death', group, nodes: replicas.slice(0, 1).map(nameOf) },
        },
      ];
    }),
};
