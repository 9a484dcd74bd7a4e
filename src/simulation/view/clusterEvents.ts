/** The events of a run with parsed payloads, in which node names replace addresses and IDs. */
import { EVENTS, type EventName } from '../../../models/events.ts';
import { parseInstance, parseQuorum, parseSwitch, parseVote } from '../../domain/runResult/eventPayloads.ts';
import type { SimulationEvent } from '../../engine/world.ts';
import { aFunction, listOf, oneOf } from '../../util/parsing/options.ts';
import type { Cluster } from '../run/cluster.ts';
import { createEventConverter } from '../run/eventRecorder.ts';
import { nodeNamingOf } from '../run/lazyRunResult.ts';

interface AboutMaster {
  /** The name under which Sentinel monitors the master, such as `mymaster`. */
  readonly master: string;
}

interface AboutNode extends AboutMaster {
  /** The node that the event is about. */
  readonly subject: string;
  /** The role of `subject`, as this Sentinel sees it. */
  readonly role: 'master' | 'replica' | 'sentinel';
}

interface InEpoch {
  readonly epoch: number;
}

/** The steps of a failover attempt. Their `epoch` is the one in which the attempt began. */
type AttemptEventName = Extract<
  EventName,
  | `${'+' | '-'}${'failover-' | 'slave-reconf-'}${string}`
  | '+try-failover'
  | '+elected-leader'
  | '+selected-slave'
  | '+promoted-slave'
>;
const ATTEMPT_EVENT =
  /^[+-](?:failover-|slave-reconf-|try-failover|elected-leader|selected-slave|promoted-slave)/;

type NodeEventName = Extract<
  EventName,
  | `${'+' | '-'}${'sdown' | 'monitor' | 'role-change'}`
  | `+sentinel${string}`
  | '-odown'
  | '+slave'
  | '+set'
  | '+reboot'
  | '+reset-master'
  | '+convert-to-slave'
  | '+fix-slave-config'
  | '+config-update-from'
>;

interface Payloads
  extends Record<NodeEventName, AboutNode>,
    Record<AttemptEventName, AboutNode & InEpoch>,
    Record<
      'writes-refused' | 'writes-accepted',
      { readonly goodReplicas: number; readonly required: number }
    > {
  /** `reports` includes the Sentinel's own. */
  '+odown': AboutNode & { readonly reports: number; readonly quorum: number };
  '+new-epoch': InEpoch;
  '+vote-for-leader': AboutMaster & InEpoch & { readonly candidate: string };
  '+switch-master': AboutMaster & { readonly from: string; readonly to: string };
  'role-changed': { readonly role: 'master' | 'replica' };
}

export type ClusterEvent<Name extends EventName = EventName> = Name extends unknown
  ? {
      readonly event: Name;
      /** The node that emitted it. */
      readonly node: string;
      /** Negative while the cluster starts. */
      readonly atMs: number;
      readonly message: string;
    } & (Name extends keyof Payloads ? Payloads[Name] : unknown)
  : never;

export const EVENT_NAMES = Object.keys(EVENTS) as readonly EventName[];

/** Checks the arguments of `on`, and returns the names as a list. */
export function readSubscription(
  events: EventName | readonly EventName[],
  handler: unknown,
): readonly EventName[] {
  const names = typeof events === 'string' ? [events] : events;
  listOf(oneOf('event', EVENT_NAMES), false)(names, 'on: the list of events');
  aFunction(handler, 'on: the handler');
  return names;
}

/** Must exist before the run's first failover, because the messages of an attempt do not state its epoch. */
export class EventReader {
  readonly #cluster: Cluster;
  readonly #zeroUs: number;
  /** The current epoch by node, and the epoch of the last attempt by node and master. */
  readonly #epochs = new Map<string, number>();
  #last: readonly [SimulationEvent, ClusterEvent] | null = null;

  constructor(cluster: Cluster, zeroUs: number) {
    this.#cluster = cluster;
    this.#zeroUs = zeroUs;
    cluster.world.rewindable(this.#epochs);
    cluster.world.bus.on('announce', ({ event, node, message }) => {
      if (event === '+new-epoch') this.#epochs.set(node, Number(message));
      if (event === '+try-failover')
        this.#epochs.set(`${node} ${parseInstance(message).master}`, this.#epochs.get(node) ?? 0);
    });
  }

  /** Call it while the event is emitted. */
  read(raw: SimulationEvent): ClusterEvent {
    if (this.#last?.[0] !== raw) {
      const { event, node, atUs } = raw;
      const { message } = createEventConverter(nodeNamingOf(this.#cluster), this.#zeroUs)(raw);
      const atMs = (atUs - this.#zeroUs) / 1000;
      this.#last = [raw, { event, node, atMs, message, ...this.#payloadOf(raw, message) } as ClusterEvent];
    }
    return this.#last[1];
  }

  #payloadOf(raw: SimulationEvent, message: string): object {
    const { event, node } = raw;
    if (event === '+new-epoch') return { epoch: Number(message) };
    if (event === '+vote-for-leader') return { master: raw.master, ...parseVote(message) };
    if (event === 'role-changed') return { role: message === 'master' ? 'master' : 'replica' };
    if (event === 'writes-refused' || event === 'writes-accepted') {
      const [goodReplicas, required] = message.match(/\d+/g)!.map(Number);
      return { goodReplicas, required };
    }
    // A master's name comes from the raw message, because it may look like an address.
    if (event === '+switch-master') {
      const { from, to } = parseSwitch(message);
      return { master: parseSwitch(raw.message).master, from, to };
    }
    const { type, master } = parseInstance(raw.message);
    if (type === '') return {};
    const subject: string = parseInstance(message).host;
    const role: string = type === 'slave' ? 'replica' : type;
    if (event === '+odown') {
      const quorum = parseQuorum(message);
      return { master, subject, role, reports: quorum?.agree, quorum: quorum?.needed };
    }
    if (!ATTEMPT_EVENT.test(event)) return { master, subject, role };
    return { master, subject, role, epoch: this.#epochs.get(`${node} ${master}`) ?? 0 };
  }
}
