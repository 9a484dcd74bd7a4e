/** What one Sentinel's entry for a master shows. */

import { leadsBack } from '../../../../models/network/address.ts';
import { fixClauseOf, withNames } from '../../../domain/causes/cause.ts';
import { denialAdvice } from '../../../domain/causes/denialAdvice.ts';
import { QUESTIONS } from '../../../domain/causes/questions.ts';
import { masterIsReplica } from '../../../domain/causes/replicationCauses.ts';
import { wrongAnnouncedAddress, wrongMasterAddress } from '../../../domain/causes/sentinelCauses.ts';
import {
  addressIn,
  type Fields,
  hasFlag,
  numberIn,
  parseEndpoint,
} from '../../../domain/liveState/liveState.ts';
import { capitalize, formatList } from '../../../util/text/format.ts';
import {
  answersOnlyInfo,
  answersWithErrors,
  entryLabel,
  formatAge,
  linkText,
  RECENT_MS,
} from '../diagnosis/entries.ts';
import { shortList } from '../diagnosis/notes.ts';
import { ask } from '../diagnosis/requests.ts';
import { linkLocalNotesOf } from './masterAddresses.ts';
import {
  certainCause,
  namesFor,
  type SentinelMasterView,
  type StateFinding,
  shownBy,
} from './stateFinding.ts';

/** Whether Sentinel has learnt nothing from a master that is down, which explains why its lists are empty. */
export function wasNeverReached(master: Fields | null): boolean {
  const knowsNobody = master?.['num-slaves'] === '0' && master['num-other-sentinels'] === '0';
  return (
    hasFlag(master, 's_down') &&
    (master!.runid === '' || (master!.runid === undefined && knowsNobody && !hasFlag(master, 'o_down')))
  );
}

export function masterFindings(view: SentinelMasterView): StateFinding[] {
  const { master } = view;
  return [
    ...(master === null ? [] : [...downFindings(view, master), ...roleFindings(view, master)]),
    ...loopbackFindings(view),
  ];
}

function errorFinding({ node, label, name }: SentinelMasterView, master: Fields): StateFinding {
  const address = addressIn(master);
  const names = namesFor(address, name);
  const base = {
    severity: 'error',
    topic: 'sentinels',
    title: `The master${name && ` ${label}`} runs, but answers Sentinel only with errors`,
    shown: shownBy(
      node,
      `lists ${linkText(master)}`,
      ...(master.runid === '' ? ['has no runid for it, so no INFO has succeeded'] : []),
    ),
  } as const;
  if (answersOnlyInfo(master))
    return {
      ...base,
      follows: ['INFO has succeeded since then, so Sentinel could log in, and only PING failed'],
      unknown: [
        withNames(
          'the error. redis-cli -h <host> -p <port> PING with the credentials of Sentinel would show it',
          names,
        ),
      ],
      fixes: [
        'if it is MISCONF: a save has failed. The log of the master names the reason, such as a full disk',
        `if it is NOPERM: ${fixClauseOf({ fix: denialAdvice({ requester: 'sentinel', rules: ['+ping'] }) })}`,
        'if it is BUSY: a script blocks the master. Run SCRIPT KILL',
      ],
    };
  return {
    ...base,
    follows: ['The network works. Usually a password is missing or wrong, or protected mode is on'],
    symptom: {
      id: 'master-silent',
      observer: 'that Sentinel',
      address: entryLabel(master),
      name,
      facts: ['entry-gets-errors'],
    },
  };
}

function downFindings(view: SentinelMasterView, master: Fields): StateFinding[] {
  const { node, name, argument } = view;
  if (answersWithErrors(master)) return [errorFinding(view, master)];
  if (!hasFlag(master, 's_down', 'o_down', 'disconnected') || master['role-reported'] === 'slave') return [];
  const subject = `the master${name && ` ${name}`}`;
  const base = { topic: 'sentinels', shown: shownBy(node, `lists ${linkText(master)}`) } as const;
  const names = namesFor(addressIn(master), name);
  const hasLinkTimes = 'last-ping-reply' in master && 'last-ok-ping-reply' in master;
  const symptom = {
    id: 'master-silent',
    observer: 'that Sentinel',
    address: entryLabel(master),
    name,
  } as const;
  if (!hasFlag(master, 's_down', 'o_down'))
    return [
      {
        ...base,
        severity: 'warning',
        title: `Sentinel lacks one of its two connections to ${subject}`,
        unknown: [
          ask(
            'whether this lasts',
            `SENTINEL MASTER ${argument} after down-after-milliseconds`,
            'SENTINEL MASTER',
            2,
          ),
        ],
      },
    ];
  const linkLocal = wasNeverReached(master) ? linkLocalNotesOf(master.ip ?? '', master.port) : null;
  if (linkLocal !== null)
    return [
      {
        ...base,
        severity: 'error',
        title: `Sentinel marks ${subject} as down at a link-local address`,
        causes: [wrongMasterAddress.id],
        follows: [linkLocal.follows],
        fixes: [linkLocal.fix],
        unknown: [linkLocal.unknown],
      },
    ];
  if (master.runid === '')
    return [
      {
        ...base,
        severity: 'error',
        title: `Sentinel marks ${subject} as down, and has had no INFO from it at this address`,
        follows: ['It learns of replicas and other Sentinels only through a server that answers'],
        symptom,
      },
    ];
  if (hasFlag(master, 'failover_in_progress'))
    return [
      {
        ...base,
        severity: 'warning',
        title: `A failover of ${subject} is in progress`,
        shown: [
          ...base.shown,
          ...shownBy(node, `is in the failover state ${master['failover-state'] ?? 'that was cut off'}`),
        ],
        unknown: [ask('whether it will succeed', 'The log of this Sentinel', 'Sentinel log')],
      },
    ];
  const missing = [
    ...(hasLinkTimes ? [] : ['MASTER']),
    ...(view.replicas === null ? ['REPLICAS'] : []),
    ...(view.quorumCheck === null ? ['CKQUORUM'] : []),
  ].map((command) => `SENTINEL ${command} ${argument}`);
  const isAgreed = hasFlag(master, 'o_down');
  // Sentinel finds its peers through the master, so with peers the master has answered before.
  if (!isAgreed && !hasLinkTimes && !numberIn(master, 'num-other-sentinels'))
    return [
      {
        ...base,
        severity: 'error',
        title: `Sentinel marks ${subject} as down, but no quorum agrees`,
        symptom,
      },
    ];
  return [
    {
      ...base,
      severity: 'error',
      title: isAgreed
        ? `A quorum marks ${subject} as down, and this Sentinel knows no new one`
        : `Sentinel marks ${subject} as down, but no quorum agrees`,
      follows: [
        isAgreed
          ? 'A failover also needs the votes of a majority of the Sentinels, and a fit replica'
          : 'This Sentinel starts no failover without the flag o_down',
      ],
      unknown: [
        ...('role-reported' in master
          ? []
          : [
              withNames(
                `whether that server is down, or runs as a replica, which Sentinel also marks as down. ${QUESTIONS.ROLE} would settle it`,
                names,
              ),
            ]),
        ...(isAgreed
          ? [
              ask(
                'what prevents a failover, if anything',
                capitalize(formatList([...missing, 'the Sentinel logs'])),
                'Sentinel log',
              ),
            ]
          : []),
      ],
      ...(!isAgreed && { symptom: { id: 'no-agreement', observer: 'that Sentinel', name } }),
    },
  ];
}

function roleFindings({ node, label, name }: SentinelMasterView, master: Fields): StateFinding[] {
  if (master['role-reported'] !== 'slave') return [];
  const sinceMs = numberIn(master, 'role-reported-time');
  const isChanging = hasFlag(master, 'failover_in_progress') || (sinceMs !== null && sinceMs < RECENT_MS);
  return [
    {
      severity: isChanging ? 'warning' : 'error',
      topic: 'sentinels',
      title: `The server that Sentinel takes for the master${name && ` ${label}`} reports that it is a replica`,
      shown: shownBy(
        node,
        `lists ${entryLabel(master)} with role-reported slave${sinceMs === null ? '' : ` for ${formatAge(sinceMs)}`}`,
      ),
      ...certainCause(masterIsReplica),
      unknown: isChanging
        ? [
            ask(
              'whether a failover is about to end this',
              'A second SENTINEL MASTER in a minute',
              'SENTINEL MASTER',
              2,
            ),
          ]
        : [],
    },
  ];
}

/** Without the lists of replicas and Sentinels, it is open whether all nodes share a host. */
function loopbackMasterFindings({ node, label, name }: SentinelMasterView, master: Fields): StateFinding[] {
  // Debian and Ubuntu give this address to the name of the host.
  const isOwnName = master.ip === '127.0.1.1';
  const wasAskedRemotely = node.addresses.some((address) => !leadsBack(parseEndpoint(address)?.host ?? ''));
  return [
    {
      severity: isOwnName || wasAskedRemotely ? 'warning' : 'note',
      topic: 'sentinels',
      title: `Sentinel gives clients a loopback address for ${label}`,
      shown: shownBy(node, `names ${entryLabel(master)} as the master`),
      ...certainCause(wrongMasterAddress, { name }),
      follows: [
        'A client on another host or in another container then connects to itself',
        ...(isOwnName ? ['/etc/hosts often maps the name of the host to 127.0.1.1'] : []),
      ],
      unknown: ['whether any node or client runs elsewhere. If none does, this is harmless'],
    },
  ];
}

/** A loopback address is right if all nodes share a host, so only a mix of addresses shows a problem. */
function loopbackFindings(view: SentinelMasterView): StateFinding[] {
  const { node, label, name, master, replicas, sentinels } = view;
  const entries = [...(master === null ? [] : [master]), ...(replicas ?? []), ...(sentinels ?? [])].filter(
    ({ ip }) => ip,
  );
  const local = entries.filter(({ ip }) => leadsBack(ip!));
  const remote = entries.filter(({ ip }) => !leadsBack(ip!));
  const isListed = replicas !== null || sentinels !== null;
  if (local.length === 0 || (remote.length === 0 && isListed)) return [];
  if (remote.length === 0) return loopbackMasterFindings(view, local[0]!);
  return [
    {
      severity: 'warning',
      topic: 'sentinels',
      title: `Sentinel knows nodes of ${label} by a loopback address, and others by a network address`,
      shown: shownBy(
        node,
        `lists ${shortList(local.map(entryLabel))} next to ${shortList(remote.map(entryLabel))}`,
      ),
      ...certainCause(local[0] === master ? wrongMasterAddress : wrongAnnouncedAddress, { name }),
      follows: ['A client or Sentinel on another host that gets a loopback address connects to its own host'],
      unknown: ['whether any node or client runs on another host. If none does, this is harmless'],
    },
  ];
}
