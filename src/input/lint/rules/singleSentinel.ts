import { hitsFromDiagnostics } from '../hits.ts';
import { failedServices, groupOfMonitor, nameOf } from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';

export const singleSentinel: SimulatedRule = {
  id: 'single-sentinel',
  severity: 'warning',
  when: 'One Sentinel watches the master, whatever the quorum.',
  costs:
    'While it is down nobody watches, and with quorum 1 it replaces a healthy master that it alone cannot reach.',
  fix: 'Three Sentinels on three machines, and quorum 2.',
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
      const message = `${only.name} is the only Sentinel: while it is down, nobody replaces the master.`;
      return isAlone ? [{ at: only.at, message, fault: null }] : [];
    }
    return context.monitorSets
      .filter(({ monitors }) => monitors.length === 1)
      .map(({ name, monitors: [monitor] }) => {
        const group = groupOfMonitor(context, monitor);
        const only = nameOf(monitor.sentinel);
        return {
          at: monitor.at,
          message: `Only ${only} watches ${name}: while it is down, nobody replaces the master.`,
          fault: {
            outage: 'no-failover',
            group,
            nodes: [only, ...(group === undefined ? [] : [nameOf(group.master)])],
          },
        };
      });
  },
};
