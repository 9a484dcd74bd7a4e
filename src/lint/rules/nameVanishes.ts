import { isLoopback, isNumeric } from '../../../models/network/address.ts';
import { majority } from '../../../models/sentinel/quorum.ts';
import { slowDns } from '../../domain/causes/sentinelCauses.ts';
import { nameOf } from '../lintContext.ts';
import { monitorsListingMasterTwice } from '../masterListedTwice.ts';
import type { SimulatedRule } from '../rule.ts';

export const nameVanishes: SimulatedRule = {
  id: 'name-vanishes',
  outcome: 'writes-stop',
  severity: 'warning',
  when: 'Sentinel monitors a container name, which does not resolve while the container is stopped.',
  costs: 'Slow DNS failures keep Sentinel in TILT mode, so no failover happens.',
  cause: slowDns,
  repairs: ['fixed-addresses'],
  source: 'sentinelReconnectInstance, sentinelCheckTiltCondition; S-TILT-1',
  find: (context) =>
    context.compose === null
      ? []
      : context.groups.flatMap((group) => {
          const { monitors, master } = group;
          const [firstByHostname, ...others] = monitors.filter(
            ({ sentinel, master: { host } }) =>
              !isNumeric(host) && !isLoopback(host) && sentinel.node.config.resolveHostnames,
          );
          // If the Sentinels that use no hostname form a majority, they can fail over on their own.
          const hasMajorityWithout = monitors.length - others.length - 1 >= majority(monitors.length);
          if (firstByHostname === undefined || hasMajorityWithout) return [];
          const { host } = firstByHostname.master;
          // Docker's DNS drops only a stopped container's name and aliases; other hostnames still resolve.
          if (host !== nameOf(master) && !context.draft.aliases.has(host)) return [];
          const effect =
            monitorsListingMasterTwice(context, group).length === 0
              ? 'If DNS lookups fail slowly, they block Sentinel and no failover happens'
              : 'Slow DNS then prevents a failover. After one, Sentinel lists that server twice and may not restart';
          const message = `The hostname ${host} does not resolve while ${host === nameOf(master) ? 'its container' : nameOf(master)} is stopped.`;
          const detail = `${effect}.`;
          return [{ at: firstByHostname.at, message, detail, fault: { outage: 'slow-dns', group } }];
        }),
};
