/** What one Sentinel's list of the other Sentinels shows. */

import { majority } from '../../../../models/sentinel/quorum.ts';
import { staleSentinels } from '../../../domain/causes/sentinelCauses.ts';
import { type Fields, type LiveState, numberIn } from '../../../domain/liveState/liveState.ts';
import { pluralize } from '../../../util/text/format.ts';
import {
  answersWithErrors,
  entryLabel,
  formatAge,
  isDown,
  isReplaced,
  linkText,
  sendsHello,
} from '../diagnosis/entries.ts';
import { shortList } from '../diagnosis/notes.ts';
import { ask } from '../diagnosis/requests.ts';
import { wasNeverReached } from './masterFindings.ts';
import { certainCause, type SentinelMasterView, type StateFinding, shownBy } from './stateFinding.ts';

const isAlive = (entry: Fields) => answersWithErrors(entry) || sendsHello(entry);

export function peerFindings(view: SentinelMasterView, state: LiveState): StateFinding[] {
  const down = (view.sentinels ?? []).filter(isDown);
  const findings = [
    ...unreachableFindings(view, down.filter(isAlive)),
    ...silentFindings(
      view,
      down.filter((entry) => !isAlive(entry)),
      state,
    ),
    ...loneFindings(view),
  ];
  return findings.some(({ severity }) => severity === 'error')
    ? findings
    : [...findings, ...quorumCheckFindings(view)];
}

/** The count of votes. `isShort` is null if the list or the quorum is missing and could change the answer. */
function votesOf({ master, sentinels, isCutOff, argument }: SentinelMasterView) {
  const listed = sentinels?.length ?? 0;
  const others = numberIn(master, 'num-other-sentinels');
  if (others === null ? isCutOff : others !== listed)
    return {
      isShort: false,
      follows: [],
      unknown: [
        ask(
          'whether a majority is left, because the list is incomplete',
          `SENTINEL CKQUORUM ${argument}`,
          'SENTINEL CKQUORUM',
        ),
      ],
    };
  const known = listed + 1;
  const usable = known - (sentinels ?? []).filter(isDown).length;
  const quorum = numberIn(master, 'quorum');
  const needed = Math.max(majority(known), quorum ?? 0);
  const count = `${others === null ? 'By this list, and with' : 'With'} itself it counts ${known} Sentinels and reaches ${usable}. A failover needs ${needed} votes (${needed > majority(known) ? 'the quorum' : `the majority of ${known}`})`;
  const margin =
    usable < needed ? ', so it cannot lead one' : usable === needed ? ', so no other Sentinel may fail' : '';
  const isOpen = quorum === null && usable >= needed;
  return {
    isShort: usable < needed,
    follows: [count + margin],
    unknown: isOpen
      ? [ask('whether the quorum is higher', `SENTINEL CKQUORUM ${argument}`, 'SENTINEL CKQUORUM')]
      : [],
  };
}

function unreachableFindings(view: SentinelMasterView, entries: readonly Fields[]): StateFinding[] {
  const [first] = entries;
  if (first === undefined) return [];
  const votes = votesOf(view);
  const isRejected = entries.every(answersWithErrors);
  const helloText = (entry: Fields) =>
    answersWithErrors(entry)
      ? ''
      : `, but a hello message ${formatAge(numberIn(entry, 'last-hello-message')!)} ago`;
  return [
    {
      severity: votes.isShort ? 'error' : 'warning',
      topic: 'sentinels',
      title: isRejected
        ? `Sentinels of ${view.label} run, but answer another Sentinel only with errors`
        : `Sentinels of ${view.label} run, but another Sentinel gets no reply at their announced address`,
      shown: shownBy(view.node, ...entries.map((entry) => `lists ${linkText(entry)}${helloText(entry)}`)),
      follows: votes.follows,
      symptom: { id: 'peer-silent', observer: 'that Sentinel', address: entryLabel(first), name: view.name },
    },
  ];
}

function silentFindings(
  view: SentinelMasterView,
  entries: readonly Fields[],
  state: LiveState,
): StateFinding[] {
  if (entries.length === 0) return [];
  const votes = votesOf(view);
  const isCertain = entries.every((entry) => isReplaced(entry, view, state));
  const { fixes, follows, causes } = certainCause(staleSentinels, { name: view.name });
  const base = {
    severity: votes.isShort ? 'error' : 'warning',
    topic: 'sentinels',
    shown: shownBy(view.node, ...entries.map((entry) => `lists ${linkText(entry)}`)),
    follows: [...votes.follows, ...(isCertain ? follows : [])],
  } as const;
  const effect = votes.isShort
    ? `leave too few votes for a failover of ${view.label}`
    : `count towards the majority for ${view.label}`;
  if (isCertain)
    return [{ ...base, title: `Stale Sentinel entries ${effect}`, causes, fixes, unknown: votes.unknown }];
  return [
    {
      ...base,
      title: `Sentinel entries that are down or stale ${effect}`,
      symptom: { id: 'too-few-votes', observer: 'that Sentinel', name: view.name, facts: ['peers-silent'] },
      unknown: [
        `whether Sentinels should still run at ${shortList(entries.map(entryLabel))}. Your list of hosts or pods would settle it`,
        ...votes.unknown,
      ],
    },
  ];
}

function loneFindings({ node, label, name, master, sentinels }: SentinelMasterView): StateFinding[] {
  const others = numberIn(master, 'num-other-sentinels') ?? (sentinels?.length === 0 ? 0 : null);
  const quorum = numberIn(master, 'quorum');
  if (others === null || wasNeverReached(master) || (others > 0 && others + 1 >= (quorum ?? 0))) return [];
  const isShort = quorum !== null && others + 1 < quorum;
  return [
    {
      severity: isShort ? 'error' : 'warning',
      topic: 'sentinels',
      title: isShort
        ? `Sentinel knows fewer Sentinels than the quorum of ${label}`
        : `Sentinel knows no other Sentinel for ${label}`,
      shown: shownBy(
        node,
        `knows ${pluralize(others, 'other Sentinel')}${quorum === null ? '' : `, and the quorum is ${quorum}`}`,
      ),
      follows: [
        isShort
          ? 'The quorum cannot be reached, so this Sentinel starts no failover'
          : 'It can fail over only with quorum 1, and then decides alone',
      ],
      symptom: { id: 'peers-unknown', name },
    },
  ];
}

function quorumCheckFindings({ node, label, name, quorumCheck }: SentinelMasterView): StateFinding[] {
  if (!quorumCheck?.startsWith('NOQUORUM')) return [];
  const lacking = [
    ...(/specified quorum/.test(quorumCheck) ? ['quorum'] : []),
    ...(/majority/.test(quorumCheck) ? ['majority'] : []),
  ];
  // A Sentinel that knows no entry that is down always has the majority.
  const isMajorityLost = lacking.includes('majority');
  return [
    {
      severity: 'error',
      topic: 'sentinels',
      title: `Too few Sentinels are usable for a failover of ${label}`,
      shown: shownBy(
        node,
        `replies "${quorumCheck.replace(/(?<=Sentinels)\..*/, '')}"${lacking.length === 0 ? '' : `: too few for the ${lacking.join(' and the ')}`}`,
      ),
      follows: [
        `This Sentinel cannot lead a failover${isMajorityLost ? '. It marks at least half of the Sentinels that it knows as down' : ''}`,
      ],
      symptom: { id: isMajorityLost ? 'too-few-votes' : 'no-agreement', observer: 'that Sentinel', name },
    },
  ];
}
