import { clientFixedAddress } from '../../domain/causes/clientCauses.ts';
import { formatList } from '../../util/text/format.ts';
import { findClientEndpoints, findPinnedEndpoints, monitoredServers } from '../composeServices.ts';
import type { FindingFault } from '../findingFault.ts';
import { attachFault, hitsFromDiagnostics } from '../hits.ts';
import { nameOf, peersOf } from '../lintContext.ts';
import type { SimulatedHit, SimulatedRule } from '../rule.ts';

export const clientNotFollowing: SimulatedRule = {
  id: 'client-not-following',
  cause: clientFixedAddress,
  severity: 'warning',
  when: 'An application knows only one server or one Sentinel, or cannot reach the servers.',
  costs: 'The failover succeeds, but the application stays down.',
  source: 'Redis documentation, "Guidelines for Redis clients with support for Redis Sentinel"; R-CLI-4',
  find: (context) => {
    if (context.draft.kubernetes !== undefined)
      return attachFault(hitsFromDiagnostics(context, 'client-not-following'), null);
    const endpoints = findClientEndpoints(context);
    const servers = monitoredServers(context);
    const pinned = findPinnedEndpoints(context);
    const isSentinel = (name: string) => context.draft.sentinels.some((each) => nameOf(each) === name);
    const services = [...new Set(endpoints.map(({ service }) => service))];
    return services.flatMap((service): readonly SimulatedHit[] => {
      const serviceEndpoints = endpoints.filter((each) => each.service === service);
      const sentinels = new Set(serviceEndpoints.flatMap(({ nodes }) => nodes).filter(isSentinel));
      const pinnedEndpoint = pinned.find((each) => each.service === service);
      if (pinnedEndpoint !== undefined) {
        const sameAddress = pinned.filter(({ address }) => address === pinnedEndpoint.address);
        if (sameAddress[0] !== pinnedEndpoint) return [];
        const names = formatList(sameAddress.map((each) => each.service.name));
        const isOne = sameAddress.length === 1;
        const message = `${names} ${isOne ? 'connects' : 'connect'} directly to ${pinnedEndpoint.address}.`;
        const detail = `After a failover, ${isOne ? 'it keeps' : 'they keep'} using that server instead of the new master.`;
        const group = context.groups.find((each) => pinnedEndpoint.nodes.includes(nameOf(each.master)));
        return [
          {
            at: pinnedEndpoint.at,
            message,
            detail,
            // An application that connects to a replica may only read.
            ...(group && { consequence: 'stops-writes' }),
            fault: { outage: 'pinned', group, application: service.name },
          },
        ];
      }
      const sentinelEndpoint = serviceEndpoints.find(({ nodes }) => nodes.some(isSentinel));
      const isOnOtherNetwork = (name: string) => {
        const serverNetworks = context.compose?.origins.get(name)?.instance.service.networks ?? [];
        return !serverNetworks.some(({ network }) =>
          service.networks.some((each) => each.network === network),
        );
      };
      if (servers.size > 0 && service.networks.length > 0 && [...servers].every(isOnOtherNetwork)) {
        const message = `${service.name} uses Sentinel, but shares no network with the Redis servers.`;
        const detail = `It cannot reach the master.`;
        return [
          {
            at: serviceEndpoints[0]!.at,
            message,
            detail,
            consequence: 'stops-writes',
            fix: `Attach ${service.name} to the network of the Redis servers.`,
            fault: null,
          },
        ];
      }
      const known = context.draft.sentinels.filter((each) => sentinels.has(nameOf(each)));
      const peers = known.length === 1 ? peersOf(context, known[0]!) : [];
      if (peers.length < 2) return [];
      const message = `${service.name} knows only one Sentinel, ${sentinelEndpoint!.address}.`;
      const detail = `While that Sentinel is down, it cannot find the master.`;
      const nodes = [...sentinels];
      const monitoredGroups = context.groups.filter(({ monitors }) =>
        monitors.some(({ sentinel }) => nodes.includes(nameOf(sentinel))),
      );
      const variableValues = [...service.environment.values()];
      const group =
        monitoredGroups.find(({ monitors }) => variableValues.includes(monitors[0]!.master.name)) ??
        monitoredGroups[0];
      const fault: FindingFault = { outage: 'no-answer', group, nodes, application: service.name };
      return [
        {
          at: sentinelEndpoint!.at,
          message,
          detail,
          outcome: 'writes-stop',
          fix: `Give ${service.name} the addresses of all ${peers.length} Sentinels.`,
          fault,
        },
      ];
    });
  },
};
