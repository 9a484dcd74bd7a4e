/** States that one event begins and another ends: whom a Sentinel holds for down, and since when; whether it is in TILT. */
import { EVENTS } from '../../../models/events.ts';
import { type InstancePayload, parseInstance, parseSwitch } from './payload.ts';
import type { RunEvent } from './runDocument.ts';

type Said = Pick<RunEvent, 'node' | 'event' | 'message'>;

export interface StateSpan<Event extends Said> {
  readonly began: Event;
  /** Null: to the end. */
  ended: Event | null;
}

const ENDS: ReadonlyMap<string, string> = new Map(
  Object.entries(EVENTS).flatMap(([event, { ends }]) => (ends === null ? [] : [[event, ends]])),
);
/** A process that starts or ends has forgotten what it held. */
const LIVES: ReadonlySet<string> = new Set(['ready', 'exited', 'simulated-crash']);
/** What a Sentinel begins to see anew; of a switch, the peers stay as they were (S-SWITCH-5). */
const FORGETTING = ['+monitor', '-monitor', '+reset-master', '+switch-master'];

/** Event → the beginning of the one state that it begins or ends; null: it may end several. */
const CHANGES: ReadonlyMap<string, string | null> = new Map([
  ...[...LIVES, ...FORGETTING].map((event) => [event, null] as const),
  ...[...ENDS, ...[...ENDS.values()].map((event) => [event, event] as const)],
]);

/** In the order of their beginnings. */
export function statesOf<Event extends Said>(events: readonly Event[]): StateSpan<Event>[] {
  const spans: StateSpan<Event>[] = [];
  for (const event of events) {
    const begun = CHANGES.get(event.event);
    if (begun === undefined) continue;
    for (const span of spans) {
      if (span.ended !== null || span.began.node !== event.node) continue;
      if (endsBy(span.began, event, begun)) span.ended = event;
    }
    if (begun === event.event) spans.push({ began: event, ended: null });
  }
  return spans;
}

function endsBy(began: Said, { event, message }: Said, begun: string | null): boolean {
  if (begun !== null) return began.event === begun && isSame(began.message, message);
  if (LIVES.has(event)) return true;
  const { type, master } = parseInstance(began.message);
  if (event === '+switch-master') return type !== 'sentinel' && master === parseSwitch(message).master;
  return master === parseInstance(message).master;
}

function isSame(a: string, b: string): boolean {
  const one = parseInstance(a);
  const other = parseInstance(b);
  return one.type === other.type && one.name === other.name && one.master === other.master;
}

/** True for a `+tilt` of a Sentinel that was in TILT already: its time begins anew (S-TILT-2). */
export function isTiltAgain(events: readonly RunEvent[], event: RunEvent): boolean {
  if (event.event !== '+tilt') return false;
  const before = events.slice(0, events.indexOf(event));
  const last = before.findLast(
    ({ node, event: name }) => node === event.node && (name.endsWith('tilt') || LIVES.has(name)),
  );
  return last?.event === '+tilt';
}

/** Those beginnings whose states last to the end. */
export function inForce<Event extends Said>(events: readonly Event[]): Event[] {
  return statesOf(events).flatMap(({ began, ended }) => (ended === null ? [began] : []));
}

/** How long a Sentinel held a node for down: alone (`+sdown`), or with a quorum (`+odown`). */
export interface DownSpan extends Pick<InstancePayload, 'type' | 'host' | 'master'> {
  readonly began: RunEvent;
  readonly sentinel: string;
  readonly from: number;
  /** Null: to the end of the run. */
  readonly until: number | null;
}

const spansOfRuns = new WeakMap<readonly RunEvent[], readonly DownSpan[]>();

/** Worked out once for the events of a run. */
export function downSpans(events: readonly RunEvent[]): readonly DownSpan[] {
  let spans = spansOfRuns.get(events);
  if (spans === undefined) {
    spans = statesOf(events)
      .filter(({ began }) => began.event !== '+tilt')
      .map(downSpan);
    spansOfRuns.set(events, spans);
  }
  return spans;
}

function downSpan({ began, ended }: StateSpan<RunEvent>): DownSpan {
  const { type, host, master } = parseInstance(began.message);
  return { type, host, master, began, sentinel: began.node, from: began.t, until: ended?.t ?? null };
}

export function isHeldAt({ from, until }: DownSpan, t: number): boolean {
  return from <= t && (until === null || until > t);
}
