import { formatExactMs } from '../../../util/text/format.ts';
import { findClientTimeout } from '../clientTimeouts.ts';
import { findClientEndpoints } from '../composeServices.ts';
import { nameOf, serversOf } from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';

export const clientTimeout: SimulatedRule = {
  id: 'client-timeout',
  severity: 'warning',
  when: 'A variable of an application has it wait for an answer of Redis for longer than down-after-milliseconds.',
  costs:
    'A master that falls silent is replaced, and the application still waits for the answer of the old one.',
  fix: 'A time-out of a second or two.',
  source: 'docs/clients.md, recorded and simulated',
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
      const message = `${service.name} waits up to ${formatExactMs(timeout.ms)} for an answer of Redis, and the Sentinels replace a silent master after ${formatExactMs(downAfterMs)}: it goes on waiting for the old one.`;
      return [
        {
          at: timeout.at,
          message,
          fault: { outage: 'silence', group, application: service.name, timeoutMs: timeout.ms },
        },
      ];
    });
  },
};
