/**
 * Animates messages in flight. A frame depends only on time and speed, so seeking backwards plays messages in
 * reverse. Every message stays on screen long enough to follow, at any speed. REPLICAOF, votes and new-master
 * hellos arrive at their simulated time, so that no node appears to change before its message arrives. To be
 * visible they are drawn leaving early, but never before the narration step that caused them. A message
 * stops at a partition, and goes on from there only when it is delivered.
 */

import { MESSAGE_KINDS, type MessageKind } from '../../../explain/trace/messageKinds.ts';
import type { MessageTopic } from '../../../explain/trace/messageLabels.ts';
import { firstRowFrom } from '../../../explain/trace/messageTable.ts';
import type { Trace } from '../../../explain/trace/recordTrace.ts';
import { isBlockedAt, trackEntryAt } from '../../nodeViewModels.ts';
import { MESSAGE_GROUP_BY_KIND, type MessageGroup } from '../../visibleParts.ts';
import { LOST_AT } from './arrowLayout.ts';
import type { DiagramLayout } from './diagramLayout.ts';
import { isOnSideOf, messageRoute, type SideArea, sideAreasOf, stopOn } from './partitionAreas.ts';
import { type Polyline, pointOn, svgPathOf } from './routes.ts';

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
  /** The SVG path of its route. Empty if it does not travel all of it. */
  readonly path: string;
  readonly isReply: boolean;
  readonly isLostWrite: boolean;
  readonly opacity: number;
  readonly text: string;
}

interface DrawnRoute {
  readonly areas: readonly SideArea[];
  readonly points: Polyline;
  readonly path: string;
}

/** Converts between run time in ms and screen time in seconds. */
interface AnimationClock {
  toScreen(t: number): number;
  fromScreen(sec: number): number;
  /** The time of the last narration step before `t`. A message sent at `t` must not appear earlier. */
  previousStepTime(t: number): number;
}

/** Where a message or its reply is, as a fraction of the message's route. */
interface MessagePosition {
  readonly fraction: number;
  readonly isReply?: boolean;
  readonly opacity?: number;
}

const LEG_SEC = 0.45;
const LABELLED_LEG_SEC = 0.8;
/** The delivery of an older message is not drawn, so that a frame costs the same in a run of any length. */
const MAX_DELAY_MS = 60_000;
/** The messages that drive a failover. */
const LABELLED_TOPICS: ReadonlySet<MessageTopic | undefined> = new Set([
  'is-master-down',
  'vote',
  'promotion',
  'REPLICAOF',
  'new-master',
]);
/**
 * At most one message per kind, sender and recipient is drawn in this interval of screen time; more would
 * blur.
 */
const MIN_INTERVAL_SEC = 0.3;

/**
 * Unless they have a label, messages of these kinds are hidden at playback rates above `BACKGROUND_MAX_RATE`.
 */
const BACKGROUND_KINDS: ReadonlySet<MessageKind> = new Set(['hello', 'ack', 'other']);
const BACKGROUND_MAX_RATE = 0.1;

export class MessageAnimator {
  readonly #trace: Trace;
  readonly #layout: DiagramLayout;
  readonly #clock: AnimationClock;
  readonly #routes = new Map<string, DrawnRoute | null>();

  constructor(trace: Trace, layout: DiagramLayout, clock: AnimationClock) {
    this.#trace = trace;
    this.#layout = layout;
    this.#clock = clock;
  }

  #route(from: number, to: number, now: number): DrawnRoute | null {
    const partition = trackEntryAt(this.#trace.partitions, now);
    const key = `${from} ${to} ${partition.t}`;
    let route = this.#routes.get(key);
    if (route === undefined) {
      const { names } = this.#trace.messages;
      const [a, b] = [names[from], names[to]].map((name) => this.#layout.places.get(name ?? ''));
      const areas = sideAreasOf(partition.snapshot, this.#layout);
      const points =
        a === undefined || b === undefined || a === b ? null : messageRoute(a, b, this.#layout, areas);
      route = points && { areas, points, path: svgPathOf(from < to ? points : points.toReversed()) };
      this.#routes.set(key, route);
    }
    return route;
  }

  /** `rate` is in simulated seconds per real second. */
  dotsAt(now: number, rate: number): Dot[] {
    const { sentAt, arrivedAfter, answeredAfter, from, to, kind, labels, names } = this.#trace.messages;
    const { toScreen, fromScreen } = this.#clock;
    const since = fromScreen(toScreen(now) - 2 * LABELLED_LEG_SEC - MIN_INTERVAL_SEC);
    const last = firstRowFrom(sentAt, fromScreen(toScreen(now) + LABELLED_LEG_SEC));
    const slots = new Set<string>();
    const dots: Dot[] = [];
    for (let row = firstRowFrom(sentAt, since - MAX_DELAY_MS); row < last; row++) {
      const sent = sentAt[row]!;
      if (sent + Math.max(0, arrivedAfter[row]!, answeredAfter[row]!) < since) continue;
      const messageKind = MESSAGE_KINDS[kind[row]!]!;
      const label = LABELLED_TOPICS.has(labels[row]?.topic) ? labels[row]! : null;
      if (label === null && rate > BACKGROUND_MAX_RATE && BACKGROUND_KINDS.has(messageKind)) continue;
      const shownAt = sent < since ? sent + arrivedAfter[row]! : sent;
      const slot = [
        from[row],
        to[row],
        messageKind,
        label?.text,
        Math.floor(toScreen(shownAt) / MIN_INTERVAL_SEC),
      ].join();
      if (slots.has(slot)) continue;
      slots.add(slot);
      const route = this.#route(from[row]!, to[row]!, now);
      const position = route && this.#position(row, now, route.points);
      if (route === null || position === null) continue;
      const { fraction, isReply = false, opacity } = position;
      const [x, y] = pointOn(route.points, fraction);
      // A plain message within one side passes behind another side, so that it does not seem to enter it.
      const ends = [names[from[row]!]!, names[to[row]!]!] as const;
      const isWithinSide = route.areas.some((area) => ends.every((name) => area.names.includes(name)));
      if (label === null && isWithinSide && !isOnSideOf(ends[0], [x, y], route.areas)) continue;
      const isLabelHidden =
        fraction < 0.16 ||
        (messageKind === 'question' && rate > 0.6) ||
        (messageKind === 'vote' && !this.#isCandidate(from[row]!, sent));
      dots.push({
        row,
        group: label === null ? MESSAGE_GROUP_BY_KIND[messageKind] : 'failover',
        from: ends[0],
        to: ends[1],
        master: names[(messageKind === 'data' ? from : to)[row]!]!,
        x,
        y,
        path: opacity === undefined ? route.path : '',
        isReply,
        isLostWrite: messageKind === 'write' && this.#isLostWrite(from[row]!, sent),
        opacity: opacity ?? 1,
        text: label === null || isLabelHidden ? '' : label[isReply ? 'answer' : 'text'],
      });
    }
    return dots;
  }

  #position(row: number, now: number, route: Polyline): MessagePosition | null {
    const trace = this.#trace;
    const { sentAt, arrivedAfter, answeredAfter, from, to, labels, names } = trace.messages;
    const { toScreen, previousStepTime } = this.#clock;
    const [sender, recipient, sent] = [names[from[row]!]!, names[to[row]!]!, sentAt[row]!];
    const screenAfter = (delay: number): number =>
      delay < 0 ? Number.POSITIVE_INFINITY : toScreen(sent + delay);
    const [at, sentSec, arrivedSec] = [toScreen(now), toScreen(sent), screenAfter(arrivedAfter[row]!)];
    const topic = labels[row]?.topic;
    const legSec = LABELLED_TOPICS.has(topic) ? LABELLED_LEG_SEC : LEG_SEC;
    const isBlocked = isBlockedAt(trace, sender, recipient, now);
    // It was delivered before the partition began, and only its animation is late.
    if (isBlocked && at >= arrivedSec) return null;
    if (isBlocked || isBlockedAt(trace, sender, recipient, sent)) {
      const isDelivered = at >= arrivedSec;
      const progress = (at - (isDelivered ? arrivedSec : sentSec)) / legSec;
      if (progress < 0 || progress > (isDelivered ? 1 : 2)) return null;
      const partition = trackEntryAt(trace.partitions, isBlocked ? now : sent).snapshot;
      const stop = stopOn(route, sideAreasOf(partition, this.#layout));
      if (isDelivered) return { fraction: stop + (1 - stop) * progress };
      return { fraction: stop * Math.min(1, progress), opacity: Math.min(1, 2 - progress) };
    }
    if (arrivedAfter[row]! < 0) {
      const progress = (at - sentSec) / legSec;
      return progress < 0 || progress > 1 ? null : { fraction: progress * LOST_AT, opacity: 1 - progress };
    }
    const changesState = LABELLED_TOPICS.has(topic) && topic !== 'is-master-down';
    const leadSec = changesState ? Math.min(legSec, sentSec - toScreen(previousStepTime(sent))) : 0;
    const startSec = sentSec - leadSec;
    const endSec = Math.max(arrivedSec, startSec + (leadSec || legSec));
    if (at < startSec) return null;
    if (at <= endSec) return { fraction: (at - startSec) / (endSec - startSec) };
    const fraction = (Math.max(endSec + legSec, screenAfter(answeredAfter[row]!)) - at) / legSec;
    if (fraction < 0 || fraction > 1 || isBlockedAt(trace, recipient, sender, now)) return null;
    return { fraction, isReply: true };
  }

  /** A leader repeats its vote request until the failover ends. With a label, that would look like a new election. */
  #isCandidate(sentinel: number, t: number): boolean {
    const { sentinels, messages } = this.#trace;
    return Object.values(sentinels[messages.names[sentinel]!] ?? {}).some(
      ({ track }) => track.length > 0 && trackEntryAt(track, t + 1).snapshot?.state === 'wait_start',
    );
  }

  /** Whether a write sent at `t` falls in the period of the client's acknowledged but lost writes. */
  #isLostWrite(client: number, t: number): boolean {
    const { losses, messages } = this.#trace;
    return losses.some(
      (each) => each.client === messages.names[client] && t >= each.first - 1 && t <= each.last,
    );
  }
}
