/**
 * A checker's own record of one Sentinel, built from its configuration, its events and its messages. Of the
 * model's state it reads only the run ID and the config file, so a mistake in the model's bookkeeping shows
 * as a difference.
 */

import type { Hello, Message } from '../../models/commands.ts';
import type { EventName } from '../../models/events.ts';
import type { End } from '../../models/network/connection.ts';
import {
  defaultMonitoredMaster,
  type MonitoredMaster,
  type SentinelConfig,
} from '../../models/sentinel/config.ts';
import type { ServerTraits } from '../../models/serverTraits.ts';
import type { SentinelNode } from '../../src/domain/deployment/deployment.ts';
import { traitsOf } from '../../src/domain/deployment/versions/versions.ts';
import { parseInstance, parseSwitch, parseVote } from '../../src/domain/runResult/eventPayloads.ts';
import type { SimulationEvent } from '../../src/engine/world.ts';
import { haveAddressesChanged, nodeAt } from '../../src/simulation/run/addressResolution.ts';
import { hasContainer } from '../../src/simulation/run/scriptedNodes.ts';
import type { ClusterEvent } from '../../src/simulation/view/clusterEvents.ts';
import type { CheckContext } from '../definition/property.ts';
import { LinkRecord } from './linkRecord.ts';
import {
  ABORTS,
  addReply,
  FAILOVER_STEPS,
  MasterRecord,
  type PeerReport,
  type Vote,
} from './masterRecord.ts';
import { helloIn, isOpen, onMessage } from './messages.ts';
import { NEVER, ProcessRecord } from './processRecord.ts';

export const RECORDED_EVENTS = [
  ...(['+monitor', '+slave', '+sentinel', '+switch-master', '+sdown', '-sdown', '+odown', '-odown'] as const),
  ...(['+tilt', '-tilt', 'resolve-failed', '+new-epoch', '+vote-for-leader'] as const),
  ...FAILOVER_STEPS,
  ...ABORTS,
  ...([
    '+set',
    '+reset-master',
    '-monitor',
    'user-failover',
    'coordinated-failover',
    'config-not-saved',
  ] as const),
  ...(['+sentinel-invalid-addr', '+sentinel-address-switch', '+reboot'] as const),
] as const;

type SentinelRecordEvent = ClusterEvent<(typeof RECORDED_EVENTS)[number]>;

const RECORDED: ReadonlySet<EventName> = new Set(RECORDED_EVENTS);

export const isRecorded = (event: ClusterEvent): event is SentinelRecordEvent => RECORDED.has(event.event);

/** Null unless the message is a reply to is-master-down-by-addr. */
export function parseDownReply(reply: Message): (Vote & { readonly isDown: boolean }) | null {
  const [down, candidate, epoch] = (reply.kind === 'array' && reply.items) || [];
  if (down?.kind !== 'integer' || candidate?.kind !== 'bulk' || epoch?.kind !== 'integer') return null;
  return { isDown: down.value === 1, candidate: candidate.text ?? '*', epoch: epoch.value };
}

/**
 * From this many pending commands on, a link counts as congested. Below Sentinel's limit of 100, which counts
 * both connections.
 */
const MANY_PENDING = 90;

/** A connection that the Sentinel has opened. */
interface OpenedConnection {
  readonly end: End;
  readonly node: string;
  readonly link: LinkRecord;
  /**
   * The requests without a reply, oldest first. `askedAbout` has the report of each is-master-down-by-addr
   * among them.
   */
  readonly pending: Message[];
  readonly askedAbout: PeerReport[];
}

/** One Sentinel, and one of its masters. */
export interface View {
  readonly sentinel: SentinelRecord;
  readonly master: MasterRecord;
}

/** Commands that change periods or addresses in a way that the record does not follow. */
const UNTRACKED_COMMAND = /^(?:debug .|config set (?:resolve|announce)-hostnames)/i;

/** The commands that the record tracks. It does not recognise them if they are renamed. */
const QUERIES = ['PING', 'INFO', 'SENTINEL', 'PUBLISH', 'SUBSCRIBE'];

const hasRenamedQueries = ({ renamedCommands }: MonitoredMaster): boolean =>
  QUERIES.some((name) => name in renamedCommands);

export class SentinelRecord extends ProcessRecord {
  id = '';
  epoch = 0;
  isInTilt = false;
  /** The highest epoch in which the Sentinel may vote twice, because it has lost its votes or its ID. */
  forgottenEpoch = -1;
  /** True once a command or an unsaved config file has made the Sentinel forget nodes. */
  hasForgotten = false;
  readonly masters = new Map<string, MasterRecord>();
  views: readonly View[] = [];
  /** The hello that the Sentinel has read last. */
  lastHello: Hello | null = null;
  /** Called for each hello of a peer that arrives on a subscription, unless it repeats an earlier one. */
  readonly helloHandlers: ((hello: Hello, master: MasterRecord) => void)[] = [];
  private readonly seenHellos = new Set<Hello>();
  readonly traits: ServerTraits;
  readonly #node: SentinelNode;
  private readonly links = new Map<string, LinkRecord>();
  /** The connections that the Sentinel has opened, by connection id. */
  private readonly outgoing: OpenedConnection[] = [];
  private incarnation: number | null = null;
  private lastEvent: EventName | null = null;
  /** The last incarnation of the process for which the checks are suspended. */
  private suspendedThrough = -1;
  /** The config file as it was when it fell behind the state. Undefined if that never happened. */
  private staleFile: SentinelConfig | undefined;

  constructor(context: CheckContext, index: number, node: SentinelNode) {
    super(context, index);
    this.#node = node;
    this.traits = traitsOf(node.server);
    onMessage(context, index, 'sent', null, (message, end, atMs) => this.#addRequest(message, end, atMs));
    onMessage(context, index, 'read', null, (message, end, atMs) => this.#addReply(message, end, atMs));
    onMessage(context, index, 'read', ['SENTINEL'], ({ words }) => {
      if (UNTRACKED_COMMAND.test(words.join(' '))) this.suspend();
    });
  }

  get configFile(): SentinelConfig {
    return (this.process.disk as { readonly saved: SentinelConfig | null }).saved ?? this.#node.config;
  }

  /** True from a failed rewrite or a SENTINEL RESET until the next rewrite. */
  get isFileStale(): boolean {
    return this.staleFile === this.configFile;
  }

  /** Stops the checks of this Sentinel, by default until it restarts. */
  suspend(throughIncarnation = this.process.incarnation): void {
    this.suspendedThrough = Math.max(this.suspendedThrough, throughIncarnation);
  }

  /** False while the Sentinel is down or starting, and after anything that the record cannot follow. */
  get isKnown(): boolean {
    // After an address change the record cannot follow: it has one entry for each node, and Sentinel one for
    // each address.
    if (haveAddressesChanged(this.context.cluster)) return false;
    const { incarnation, state } = this.process;
    return incarnation > this.suspendedThrough && incarnation === this.incarnation && state !== null;
  }

  override get isSteady(): boolean {
    return !this.isInTilt && super.isSteady;
  }

  linkTo(node: string): LinkRecord {
    return this.links.get(node) ?? this.links.set(node, new LinkRecord()).get(node)!;
  }

  awaitsReplyFrom(node: string): boolean {
    const { end, pendingCount } = this.linkTo(node);
    return isOpen(end) && pendingCount > 0;
  }

  /** The node to which the Sentinel has opened this connection. */
  nodeBehind(end: End): string {
    return this.#outgoingAt(end).node;
  }

  nodeAt(host: string, port: number): string {
    return nodeAt(this.context.cluster, { host, port }, this.node) ?? host;
  }

  masterAt({ ip, port }: { readonly ip: string; readonly port: number }): MasterRecord | undefined {
    const [master, other] = [...this.masters.values()].filter(({ address }) => address === `${ip} ${port}`);
    if (other !== undefined) this.suspend();
    return master;
  }

  addEvent(event: SentinelRecordEvent, { message }: SimulationEvent): void {
    const { event: name, atMs } = event;
    // A failed lookup can make a start drop a known Sentinel, and cancel a switch that was logged (S-HELLO-13).
    const isUnclear = name === 'resolve-failed' && (!this.isKnown || this.lastEvent === '+switch-master');
    // The record starts from the config file, which is out of date after a reset before the first tick.
    const isEarlyReset = name === '+reset-master' && this.incarnation !== this.process.incarnation;
    if (isUnclear || isEarlyReset || name === '+sentinel-address-switch') this.suspend();
    this.lastEvent = name;
    if (name === '+monitor' || name === '+reset-master') this.seenHellos.clear();
    if (name === '+monitor' && this.incarnation !== this.process.incarnation) this.#start(atMs);
    if (name === '+new-epoch') this.epoch = event.epoch;
    if (name === '+tilt' || name === '-tilt') this.isInTilt = name === '+tilt';
    if (name === '-tilt' || name === 'resolve-failed' || name === '+set') this.disturbedMs = atMs;
    if (name === 'config-not-saved' || name === '+reset-master') this.staleFile = this.configFile;
    if (name === 'user-failover') this.#addFailoverRequest(/'(.*)'/.exec(message)![1]!, 'forced', atMs);
    if (name === 'coordinated-failover') this.#addFailoverRequest(message, 'coordinated', atMs);
    if (!('master' in event)) return;
    if (name === '+monitor' && !this.masters.has(event.master)) {
      const { host, port } = parseInstance(message);
      const quorum = Number(message.split(' ').at(-1));
      this.#addMaster(defaultMonitoredMaster(event.master, host, Number(port), quorum), atMs);
      this.hasForgotten = true;
    }
    const master = this.masters.get(event.master);
    if (master === undefined) this.suspend();
    else if (name === '+reset-master' || name === '-monitor') this.#forget(master, name === '-monitor', atMs);
    else if (name === '+sentinel-invalid-addr') this.#forgetPeer(event.subject, parseInstance(message).name);
    else this.#addMasterEvent(master, event, message);
  }

  #start(atMs: number): void {
    const { masters, currentEpoch, myId } = this.configFile;
    if (this.incarnation !== null) {
      // A start script may write a new config file, and send any command.
      const isScripted = hasContainer(this.context.cluster.scenario.deployment, this.node);
      if (isScripted) this.suspend();
      const isReplaced =
        myId !== this.id ||
        currentEpoch < this.epoch ||
        masters.every(({ knownSentinels }) => knownSentinels.length === 0);
      if (isScripted || isReplaced || this.isFileStale) {
        this.forgottenEpoch = Math.max(this.forgottenEpoch, this.epoch);
        this.hasForgotten = true;
      }
    }
    if (masters.some(hasRenamedQueries)) this.suspend();
    this.incarnation = this.process.incarnation;
    this.id = (this.process.state as { readonly myId: string }).myId;
    this.epoch = Math.max(currentEpoch, ...masters.map(({ configEpoch }) => configEpoch));
    this.isInTilt = false;
    this.disturbedMs = atMs;
    this.links.clear();
    this.masters.clear();
    this.views = [];
    for (const config of masters) this.#addMaster(config, atMs);
  }

  #addMaster(config: MonitoredMaster, atMs: number): void {
    const master = new MasterRecord(config, this.id);
    master.reset(atMs);
    this.masters.set(config.name, master);
    this.views = [...this.views, { sentinel: this, master }];
    for (const known of [...config.knownReplicas, ...config.knownSentinels]) {
      const node = this.nodeAt(known.host, known.port);
      if (master.nodes.has(node) || known.port === 0) this.linkTo(node).isAmbiguous = true;
      master.addNode(node, 'runId' in known ? 'sentinel' : 'replica', this.linkTo(node), atMs);
    }
  }

  #addFailoverRequest(name: string, request: MasterRecord['request'], atMs: number): void {
    const master = this.masters.get(name);
    if (master === undefined) return;
    master.request = request;
    if (!this.traits.coordinatedFailover) return;
    // S-COORD-2: with coordinated failovers, a request marks the master as down without logging +sdown.
    master.sdown = { value: true, sinceMs: atMs };
    this.disturbedMs = atMs;
  }

  /**
   * Forgets a master's replicas and peers after SENTINEL RESET, and the master too after SENTINEL REMOVE
   * (S-SWITCH-6, S-SWITCH-7).
   */
  #forget(master: MasterRecord, isRemoved: boolean, atMs: number): void {
    const nodes = [...master.nodes.keys()];
    this.hasForgotten = true;
    this.disturbedMs = atMs;
    master.reset(atMs);
    master.nodes.clear();
    master.peerIds.clear();
    master.reports.clear();
    for (const node of nodes)
      if (!this.views.some((view) => view.master.nodes.has(node))) this.links.delete(node);
      // Another master shares the link, but Sentinel discards the replies to what the forgotten entry has sent.
      else this.linkTo(node).isAmbiguous ||= this.linkTo(node).pendingCount > 0;
    this.#setMaster(master, master.node, master.address, atMs);
    if (!isRemoved) return;
    this.forgottenEpoch = Math.max(this.forgottenEpoch, this.epoch);
    this.masters.delete(master.config.name);
    this.views = this.views.filter((view) => view.master !== master);
  }

  /** Forgets a peer whose address a Sentinel with another run ID has taken (S-HELLO-7). */
  #forgetPeer(node: string, id: string): void {
    if (this.traits.keepsReplacedSentinels) this.suspend();
    this.hasForgotten = true;
    this.links.delete(node);
    for (const { nodes, reports, peerIds } of this.masters.values()) {
      nodes.delete(node);
      reports.delete(node);
      peerIds.delete(id);
    }
  }

  #addMasterEvent(
    master: MasterRecord,
    event: Extract<SentinelRecordEvent, { readonly master: string }>,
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
    if (masterHost === '') this.suspend();
    // An entry with an unresolved name shows its node only once the name resolves, and may then be a second
    // entry for it.
    if (
      host === '' ||
      id.startsWith(':') ||
      (name === '+slave' && (master.nodes.has(subject) || master.nodes.has('')))
    )
      this.linkTo(subject).isAmbiguous = true;
    this.linkTo(subject).addAddress(`${host} ${port}`);
    const state = { value: name.startsWith('+'), sinceMs: atMs };
    if (name === '+monitor') this.#setMaster(master, subject, `${host} ${port}`, atMs);
    if (name === '+slave' || name === '+sentinel') master.addNode(subject, role, this.linkTo(subject), atMs);
    if (name === '+slave') this.linkTo(subject).reset(this.nowMs);
    if (name === '+set') {
      const [option = '', value = ''] = message.split(' ').slice(4);
      if (option.toLowerCase() === 'rename-command' && QUERIES.includes(value.toUpperCase())) this.suspend();
      master.set(option, value);
    }
    if (name === '+reboot' && role === 'master' && master.config.masterRebootDownAfterMs > 0)
      master.rebootMs = atMs;
    if (name === '+sentinel') master.peerIds.add(id);
    if (name === '+odown' || name === '-odown') master.odown = state;
    if (name === '+sdown' || name === '-sdown') {
      const known = master.nodes.get(subject);
      if (known?.role === role) known.sdown = state;
      else if (known !== undefined) this.linkTo(subject).isAmbiguous = true;
      if (known !== undefined && state.value) known.downMs = atMs;
      if (role === 'master') master.sdown = state;
    }
    if (name === '+try-failover') {
      master.attemptEpoch = this.epoch;
      master.timersFromMs = atMs;
    }
    if (name === '+selected-slave') master.selected = subject;
    if (name.startsWith('-failover-abort')) master.request = null;
    if ('epoch' in event)
      master.step = { value: FAILOVER_STEPS.find((step) => step === name) ?? null, sinceMs: atMs };
  }

  #setMaster(master: MasterRecord, node: string, address: string, atMs: number): void {
    if (master.nodes.has(node)) this.linkTo(node).isAmbiguous = true;
    master.node = node;
    master.address = address;
    master.addNode(node, 'master', this.linkTo(node), atMs);
    this.linkTo(node).addAddress(address);
  }

  #outgoingAt(end: End): OpenedConnection {
    if (this.outgoing[end.id]?.end !== end) {
      const { cluster } = this.context;
      const { dialled, port: reachedPort } = end.connection;
      const reached = cluster.world.plan.programs.find(
        ({ machine, port, tls }) => machine === end.peer.machine && [port, tls?.port].includes(reachedPort),
      );
      // An attempt that reaches nothing, as at the address of a removed pod, still replaces the node's connection.
      const node = reached?.name ?? (dialled && nodeAt(cluster, dialled, this.node)) ?? '';
      this.outgoing[end.id] = { end, node, link: this.linkTo(node), pending: [], askedAbout: [] };
    }
    return this.outgoing[end.id]!;
  }

  #addRequest(request: Message, end: End, atMs: number): void {
    if (end !== end.connection.ends[0]) return;
    const { node, link, pending, askedAbout } = this.#outgoingAt(end);
    if (pending.push(request) >= MANY_PENDING) link.congestedUntilMs = Infinity;
    link.addRequest(request, end, atMs);
    if (end === link.end) link.pendingCount = pending.length;
    if (request.kind !== 'IS-MASTER-DOWN-BY-ADDR') return;
    const master = node === '' ? undefined : this.masterAt(request);
    const report = master?.reports.get(node) ?? {
      end,
      askedMs: atMs,
      repliedMs: NEVER,
      down: { value: false, sinceMs: NEVER },
      vote: null,
    };
    // Two entries that lead to one peer count twice, also in a real Sentinel.
    if (report.end !== end && isOpen(report.end)) this.suspend();
    report.end = end;
    report.askedMs = atMs;
    master?.reports.set(node, report);
    askedAbout.push(report);
  }

  #addHello(hello: Hello, end: End): void {
    this.lastHello = hello;
    if (
      this.helloHandlers.length === 0 ||
      end !== end.connection.ends[0] ||
      !end.open ||
      this.seenHellos.has(hello)
    )
      return;
    this.seenHellos.add(hello);
    const master = this.masters.get(hello.masterName);
    if (master && this.isKnown && hello.sentinelRunId !== this.id)
      for (const handler of this.helloHandlers) handler(hello, master);
  }

  #addReply(reply: Message, end: End, atMs: number): void {
    const received = helloIn(reply);
    if (received !== null) this.#addHello(received, end);
    if (end !== end.connection.ends[0]) return;
    const { node, link, pending, askedAbout } = this.#outgoingAt(end);
    if (end === link.subscription) link.pushMs = atMs;
    if (pending.length === 0) return;
    const request = pending.shift()!;
    if (end === link.end) link.pendingCount = pending.length;
    const hello = reply.kind === 'integer' ? helloIn(request) : null;
    const greeted = hello && this.masters.get(hello.masterName)?.nodes.get(node);
    if (greeted) greeted.helloMs = atMs;
    if (reply.kind === 'info')
      for (const { master } of this.views)
        if (master.node === node) master.infoClockMs = atMs + this.clockOffsetMs;
    if (end === link.end && pending.length < MANY_PENDING)
      link.congestedUntilMs = Math.min(link.congestedUntilMs, atMs);
    if (node === '') this.suspend();
    // Nothing shows whether the Sentinel still uses a connection that its peer has closed.
    if (end.open) link.addReply(request, reply, atMs);
    else link.isAmbiguous = true;
    if (request.kind !== 'IS-MASTER-DOWN-BY-ADDR') return;
    if (!end.open) this.suspend();
    const [report, parsed] = [askedAbout.shift(), parseDownReply(reply)];
    if (parsed !== null) addReply(report!, parsed, atMs);
  }
}
