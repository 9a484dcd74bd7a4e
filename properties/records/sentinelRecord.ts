/**
 * A checker's own account of one Sentinel, from its configuration, its events and its messages. Of the model's state
 * it reads only the run ID, so a mistake in the model's bookkeeping shows as a difference.
 */

import type { Message } from '../../models/commands.ts';
import type { EventName } from '../../models/events.ts';
import type { End } from '../../models/network/connection.ts';
import type { SentinelConfig } from '../../models/sentinel/config.ts';
import { parseInstance, parseSwitch, parseVote } from '../../src/domain/runResult/eventPayloads.ts';
import type { SimulationEvent } from '../../src/engine/world.ts';
import type { ClusterEvent } from '../../src/library/clusterEvents.ts';
import { haveAddressesChanged } from '../../src/simulation/run/addressResolution.ts';
import { isScriptedNode } from '../../src/simulation/run/scriptedNodes.ts';
import type { CheckContext } from '../definition/property.ts';
import { LinkRecord } from './linkRecord.ts';
import { ABORTS, FAILOVER_STEPS, MasterRecord, type Vote } from './masterRecord.ts';
import { isOpen, onMessage } from './messages.ts';
import { NEVER, ProcessRecord } from './processRecord.ts';
import { TICK_MS } from './tickTolerance.ts';

/** After these, the configuration no longer describes the Sentinel or its peers. */
const RECONFIGURATIONS = [
  '+set',
  '+reset-master',
  '-monitor',
  'user-failover',
  '+sentinel-invalid-addr',
  '+sentinel-address-switch',
] as const;

export const RECORDED_EVENTS = [
  ...(['+monitor', '+slave', '+sentinel', '+switch-master', '+sdown', '-sdown', '+odown', '-odown'] as const),
  ...(['+tilt', '-tilt', 'resolve-failed', '+new-epoch', '+vote-for-leader'] as const),
  ...FAILOVER_STEPS,
  ...ABORTS,
  ...RECONFIGURATIONS,
] as const;

type RecordedEvent = ClusterEvent<(typeof RECORDED_EVENTS)[number]>;

const RECORDED: ReadonlySet<EventName> = new Set(RECORDED_EVENTS);

export const isRecorded = (event: ClusterEvent): event is RecordedEvent => RECORDED.has(event.event);

/** Null unless the message is a reply to is-master-down-by-addr. */
export function parseDownReply(reply: Message): (Vote & { readonly isDown: boolean }) | null {
  const [down, candidate, epoch] = (reply.kind === 'array' && reply.items) || [];
  if (down?.kind !== 'integer' || candidate?.kind !== 'bulk' || epoch?.kind !== 'integer') return null;
  return { isDown: down.value === 1, candidate: candidate.text ?? '*', epoch: epoch.value };
}

/** Below Sentinel's limit of 100, which counts both connections of a link. */
const MANY_PENDING = 90;

/** A connection that the Sentinel has opened. */
interface Outgoing {
  readonly end: End;
  readonly node: string;
  readonly link: LinkRecord;
  /** The requests without a reply, oldest first, and the masters of the is-master-down-by-addr among them. */
  readonly pending: Message[];
  readonly askedAbout: (MasterRecord | undefined)[];
}

export class SentinelRecord extends ProcessRecord {
  id = '';
  epoch: number;
  isInTilt = false;
  readonly masters = new Map<string, MasterRecord>();
  readonly #config: SentinelConfig;
  private readonly links = new Map<string, LinkRecord>();
  /** By the number of the connection in its process. */
  private readonly outgoing: Outgoing[] = [];
  private incarnation: number | null = null;
  private lastEvent: EventName | null = null;
  private isReliable: boolean;

  constructor(context: CheckContext, index: number, config: SentinelConfig) {
    super(context, index);
    this.#config = config;
    this.epoch = Math.max(config.currentEpoch, ...config.masters.map(({ configEpoch }) => configEpoch));
    this.isReliable = config.masters.every(
      ({ renamedCommands }) => !['PING', 'INFO', 'SENTINEL'].some((name) => name in renamedCommands),
    );
    onMessage(context, index, 'sent', (message, end, atMs) => this.#addRequest(message, end, atMs));
    onMessage(context, index, 'read', (message, end, atMs) => this.#addReply(message, end, atMs));
  }

  /** False while the Sentinel is down or starting, and after anything that the record cannot follow. */
  get isKnown(): boolean {
    // The record has one entry for each node, but Sentinel has one for each address.
    if (haveAddressesChanged(this.context.cluster)) return false;
    return this.isReliable && this.incarnation === this.process.incarnation && this.process.state !== null;
  }

  /** True if the Sentinel must have acted in its last two timer ticks. */
  get isSteady(): boolean {
    return !this.isInTilt && this.isSteadyFor(2 * TICK_MS);
  }

  linkTo(node: string): LinkRecord {
    if (!this.links.has(node)) this.links.set(node, new LinkRecord());
    return this.links.get(node)!;
  }

  awaitsReplyFrom(node: string): boolean {
    const { end } = this.linkTo(node);
    return isOpen(end) && this.#outgoingAt(end).pending.length > 0;
  }

  masterAt({ ip, port }: { readonly ip: string; readonly port: number }): MasterRecord | undefined {
    const [master, other] = [...this.masters.values()].filter(({ address }) => address === `${ip} ${port}`);
    if (other !== undefined) this.isReliable = false;
    return master;
  }

  addEvent(event: RecordedEvent, { message }: SimulationEvent): void {
    const { event: name, atMs } = event;
    // A failed lookup can make a start drop a known Sentinel, and cancel a switch that was logged (S-HELLO-13).
    const isUnclear = name === 'resolve-failed' && (!this.isKnown || this.lastEvent === '+switch-master');
    if (isUnclear || RECONFIGURATIONS.some((each) => each === name)) this.isReliable = false;
    this.lastEvent = name;
    if (name === '+monitor' && this.incarnation !== this.process.incarnation) this.#start(atMs);
    if (name === '+new-epoch') this.epoch = event.epoch;
    if (name === '+tilt' || name === '-tilt') this.isInTilt = name === '+tilt';
    if (name === '-tilt' || name === 'resolve-failed') this.disturbedMs = atMs;
    if (!('master' in event)) return;
    const master = this.masters.get(event.master);
    if (master === undefined) this.isReliable = false;
    else this.#addMasterEvent(master, event, message);
  }

  /** Epochs, the epochs of votes and the known nodes survive a restart (S-PERSIST-3). */
  #start(atMs: number): void {
    const isRestart = this.incarnation !== null;
    if (isRestart && isScriptedNode(this.context.cluster.scenario.deployment, this.node))
      this.isReliable = false;
    this.incarnation = this.process.incarnation;
    this.id = (this.process.state as { readonly myId: string }).myId;
    this.isInTilt = false;
    this.disturbedMs = atMs;
    for (const link of this.links.values()) link.reset(NEVER);
    if (!isRestart)
      for (const config of this.#config.masters)
        this.masters.set(config.name, new MasterRecord(config, this.id));
    for (const master of this.masters.values()) {
      master.reset(atMs);
      master.reports.clear();
      for (const [node, { role }] of master.nodes) master.addNode(node, role, atMs);
    }
  }

  #addMasterEvent(
    master: MasterRecord,
    event: Extract<RecordedEvent, { readonly master: string }>,
    message: string,
  ): void {
    const { event: name, atMs } = event;
    if (name === '+vote-for-leader') {
      master.vote = parseVote(message);
      if (master.vote.candidate !== this.id) master.timersFromMs = atMs;
      return;
    }
    if (name === '+switch-master') {
      const { to, toPort } = parseSwitch(message);
      master.reset(atMs);
      for (const [node, { role }] of master.nodes) if (role !== 'sentinel') master.nodes.delete(node);
      this.#setMaster(master, event.to, `${to} ${toPort}`, atMs);
      this.linkTo(event.to).reset(atMs);
      return;
    }
    const { subject, role } = event;
    const { name: id, host, port, masterHost, masterPort } = parseInstance(message);
    master.address = `${masterHost} ${masterPort}`;
    // A hostname that did not resolve is logged as an empty address.
    if (masterHost === '') this.isReliable = false;
    if (host === '') this.linkTo(subject).isAmbiguous = true;
    this.linkTo(subject).addAddress(`${host} ${port}`);
    const state = { value: name.startsWith('+'), sinceMs: atMs };
    if (name === '+monitor') this.#setMaster(master, subject, `${host} ${port}`, atMs);
    if (name === '+slave' || name === '+sentinel') master.addNode(subject, role, atMs);
    if (name === '+slave') this.linkTo(subject).reset(this.nowMs);
    if (name === '+sentinel') master.peerIds.add(id);
    if (name === '+odown' || name === '-odown') master.odown = state;
    if (name === '+sdown' || name === '-sdown') {
      const known = master.nodes.get(subject);
      if (known?.role === role) known.sdown = state;
      else if (known !== undefined) this.linkTo(subject).isAmbiguous = true;
      if (role === 'master') master.sdown = state;
    }
    if (name === '+try-failover') {
      master.attemptEpoch = this.epoch;
      master.timersFromMs = atMs;
    }
    if (name === '+selected-slave') master.selected = subject;
    if ('epoch' in event)
      master.step = { value: FAILOVER_STEPS.find((step) => step === name) ?? null, sinceMs: atMs };
  }

  #setMaster(master: MasterRecord, node: string, address: string, atMs: number): void {
    // A leader that restarts after its promotion has the new master without having logged a switch.
    if (master.nodes.has(master.node)) master.addNode(master.node, 'replica', atMs);
    master.node = node;
    master.address = address;
    master.addNode(node, 'master', atMs);
    this.linkTo(node).addAddress(address);
  }

  #outgoingAt(end: End): Outgoing {
    if (this.outgoing[end.id]?.end !== end) {
      const { programs } = this.context.cluster.world.plan;
      const node =
        programs.find(
          ({ machine, port, tls }) =>
            machine === end.peer.machine && [port, tls?.port].includes(end.connection.port),
        )?.name ?? '';
      this.outgoing[end.id] = { end, node, link: this.linkTo(node), pending: [], askedAbout: [] };
    }
    return this.outgoing[end.id]!;
  }

  #addRequest(request: Message, end: End, atMs: number): void {
    if (end !== end.connection.ends[0]) return;
    const { node, link, pending, askedAbout } = this.#outgoingAt(end);
    if (pending.push(request) >= MANY_PENDING) link.congestedUntilMs = Infinity;
    link.addRequest(request, end, atMs);
    if (request.kind !== 'IS-MASTER-DOWN-BY-ADDR') return;
    const master = node === '' ? undefined : this.masterAt(request);
    askedAbout.push(master);
    const report = master?.reports.get(node) ?? {
      end,
      repliedMs: NEVER,
      down: { value: false, sinceMs: NEVER },
      vote: null,
    };
    // Two entries that lead to one peer count twice, also in a real Sentinel.
    if (report.end !== end && isOpen(report.end)) this.isReliable = false;
    master?.reports.set(node, { ...report, end, askedMs: atMs });
  }

  #addReply(reply: Message, end: End, atMs: number): void {
    if (end !== end.connection.ends[0] || reply.kind === 'message') return;
    const { node, link, pending, askedAbout } = this.#outgoingAt(end);
    const request = pending.shift();
    if (request === undefined) return;
    if (end === link.end && pending.length < MANY_PENDING)
      link.congestedUntilMs = Math.min(link.congestedUntilMs, atMs);
    if (node === '') this.isReliable = false;
    // Nothing shows whether the Sentinel still uses a connection that its peer has closed.
    if (end.open) link.addReply(request, reply, atMs);
    else link.isAmbiguous = true;
    if (request.kind !== 'IS-MASTER-DOWN-BY-ADDR') return;
    if (!end.open) this.isReliable = false;
    const [master, parsed] = [askedAbout.shift(), parseDownReply(reply)];
    if (parsed !== null) master?.addReply(node, parsed, atMs);
  }
}
