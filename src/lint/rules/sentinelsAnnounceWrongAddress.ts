import { leadsBack } from '../../../models/network/address.ts';
import { servicePortOf } from '../../../models/tls.ts';
import { wrongAnnouncedAddress } from '../../domain/causes/sentinelCauses.ts';
import { sentinelsReachableAsAnnounced } from '../../domain/deployment/addressResolution.ts';
import type { SentinelDraft } from '../../domain/deployment/deploymentDraft.ts';
import { formatList } from '../../util/text/format.ts';
import { faultRelyingOnSentinels } from '../findingFault.ts';
import { directivePosition, groupOfSentinels, nameOf } from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';
import { sentinelLinksTo } from '../writeObstacles.ts';

/**
 * Returns the `host:port` that a Sentinel announces. Empty without `announce-ip`: it then announces its own
 * address.
 */
function announcedAddress({ node: { config } }: SentinelDraft): string {
  return config.announceIp ? `${config.announceIp}:${config.announcePort || servicePortOf(config)}` : '';
}

export const sentinelsAnnounceWrongAddress: SimulatedRule = {
  id: 'sentinels-announce-wrong-address',
  severity: 'warning',
  when: 'A Sentinel announces an address that does not reach it.',
  costs: 'The other Sentinels cannot get its vote.',
  cause: wrongAnnouncedAddress,
  source: 'sentinelSendHello, sentinelProcessHelloMessage; S-HELLO-1, S-HELLO-7',
  find: (context) => {
    const { draft } = context;
    const { sentinels } = draft;
    const reachable = sentinelsReachableAsAnnounced(
      sentinels.map(({ node }) => node),
      draft,
    );
    const unreachable = sentinels.filter(({ node }) => !reachable.includes(node));
    if (unreachable.length === 0) return [];
    const loopback = unreachable.every(({ node }) => leadsBack(node.config.announceIp ?? ''))
      ? unreachable[0]
      : undefined;
    const names = formatList(unreachable.map(nameOf));
    const address = announcedAddress(sentinels[0]!);
    const isShared = address !== '' && sentinels.every((sentinel) => announcedAddress(sentinel) === address);
    const soleReachable = isShared && reachable.length === 1 ? reachable[0] : undefined;
    const isOne = unreachable.length === 1;
    let message = `${names} ${isOne ? 'is not reachable at its announced address' : 'are not reachable at their announced addresses'}.`;
    let detail = `Other Sentinels cannot ask ${isOne ? 'it' : 'them'} whether a master is down.`;
    if (loopback !== undefined) {
      message = `${names} ${isOne ? 'announces' : 'announce'} ${loopback.node.config.announceIp}.`;
      detail =
        'A Sentinel that connects to this address reaches itself and counts its own reply as another vote, so it may fail over alone.';
    } else if (soleReachable !== undefined) {
      message = `${formatList(sentinels.map(nameOf))} announce the same address, which reaches only ${soleReachable.name}.`;
      detail = 'No failover happens while that Sentinel is down.';
    }
    return [
      {
        at: directivePosition(unreachable[0]!, 'announce-ip', 'announce-port'),
        message,
        detail,
        ...(loopback === undefined && { consequence: { breaks: sentinelLinksTo(unreachable) } }),
        fault: faultRelyingOnSentinels(
          groupOfSentinels(context, unreachable.map(nameOf)),
          unreachable.map(nameOf),
        ),
      },
    ];
  },
};
