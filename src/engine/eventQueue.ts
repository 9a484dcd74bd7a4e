/**
 * The event queue: a sorted array with the next event last. A typical cluster has about ten pending events,
 * and most new ones are due before nearly all of them. Insertion therefore takes a few cache-friendly steps,
 * which beats the unpredictable branches of a heap.
 */
import type { End } from '../../models/network/connection.ts';
import { smallInteger } from '../../models/smallInteger.ts';

/**
 * A pending event. It is plain data without closures, and the queue reuses the object once the event is
 * handled.
 */
export interface QueuedEvent {
  atUs: number;
  eventClass: EventClass;
  kind: EventKind;
  /** The index of a process or an action, depending on `kind`. */
  subject: number;
  /**
   * The process incarnation or timer number when the event was queued. If that number has changed since, the
   * event is stale and is ignored.
   */
  token: number;
  /** The connection end that the event concerns, or null. */
  end: End | null;
  payload: unknown;
}

export type EventKind =
  | 'action'
  | 'deliver'
  | 'deliver-waiting'
  | 'syn-arrives'
  | 'syn-retry'
  | 'connect-failed'
  | 'connected'
  | 'retransmit'
  | 'keep-alive'
  | 'boot'
  | 'teardown'
  | 'late-kill'
  | 'controller'
  | 'unblock'
  | 'wake';

/** The order of events within one microsecond: timeline actions (0), network (1), timers (2) (S-TIMER-6). */
export type EventClass = 0 | 1 | 2;

/** The complete state of the queue. */
export interface EventQueue {
  /** The first `size` entries are pending, with the next event last. The rest are kept for reuse. */
  readonly events: QueuedEvent[];
  size: number;
}

export function createQueue(): EventQueue {
  return { events: [], size: 0 };
}

/**
 * True if a pending event precedes a new one with the same time. Timers are ordered by process rather than by
 * arrival, so that a run is the same whether or not the models skip their idle ticks.
 */
function goesFirst(waiting: QueuedEvent, eventClass: EventClass, subject: number): boolean {
  if (waiting.eventClass !== eventClass) return waiting.eventClass < eventClass;
  return eventClass !== 2 || waiting.subject <= subject;
}

/**
 * Adds an event after all pending ones with the same time and class. Timers are ordered by process instead.
 */
export function enqueue(
  queue: EventQueue,
  dueUs: number,
  eventClass: EventClass,
  kind: EventKind,
  subject: number,
  token: number,
  end: End | null,
  payload: unknown,
): void {
  const { events } = queue;
  const atUs = smallInteger(dueUs);
  let index = queue.size++;
  let event: QueuedEvent;
  if (index < events.length) {
    event = events[index]!;
    event.atUs = atUs;
    event.eventClass = eventClass;
    event.kind = kind;
    event.subject = subject;
    event.token = token;
    event.end = end;
    event.payload = payload;
  } else {
    event = { atUs, eventClass, kind, subject, token, end, payload };
    events.push(event);
  }
  while (index > 0) {
    const sooner = events[index - 1]!;
    if (sooner.atUs > atUs || (sooner.atUs === atUs && !goesFirst(sooner, eventClass, subject))) break;
    events[index] = sooner;
    index--;
  }
  events[index] = event;
}

/** Returns the next event. The queue must not be empty. */
export function peek(queue: EventQueue): QueuedEvent {
  return queue.events[queue.size - 1]!;
}

/**
 * Removes and returns the next event, which stays valid until the next {@link enqueue}. The queue must not be
 * empty.
 */
export function dequeue(queue: EventQueue): QueuedEvent {
  return queue.events[--queue.size]!;
}
