import { inNamesOf } from '../../../domain/deployment/versions.ts';
import { setting } from '../../../util/text/numbers.ts';
import { fenceFor, lagFor } from '../edits.ts';
import type { Fault } from '../fault.ts';
import { onAllNodes } from '../notation.ts';
import type { PlayedRule } from '../rule.ts';
import { lineOf, nameOf, serversOf } from '../site.ts';

/** What a failover takes beside down-after, at least. */
const AFTER_DOWN_MS = 1000;
/** Replicas report once a second, and are counted once a second. */
const LATE_MS = 2000;
/** With less, one late report stops writes. */
const LEAST_LAG_SEC = 3;

export const noWriteFence: PlayedRule = {
  id: 'no-write-fence',
  severity: 'warning',
  when: 'A master that is cut off goes on taking writes: min-replicas-to-write is 0, or min-replicas-max-lag is longer than a failover takes; or a replica takes writes of its own.',
  costs: 'Those writes are acknowledged, and lost when the master is found and demoted.',
  mend: 'min-replicas-to-write 1 and min-replicas-max-lag 3, on all nodes.',
  source: 'refreshGoodSlavesCount; R-MINREP-1',
  find: (site) =>
    site.groups.flatMap((group) => {
      const { master, replicas, watchers } = group;
      const { minReplicasToWrite, minReplicasMaxLagSec } = master.node.config;
      const writable = replicas.find(({ node }) => !node.config.replicaReadOnly);
      const others =
        writable === undefined
          ? []
          : [
              {
                at: lineOf(writable, 'replica-read-only'),
                message: `${nameOf(writable)} takes writes of its own, which are lost when it copies its master anew.`,
                mend: 'replica-read-only yes',
                fault: { outage: 'astray', group, nodes: [nameOf(writable)] } as const,
              },
            ];
      // Where every server follows another one, nobody takes writes.
      const hasMaster = site.draft.redis.some(({ node }) => node.config.replicaof === null);
      if (replicas.length === 0 || !hasMaster) return others;
      const fault: Fault = { outage: 'cut-off', group };
      if (minReplicasToWrite === 0 || minReplicasMaxLagSec === 0) {
        const directive = minReplicasToWrite === 0 ? 'min-replicas-to-write' : 'min-replicas-max-lag';
        const message = `${nameOf(master)} goes on taking writes while it is cut off, as nothing sets ${inNamesOf([master.node.server], directive)}: they are lost when it is demoted.`;
        return [
          {
            at: lineOf(master, directive),
            message,
            mend: onAllNodes(['min-replicas-to-write 1', 'min-replicas-max-lag 3'], master, site),
            edits: fenceFor(serversOf(group)),
            fault,
          },
          ...others,
        ];
      }
      const failoverMs = Math.max(...watchers.map((watcher) => watcher.master.downAfterMs)) + AFTER_DOWN_MS;
      const fenceMs = minReplicasMaxLagSec * 1000 + LATE_MS;
      if (watchers.length === 0 || minReplicasMaxLagSec <= LEAST_LAG_SEC || fenceMs <= failoverMs)
        return others;
      const message = `${nameOf(master)} takes writes for up to ${setting(fenceMs)} after it was cut off, when another master may be there already: what both take, the old one loses.`;
      return [
        {
          at: lineOf(master, 'min-replicas-max-lag', 'min-replicas-to-write'),
          message,
          mend: onAllNodes(['min-replicas-max-lag 3'], master, site),
          edits: lagFor(serversOf(group)),
          fault,
        },
        ...others,
      ];
    }),
};
