import { isLoopback } from '../../../../models/network/address.ts';
import { exposureOf, isOnHost, portAt } from '../exposure.ts';
import type { UnplayedRule } from '../rule.ts';
import { nameOf } from '../site.ts';

export const clientsOutsideDocker: UnplayedRule = {
  id: 'clients-outside-docker',
  severity: 'warning',
  when: 'A port of a Sentinel is published, and the master that it names has an address that means nothing outside of Docker.',
  costs: 'Clients elsewhere reach the Sentinel, but not the master.',
  mend: "Announce the host's address and published ports, or keep the port to the network of the project.",
  source: 'Redis documentation, "Sentinel, Docker, NAT, and possible issues"',
  unplayed: 'outside-of-redis',
  find: ({ groups, draft, compose }) =>
    groups.flatMap(({ watchers, master }) => {
      const open = watchers.find(({ sentinel, master: { host, port } }) => {
        const isOfMachine = compose?.origins.get(nameOf(sentinel))?.place.machine !== undefined;
        const isKnown = (isOfMachine || draft.wiring.published.has(`${host}:${port}`)) && !isLoopback(host);
        return !isKnown && exposureOf(compose, sentinel) === 'everybody';
      });
      if (open === undefined) return [];
      const message = `Whoever asks ${nameOf(open.sentinel)} from outside is sent to an address at which only this machine and its containers find ${nameOf(master)}.`;
      const isHost = compose !== null && isOnHost(compose, open.sentinel);
      const mend = `sentinel monitor ${open.master.name} with the host's own address`;
      return [{ at: portAt(compose, open.sentinel), message, ...(isHost && { mend }) }];
    }),
};
