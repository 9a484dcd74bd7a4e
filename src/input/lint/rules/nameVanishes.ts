import { isLoopback, isNumeric } from '../../../../models/network/address.ts';
import { majority } from '../../../../models/sentinel/quorum.ts';
import type { PlayedRule } from '../rule.ts';
import { nameOf } from '../site.ts';

export const nameVanishes: PlayedRule = {
  id: 'name-vanishes',
  severity: 'warning',
  when: 'The Sentinels watch the name of a container, which Docker forgets while that container is stopped.',
  costs:
    'Each look-up that fails stops the whole Sentinel for as long as it takes: where that is long, it is in TILT all the time, and nobody takes over.',
  mend: 'An ipv4_address for each node, and addresses in place of names.',
  source: 'sentinelReconnectInstance, sentinelCheckTiltCondition; S-TILT-1',
  find: ({ groups, compose, draft }) =>
    compose === null
      ? []
      : groups.flatMap((group) => {
          const { watchers, master } = group;
          const [naming, ...others] = watchers.filter(
            ({ sentinel, master: { host } }) =>
              !isNumeric(host) && !isLoopback(host) && sentinel.node.config.resolveHostnames,
          );
          // The others would replace it without them.
          const isEnough = watchers.length - others.length - 1 >= majority(watchers.length);
          if (naming === undefined || isEnough) return [];
          const { host } = naming.master;
          // Names of the host stay.
          if (host !== nameOf(master) && !draft.aliases.has(host)) return [];
          const message = `Docker forgets the name ${host} while ${host === nameOf(master) ? 'that container' : nameOf(master)} is stopped: where looking it up then takes long, nobody takes over.`;
          return [{ at: naming.at, message, fault: { outage: 'name-gone', group } }];
        }),
};
