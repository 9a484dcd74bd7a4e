/** The decisive events of a run, one sentence each, for the default screen. */

import { uniqBy } from 'es-toolkit';
import type { LossPart } from '../../diagnosis/lossParts.ts';
import { hasFailedStart } from '../../domain/metrics/failedServers.ts';
import { promotionsOf } from '../../domain/metrics/runMetrics.ts';
import { writeDowntimeOf } from '../../domain/metrics/writeOutage.ts';
import {
  describeAction,
  endsProcess,
  isFault,
  meaningOf,
} from '../../domain/runResult/actions/classifyActions.ts';
import {
  actionSentence,
  namesText,
  sentenceAbout,
} from '../../domain/runResult/actions/timelineEntryText.ts';
import { parseInstance, parseQuorum, parseSwitch } from '../../domain/runResult/eventPayloads.ts';
import { isForced } from '../../domain/runResult/failovers.ts';
import { FAILOVER_OUTCOMES } from '../../domain/runResult/outcomeTexts.ts';
import type { RunAction, RunEvent, RunFailover } from '../../domain/runResult/runDocument.ts';
import { eventsWithStartUp } from '../../domain/runResult/runDocument.ts';
import { failedSwitchesOf } from '../../domain/runResult/stateSpans.ts';
import { is, type Predicate } from '../../domain/scenario/actionMeaning.ts';
import {
  actionMentions,
  configuredVotesNeeded,
  demotedAfter,
  type EventContext,
  eventsOf,
  findEventNear,
  isFirstReport,
  votesFor,
} from '../../explain/eventContext.ts';
import { groupBy } from '../../util/sorted.ts';
import { capitalize, formatDowntime, formatRoughTime, pluralize } from '../../util/text/format.ts';
import { commandText, restartPredicate } from './actionTexts.ts';
import { podEvents, type StoryEvent } from './podStory.ts';
import { hangingLines, moreLineFor, RANK, type ScreenSection } from './screenLayout.ts';

/** Events that follow a restart within this time belong to the restart. */
const START_UP_MS = 1000;
/** Refusals and loading times shorter than this are routine. */
const MIN_NOTABLE_MS = 1500;

/** The story has minor events up to the first number, and faults and promotions up to the second. */
const USUAL_EVENTS = 7;
const MAX_EVENTS = 11;

/**
 * `namedMs` has the times of the events that the Cause names, and `loss` is the one that it explains. If `isBrief`, a
 * failover without a delay takes one line.
 */
export function storySection(
  context: EventContext,
  namedMs: readonly number[],
  isBrief: boolean,
  loss?: LossPart,
): ScreenSection {
  const all = [
    ...context.document.actions.flatMap((action) => actionEvents(context, action)),
    ...earlyPromotionEvents(context),
    ...sdownEvents(context),
    ...odownEvents(context),
    ...context.document.failovers.flatMap((failover) => attemptEvents(context, failover)),
    ...context.document.failovers.flatMap((failover) => handoverEvents(context, failover)),
    ...promotionEvents(context),
    ...demotionEvents(context),
    ...obstacleEvents(context, namedMs),
    ...podEvents(context),
    ...clientEvents(context),
    ...namedAttemptEvents(context, namedMs),
    ...discardEvents(loss),
  ];
  const steps = withElectionsMerged(
    [...all, ...namedDemotionEvents(context, namedMs, all)].sort((a, b) => a.at - b.at),
  );
  const events = isBrief ? withFailoversMerged(steps, context, namedMs) : steps;
  const usualCount = events.length < steps.length ? USUAL_EVENTS - 2 : USUAL_EVENTS;
  const timeWidth = Math.max(6, ...events.map(({ at }) => formatRoughTime(at).length));
  // The steps of the first failover are the subject of the report, so only a failure and its fix displace them.
  const firstSteps = uniqBy(
    events.filter(({ step }) => step),
    ({ step }) => step!,
  );
  const lastFault = events.findLast(({ step }) => step === 'fault');
  const lastChange = events.findLast(({ step }) => step === 'change');

  const rankOf = (event: StoryEvent): number => {
    if (namedMs.includes(event.at)) return RANK.failure;
    if (firstSteps.includes(event) || event === lastFault || event === lastChange)
      return event.rank === RANK.high ? RANK.mainStep : RANK.step;
    return event.rank;
  };
  const limit = Math.min(
    MAX_EVENTS,
    Math.max(usualCount, events.filter((event) => rankOf(event) <= RANK.high).length),
  );
  const told = events
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .slice(0, events.length > limit + 1 ? limit : undefined);
  // A fault whose end is left out would seem to last.
  const textOf = ({ text, repairedAt }: StoryEvent): string => {
    if (repairedAt === undefined || told.some(({ at, step }) => at === repairedAt && !step)) return text;
    return `${text}; the fault ends at ${formatRoughTime(repairedAt)}`;
  };
  const entries = events.map((event) => ({
    lines: hangingLines(`  ${formatRoughTime(event.at).padStart(timeWidth)}  `, textOf(event)),
    rank: told.includes(event) ? rankOf(event) : RANK.verbose,
  }));
  return { entries, moreLine: moreLineFor('event', timeWidth + 4) };
}

function namedAttemptEvents({ document }: EventContext, namedMs: readonly number[]): StoryEvent[] {
  return document.failovers
    .filter(({ tryAt }) => namedMs.includes(tryAt))
    .map(({ tryAt, leader }) => ({ at: tryAt, text: `${leader} attempts a failover`, rank: RANK.high }));
}

function namedDemotionEvents(
  context: EventContext,
  namedMs: readonly number[],
  others: readonly StoryEvent[],
): StoryEvent[] {
  return eventsOf(context, 'role-changed')
    .filter(
      ({ t, message }) => message !== 'master' && namedMs.includes(t) && !others.some(({ at }) => at === t),
    )
    .map(({ t, node }) => ({ at: t, text: `${node} is demoted to a replica`, rank: RANK.high }));
}

function discardEvents(loss: LossPart | undefined): StoryEvent[] {
  const { node, discard } = loss?.discardedCopy ?? {};
  if (!discard || discard.cause === 'deletion') return [];
  return [
    { at: discard.t, text: `${node} discards the lost writes in a ${discard.cause}`, rank: RANK.failure },
  ];
}

/** An election that follows the quorum at once shares its line. */
function withElectionsMerged(events: readonly StoryEvent[]): StoryEvent[] {
  const merged: StoryEvent[] = [];
  for (const event of events) {
    const last = merged.at(-1);
    if (event.step === 'election' && last?.step === 'quorum' && event.at - last.at < 500)
      merged[merged.length - 1] = { ...event, text: `${last.text}, and ${event.text}` };
    else merged.push(event);
  }
  return merged;
}

/** The detection and the election join the line of a promotion that follows at once, unless the Cause names them. */
function withFailoversMerged(
  events: readonly StoryEvent[],
  { document }: EventContext,
  namedMs: readonly number[],
): StoryEvent[] {
  const merged = [...events];
  for (const { from, electedAt } of promotionsOf(document)) {
    const start = merged.findIndex(({ step, at }) => step === 'election' && at === electedAt) - 1;
    const [detection, promotion] = [merged[start], merged[start + 2]];
    if (detection?.step !== 'detection' || promotion?.step !== 'promotion') continue;
    if (promotion.at - detection.at >= MIN_NOTABLE_MS) continue;
    if (namedMs.includes(detection.at) || namedMs.includes(electedAt!)) continue;
    merged.splice(start, 3, { ...promotion, text: `a quorum marks ${from} as down, and ${promotion.text}` });
  }
  return merged;
}

/** The promotions that actions before time zero caused, which say who the master is at time zero. */
function earlyPromotionEvents({ document: { startUp, actions } }: EventContext): StoryEvent[] {
  return startUp
    .filter(
      ({ t, event, message }) => t > (actions[0]?.t ?? 0) && event === 'role-changed' && message === 'master',
    )
    .map(({ t, node }) => ({ at: t, text: `${node} is promoted`, rank: RANK.high }));
}

/** The action that ends a fault on all its nodes at once. */
function repairOf(fault: RunAction, { document }: EventContext): RunAction | undefined {
  const { actions } = document;
  const endedBy = meaningOf(fault)?.endedBy;
  const nodes = fault.args.flat();
  const next = actions
    .slice(actions.indexOf(fault) + 1)
    .find(({ args }) => args.length === 0 || args.flat().some((each) => nodes.includes(each)));
  if (next === undefined || next.do !== endedBy || meaningOf(next)?.effect !== 'repair') return undefined;
  if (next.do === 'heal' && next.args.length === 0) return next;
  if (nodes.some((each) => hasFailedStart(document, String(each)))) return undefined;
  return nodes.every((each) => next.args.flat().includes(each)) ? next : undefined;
}

/** True if an earlier action has ended the node, and nothing has started it since. */
function isAlreadyDown({ document }: EventContext, node: string, at: number): boolean {
  const last = document.actions.findLast(({ t, args }) => t < at && args.includes(node));
  if (last === undefined || !endsProcess(last)) return false;
  return (
    last.do === 'stop' ||
    !eventsWithStartUp(document).some((each) => each.node === node && each.t > last.t && each.t <= at)
  );
}

function actionEvents(context: EventContext, action: RunAction): StoryEvent[] {
  const isRepair = meaningOf(action)?.effect === 'repair';
  const [from, to] = writeDowntimeOf(context.document)?.gap ?? [0, 0];
  const rank = isRepair && (action.t < from || action.t > to) ? RANK.medium : RANK.high;
  return actionTexts(context, action).map((text) => ({
    at: action.t,
    text,
    rank,
    repairedAt: repairOf(action, context)?.t,
    ...(action.t >= 0 && !isRepair && { step: isFault(action) ? 'fault' : 'change' }),
  }));
}

export function actionTexts(context: EventContext, action: RunAction): string[] {
  if (action.do === 'command') return [`${action.args[0]} receives ${commandText(action)}`];
  if (action.do === 'network' && action.remainingMs === 0) return ['The change of network conditions ends'];
  if (action.args.length === 0 && action.do !== 'heal' && action.do !== 'network')
    return [`The ${action.do} hits no node`];
  const description = describeAction(action);
  const nodes = action.args.filter((arg): arg is string => typeof arg === 'string' && isNode(context, arg));
  if (nodes.length === 0) return [capitalize(description)];
  const meaning = meaningOf(action);
  if (meaning === undefined) return [`${namesText(nodes)} ${description}`];
  if (meaning.partText !== undefined) return [actionSentence(action.pods ?? nodes, meaning)];
  const ownPredicateOf = (node: string): Predicate | null => {
    if (action.do === 'start') return restartPredicate(context, node, action.t);
    if (action.do === 'stop' && !action.pods && isAlreadyDown(context, node, action.t))
      return is('already down');
    return null;
  };
  return [...groupBy(nodes, (node) => String(ownPredicateOf(node))).values()].map((subjects) => {
    const predicate = ownPredicateOf(subjects[0]!);
    return predicate === null ? actionSentence(subjects, meaning) : sentenceAbout(subjects, predicate);
  });
}

function isNode({ nodeLabels, document }: EventContext, name: string): boolean {
  return nodeLabels.shortNames.has(name) || document.clients.some((client) => client.name === name);
}

function sdownEvents(context: EventContext): StoryEvent[] {
  return eventsOf(context, '+sdown').flatMap((event) => {
    const { type, host, master } = parseInstance(event.message);
    if (type !== 'master' || !isFirstReport(context, event, 10_000)) return [];
    const sentinel = context.deployment?.sentinels.find(({ name }) => name === event.node);
    const downAfterMs = sentinel?.config.masters.find(({ name }) => name === master)?.downAfterMs;
    // After SENTINEL SET, the configured value may no longer apply.
    const isKnown = downAfterMs !== undefined && eventsOf(context, '+set').length === 0;
    const setting = isKnown ? ` (down-after-milliseconds ${downAfterMs})` : '';
    const text = `${event.node} marks ${host || master} as down${setting}`;
    return [{ at: event.t, text, rank: RANK.medium, step: 'detection' }];
  });
}

function odownEvents(context: EventContext): StoryEvent[] {
  return eventsOf(context, '+odown').flatMap(({ t, message }, index, all) => {
    const { host } = parseInstance(message);
    const quorum = parseQuorum(message);
    const isRepeated = all
      .slice(0, index)
      .some((each) => t - each.t < 10_000 && parseInstance(each.message).host === host);
    if (quorum === null || isRepeated) return [];
    const text = `${pluralize(quorum.agree, 'Sentinel agrees', 'Sentinels agree')} (quorum ${quorum.needed})`;
    return [{ at: t, text, rank: RANK.low, step: 'quorum' }];
  });
}

/** The end of the longest write outage. */
function clientEvents({ document }: EventContext): StoryEvent[] {
  const { gap, client } = writeDowntimeOf(document) ?? {};
  if (!gap || gap[1] <= 0 || gap[1] >= document.durationMs) return [];
  return [
    { at: gap[1], text: `the client ${client!.name} writes again`, rank: RANK.medium, step: 'clients' },
  ];
}

function attemptEvents(context: EventContext, failover: RunFailover): StoryEvent[] {
  const { leader, epoch, master, outcome, electedAt, promotedAt, abortedAt } = failover;
  if (promotedAt === null) {
    if (abortedAt === null) return [];
    const isFirst = context.document.failovers.find((each) => each.outcome === outcome) === failover;
    const text = `${leader} aborts its failover: ${FAILOVER_OUTCOMES[outcome].ended}`;
    return [
      {
        at: abortedAt,
        text,
        rank: RANK.low,
        ...(isFirst && outcome !== 'superseded' && { rank: RANK.high, step: 'abort' }),
      },
    ];
  }
  const isAsked = context.document.actions.some(({ t }) => Math.abs(t - failover.tryAt) < START_UP_MS);
  if (isForced(failover) && !isAsked)
    return [
      { at: failover.tryAt, text: `${leader} receives SENTINEL FAILOVER`, rank: RANK.high, step: 'change' },
    ];
  if (isForced(failover) || electedAt === null) return [];
  const missed = missedMasterOf(context, failover);
  if (missed !== null) {
    const text = `${leader} could not resolve ${missed}, and fails over from ${failover.from} again`;
    return [{ at: electedAt, text, rank: RANK.high }];
  }
  const [votes, needed] = [votesFor(context, leader, epoch), configuredVotesNeeded(context, master)];
  // The number required comes from the configuration, which commands in the timeline can override.
  const count = votes >= needed ? ` (${pluralize(votes, 'vote')}, ${needed} required)` : '';
  return [{ at: electedAt, text: `${leader} is elected leader${count}`, rank: RANK.low, step: 'election' }];
}

/** The new master that the leader failed to switch to, while it held the old one as down (S-SWITCH-2). */
function missedMasterOf({ document }: EventContext, failover: RunFailover): string | null {
  const { leader, master, sdownAt, tryAt } = failover;
  for (const { node, t, message } of failedSwitchesOf(document.events)) {
    const change = parseSwitch(message);
    if (node === leader && change.master === master && t >= (sdownAt ?? tryAt) && t < tryAt) return change.to;
  }
  return null;
}

function handoverEvents(
  context: EventContext,
  { coordinated, from, to, selectedAt, promotedAt, abortedAt }: RunFailover,
): StoryEvent[] {
  if (!coordinated || selectedAt === null) return [];
  const until = promotedAt ?? abortedAt ?? context.document.durationMs;
  const own = context.document.events.filter(({ node, t }) => node === from && t >= selectedAt && t <= until);
  return own.flatMap(({ t: at, event, message }) => {
    if (event === 'handover-requested')
      return { at, text: `${from} pauses writes until ${to} has caught up`, rank: RANK.medium };
    const isDemotion = event === 'role-changed' && message !== 'master';
    return isDemotion ? { at, text: `${from} hands over and becomes a replica`, rank: RANK.medium } : [];
  });
}

function promotionEvents(context: EventContext): StoryEvent[] {
  return eventsOf(context, 'role-changed')
    .filter(({ message, node, t }) => message === 'master' && !findEventNear(context, 'ready', node, t, 5))
    .map(({ t, node }) => ({
      at: t,
      text: `${node} is promoted${staysFenced(context, node, t) ? `, but ${REFUSAL_TEXT}` : ''}`,
      rank: RANK.high,
      step: 'promotion',
    }));
}

const REFUSAL_TEXT = 'refuses writes: too few replicas for min-replicas-to-write';

/** Every new master lacks replicas until the leader has seen its promotion, and repoints them. */
const REPOINTING_MS = 3000;

function staysFenced({ document }: EventContext, node: string, promotedAt: number): boolean {
  const last = eventsWithStartUp(document).findLast(
    (each) =>
      each.node === node &&
      each.t <= promotedAt + REPOINTING_MS &&
      ['writes-refused', 'writes-accepted', 'exited'].includes(each.event),
  );
  return last?.event === 'writes-refused' && last.t <= promotedAt + START_UP_MS;
}

function demotionEvents(context: EventContext): StoryEvent[] {
  const events = promotionsOf(context.document).flatMap(({ from, promotedAt }) => {
    const at = demotedAfter(context, from, promotedAt!);
    if (at === null) return [];
    const isRestart = findEventNear(context, 'ready', from, at, START_UP_MS) !== undefined;
    if (!isRestart && wasReplicaBefore(context, from, at)) return [];
    const change = isRestart ? 'rejoins as a replica' : 'is demoted to a replica';
    return [{ at, text: `${from} ${change}${resyncText(context, from, at)}`, rank: RANK.medium }];
  });
  return [...new Map(events.map((event) => [`${event.at} ${event.text}`, event])).values()];
}

/** True if the node's last role change made it a replica, and it has not restarted since. */
function wasReplicaBefore({ document }: EventContext, node: string, at: number): boolean {
  const last = document.events.findLast(
    (each) => each.node === node && each.t < at && (each.event === 'role-changed' || each.event === 'ready'),
  );
  return last?.event === 'role-changed' && last.message !== 'master';
}

/** Says when the node is in sync, unless another action on it comes first. */
function resyncText({ document }: EventContext, node: string, at: number): string {
  const sync = document.events.find(
    (each) =>
      each.node === node && each.t >= at && ['partial-resync', 'full-resync-done'].includes(each.event),
  );
  if (sync === undefined) return '';
  if (document.actions.some((action) => action.t > at && action.t < sync.t && actionMentions(action, node)))
    return '';
  return ` and is in sync ${sync.t - at < 100 ? 'at once' : `${formatDowntime(sync.t - at)} later`}`;
}

/** States that delay a failover or block writes. `endedBy` names the events that end the state. */
const OBSTACLES: readonly { event: string; text: string; endedBy?: readonly string[]; rank?: number }[] = [
  { event: 'oom-killed', text: 'is OOM-killed at its memory limit', rank: RANK.failure },
  { event: '+tilt', text: 'enters TILT mode and starts no failover for at least 30 s' },
  { event: 'simulated-crash', text: 'crashes (SENTINEL SIMULATE-FAILURE)' },
  { event: 'fatal-config', text: 'refuses to start' },
  { event: 'disk-error', text: 'fails to save to disk' },
  { event: 'loading', text: 'loads its data and replies -LOADING', endedBy: ['loaded'] },
  {
    event: 'writes-refused',
    text: REFUSAL_TEXT,
    endedBy: ['writes-accepted', 'role-changed'],
  },
];

/** The first notable occurrence of each obstacle, and those that the Cause names. */
function obstacleEvents(context: EventContext, namedMs: readonly number[]): StoryEvent[] {
  const { events, actions, durationMs } = context.document;
  const isInRestartText = ({ node, t }: RunEvent) =>
    actions.some(
      (action) =>
        action.do === 'start' &&
        actionMentions(action, node) &&
        Math.abs(t - action.t) < START_UP_MS &&
        restartPredicate(context, node, action.t) !== null,
    );
  return OBSTACLES.flatMap(({ event, text, endedBy, rank = RANK.medium }) => {
    const first = eventsOf(context, event).find((each) => {
      if (endedBy === undefined) return true;
      const end = events.find(
        ({ node, t, event }) => node === each.node && t >= each.t && endedBy.includes(event),
      );
      return (end?.t ?? durationMs) - each.t >= MIN_NOTABLE_MS && !isInRestartText(each);
    });
    const isTold = (each: RunEvent): boolean => each === first || (!endedBy && namedMs.includes(each.t));
    return eventsOf(context, event)
      .filter(isTold)
      .map(({ t, node }) => ({
        at: t,
        text: `${node} ${text}`,
        rank,
        ...(event === 'writes-refused' && { step: 'refusal' as const }),
      }));
  });
}
