import { leadsBack } from '../../../../models/network/address.ts';
import type { SentinelDraft } from '../../../domain/deployment/draft.ts';
import { foundByOthers } from '../../../domain/deployment/whereabouts.ts';
import { list } from '../../../util/text/numbers.ts';
import { agreedBy } from '../fault.ts';
import type { PlayedRule } from '../rule.ts';
import { lineOf, nameOf } from '../site.ts';

/** Empty: each says its own. */
function placeOf({ node: { config } }: SentinelDraft): string {
  return config.announceIp ? `${config.announceIp}:${config.announcePort || config.port}` : '';
}

export const sentinelsAnnounceWrongAddress: PlayedRule = {
  id: 'sentinels-announce-wrong-address',
  severity: 'warning',
  when: 'What a Sentinel announces leads to no Sentinel, or to another one.',
  costs: 'They cannot ask each other: no agreement, or one that hangs on the few that can be reached.',
  mend: 'Each announces its own address and port, or none does.',
  source: 'sentinelSendHello, sentinelProcessHelloMessage; S-HELLO-1, S-HELLO-7',
  find: ({ draft, groups }) => {
    const { sentinels } = draft;
    const found = foundByOthers(
      sentinels.map(({ node }) => node),
      draft,
    );
    const lost = sentinels.filter(({ node }) => !found.includes(node));
    if (lost.length === 0) return [];
    const back = lost.every(({ node }) => leadsBack(node.config.announceIp ?? '')) ? lost[0] : undefined;
    const names = list(lost.map(nameOf));
    const place = placeOf(sentinels[0]!);
    const isShared = place !== '' && sentinels.every((sentinel) => placeOf(sentinel) === place);
    const only = isShared && found.length === 1 ? found[0] : undefined;
    const message =
      back !== undefined
        ? `${names} announce ${back.node.config.announceIp}, where whoever calls reaches itself: each takes its own answer for that of the others, and may replace a master alone.`
        : only !== undefined
          ? `${list(sentinels.map(nameOf))} announce one address, and ${only.name} alone answers there: while that one is down, nobody replaces a master.`
          : `The others do not find ${names} where ${lost.length === 1 ? 'it says that it is, and cannot ask it' : 'they say that they are, and cannot ask them'} whether a master is down.`;
    return [
      {
        at: lineOf(lost[0]!, 'announce-ip', 'announce-port'),
        message,
        fault: agreedBy(groups[0], lost.map(nameOf)),
      },
    ];
  },
};
