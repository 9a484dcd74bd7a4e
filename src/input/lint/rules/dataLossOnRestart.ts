import { formatExactMs } from '../../../util/text/format.ts';
import { hasRestartPolicy, restartPolicyPosition } from '../composeServices.ts';
import { hasPersistence } from '../dataFolders.ts';
import type { FindingFault } from '../findingFault.ts';
import { directivePosition, nameOf } from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';

export const dataLossOnRestart: SimulatedRule = {
  id: 'data-loss-on-restart',
  severity: 'warning',
  when: 'The master starts again by itself after a crash, and what it saved is old; or nothing is saved at all.',
  costs:
    'It is back before the Sentinels notice, and all replicas copy what it has: up to an hour of writes is gone, or everything.',
  fix: 'appendonly yes on all nodes.',
  source: 'loadDataFromDisk, masterTryPartialResynchronization; R-LOSS-6, R-LOSS-7',
  find: ({ groups, compose }) =>
    groups.flatMap((group) => {
      const { master, replicas } = group;
      const fault: FindingFault = { outage: 'restart', group };
      const service = compose?.origins.get(nameOf(master))?.instance.service;
      if (service === undefined || replicas.length === 0 || master.node.config.appendonly) return [];
      const autoRestarts = hasRestartPolicy(service);
      const name = nameOf(master);
      if (!hasPersistence(master)) {
        const message = autoRestarts
          ? `Nothing is saved, and Docker starts ${name} again at once after a crash: it comes back empty, the replicas copy that, and everything is gone.`
          : `${name} saves nothing: when somebody starts it again before the Sentinels notice, the replicas copy its empty memory.`;
        return [
          {
            at: autoRestarts ? restartPolicyPosition(service) : directivePosition(master, 'save'),
            severity: autoRestarts ? 'error' : 'warning',
            message,
            fault,
          },
        ];
      }
      if (!autoRestarts) return [];
      const maxSaveIntervalSec = Math.max(...master.node.config.save.map(({ seconds }) => seconds));
      const message = `Docker starts ${name} again at once after a crash, with its last snapshot, and the replicas copy that: the writes since then are gone, up to ${formatExactMs(maxSaveIntervalSec * 1000)} of them.`;
      return [{ at: restartPolicyPosition(service), message, fault }];
    }),
};
