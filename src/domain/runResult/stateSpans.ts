/** Derives from events the periods in which a Sentinel marks a node as down (SDOWN, ODOWN) or is in TILT. */
import { EVENTS } from '../../../models/events.ts';
import { memoize } from '../../util/memoize.ts';
import { type InstancePayload, parseInstance, parseSwitch } from './eventPayloads.ts';
import type { RunEvent } from './runDocument.ts';

type UntimedEvent = Pick<RunEvent, 'node' | 'event' | 'message'>;

export interface StateSpan<Event extends UntimedEvent> {
  readonly began: Event;
  /** Null if the state lasts to the end of the run. */
  ended: Event | null;
}

const START_BY_END_EVENT: ReadonlyMap<string, string> = new Map(
  Object.entries(EVENTS).flatMap(([event, { ends }]) => (ends === null ? [] : [[event, ends]])),
);
/** A process that starts or ends loses all its states. */
const LIFECYCLE_EVENTS: ReadonlySet<string> = new Set(['ready', 'exited', 'simulated-crash']);
/**
 * Events that reset a Sentinel's states for one master. A switch keeps the states of peer Sentinels
 * (S-SWITCH-5).
 */
const RESET_EVENTS = ['+monitor', '-monitor', '+reset-master', '+switch-master'];

/**
 * Maps an event to the state that it begins or ends, named by that state's start event: `-sdown` → `+sdown`.
 * Null if the event may end several states.
 */
const STATE_CHANGES: ReadonlyMap<string, string | null> = new Map([
  ...[...LIFECYCLE_EVENTS, ...RESET_EVENTS].map((event) => [event, null] as const),
  ...[...START_BY_END_EVENT, ...[...START_BY_END_EVENT.values()].map((event) => [event, event] as const)],
]);

/** The `+switch-master` events that changed nothing, because the new master's name did not resolve (S-SWITCH-2). */
export function failedSwitchesOf<Event extends UntimedEvent>(events: readonly Event[]): Set<Event> {
  const failed = new Set<Event>();
  /** Sentinel → its `+switch-master`, until its next event. */
  const pending = new Map<string, Event>();
  for (const event of events) {
    const last = pending.get(event.node);
    if (last && event.event === 'resolve-failed' && event.message === parseSwitch(last.message).to)
      failed.add(last);
    if (event.event === '+switch-master') pending.set(event.node, event);
    else if (last) pending.delete(event.node);
  }
  return failed;
}

/** Returns the periods of all states, in order of their start. */
export function stateSpansOf<Event extends UntimedEvent>(events: readonly Event[]): StateSpan<Event>[] {
  const spans: StateSpan<Event>[] = [];
  /** Node → its active states, by start event and instance. */
  const active = new Map<string, Map<string, StateSpan<Event>>>();
  const failedSwitches = failedSwitchesOf(events);
  for (const event of events) {
    const startEvent = STATE_CHANGES.get(event.event);
    if (startEvent === undefined || failedSwitches.has(event)) continue;
    const own = active.get(event.node) ?? new Map<string, StateSpan<Event>>();
    active.set(event.node, own);
    const { type, name, master } = parseInstance(event.message);
    const key = `${startEvent} ${type} ${name} ${master}`;
    for (const each of startEvent === null ? own.keys() : [key]) {
      const span = own.get(each);
      if (span === undefined || (startEvent === null && !isResetBy(span.began, event))) continue;
      span.ended = event;
      own.delete(each);
    }
    if (startEvent !== event.event) continue;
    spans.push({ began: event, ended: null });
    own.set(key, spans.at(-1)!);
  }
  return spans;
}

function isResetBy(began: UntimedEvent, { event, message }: UntimedEvent): boolean {
  if (LIFECYCLE_EVENTS.has(event)) return true;
  const { type, master } = parseInstance(began.message);
  if (event === '+switch-master') return type !== 'sentinel' && master === parseSwitch(message).master;
  return master === parseInstance(message).master;
}

/** True for a `+tilt` of a Sentinel that is already in TILT, which restarts the TILT period (S-TILT-2). */
export function isRepeatedTilt(events: readonly RunEvent[], event: RunEvent): boolean {
  if (event.event !== '+tilt') return false;
  const before = events.slice(0, events.indexOf(event));
  const last = before.findLast(
    ({ node, event: name }) => node === event.node && (name.endsWith('tilt') || LIFECYCLE_EVENTS.has(name)),
  );
  return last?.event === '+tilt';
}

/** Returns the start events of the states that are still active after the last event. */
export function activeStateEvents<Event extends UntimedEvent>(events: readonly Event[]): Event[] {
  return stateSpansOf(events).flatMap(({ began, ended }) => (ended === null ? [began] : []));
}

/** A period in which a Sentinel marked a node as down, on its own (`+sdown`) or with a quorum (`+odown`). */
export interface DownSpan extends Pick<InstancePayload, 'type' | 'host' | 'master'> {
  readonly began: RunEvent;
  readonly sentinel: string;
  readonly from: number;
  /** Null if the period lasts to the end of the run. */
  readonly until: number | null;
}

/** Returns the SDOWN and ODOWN periods of a run. The result is cached per event array. */
export const downSpans = memoize((events: readonly RunEvent[]): readonly DownSpan[] =>
  stateSpansOf(events)
    .filter(({ began }) => began.event !== '+tilt')
    .map(downSpan),
);

function downSpan({ began, ended }: StateSpan<RunEvent>): DownSpan {
  const { type, host, master } = parseInstance(began.message);
  return { type, host, master, began, sentinel: began.node, from: began.t, until: ended?.t ?? null };
}

export function isDownAt({ from, until }: DownSpan, t: number): boolean {
  return from <= t && (until === null || until > t);
}
