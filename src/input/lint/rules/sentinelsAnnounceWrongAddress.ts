import { leadsBack } from '../../../../models/network/address.ts';
import { sentinelsReachableAsAnnounced } from '../../../domain/deployment/addressResolution.ts';
import type { SentinelDraft } from '../../../domain/deployment/deploymentDraft.ts';
import { formatList } from '../../../util/text/format.ts';
import { faultRelyingOnSentinels } from '../findingFault.ts';
import { directivePosition, nameOf } from '../lintContext.ts';
import type { SimulatedRule } from '../rule.ts';

/**
 * Returns the `host:port` that a Sentinel announces. Empty without `announce-ip`: it then announces its own
 * address.
 */
function announcedAddress({ node: { config } }: SentinelDraft): string {
  return config.announceIp ? `${config.announceIp}:${config.announcePort || config.port}` : '';
}

export const sentinelsAnnounceWrongAddress: SimulatedRule = {
  id: 'sentinels-announce-wrong-address',
  severity: 'warning',
  when: 'What a Sentinel announces leads to no Sentinel, or to another one.',
  costs: 'They cannot ask each other: no agreement, or one that hangs on the few that can be reached.',
  fix: 'Each announces its own address and port, or none does.',
  source: 'sentinelSendHello, sentinelProcessHelloMessage; S-HELLO-1, S-HELLO-7',
  find: ({ draft, groups }) => {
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
    const message =
      loopback !== undefined
        ? `${names} announce ${loopback.node.config.announceIp}, where whoever calls reaches itself: each takes its own answer for that of the others, and may replace a master alone.`
        : soleReachable !== undefined
          ? `${formatList(sentinels.map(nameOf))} announce one address, and ${soleReachable.name} alone answers there: while that one is down, nobody replaces a master.`
          : `The others do not find ${names} where ${unreachable.length === 1 ? 'it says that it is, and cannot ask it' : 'they say that they are, and cannot ask them'} whether a master is down.`;
    return [
      {
        at: directivePosition(unreachable[0]!, 'announce-ip', 'announce-port'),
        message,
        fault: faultRelyingOnSentinels(groups[0], unreachable.map(nameOf)),
      },
    ];
  },
};
