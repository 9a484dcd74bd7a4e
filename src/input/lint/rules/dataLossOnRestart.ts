import { formatExactMs } from '../../../util/text/format.ts';
import { ENABLE_AOF } from '../advice.ts';
import { hasRestartPolicy, restartPolicyPosition } from '../composeServices.ts';
import { hasPersistence } from '../dataFolders.ts';
import { findEmptyPodMaster } from '../emptyMaster.ts';
import type { FindingFault } from '../findingFault.ts';
import { directivePosition, nameOf } from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';

export const dataLossOnRestart: SimulatedRule = {
  id: 'data-loss-on-restart',
  severity: 'warning',
  when: 'The master has no persistence, or restarts automatically without AOF.',
  costs: 'After a quick restart, the replicas resync from stale or empty data.',
  fix: 'Set appendonly yes on every server.',
  source: 'loadDataFromDisk, masterTryPartialResynchronization; R-LOSS-6, R-LOSS-7',
  find: (context) =>
    context.groups.flatMap((group) => {
      const { compose, draft } = context;
      if (draft.kubernetes !== undefined) return findEmptyPodMaster(context, group);
      const { master, replicas } = group;
      const fault: FindingFault = { outage: 'restart', group };
      const service = compose?.origins.get(nameOf(master))?.instance.service;
      if (service === undefined || replicas.length === 0 || master.node.config.appendonly) return [];
      const autoRestarts = hasRestartPolicy(service);
      const name = nameOf(master);
      if (!hasPersistence(master)) {
        const message = autoRestarts
          ? `${name} has no persistence, and Docker restarts it right after a crash. It comes back empty, the replicas resync from it, and all data is lost.`
          : `${name} has no persistence. If it restarts before a failover, it comes back empty and the replicas resync from it, which loses all data.`;
        return [
          {
            at: autoRestarts ? restartPolicyPosition(service) : directivePosition(master, 'save'),
            severity: autoRestarts ? 'error' : 'warning',
            message,
            fault,
            advice: [ENABLE_AOF],
          },
        ];
      }
      if (!autoRestarts) return [];
      const maxSaveIntervalSec = Math.max(...master.node.config.save.map(({ seconds }) => seconds));
      const message = `Docker restarts ${name} right after a crash. It loads its last RDB snapshot and the replicas resync from it, which loses up to ${formatExactMs(maxSaveIntervalSec * 1000)} of writes.`;
      return [{ at: restartPolicyPosition(service), message, fault, advice: [ENABLE_AOF] }];
    }),
};
