import { isLoopback } from '../../../models/network/address.ts';
import { masterAddressPrivate } from '../../domain/causes/clientCauses.ts';
import { exposureOf, publishedPortPosition, usesHostNetwork } from '../exposure.ts';
import { nameOf } from '../lintContext.ts';
import type { StaticRule } from '../rule.ts';

export const clientsOutsideDocker: StaticRule = {
  id: 'clients-outside-docker',
  outcome: 'writes-stop',
  cause: masterAddressPrivate,
  severity: 'warning',
  when: 'A published Sentinel reports a Docker-internal master address.',
  costs: 'External clients cannot reach the master.',
  source: 'Redis documentation, "Sentinel, Docker, NAT, and possible issues"',
  notSimulated: 'outside-of-redis',
  find: ({ groups, draft, compose }) =>
    groups.flatMap(({ monitors, master }) => {
      const exposed = monitors.find(({ sentinel, master: { host, port } }) => {
        const hasOwnMachine = compose?.origins.get(nameOf(sentinel))?.instance.machine !== undefined;
        const isRoutable =
          (hasOwnMachine || draft.wiring.published.has(`${host}:${port}`)) && !isLoopback(host);
        return !isRoutable && exposureOf(compose, sentinel) === 'everybody';
      });
      if (exposed === undefined) return [];
      const message = `${nameOf(exposed.sentinel)} accepts external clients, but reports an address for ${nameOf(master)} that works only on this host and in its containers.`;
      const isHostNetwork = compose !== null && usesHostNetwork(compose, exposed.sentinel);
      const fix = `Use the host's external address in the line sentinel monitor ${exposed.master.name}.`;
      return [
        { at: publishedPortPosition(compose, exposed.sentinel), message, ...(isHostNetwork && { fix }) },
      ];
    }),
};
