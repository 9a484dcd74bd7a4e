/** Reconstructs the failovers of a run from its events alone, one for each `+try-failover`. */

import { lookUp } from '../../../models/lookUp.ts';
import { createEventIndex, type EventIndex } from './eventIndex.ts';
import { parseInstance, parseSwitch } from './eventPayloads.ts';
import type { RunAction, RunEvent, RunFailover } from './runDocument.ts';

type FailoverDraft = { -readonly [Field in keyof RunFailover]: RunFailover[Field] };

interface FailoverParserState {
  readonly drafts: FailoverDraft[];
  /** `<sentinel> <master>` → the attempt in progress on that Sentinel. */
  readonly open: Map<string, FailoverDraft>;
  readonly index: EventIndex;
  /** Sentinel → its current epoch, from its last `+new-epoch`. */
  readonly epoch: Map<string, number>;
}

/**
 * Returns every failover attempt in order of its start. `sentinels` lists all Sentinels of the run. Only a recording
 * needs `actions`, because it may lack the log line of a request.
 */
export function failoversOf(
  events: readonly RunEvent[],
  sentinels: readonly string[],
  actions: readonly RunAction[] = [],
): RunFailover[] {
  if (!events.some(({ event }) => event === '+try-failover')) return [];
  const state: FailoverParserState = {
    drafts: [],
    open: new Map(),
    index: createEventIndex(events),
    epoch: new Map(),
  };
  for (const event of events) advance(state, event);
  for (const draft of state.drafts) {
    draft.everySentinelAt = everySentinelAt(draft, state.index, sentinels);
    if (isRequested(draft, state.index, actions)) draft.requested = true;
    if (isCoordinated(draft, state.index)) draft.coordinated = true;
  }
  return state.drafts;
}

/** An attempt follows its request within this time. */
const REQUEST_MS = 1000;

/** A missing +odown proves no request: an excerpt of a log may lack it. */
function isRequested(attempt: RunFailover, index: EventIndex, actions: readonly RunAction[]): boolean {
  const { leader, master, tryAt } = attempt;
  const isForMaster = ({ message }: RunEvent): boolean => message.endsWith(`'${master}'`);
  if (index.first(leader, 'user-failover', tryAt - REQUEST_MS, tryAt + 1, isForMaster)) return true;
  const request = `${leader} SENTINEL FAILOVER ${master}`;
  return actions.some(
    ({ t, args, reply }) => reply === 'OK' && Math.abs(tryAt - t) < REQUEST_MS && args.join(' ') === request,
  );
}

/** A real Sentinel logs the same line for both kinds of SENTINEL FAILOVER, so only what follows tells them apart. */
function isCoordinated(attempt: RunFailover, index: EventIndex): boolean {
  const { leader, master, from, epoch, outcome, tryAt, odownAt, electedAt, promotedAt, abortedAt } = attempt;
  if (outcome === 'master-timeout') return true;
  if (outcome === 'not-elected' && odownAt === null && attempt.requested) return true;
  const end = promotedAt ?? abortedAt ?? Number.POSITIVE_INFINITY;
  const isRequest = ({ t, message }: RunEvent) => t - tryAt < 1 && message === master;
  if (index.first(leader, 'coordinated-failover', tryAt, Math.min(end, tryAt + 1), isRequest)) return true;
  if (odownAt !== null) return false;
  // A plain one requests votes only while the master is down, and does not wait for them (S-FORCE-2).
  const wasDown = index.downAt(from, tryAt).some(({ sentinel }) => sentinel === leader);
  const isOwnVote = ({ message }: RunEvent) => message.endsWith(` voted for ${leader} ${epoch}`);
  const hasVotes = index.first(leader, 'vote-received', tryAt, electedAt ?? end, isOwnVote) !== undefined;
  if (attempt.requested && hasVotes && !wasDown) return true;
  return index.first(from, 'handover-requested', tryAt, end) !== undefined;
}

/** Whether an attempt skipped the election, as a plain SENTINEL FAILOVER does. */
export function isForced({ requested, coordinated }: RunFailover): boolean {
  return requested === true && coordinated !== true;
}

function advance(state: FailoverParserState, event: RunEvent): void {
  switch (event.event) {
    case '+new-epoch':
      state.epoch.set(event.node, Number(event.message));
      return;
    case 'ready':
    case 'exited':
    case 'simulated-crash':
      forgetSentinel(state, event.node);
      return;
    case '+switch-master':
      endBySwitch(state, event);
      return;
    case '+reset-master':
    case '-monitor':
      state.open.delete(keyOf(event));
      return;
    case '+try-failover':
      beginAttempt(state, event);
      return;
    default:
      advanceAttempt(state, event);
  }
}

function keyOf(event: RunEvent): string {
  return `${event.node} ${parseInstance(event.message).master}`;
}

function forgetSentinel({ open }: FailoverParserState, sentinel: string): void {
  for (const key of [...open.keys()]) if (key.startsWith(`${sentinel} `)) open.delete(key);
}

function beginAttempt(state: FailoverParserState, event: RunEvent): void {
  const { master, host } = parseInstance(event.message);
  const since = (down: '+sdown' | '+odown') =>
    state.index
      .downAt(host, event.t)
      .find(
        (span) =>
          span.began.event === down &&
          span.sentinel === event.node &&
          span.type === 'master' &&
          span.master === master,
      )?.from ?? null;
  const odownAt = since('+odown');
  const draft: FailoverDraft = {
    master,
    epoch: state.epoch.get(event.node) ?? 0,
    leader: event.node,
    from: host,
    to: null,
    outcome: 'unfinished',
    sdownAt: odownAt === null ? null : since('+sdown'),
    odownAt,
    tryAt: event.t,
    electedAt: null,
    selectedAt: null,
    promotedAt: null,
    switchAt: null,
    everySentinelAt: null,
    abortedAt: null,
  };
  state.drafts.push(draft);
  state.open.set(keyOf(event), draft);
}

const OUTCOME_BY_ABORT_EVENT: Readonly<Record<string, RunFailover['outcome']>> = {
  '-failover-abort-not-elected': 'not-elected',
  '-failover-abort-no-good-slave': 'no-good-replica',
  '-failover-abort-slave-timeout': 'replica-timeout',
  '-failover-abort-master-timeout': 'master-timeout',
};

function advanceAttempt(state: FailoverParserState, event: RunEvent): void {
  const abort = lookUp(OUTCOME_BY_ABORT_EVENT, event.event);
  if (abort === undefined && !PROGRESS_EVENTS.has(event.event)) return;
  const key = keyOf(event);
  const draft = state.open.get(key);
  if (draft === undefined) return;
  if (abort !== undefined) {
    draft.outcome = abort;
    draft.abortedAt = event.t;
    state.open.delete(key);
  } else if (event.event === '+elected-leader') {
    draft.electedAt = event.t;
  } else if (event.event === '+selected-slave') {
    draft.selectedAt = event.t;
    draft.to = parseInstance(event.message).host;
  } else {
    draft.promotedAt = event.t;
  }
}

const PROGRESS_EVENTS: ReadonlySet<string> = new Set([
  '+elected-leader',
  '+selected-slave',
  '+promoted-slave',
]);

/**
 * Ends an attempt at its leader's `+switch-master`. A switch to its own promoted replica completes the
 * attempt; any other switch supersedes it.
 */
function endBySwitch(state: FailoverParserState, event: RunEvent): void {
  const { master, to } = parseSwitch(event.message);
  const key = `${event.node} ${master}`;
  const draft = state.open.get(key);
  if (draft === undefined) return;
  state.open.delete(key);
  if (draft.promotedAt !== null && draft.to === to) {
    draft.outcome = 'completed';
    draft.switchAt = event.t;
  } else {
    draft.outcome = 'superseded';
    draft.abortedAt = event.t;
  }
}

/**
 * Returns when the last running Sentinel switched to the new master, or null if one never did. A Sentinel
 * that the others marked as down when the leader switched does not count as running.
 */
function everySentinelAt(draft: RunFailover, index: EventIndex, sentinels: readonly string[]): number | null {
  if (draft.promotedAt === null) return null;
  const isSwitch = ({ message }: RunEvent) => {
    const { master, to } = parseSwitch(message);
    return master === draft.master && to === draft.to;
  };
  let latest: number | null = null;
  for (const sentinel of sentinels) {
    const at = index.first(sentinel, '+switch-master', draft.promotedAt, Infinity, isSwitch)?.t ?? null;
    if (isSeenDown(index, sentinel, draft.switchAt ?? draft.promotedAt, at)) continue;
    if (at === null) return null;
    latest = latest === null ? at : Math.max(latest, at);
  }
  return latest;
}

function isSeenDown(index: EventIndex, sentinel: string, at: number, switchedAt: number | null): boolean {
  if (switchedAt !== null && switchedAt <= at) return false;
  const until = switchedAt === null ? Number.POSITIVE_INFINITY : at;
  const hasEnded = ['exited', 'simulated-crash'].some((event) =>
    index.first(sentinel, event, -Infinity, until),
  );
  return hasEnded || index.downAt(sentinel, until).some(({ type }) => type === 'sentinel');
}
