import { majorityLost } from '../../domain/causes/sentinelCauses.ts';
import { quorumFix } from '../advice.ts';
import { hitsFromDiagnostics } from '../hits.ts';
import {
  failedServices,
  groupOfMonitor,
  type LintContext,
  type MonitorSet,
  nameOf,
  namesSeveralMasters,
} from '../lintContext.ts';
import type { SimulatedHit, SimulatedRule } from '../rule.ts';
import { lacksVotes } from '../writeObstacles.ts';

/** A README's `--scale` is only an option. If the quorum needs it, `scaled-by-hand` says so instead. */
function findScaledOnly({ compose }: LintContext, { monitors }: MonitorSet): readonly SimulatedHit[] {
  const services = new Set(
    monitors.map(({ sentinel }) => compose?.origins.get(nameOf(sentinel))?.instance.service),
  );
  const [service] = services;
  if (
    monitors.length < 2 ||
    services.size > 1 ||
    service?.scale === undefined ||
    monitors[0].master.quorum > 1
  )
    return [];
  const message = `Without --scale ${service.name}=${service.count}, ${service.name} is the only Sentinel.`;
  const detail = `No failover happens while it is down.`;
  return [{ at: service.at, message, detail, fault: null }];
}

export const singleSentinel: SimulatedRule = {
  id: 'single-sentinel',
  outcome: 'writes-stop',
  severity: 'warning',
  when: 'Only one Sentinel monitors the master.',
  costs: 'No failover happens while it is down. Partitioning it can cause a false failover.',
  cause: majorityLost,
  repairs: ['majority-quorum'],
  source: 'Redis documentation, "Fundamental things to know about Sentinel before deploying"',
  find: (context) => {
    const failed = failedServices(context, 'sentinel');
    const [only] = failed;
    if (only !== undefined) {
      // A Sentinel service that fails to start can still be the only one. Do not report that if `no-sentinel`
      // is already reported.
      const isMissing = hitsFromDiagnostics(context, 'no-sentinel').length > 0;
      const isAlone =
        !isMissing && context.monitorSets.length === 0 && failed.length === 1 && only.count === 1;
      const message = `${only.name} is the only Sentinel.`;
      const detail = `No failover happens while it is down.`;
      return isAlone ? [{ at: only.at, message, detail, fault: null }] : [];
    }
    const scaled = context.monitorSets.flatMap((monitorSet) => findScaledOnly(context, monitorSet));
    const single = context.monitorSets
      .filter(({ monitors }) => monitors.length === 1)
      .map(({ name, monitors: [monitor] }) => {
        const group = groupOfMonitor(context, monitor);
        const only = nameOf(monitor.sentinel);
        const isOneOfSeveral = namesSeveralMasters(context, name);
        const master = isOneOfSeveral && group !== undefined ? nameOf(group.master) : name;
        return {
          at: monitor.at,
          message: `Only ${only} monitors ${master}.`,
          detail: `No failover happens while it is down.`,
          ...quorumFix(context, monitor, [monitor]),
          consequence: { explains: lacksVotes },
          fault: {
            outage: 'no-failover',
            group,
            nodes: [only, ...(group === undefined ? [] : [nameOf(group.master)])],
          },
        } as const;
      });
    return [...single, ...scaled];
  },
};
