import { isLoopback } from '../../../../models/network/address.ts';
import { exposureOf, publishedPortPosition, usesHostNetwork } from '../exposure.ts';
import { nameOf } from '../lintContext.ts';
import type { StaticRule } from '../rule.ts';

export const clientsOutsideDocker: StaticRule = {
  id: 'clients-outside-docker',
  severity: 'warning',
  when: 'A port of a Sentinel is published, and the master that it names has an address that means nothing outside of Docker.',
  costs: 'Clients elsewhere reach the Sentinel, but not the master.',
  fix: "Announce the host's address and published ports, or keep the port to the network of the project.",
  source: 'Redis documentation, "Sentinel, Docker, NAT, and possible issues"',
  unplayed: 'outside-of-redis',
  find: ({ groups, draft, compose }) =>
    groups.flatMap(({ monitors, master }) => {
      const exposed = monitors.find(({ sentinel, master: { host, port } }) => {
        const hasOwnMachine = compose?.origins.get(nameOf(sentinel))?.instance.machine !== undefined;
        const isRoutable =
          (hasOwnMachine || draft.wiring.published.has(`${host}:${port}`)) && !isLoopback(host);
        return !isRoutable && exposureOf(compose, sentinel) === 'everybody';
      });
      if (exposed === undefined) return [];
      const message = `Whoever asks ${nameOf(exposed.sentinel)} from outside is sent to an address at which only this machine and its containers find ${nameOf(master)}.`;
      const isHostNetwork = compose !== null && usesHostNetwork(compose, exposed.sentinel);
      const fix = `sentinel monitor ${exposed.master.name} with the host's own address`;
      return [
        { at: publishedPortPosition(compose, exposed.sentinel), message, ...(isHostNetwork && { fix }) },
      ];
    }),
};
