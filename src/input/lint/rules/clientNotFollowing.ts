import { list } from '../../../util/text/numbers.ts';
import type { Fault } from '../fault.ts';
import type { PlayedHit, PlayedRule } from '../rule.ts';
import { pinnedIn, toldTo, watchedServers } from '../services.ts';
import { nameOf } from '../site.ts';

export const clientNotFollowing: PlayedRule = {
  id: 'client-not-following',
  severity: 'warning',
  when: 'An application is given the address of one Redis, or of one Sentinel of several, or is on another network than the servers.',
  costs: 'The failover works, and the application stays down.',
  mend: 'A client library that asks Sentinels, and all of their addresses.',
  source: 'Redis documentation, "Guidelines for Redis clients with support for Redis Sentinel"; R-CLI-4',
  find: (site) => {
    const told = toldTo(site);
    const servers = watchedServers(site);
    const pinned = pinnedIn(site);
    const isSentinel = (name: string) => site.draft.sentinels.some((each) => nameOf(each) === name);
    const services = [...new Set(told.map(({ service }) => service))];
    return services.flatMap((service): readonly PlayedHit[] => {
      const own = told.filter((each) => each.service === service);
      const sentinels = new Set(own.flatMap(({ nodes }) => nodes).filter(isSentinel));
      const fixed = pinned.find((each) => each.service === service);
      if (fixed !== undefined) {
        const alike = pinned.filter(({ address }) => address === fixed.address);
        if (alike[0] !== fixed) return [];
        const names = list(alike.map((each) => each.service.name));
        const message =
          alike.length === 1
            ? `${names} knows only ${fixed.address}: when another Redis takes over, it goes on asking that one.`
            : `${names} know only ${fixed.address}: when another Redis takes over, they go on asking that one.`;
        const group = site.groups.find((each) => fixed.nodes.includes(nameOf(each.master)));
        return [{ at: fixed.at, message, fault: { outage: 'pinned', group, application: service.name } }];
      }
      const only = own.find(({ nodes }) => nodes.some(isSentinel));
      const isApart = (name: string) => {
        const there = site.compose?.origins.get(name)?.place.service.networks ?? [];
        return !there.some(({ network }) => service.networks.some((each) => each.network === network));
      };
      if (servers.size > 0 && service.networks.length > 0 && [...servers].every(isApart)) {
        const message = `${service.name} asks Sentinels, and is on no network of the servers that they name: it reaches no master.`;
        return [{ at: own[0]!.at, message, mend: 'put it on the network of the servers', fault: null }];
      }
      if (sentinels.size !== 1 || site.draft.sentinels.length < 2) return [];
      const message = `${service.name} knows one Sentinel only, ${only!.address}: while that one is down, it finds no master.`;
      const nodes = [...sentinels];
      const watched = site.groups.filter(({ watchers }) =>
        watchers.some(({ sentinel }) => nodes.includes(nameOf(sentinel))),
      );
      const given = [...service.environment.values()];
      const group = watched.find(({ watchers }) => given.includes(watchers[0]!.master.name)) ?? watched[0];
      const fault: Fault = { outage: 'no-answer', group, nodes, application: service.name };
      return [{ at: only!.at, message, mend: `give it all ${site.draft.sentinels.length} Sentinels`, fault }];
    });
  },
};
