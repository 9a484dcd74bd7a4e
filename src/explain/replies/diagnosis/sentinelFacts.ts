/** The facts in what one Sentinel replies about one master. */
import type { FactKind } from '../../../domain/causes/facts.ts';
import type { Question } from '../../../domain/causes/questions.ts';
import {
  addressIn,
  type Fields,
  type LiveState,
  type MasterReport,
  type NodeState,
  numberIn,
} from '../../../domain/liveState/liveState.ts';
import { pluralize } from '../../../util/text/format.ts';
import {
  answersOnlyInfo,
  answersWithErrors,
  entryLabel,
  isComplete,
  isDown,
  isReplaced,
  isSilent,
  isUnreachable,
  linkText,
  obstacleOf,
  RECENT_MS,
  sendsHello,
  wasNeverHeard,
} from './entries.ts';
import type { Fact, Facts, MemberEntry } from './fact.ts';

/** A fact that holds if its condition does. */
export type Conditional = readonly [holds: boolean, kind: FactKind, text: string];

export function factsIf(subject: Omit<Fact, 'kind' | 'text'>, conditionals: readonly Conditional[]): Fact[] {
  return conditionals.flatMap(([holds, kind, text]) => (holds ? [{ ...subject, kind, text }] : []));
}

function ofEntry(entry: Fields, { master, replicas }: MasterReport): Conditional[] {
  const text = `lists ${linkText(entry)}`;
  const hasTwin =
    /^[\da-f]{40}$/.test(entry.runid ?? '') &&
    [master, ...(replicas ?? [])].some(
      (other) => other !== entry && other?.runid === entry.runid && !isUnreachable(other!),
    );
  return [
    [entry.flags !== undefined && !isUnreachable(entry) && !answersWithErrors(entry), 'entry-is-up', text],
    [answersWithErrors(entry), 'entry-gets-errors', text],
    [isSilent(entry), 'entry-gets-nothing', text],
    [answersOnlyInfo(entry), 'entry-gets-info', `still gets INFO from ${entryLabel(entry)}`],
    [sendsHello(entry), 'entry-sends-hello', `still gets hello messages from ${entryLabel(entry)}`],
    [hasTwin && !isUnreachable(entry), 'entry-has-twin', `lists the runid of ${entryLabel(entry)} twice`],
  ];
}

function ofReplicas(view: MasterReport): Conditional[] {
  const replicas = view.replicas ?? [];
  const count = numberIn(view.master, 'num-slaves') ?? view.replicas?.length ?? null;
  const all = (holds: (entry: Fields) => boolean) =>
    replicas.length > 0 && isComplete(view, replicas, 'num-slaves') && replicas.every(holds);
  const lists = `lists ${pluralize(count ?? 0, 'replica')}`;
  const isZero = (each: Fields) => each['slave-priority'] === '0';
  const isAllZero = all(isZero) || (all((each) => isZero(each) || isDown(each)) && !replicas.every(isDown));
  const down = replicas.filter(isDown).map(entryLabel);
  return [
    [down.length > 0, 'replica-is-down', `marks the replica ${down[0]} as down`],
    [count === 0, 'no-replicas', lists],
    [(count ?? 0) > 0, 'some-replicas', lists],
    [isAllZero, 'all-priority-zero', `${lists}, each ${all(isZero) ? '' : 'down or '}with slave-priority 0`],
    [
      !isAllZero && replicas.some((each) => (numberIn(each, 'slave-priority') ?? 0) > 0),
      'some-priority',
      'lists a replica with a slave-priority above 0',
    ],
    [
      all((each) => obstacleOf(each, view) === 'outdated'),
      'replicas-outdated',
      `${lists}, each long out of sync`,
    ],
    [all((each) => 'flags' in each && !isUnreachable(each)), 'replicas-up', `${lists}, and reaches each`],
    [all(isSilent), 'replicas-silent', `${lists}, and gets no reply from any`],
    [all(answersWithErrors), 'replicas-give-errors', `${lists}, and gets only errors from each`],
  ];
}

function ofPeers(view: MasterReport, state: LiveState): Conditional[] {
  const peers = view.sentinels ?? [];
  const isWhole = view.sentinels !== null && isComplete(view, peers, 'num-other-sentinels');
  const down = peers.filter(isDown);
  const allDown = (holds: (entry: Fields) => boolean) => isWhole && down.length > 0 && down.every(holds);
  const marks = `marks ${down.length} of ${pluralize(peers.length, 'other Sentinel')} as down`;
  const isGone = (each: Fields) =>
    isSilent(each) && (numberIn(each, 'last-hello-message') ?? 0) > RECENT_MS / 2;
  const agesMs = down.map((each) => Number(each['last-ok-ping-reply']));
  // A partition cuts off its Sentinels at one time.
  const isGradual = Math.max(...agesMs) - Math.min(...agesMs) > RECENT_MS || down.every(wasNeverHeard);
  const upCount = peers.length - down.length + 1;
  const needed = Math.max((peers.length + 2) / 2, numberIn(view.master, 'quorum') ?? 0);
  return [
    [isWhole && peers.length === 0, 'no-peers', 'lists no other Sentinel'],
    [peers.length > 0, 'peers-known', marks],
    [down.length > 0 && upCount < needed, 'some-peers-down', marks],
    [
      peers.length <= 2 && upCount < needed && allDown((each) => isGone(each) && !wasNeverHeard(each)),
      'peers-stopped',
      `${marks}, and gets neither replies nor hello messages from them`,
    ],
    [upCount >= 3 && down.length >= upCount && allDown(isGone) && isGradual, 'peers-left-over', marks],
    [
      isWhole && peers.length > 0 && peers.every((each) => 'flags' in each && !isDown(each)),
      'peers-up',
      marks,
    ],
    [allDown(isSilent), 'peers-silent', `${marks}, and gets no reply from them`],
    [allDown(answersWithErrors), 'peers-give-errors', `${marks}, and gets errors from them`],
    [allDown(sendsHello), 'peers-send-hello', `${marks}, but gets their hello messages`],
    [
      allDown((each) => isReplaced(each, view, state)),
      'peers-replaced',
      `${marks}, whose addresses other Sentinels have now`,
    ],
  ];
}

function ofQuorum({ master, quorumCheck }: MasterReport): Conditional[] {
  const [others, quorum] = [numberIn(master, 'num-other-sentinels'), numberIn(master, 'quorum')];
  const isKnown = others !== null && quorum !== null;
  const counts = `knows ${pluralize(others ?? 0, 'other Sentinel')}, and the quorum is ${quorum}`;
  const reply = `replies "${quorumCheck?.replace(/(?<=Sentinels)\..*/, '')}"`;
  return [
    [
      master?.flags !== undefined && !isUnreachable(master) && master['role-reported'] !== 'slave',
      'master-is-up',
      'gets valid replies from the master',
    ],
    [master !== null && isDown(master), 'master-is-down', 'marks the master as down'],
    [master?.['config-epoch'] === '0', 'never-failed-over', 'has config-epoch 0, so it knows of no failover'],
    [isKnown && others + 1 < quorum, 'too-few-known', counts],
    [isKnown && others > 1 && others + 1 < quorum, 'quorum-above-count', counts],
    [(others ?? 0) > 0, 'peers-known', `knows ${pluralize(others ?? 0, 'other Sentinel')}`],
    [isKnown && others > 0 && others + 1 >= quorum, 'enough-known', counts],
    [quorumCheck?.startsWith('OK') ?? false, 'quorum-reachable', reply],
    [quorumCheck?.startsWith('NOQUORUM') ?? false, 'quorum-unreachable', reply],
  ];
}

function stateOf(entry: Fields | null): MemberEntry['state'] {
  if (entry?.flags === undefined) return undefined;
  if (isDown(entry)) return 'down';
  return isUnreachable(entry) || (numberIn(entry, 'last-ok-ping-reply') ?? 0) > RECENT_MS / 2
    ? 'waiting'
    : 'up';
}

export function sentinelFacts(node: NodeState, view: MasterReport, state: LiveState): Facts {
  const { name, master, replicas, sentinels, quorumCheck } = view;
  const from = (reply: string) => ({ node: node.name, name, source: node.sources?.[reply] });
  const entries = (reply: string, list: readonly Fields[] | null) =>
    (list ?? []).flatMap((entry) => {
      const address = addressIn(entry);
      return address === null
        ? []
        : factsIf({ ...from(reply), address, isSecondHand: true }, ofEntry(entry, view));
    });
  const answered: readonly (readonly [Question, boolean])[] = [
    // INFO gives only a part of the entry.
    ['SENTINEL MASTER', master !== null && 'last-ping-reply' in master],
    ['SENTINEL REPLICAS', replicas !== null],
    ['SENTINEL SENTINELS', sentinels !== null],
    ['SENTINEL CKQUORUM', quorumCheck !== null],
  ];
  const memberEntries = (reply: string, role: MemberEntry['role'], list: readonly (Fields | null)[]) =>
    list.flatMap((entry): MemberEntry[] => {
      const address = addressIn(entry);
      const quorum = numberIn(entry, 'quorum') ?? undefined;
      const downAfterMs = numberIn(entry, 'down-after-milliseconds') ?? undefined;
      if (address === null || name === '') return [];
      const observer = { ...from(reply), sharedName: node.sharedName };
      return [{ ...observer, role, address, quorum, downAfterMs, state: stateOf(entry), isReply: true }];
    });
  return {
    memberEntries: [
      ...memberEntries('masters', 'master', [master]),
      ...memberEntries('replicas', 'replica', replicas ?? []),
    ],
    facts: [
      ...entries('masters', master && [master]),
      ...entries('replicas', replicas),
      ...entries('sentinels', sentinels),
      ...factsIf(from(replicas === null ? 'masters' : 'replicas'), ofReplicas(view)),
      ...factsIf(from('sentinels'), ofPeers(view, state)),
      ...factsIf(from(quorumCheck === null ? 'masters' : 'quorum'), ofQuorum(view)),
    ],
    answers: answered.flatMap(([question, isThere]) =>
      isThere ? [{ node: node.name, name, question }] : [],
    ),
  };
}
