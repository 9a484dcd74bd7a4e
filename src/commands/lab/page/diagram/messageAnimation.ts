/**
 * Animates messages in flight. A frame depends only on time and speed, so seeking backwards plays messages in
 * reverse. Every message stays on screen long enough to follow, at any speed. REPLICAOF, votes and new-master
 * hellos arrive at their simulated time, so that no node appears to change before its message arrives. To be
 * visible they are drawn leaving early, but never before the narration step that caused them.
 */

import { MESSAGE_KINDS, type MessageKind } from '../../../../analysis/trace/messageKinds.ts';
import { type MessageTable, NO_RECIPIENT } from '../../../../analysis/trace/messageTable.ts';
import type { RunClient } from '../../../../domain/runResult/runDocument.ts';
import { MESSAGE_GROUP_BY_KIND, type MessageGroup } from '../../visibleParts.ts';
import { visibleParts } from '../lessonProgress.ts';
import { fromScreen, narrationSteps, playbackRate, toScreen } from '../playback.ts';
import { startAt } from '../store.ts';
import type { Layout } from './diagramLayout.ts';
import { pointOn, type Route, routeBetween, svgPathOf } from './routes.ts';

export interface Dot {
  /** The message's row in the trace's table. */
  readonly row: number;
  readonly group: MessageGroup;
  readonly from: string;
  readonly to: string;
  /** The master that handles a write or a replication message. */
  readonly master: string;
  readonly x: number;
  readonly y: number;
  /** The SVG path of its route. */
  readonly path: string;
  readonly isReply: boolean;
  readonly isLostWrite: boolean;
  readonly opacity: number;
  readonly text: string;
}

interface DrawnRoute {
  readonly points: Route;
  readonly path: string;
}

const TRAVEL_SEC = 0.9;
const LABELLED_TRAVEL_SEC = 1.6;
/**
 * At most one message per kind, sender and recipient is drawn in this interval of screen time; more would
 * blur.
 */
const MIN_INTERVAL_SEC = 0.3;

function firstRowFrom(sentAt: Float64Array, t: number): number {
  let low = 0;
  let high = sentAt.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (sentAt[middle]! < t) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Returns the time of the last narration step before `t`. A message sent at `t` must not appear earlier. */
function previousStepTime(t: number): number {
  return narrationSteps.value.findLast((step) => step.t < t - 0.5)?.t ?? startAt.value;
}

/**
 * Unless they have a label, messages of these kinds are hidden at playback rates above `BACKGROUND_MAX_RATE`.
 */
const BACKGROUND_KINDS: ReadonlySet<MessageKind> = new Set(['hello', 'ack', 'other']);
const BACKGROUND_MAX_RATE = 0.1;

function previousSimilarRows({ from, to, kind }: MessageTable): Int32Array {
  const last = new Map<number, number>();
  return Int32Array.from(from, (sender, row) => {
    const key = (sender * 256 + to[row]!) * 256 + kind[row]!;
    const before = last.get(key) ?? -1;
    last.set(key, row);
    return before;
  });
}

export class MessageAnimator {
  readonly #table: MessageTable;
  readonly #clients: readonly RunClient[];
  readonly #layout: Layout;
  readonly #routes = new Map<number, DrawnRoute | null>();
  /**
   * For each message (a row of the table), the row of the previous one with the same kind, sender and
   * recipient; -1 if there is none.
   */
  readonly #previousRows: Int32Array;

  constructor(table: MessageTable, clients: readonly RunClient[], layout: Layout) {
    this.#table = table;
    this.#clients = clients;
    this.#layout = layout;
    this.#previousRows = previousSimilarRows(table);
  }

  #isBackground(row: number): boolean {
    const kind = MESSAGE_KINDS[this.#table.kind[row]!]!;
    if (kind === 'hello' && visibleParts.value.panels?.includes('discovery')) return false;
    return playbackRate.value > BACKGROUND_MAX_RATE && BACKGROUND_KINDS.has(kind);
  }

  /**
   * Whether to skip a message that follows a similar one too closely. Depends only on time and speed, so
   * every frame skips the same messages.
   */
  #isCrowded(row: number): boolean {
    const before = this.#previousRows[row]!;
    if (before < 0) return false;
    const { sentAt } = this.#table;
    const slot = (each: number) => Math.floor(toScreen(sentAt[each]!) / MIN_INTERVAL_SEC);
    return slot(row) === slot(before);
  }

  #route(from: number, to: number): DrawnRoute | null {
    const key = from * 256 + to;
    let route = this.#routes.get(key);
    if (route === undefined) {
      const { names } = this.#table;
      const [a, b] = [names[from], names[to]].map((name) => this.#layout.places.get(name ?? ''));
      const points = a === undefined || b === undefined || a === b ? null : routeBetween(a, b, this.#layout);
      route = points && { points, path: svgPathOf(from < to ? points : points.toReversed()) };
      this.#routes.set(key, route);
    }
    return route;
  }

  dotsAt(now: number): Dot[] {
    const { sentAt, notes } = this.#table;
    const at = toScreen(now);
    const first = firstRowFrom(sentAt, fromScreen(at - LABELLED_TRAVEL_SEC - 0.1));
    const last = firstRowFrom(sentAt, fromScreen(at + LABELLED_TRAVEL_SEC / 2 + 0.05));
    const dots: Dot[] = [];
    for (let row = first; row < last; row++) {
      const isLabelled = notes.has(row);
      if (!isLabelled && (this.#isCrowded(row) || this.#isBackground(row))) continue;
      const dot = this.#dot(row, at, isLabelled);
      if (dot !== null) dots.push(dot);
    }
    return dots;
  }

  #dot(row: number, at: number, isLabelled: boolean): Dot | null {
    const { sentAt, arrivedAfter, answeredAfter, from, to, kind, notes, names } = this.#table;
    if (to[row] === NO_RECIPIENT) return null;
    const route = this.#route(from[row]!, to[row]!);
    if (route === null) return null;
    const sent = sentAt[row]!;
    const messageKind = MESSAGE_KINDS[kind[row]!]!;
    const isAnswered = answeredAfter[row]! >= 0;
    const isLost = arrivedAfter[row]! < 0;
    const realSec = toScreen(sent + Math.max(0, answeredAfter[row]!, arrivedAfter[row]!)) - toScreen(sent);
    const note = notes.get(row);
    const changesState = isLabelled && messageKind !== 'question';
    const minSec = isLabelled ? LABELLED_TRAVEL_SEC : TRAVEL_SEC;
    const totalSec = Math.max(isAnswered ? minSec : minSec / 2, realSec);
    const outboundSec = isAnswered ? totalSec / 2 : totalSec;
    // A message that changes a node's state must arrive when that change is shown, so it is drawn leaving
    // early.
    const leadSec = changesState
      ? Math.min(outboundSec, toScreen(sent) - toScreen(previousStepTime(sent)))
      : 0;
    const startSec = toScreen(sent) - leadSec;
    const progress =
      at < startSec
        ? -1
        : at - startSec < (leadSec || outboundSec)
          ? (at - startSec) / (leadSec || outboundSec)
          : 1 + (at - startSec - (leadSec || outboundSec)) / outboundSec;
    if (progress < 0 || progress > (isAnswered ? 2 : 1)) return null;
    const isReturning = progress > 1;
    if (isLost && isReturning) return null;
    const fraction = isReturning ? 2 - progress : progress;
    const [x, y] = pointOn(route.points, isLost ? fraction * 0.82 : fraction);
    const isLostWrite = messageKind === 'write' && this.#isLostWrite(from[row]!, sent);
    const isLabelHidden =
      fraction < 0.16 ||
      (isLost && fraction > 0.8) ||
      (messageKind === 'question' && playbackRate.value > 0.6);
    return {
      row,
      // A hello has a label if it announces a new master.
      group: isLabelled && messageKind === 'hello' ? 'failover' : MESSAGE_GROUP_BY_KIND[messageKind],
      from: names[from[row]!]!,
      to: names[to[row]!]!,
      master: names[(messageKind === 'data' ? from : to)[row]!]!,
      x,
      y,
      path: route.path,
      isReply: isReturning,
      isLostWrite,
      opacity: isLost ? 1 - fraction : 1,
      text: note === undefined || isLabelHidden ? '' : isReturning ? note.answer : note.text,
    };
  }

  /** Whether a write sent at `t` falls in the period of the client's acknowledged but lost writes. */
  #isLostWrite(client: number, t: number): boolean {
    const lost = this.#clients.find(({ name }) => name === this.#table.names[client])?.lost;
    return lost != null && lost.first !== null && t >= lost.first - 1 && t <= lost.last!;
  }
}
