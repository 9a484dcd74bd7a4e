import { oldMasterKeptRunning } from '../../domain/causes/lossCauses.ts';
import { withCompatibleDirectiveNames } from '../../domain/deployment/versions/versions.ts';
import { formatExactMs } from '../../util/text/format.ts';
import { adviseWriteFence, writeFenceConditions } from '../advice.ts';
import type { FindingFault } from '../findingFault.ts';
import { directivePosition, nameOf } from '../lintContext.ts';
import { MAX_LAG_SEC } from '../repairs/table.ts';
import type { SimulatedHit, SimulatedRule } from '../rule.ts';

/** Minimum time that a failover takes on top of down-after-milliseconds. */
const FAILOVER_OVERHEAD_MS = 1000;
/**
 * Extra delay before the master stops accepting writes: replicas acknowledge once a second, and the master
 * counts them once a second.
 */
const FENCE_DELAY_MS = 2000;

export const noWriteFence: SimulatedRule = {
  id: 'no-write-fence',
  severity: 'warning',
  when: 'min-replicas-to-write is 0, min-replicas-max-lag outlasts a failover, or a replica is writable.',
  costs: 'A partitioned master or a writable replica accepts writes that are later lost.',
  cause: oldMasterKeptRunning,
  repairs: ['min-replicas', 'max-lag'],
  source: 'refreshGoodSlavesCount; R-MINREP-1',
  find: (context) =>
    context.groups.flatMap((group): SimulatedHit[] => {
      const { master, replicas, monitors } = group;
      const { minReplicasToWrite, minReplicasMaxLagSec } = master.node.config;
      const writable = replicas.find(({ node }) => !node.config.replicaReadOnly);
      const writableReplicaHits =
        writable === undefined
          ? []
          : [
              {
                at: directivePosition(writable, 'replica-read-only'),
                message: `${nameOf(writable)} is a writable replica.`,
                detail: `Writes to it are lost at its next full resync.`,
                fix: 'Set replica-read-only yes on every server.',
                repairs: [],
                fault: { outage: 'writes-to-replica', group, nodes: [nameOf(writable)] } as const,
              },
            ];
      // If every server is a replica, no master accepts writes.
      const hasMaster = context.draft.redis.some(({ node }) => node.config.replicaof === null);
      if (replicas.length === 0 || !hasMaster) return writableReplicaHits;
      const fault: FindingFault = { outage: 'master-partitioned', group };
      if (minReplicasToWrite === 0 || minReplicasMaxLagSec === 0) {
        const directive = minReplicasToWrite === 0 ? 'min-replicas-to-write' : 'min-replicas-max-lag';
        const message = `${withCompatibleDirectiveNames([master.node.server], directive)} is 0, so ${nameOf(master)} keeps accepting writes while it is partitioned.`;
        const detail = `They are lost when it is demoted.`;
        return [
          {
            at: directivePosition(master, directive),
            message,
            detail,
            remark: writeFenceConditions(context, group),
            advice: adviseWriteFence(master),
            fault,
          },
          ...writableReplicaHits,
        ];
      }
      const failoverMs =
        Math.max(...monitors.map((monitor) => monitor.master.downAfterMs)) + FAILOVER_OVERHEAD_MS;
      const fenceMs = minReplicasMaxLagSec * 1000 + FENCE_DELAY_MS;
      if (monitors.length === 0 || minReplicasMaxLagSec <= MAX_LAG_SEC || fenceMs <= failoverMs)
        return writableReplicaHits;
      const message = `A partitioned ${nameOf(master)} accepts writes for up to ${formatExactMs(fenceMs)}, which can outlast the failover.`;
      const detail = `They are lost when it is demoted.`;
      return [
        {
          at: directivePosition(master, 'min-replicas-max-lag', 'min-replicas-to-write'),
          message,
          detail,
          repairs: ['max-lag'] as const,
          advice: adviseWriteFence(master),
          fault,
        },
        ...writableReplicaHits,
      ];
    }),
};
