/**
 * Messages on their way: a picture of time and pace alone, so that going back plays them back. On the screen each takes as long as it
 * takes an eye, whatever the pace. Orders, votes and news arrive when they do, so that nobody changes before being told; to be seen at
 * all they leave early, but not before what they follow from.
 */

import { MESSAGE_KINDS, type MessageKind } from '../../../analysis/trace/messageKinds.ts';
import { type MessageTable, NOBODY } from '../../../analysis/trace/messageTable.ts';
import type { RunClient } from '../../../domain/document/runDocument.ts';
import { beats, fromScreen, rate, toScreen } from './clock.ts';
import { type Layout, pointOn, type Way, wayBetween } from './layout.ts';
import { startAt } from './theatre.ts';

type Hue = 'muted' | 'ink' | 'good' | 'bad';

export interface Dot {
  readonly x: number;
  readonly y: number;
  readonly radius: number;
  readonly hue: Hue;
  readonly isHollow: boolean;
  readonly opacity: number;
  readonly text: string;
}

export interface MessagePicture {
  readonly dots: readonly Dot[];
  /** Ways that messages are on, and how much each matters. */
  readonly ways: ReadonlyMap<Way, number>;
}

const USUAL_S = 0.9;
const TELLING_S = 1.6;
/** Of one kind between the same two, one begins this often at most: more are a blur. */
const EVERY_S = 0.3;

const LOOKS: Readonly<Record<MessageKind, { readonly radius: number; readonly hue: Hue }>> = {
  ping: { radius: 2.8, hue: 'muted' },
  info: { radius: 2.8, hue: 'muted' },
  hello: { radius: 2.4, hue: 'muted' },
  question: { radius: 4, hue: 'ink' },
  vote: { radius: 4, hue: 'ink' },
  order: { radius: 5, hue: 'good' },
  write: { radius: 3.6, hue: 'good' },
  read: { radius: 3.2, hue: 'muted' },
  lookup: { radius: 2.8, hue: 'bad' },
  data: { radius: 3, hue: 'good' },
  ack: { radius: 2, hue: 'muted' },
  other: { radius: 2.2, hue: 'muted' },
};

function firstFrom(sentAt: Float64Array, t: number): number {
  let low = 0;
  let high = sentAt.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (sentAt[middle]! < t) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** The beat before a moment: nothing is ordered before it. */
function reasonBefore(t: number): number {
  return beats.value.findLast((beat) => beat.t < t - 0.5)?.t ?? startAt.value;
}

/** Kinds that only matter when they decide something are left out above this pace. */
const BACKGROUND: ReadonlySet<MessageKind> = new Set(['hello', 'ack', 'other']);
const BACKGROUND_RATE = 0.1;

function rowsBefore({ from, to, kind }: MessageTable): Int32Array {
  const last = new Map<number, number>();
  return Int32Array.from(from, (sender, row) => {
    const key = (sender * 256 + to[row]!) * 256 + kind[row]!;
    const before = last.get(key) ?? -1;
    last.set(key, row);
    return before;
  });
}

export class Messenger {
  readonly #table: MessageTable;
  readonly #clients: readonly RunClient[];
  readonly #layout: Layout;
  readonly #ways = new Map<number, Way | null>();
  /** Row → the one before it of the same kind between the same two; -1: none. */
  readonly #before: Int32Array;

  constructor(table: MessageTable, clients: readonly RunClient[], layout: Layout) {
    this.#table = table;
    this.#clients = clients;
    this.#layout = layout;
    this.#before = rowsBefore(table);
  }

  #isBackground(row: number): boolean {
    return rate.value > BACKGROUND_RATE && BACKGROUND.has(MESSAGE_KINDS[this.#table.kind[row]!]!);
  }

  /** By time and pace alone, so that the same ones are left out in every frame. */
  #isCrowded(row: number): boolean {
    const before = this.#before[row]!;
    if (before < 0) return false;
    const { sentAt } = this.#table;
    const slot = (each: number) => Math.floor(toScreen(sentAt[each]!) / EVERY_S);
    return slot(row) === slot(before);
  }

  #way(from: number, to: number): Way | null {
    const key = from * 256 + to;
    let way = this.#ways.get(key);
    if (way === undefined) {
      const { names } = this.#table;
      const [a, b] = [names[from], names[to]].map((name) => this.#layout.places.get(name ?? ''));
      way = a === undefined || b === undefined || a === b ? null : wayBetween(a, b, this.#layout);
      this.#ways.set(key, way);
    }
    return way;
  }

  picture(now: number): MessagePicture {
    const { sentAt, notes } = this.#table;
    const at = toScreen(now);
    const first = firstFrom(sentAt, fromScreen(at - TELLING_S - 0.1));
    const last = firstFrom(sentAt, fromScreen(at + TELLING_S / 2 + 0.05));
    const dots: Dot[] = [];
    const ways = new Map<Way, number>();
    for (let row = first; row < last; row++) {
      const isTelling = notes.has(row);
      if (!isTelling && (this.#isCrowded(row) || this.#isBackground(row))) continue;
      const found = this.#dot(row, at, isTelling);
      if (found === null) continue;
      dots.push(found.dot);
      ways.set(found.way, Math.max(ways.get(found.way) ?? 0, isTelling ? 0.5 : 0.16));
    }
    return { dots, ways };
  }

  #dot(row: number, at: number, isTelling: boolean): { readonly dot: Dot; readonly way: Way } | null {
    const { sentAt, arrivedAfter, answeredAfter, from, to, kind, notes } = this.#table;
    if (to[row] === NOBODY) return null;
    const way = this.#way(from[row]!, to[row]!);
    if (way === null) return null;
    const sent = sentAt[row]!;
    const own = MESSAGE_KINDS[kind[row]!]!;
    const isAnswered = answeredAfter[row]! >= 0;
    const isLost = arrivedAfter[row]! < 0;
    const real = toScreen(sent + Math.max(0, answeredAfter[row]!, arrivedAfter[row]!)) - toScreen(sent);
    const note = notes.get(row);
    const isOrder = isTelling && own !== 'question';
    const least = isTelling ? TELLING_S : USUAL_S;
    const takes = Math.max(isAnswered ? least : least / 2, real);
    const out = isAnswered ? takes / 2 : takes;
    // An order is there at its time: what came before it is the way out.
    const lead = isOrder ? Math.min(out, toScreen(sent) - toScreen(reasonBefore(sent))) : 0;
    const begins = toScreen(sent) - lead;
    const part =
      at < begins
        ? -1
        : at - begins < (lead || out)
          ? (at - begins) / (lead || out)
          : 1 + (at - begins - (lead || out)) / out;
    if (part < 0 || part > (isAnswered ? 2 : 1)) return null;
    const isBack = part > 1;
    if (isLost && isBack) return null;
    const along = isBack ? 2 - part : part;
    const [x, y] = pointOn(way, isLost ? along * 0.82 : along);
    const { radius, hue } = LOOKS[own];
    const isGone = own === 'write' && this.#isGone(from[row]!, sent);
    const isShort = along < 0.16 || (isLost && along > 0.8) || (own === 'question' && rate.value > 0.6);
    return {
      way,
      dot: {
        x,
        y,
        radius: radius * (this.#layout.isTight ? 0.85 : 1),
        hue: isGone ? 'bad' : hue,
        isHollow: isBack,
        opacity: isLost ? 1 - along : 1,
        text: note === undefined || isShort ? '' : isBack ? note.answer : note.text,
      },
    };
  }

  /** A write that is acknowledged now, and that will be gone. */
  #isGone(client: number, t: number): boolean {
    const lost = this.#clients.find(({ name }) => name === this.#table.names[client])?.lost;
    return lost != null && lost.first !== null && t >= lost.first - 1 && t <= lost.last!;
  }
}
