import { spellCount } from '../../../util/text/format.ts';
import { directivePosition, nameOf } from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';

export const minReplicasTooHigh: SimulatedRule = {
  id: 'min-replicas-too-high',
  severity: 'warning',
  when: 'min-replicas-to-write is the number of replicas, or more.',
  costs:
    'One replica that is down stops all writes, and where all nodes ask for as many, so does a failover.',
  fix: 'At most one less than there are replicas.',
  source: 'refreshGoodSlavesCount; R-MINREP-8',
  find: ({ groups }) =>
    groups.flatMap((group) => {
      const { master, replicas } = group;
      const { length } = replicas;
      const { minReplicasToWrite: required } = master.node.config;
      if (required === 0 || required < length || length === 0) return [];
      // After a failover the new master has one replica fewer, and its own config decides how many it
      // requires.
      const isSetOnAllReplicas = replicas.every(({ node }) => node.config.minReplicasToWrite >= length);
      const replicaCountText = `there ${length === 1 ? 'is' : 'are'} ${spellCount(length)}`;
      return [
        {
          at: directivePosition(master, 'min-replicas-to-write'),
          severity: required > length ? 'error' : 'warning',
          message:
            required > length
              ? `${nameOf(master)} never takes a write: it asks for ${spellCount(required)} replicas, and ${replicaCountText}.`
              : `${nameOf(master)} asks for ${spellCount(required)} ${required === 1 ? 'replica' : 'replicas'}, and ${replicaCountText}: one that is down stops all writes${isSetOnAllReplicas ? ', and so does a failover' : ''}.`,
          fault: { outage: 'death', group, nodes: replicas.slice(0, 1).map(nameOf) },
        },
      ];
    }),
};
