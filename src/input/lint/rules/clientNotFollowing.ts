import { formatList } from '../../../util/text/format.ts';
import { findClientEndpoints, findPinnedEndpoints, monitoredServers } from '../composeServices.ts';
import type { FindingFault } from '../findingFault.ts';
import { nameOf } from '../lintContext.ts';
import type { SimulatedHit, SimulatedRule } from '../rule.ts';

export const clientNotFollowing: SimulatedRule = {
  id: 'client-not-following',
  severity: 'warning',
  when: 'An application is given the address of one Redis, or of one Sentinel of several, or is on another network than the servers.',
  costs: 'The failover works, and the application stays down.',
  fix: 'A client library that asks Sentinels, and all of their addresses.',
  source: 'Redis documentation, "Guidelines for Redis clients with support for Redis Sentinel"; R-CLI-4',
  find: (context) => {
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
        const message =
          sameAddress.length === 1
            ? `${names} knows only ${pinnedEndpoint.address}: when another Redis takes over, it goes on asking that one.`
            : `${names} know only ${pinnedEndpoint.address}: when another Redis takes over, they go on asking that one.`;
        const group = context.groups.find((each) => pinnedEndpoint.nodes.includes(nameOf(each.master)));
        return [
          { at: pinnedEndpoint.at, message, fault: { outage: 'pinned', group, application: service.name } },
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
        const message = `${service.name} asks Sentinels, and is on no network of the servers that they name: it reaches no master.`;
        return [
          { at: serviceEndpoints[0]!.at, message, fix: 'put it on the network of the servers', fault: null },
        ];
      }
      if (sentinels.size !== 1 || context.draft.sentinels.length < 2) return [];
      const message = `${service.name} knows one Sentinel only, ${sentinelEndpoint!.address}: while that one is down, it finds no master.`;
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
          fix: `give it all ${context.draft.sentinels.length} Sentinels`,
          fault,
        },
      ];
    });
  },
};
