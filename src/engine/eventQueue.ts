/**
 * The event queue. Most events are packets, which arrive in the order in which they were sent: they wait in a
 * list, at a constant cost. All others wait in a binary heap.
 */

import type { End } from '../../models/network/connection.ts';
import { objectList } from '../../models/objectList.ts';
import { smallInteger } from '../../models/smallInteger.ts';

/**
 * A pending event. It is plain data without closures, and the queue reuses the object once the event is
 * handled.
 */
export interface QueuedEvent {
  atUs: number;
  eventClass: EventClass;
  /** The number of events that were added before this one. */
  sequence: number;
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
  /** The following event, if this one is in a list. */
  next: QueuedEvent | null;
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
  readonly heap: QueuedEvent[];
  /** The ends of the sorted list of deliveries. */
  first: QueuedEvent | null;
  last: QueuedEvent | null;
  /** A list of handled events, for reuse. */
  spare: QueuedEvent | null;
  size: number;
  /** The number of events added so far. */
  added: number;
}

export function createQueue(): EventQueue {
  return { heap: objectList(), first: null, last: null, spare: null, size: 0, added: 0 };
}

function precedes(one: QueuedEvent, other: QueuedEvent): boolean {
  if (one.atUs !== other.atUs) return one.atUs < other.atUs;
  if (one.eventClass !== other.eventClass) return one.eventClass < other.eventClass;
  // Timers are ordered by process, so that a run is the same whether or not the models skip their idle ticks.
  if (one.eventClass === 2 && one.subject !== other.subject) return one.subject < other.subject;
  return one.sequence < other.sequence;
}

/** Adds an event after all pending ones with the same time and class. Timers are ordered by process first. */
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
  const atUs = smallInteger(dueUs);
  const sequence = queue.added++;
  let event = queue.spare;
  if (event === null) event = { atUs, eventClass, sequence, kind, subject, token, end, payload, next: null };
  else {
    queue.spare = event.next;
    event.atUs = atUs;
    event.eventClass = eventClass;
    event.sequence = sequence;
    event.kind = kind;
    event.subject = subject;
    event.token = token;
    event.end = end;
    event.payload = payload;
    event.next = null;
  }
  queue.size++;
  const { last } = queue;
  if (kind !== 'deliver' || (last !== null && precedes(event, last))) pushToHeap(queue.heap, event);
  else {
    if (last === null) queue.first = event;
    else last.next = event;
    queue.last = event;
  }
}

/** Returns the next event. The queue must not be empty. */
export function peek({ heap, first }: EventQueue): QueuedEvent {
  return first !== null && (heap.length === 0 || precedes(first, heap[0]!)) ? first : heap[0]!;
}

/**
 * Removes and returns the next event, which stays valid until the next {@link enqueue}. Null if none is due by
 * `untilUs`.
 */
export function dequeue(queue: EventQueue, untilUs = Number.POSITIVE_INFINITY): QueuedEvent | null {
  if (queue.size === 0) return null;
  const event = peek(queue);
  const isDue = event.atUs <= untilUs;
  if (!isDue) return null;
  if (event !== queue.first) popFromHeap(queue.heap);
  else {
    queue.first = event.next;
    if (event.next === null) queue.last = null;
  }
  queue.size--;
  event.next = queue.spare;
  queue.spare = event;
  return event;
}

/** Returns the pending events, in no particular order. */
export function pendingEvents({ heap, first }: EventQueue): QueuedEvent[] {
  const events = [...heap];
  for (let event = first; event !== null; event = event.next) events.push(event);
  return events;
}

function pushToHeap(heap: QueuedEvent[], event: QueuedEvent): void {
  let index = heap.length;
  heap.push(event);
  while (index > 0) {
    const parent = (index - 1) >> 1;
    if (!precedes(event, heap[parent]!)) break;
    heap[index] = heap[parent]!;
    index = parent;
  }
  heap[index] = event;
}

function popFromHeap(heap: QueuedEvent[]): void {
  const moved = heap.pop()!;
  if (heap.length === 0) return;
  let index = 0;
  for (let child = 1; child < heap.length; child = 2 * index + 1) {
    if (child + 1 < heap.length && precedes(heap[child + 1]!, heap[child]!)) child++;
    if (!precedes(heap[child]!, moved)) break;
    heap[index] = heap[child]!;
    index = child;
  }
  heap[index] = moved;
}
