/** Records what a world announces, and turns addresses and run ids into node names as the recordings do. */

import { EVENTS, isLogged } from '../../../models/events.ts';
import type { RunEvent } from '../../domain/document/runDocument.ts';
import { inForce } from '../../domain/document/states.ts';
import type { SimulationEvent, World } from '../../engine/world.ts';
import { toMs } from '../../util/time.ts';

export class Recorder {
  readonly announcements: SimulationEvent[] = [];

  constructor(world: World) {
    const listen = (announcement: SimulationEvent) => {
      if (isLogged(announcement.event)) this.announcements.push(announcement);
    };
    world.bus.on('announce', listen);
  }
}

/** Names of things that appear in messages as addresses or ids. */
export interface Naming {
  /** Address or 40-character id → node name. */
  readonly names: ReadonlyMap<string, string>;
  /** Where an address alone does not tell: the node that it leads `from` another one to, with this port. */
  readonly nodeAt?: (host: string, port: number, from: string) => string | undefined;
  /** What runs of the same scenario have said → the same with names; nothing with an id, as each run has others. */
  readonly recurring?: Map<string, string>;
}

const ID = /[0-9a-f]{40}/;
const MOST_RECURRING = 5000;

/** The announcements as a run document tells them, `zeroUs` being time zero; few ask what was over by then. */
export function toRunEvents(
  announcements: readonly SimulationEvent[],
  naming: Naming,
  zeroUs: number,
): { readonly startUp: () => readonly RunEvent[]; readonly events: readonly RunEvent[] } {
  const { nodeAt, recurring = new Map<string, string>() } = naming;
  if (recurring.size > MOST_RECURRING) recurring.clear();
  const namesIn = (message: string, node: string) => {
    const key = nodeAt === undefined ? message : `${node} ${message}`;
    const known = recurring.get(key);
    if (known !== undefined) return known;
    const text = nameThings(message, naming, node);
    if (!ID.test(message)) recurring.set(key, text);
    return text;
  };
  const textOf = ({ event, message, node }: SimulationEvent) => {
    if (event === 'next-failover-delay') return String(toMs(Number(message) - zeroUs));
    const text = namesIn(message, node);
    return NAMES_MASTER.has(event) ? text.replace(/:\d+$/, '') : text;
  };
  const toEvent = (announcement: SimulationEvent): RunEvent => {
    const { atUs, node, event } = announcement;
    return { t: toMs(atUs - zeroUs), node, event, level: EVENTS[event].level, message: textOf(announcement) };
  };
  const first = announcements.findIndex(({ atUs }) => atUs >= zeroUs);
  const before = first < 0 ? announcements : announcements.slice(0, first);
  const later = first < 0 ? [] : announcements.slice(first);
  const lasting = new Set(inForce(before));
  return {
    startUp: () => before.filter((announcement) => !lasting.has(announcement)).map(toEvent),
    events: [...lasting, ...later].map(toEvent),
  };
}

/** What a replica says of its master: documents have the node without its port. */
const NAMES_MASTER: ReadonlySet<string> = new Set([
  'role-changed',
  'replica-connecting',
  'replica-reconnecting',
]);

/** Replaces every word, and the host of every `host:port`, that is an address or an id. */
function nameThings(message: string, naming: Naming, from: string): string {
  if (message === '') return message;
  const words = message.split(' ');
  return words
    .map((word, index) => nameWord(word, naming) ?? namePlace(words, index, naming, from))
    .join(' ');
}

function nameWord(word: string, { names }: Naming): string | undefined {
  const whole = names.get(word);
  if (whole !== undefined) return whole;
  const colon = word.lastIndexOf(':');
  const host = colon <= 0 ? undefined : names.get(word.slice(0, colon));
  return host === undefined ? undefined : `${host}${word.slice(colon)}`;
}

/** The port stands behind a colon, or is the next word, or the one after `port`. */
function namePlace(words: readonly string[], index: number, { nodeAt }: Naming, from: string): string {
  const word = words[index]!;
  if (nodeAt === undefined) return word;
  const colon = word.lastIndexOf(':');
  if (colon > 0) {
    const node = nodeAt(word.slice(0, colon), Number(word.slice(colon + 1)), from);
    return node === undefined ? word : `${node}${word.slice(colon)}`;
  }
  const port = Number(words[index + 1] === 'port' ? words[index + 2] : words[index + 1]);
  return Number.isNaN(port) ? word : (nodeAt(word, port, from) ?? word);
}
