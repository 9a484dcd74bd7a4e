import { isLoopback, isNumeric } from '../../../../models/network/address.ts';
import { majority } from '../../../../models/sentinel/quorum.ts';
import { nameOf } from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';

export const nameVanishes: SimulatedRule = {
  id: 'name-vanishes',
  severity: 'warning',
  when: 'The Sentinels watch the name of a container, which Docker forgets while that container is stopped.',
  costs:
    'Each look-up that fails stops the whole Sentinel for as long as it takes: where that is long, it is in TILT all the time, and nobody takes over.',
  fix: 'An ipv4_address for each node, and addresses in place of names.',
  source: 'sentinelReconnectInstance, sentinelCheckTiltCondition; S-TILT-1',
  find: ({ groups, compose, draft }) =>
    compose === null
      ? []
      : groups.flatMap((group) => {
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
          if (host !== nameOf(master) && !draft.aliases.has(host)) return [];
          const message = `Docker forgets the name ${host} while ${host === nameOf(master) ? 'that container' : nameOf(master)} is stopped: where looking it up then takes long, nobody takes over.`;
          return [{ at: firstByHostname.at, message, fault: { outage: 'name-gone', group } }];
        }),
};
