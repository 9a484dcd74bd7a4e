/** Extracts the named numbers (measures) by which runs are compared. */
import type { MeasureUnit } from './agreement.ts';
import type { ClientObservations, ObservedEvent, RunObservations } from './observedRun.ts';

/** The thing measured: an event, a client or one kind of its errors, or a final node state. */
export interface MeasureSubject {
  readonly kind: 'event' | 'client' | 'state';
  readonly name: string;
  readonly error?: string;
}

export interface Measure {
  readonly subject: MeasureSubject;
  /** The quantity measured, such as `count`, `first` or `longest gap`. */
  readonly part: string;
  readonly unit: MeasureUnit;
  readonly value: number;
}

export const subjectName = ({ name, error }: MeasureSubject): string =>
  error === undefined ? name : `${name} ${error}`;

const ID_PREFIXES = { event: '', client: 'client ', state: 'at the end ' } as const;

/** The name of a measure in JSON. */
export const measureId = ({ subject, part }: Pick<Measure, 'subject' | 'part'>): string =>
  `${ID_PREFIXES[subject.kind]}${subjectName(subject)} ${part}`;

type AddMeasure = (subject: MeasureSubject, part: string, unit: MeasureUnit, value: number) => void;

/** Events that are missing from logs at the default log level (S-EVENT-1). */
const UNLOGGED_EVENTS = new Set(['+role-change', '-role-change']);

/** Events parsed from ordinary log lines, which recordings contain in addition to Sentinel's events. */
const LOG_LINE_EVENTS: ReadonlySet<string> = new Set([
  'next-failover-delay',
  'vote-received',
  'ready',
  'role-changed',
  'replica-connecting',
  'replica-link-lost',
  'partial-resync',
  'partial-resync-refused',
  'bgsave-for-sync',
  'full-resync-started',
  'full-resync-done',
  'master-lost-replica',
  'master-timeout',
  'replica-timeout',
  'shutdown-requested',
]);

export function isSentinelEvent(event: string): boolean {
  return /^[+-]/.test(event) && !UNLOGGED_EVENTS.has(event);
}

/**
 * Returns the label under which an event is counted. `+sdown` and `-sdown` are split by instance type
 * (master, replica, Sentinel), and `role-changed` by the new role.
 */
export function eventLabelOf({ event, message }: Pick<ObservedEvent, 'event' | 'message'>): string {
  return event.endsWith('sdown') || event === 'role-changed' ? `${event} ${message.split(' ')[0]}` : event;
}

/**
 * Returns the measures of a run: count, first and last time per event; write gaps, refused and lost writes
 * per client; and the number of nodes in each final state.
 */
export function measuresOf({ events, clients, finalFacts }: RunObservations): Measure[] {
  const measures: Measure[] = [];
  const addMeasure: AddMeasure = (subject, part, unit, value) =>
    measures.push({ subject, part, unit, value });
  for (const [label, times] of timesByLabel(events)) {
    const subject: MeasureSubject = { kind: 'event', name: label };
    addMeasure(subject, 'count', 'count', times.length);
    addMeasure(subject, 'first', 'ms', Math.min(...times));
    addMeasure(subject, 'last', 'ms', Math.max(...times));
  }
  for (const client of clients) measureClient(client, addMeasure);
  for (const fact of new Set(finalFacts)) {
    const count = finalFacts.filter((other) => other === fact).length;
    addMeasure({ kind: 'state', name: fact }, 'nodes', 'count', count);
  }
  return measures;
}

function measureClient({ name, gaps, refusals, lost }: ClientObservations, addMeasure: AddMeasure): void {
  const lengths = gaps.map(([from, to]) => to - from);
  const client: MeasureSubject = { kind: 'client', name };
  addMeasure(client, 'gaps', 'count', lengths.length);
  if (lengths.length > 0) addMeasure(client, 'longest gap', 'ms', Math.max(...lengths));
  if (lost !== null) addMeasure(client, 'lost', 'lost', lost);
  for (const [error, { count, first, last }] of refusals) {
    const subject = { ...client, error };
    addMeasure(subject, 'count', 'count', count);
    // Some recorders count refused writes without recording their times.
    if (Number.isNaN(first)) continue;
    addMeasure(subject, 'first', 'ms', first);
    addMeasure(subject, 'last', 'ms', last);
  }
}

function timesByLabel(events: readonly ObservedEvent[]): Map<string, number[]> {
  const times = new Map<string, number[]>();
  for (const event of events) {
    const label = eventLabelOf(event);
    const existing = times.get(label);
    if (existing === undefined) times.set(label, [event.t]);
    else existing.push(event.t);
  }
  return times;
}

/**
 * Returns a predicate for the events that the recordings could contain: Sentinel events, the usual log lines,
 * and any other event that occurs in a recording.
 */
export function recordableEventFilter(recordings: readonly RunObservations[]): (event: string) => boolean {
  const recordedEvents = new Set(recordings.flatMap(({ events }) => events.map(({ event }) => event)));
  return (event) => isSentinelEvent(event) || LOG_LINE_EVENTS.has(event) || recordedEvents.has(event);
}
