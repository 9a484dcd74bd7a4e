import { formatExactMs } from '../../util/text/format.ts';
import { findClientTimeout } from '../clientTimeouts.ts';
import { findClientEndpoints } from '../composeServices.ts';
import { nameOf, serversOf } from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';

export const clientTimeout: SimulatedRule = {
  id: 'client-timeout',
  severity: 'warning',
  when: "An application's Redis timeout exceeds down-after-milliseconds.",
  costs: 'The application still waits for the old master after a failover.',
  fix: "Lower the application's timeout to 1 or 2 s.",
  source: 'docs/reference/clients.md, recorded and simulated',
  find: (context) => {
    const endpoints = findClientEndpoints(context);
    const services = [...new Set(endpoints.map(({ service }) => service))];
    return services.flatMap((service) => {
      const timeout = findClientTimeout(service);
      const nodes = endpoints.filter((each) => each.service === service).flatMap((each) => each.nodes);
      const group = context.groups.find((each) =>
        [...serversOf(each), ...each.monitors.map(({ sentinel }) => sentinel)].some((node) =>
          nodes.includes(nameOf(node)),
        ),
      );
      const downAfterMs = Math.max(...(group?.monitors ?? []).map(({ master }) => master.downAfterMs));
      if (timeout === null || downAfterMs <= 0 || timeout.ms <= downAfterMs) return [];
      const message = `${service.name} waits up to ${formatExactMs(timeout.ms)} for a Redis reply, but Sentinel marks an unresponsive master as down after ${formatExactMs(downAfterMs)}.`;
      const detail = `The application can still be waiting for the old master after a failover.`;
      return [
        {
          at: timeout.at,
          message,
          detail,
          fault: { outage: 'long-client-timeout', group, application: service.name, timeoutMs: timeout.ms },
        },
      ];
    });
  },
};
