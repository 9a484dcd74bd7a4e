/**
 * Records the events of a simulation, and replaces the addresses and run ids in their messages with node
 * names, as in recordings of real clusters.
 */

import { EVENTS, isLogged, isPodEvent } from '../../../models/events.ts';
import { linkOf, type SentinelState } from '../../../models/sentinel/state.ts';
import { downReason } from '../../../models/sentinel/subjectiveDown.ts';
import type { RunEvent, RunFailover } from '../../domain/runResult/runDocument.ts';
import { shownEvent } from '../../domain/runResult/shownRecords.ts';
import { activeStateEvents } from '../../domain/runResult/stateSpans.ts';
import type { SimulationEvent, World } from '../../engine/world.ts';
import { toMs } from '../../util/time.ts';

const RECENT_EVENTS = 1000;
/** Redis logs no pause. A timeline shows its own commands, but not those of a pod's hook. */
const PAUSE_EVENTS: ReadonlySet<string> = new Set(['writes-paused', 'writes-unpaused']);

type RecordedEvent = SimulationEvent & { readonly lastOkUs?: number };

const isAbout = (message: string, master: string): boolean => message.startsWith(`master ${master} `);

/** Adds to the SDOWN of a master when its outage began, which no log line states. */
function withOutageStart({ state }: World, sdown: SimulationEvent): RecordedEvent {
  const process = state.processes[sdown.process]!;
  const sentinel = process.state as SentinelState;
  const master = sentinel.masterIds
    .map((id) => sentinel.instances[id]!)
    .find(({ name }) => isAbout(sdown.message, name));
  if (master === undefined) return sdown;
  const { clockOffsetUs } = state.machines[process.machine]!;
  const link = linkOf(sentinel, master);
  // Only the next INFO shows a new role or a reboot.
  const infoUs = 1000 * sentinel.periods.infoMs;
  const wallUs = {
    silent: link.lastAvailUs,
    'says-slave': master.roleReportedUs - infoUs,
    rebooted: master.masterRebootSinceUs - infoUs,
  }[downReason(sentinel, master, link, sdown.atUs + clockOffsetUs) ?? 'silent'];
  return { lastOkUs: wallUs - clockOffsetUs, ...sdown };
}

export class Recorder {
  readonly announcements: RecordedEvent[] = [];
  /** The causes of full resyncs, which no log line states. */
  readonly resyncEvents: SimulationEvent[];

  constructor(world: World) {
    this.resyncEvents = world.rewindable([]);
    const listen = (simulationEvent: SimulationEvent) => {
      const { event } = simulationEvent;
      if (isLogged(event) || (world.podNetwork !== null && PAUSE_EVENTS.has(event)))
        this.announcements.push(
          event === '+sdown' ? withOutageStart(world, simulationEvent) : simulationEvent,
        );
      else if (event === 'full-resync-needed' || event === 'replica-dropped')
        this.resyncEvents.push(simulationEvent);
    };
    world.bus.on('announce', listen);
  }

  withLastOkTimes(failover: RunFailover, zeroUs: number): RunFailover {
    if (failover.odownAt === null) return failover;
    const lastOkAt = new Map<string, number>();
    for (const { atUs, node, message, lastOkUs } of this.announcements)
      if (
        lastOkUs !== undefined &&
        toMs(atUs - zeroUs) <= failover.tryAt &&
        isAbout(message, failover.master)
      )
        lastOkAt.set(node, toMs(lastOkUs - zeroUs));
    return { ...failover, lastOkAt: Object.fromEntries(lastOkAt) };
  }

  /** For a simulation without an end. Keeps the events that the targets `@leader` and `@selected` need. */
  forgetOldEvents(): void {
    const { announcements } = this;
    this.resyncEvents.splice(0, this.resyncEvents.length - RECENT_EVENTS);
    const old = announcements.splice(0, announcements.length - RECENT_EVENTS);
    for (const name of ['+selected-slave', '+elected-leader']) {
      const last = old.findLast(({ event }) => event === name);
      if (last !== undefined) announcements.unshift(last);
    }
  }
}

/** Maps the addresses and ids in event messages to node names. */
export interface NodeNaming {
  /** Address or 40-character id → node name. */
  readonly names: ReadonlyMap<string, string>;
  /** Resolves a host and port as seen from node `from`. Set if an address alone does not identify a node. */
  readonly nodeAt?: (host: string, port: number, from: string, atUs?: number) => string | undefined;
  /** True if the result of `nodeAt` depends on the time. */
  readonly variesInTime?: boolean;
  /** True if the host is an address that its pod or container had lost by then. */
  readonly isFormerAddress?: (host: string, atUs: number, port: number) => boolean;
  /**
   * Cache of converted messages, shared by the runs of one scenario. Messages with an id are not cached,
   * since ids differ between runs.
   */
  readonly cache?: Map<string, string>;
}

const ID = /[0-9a-f]{40}/;
const MAX_CACHE_SIZE = 5000;

/** Converts a simulation event to an event of a run result, with its time relative to `zeroUs`. */
export function createEventConverter(
  naming: NodeNaming,
  zeroUs: number,
): (event: SimulationEvent) => RunEvent {
  const { nodeAt, cache = new Map<string, string>() } = naming;
  if (cache.size > MAX_CACHE_SIZE) cache.clear();
  const withNodeNames = (simulationEvent: SimulationEvent) => {
    const { message, node } = simulationEvent;
    if (naming.variesInTime) return replaceAddresses(simulationEvent, naming);
    const key = nodeAt === undefined ? message : `${node} ${message}`;
    const cached = cache.get(key);
    if (cached !== undefined) return cached;
    const text = replaceAddresses(simulationEvent, naming);
    if (!ID.test(message)) cache.set(key, text);
    return text;
  };
  const textOf = (simulationEvent: SimulationEvent) => {
    const { event, message } = simulationEvent;
    if (event === 'next-failover-delay') return String(toMs(Number(message) - zeroUs));
    if (isPodEvent(event)) return message;
    if (event === '+set') return shownEvent({ event, message: withNodeNames(simulationEvent) }).message;
    const text = withFormerAddress(simulationEvent, naming) ?? withNodeNames(simulationEvent);
    return MASTER_ADDRESS_EVENTS.has(event) ? text.replace(/:\d+$/, '') : text;
  };
  return (simulationEvent: SimulationEvent): RunEvent => {
    const { atUs, node, event } = simulationEvent;
    return {
      t: toMs(atUs - zeroUs),
      node,
      event,
      level: EVENTS[event].level,
      message: textOf(simulationEvent),
    };
  };
}

/** The start-up events are converted lazily, because few callers read them. */
export function toRunEvents(
  simulationEvents: readonly SimulationEvent[],
  naming: NodeNaming,
  zeroUs: number,
): { readonly startUp: () => readonly RunEvent[]; readonly events: readonly RunEvent[] } {
  const convert = createEventConverter(naming, zeroUs);
  const first = simulationEvents.findIndex(({ atUs }) => atUs >= zeroUs);
  const before = first < 0 ? simulationEvents : simulationEvents.slice(0, first);
  const later = first < 0 ? [] : simulationEvents.slice(first);
  const active = new Set(activeStateEvents(before));
  return {
    startUp: () => before.filter((simulationEvent) => !active.has(simulationEvent)).map(convert),
    events: [...active, ...later].map(convert),
  };
}

/** Events in which a replica names its master. Run results show that node without its port. */
const MASTER_ADDRESS_EVENTS: ReadonlySet<string> = new Set([
  'role-changed',
  'replica-connecting',
  'replica-reconnecting',
]);

/**
 * Converts a message about a replica or Sentinel, or a replica's message about its master, that gives a
 * former address. That address is kept, because the node is alive elsewhere. Null for any other message.
 */
function withFormerAddress(
  { event, message, node, atUs }: SimulationEvent,
  naming: NodeNaming,
): string | null {
  const { isFormerAddress, nodeAt } = naming;
  if (isFormerAddress === undefined) return null;
  const pattern = MASTER_ADDRESS_EVENTS.has(event) ? /(\S+):(\d+)$/ : /^(?:slave|sentinel) \S+ (\S+) (\d*)/;
  const [, former, port] = pattern.exec(message) ?? [];
  if (former === undefined || !isFormerAddress(former, atUs, Number(port))) return null;
  const others: NodeNaming['nodeAt'] = (host, ...rest) =>
    host === former ? undefined : nodeAt!(host, ...rest);
  return replaceAddresses({ message, node, atUs }, { ...naming, nodeAt: others });
}

/** Replaces each word, and the host of each `host:port`, that is an address or id with its node name. */
function replaceAddresses(
  { message, node, atUs }: Pick<SimulationEvent, 'message' | 'node' | 'atUs'>,
  naming: NodeNaming,
): string {
  if (message === '') return message;
  const words = message.split(' ');
  return words
    .map((word, index) => resolveWord(word, naming) ?? resolveEndpoint(words, index, naming, node, atUs))
    .join(' ');
}

function resolveWord(word: string, { names }: NodeNaming): string | undefined {
  const whole = names.get(word);
  if (whole !== undefined) return whole;
  const colon = word.lastIndexOf(':');
  const host = colon <= 0 ? undefined : names.get(word.slice(0, colon));
  return host === undefined ? undefined : `${host}${word.slice(colon)}`;
}

/**
 * Resolves a word as a host through `nodeAt`. The port follows a colon, or is the next word, or follows the
 * word `port`.
 */
function resolveEndpoint(
  words: readonly string[],
  index: number,
  { nodeAt }: NodeNaming,
  from: string,
  atUs: number,
): string {
  const word = words[index]!;
  if (nodeAt === undefined) return word;
  const colon = word.lastIndexOf(':');
  if (colon > 0) {
    const node = nodeAt(word.slice(0, colon), Number(word.slice(colon + 1)), from, atUs);
    if (node !== undefined) return `${node}${word.slice(colon)}`;
    // Only an IPv6 address has further colons.
    if (word.indexOf(':') === colon) return word;
  }
  const port = Number(words[index + 1] === 'port' ? words[index + 2] : words[index + 1]);
  return Number.isNaN(port) ? word : (nodeAt(word, port, from, atUs) ?? word);
}
