/**
 * A checker's own record of a server and its good replicas, built from its events and messages. Of the
 * model's state it reads only the settings, and whether the server loads or holds commands.
 */

import type { Message } from '../../models/commands.ts';
import type { End } from '../../models/network/connection.ts';
import type { RedisConfig } from '../../models/redis/config/config.ts';
import type { SimulationEvent } from '../../src/engine/world.ts';
import { oncePerRun, type PropertyScope } from '../definition/defineProperty.ts';
import type { CheckContext } from '../definition/property.ts';
import { isSentinel } from '../world/clusterQueries.ts';
import { isOpen, onMessage } from './messages.ts';
import { NEVER, ProcessRecord } from './processRecord.ts';

/** The cron drifts late by its own run time, at each tick (R-CLK-2). */
const MAX_TICK_DRIFT_MS = 0.5;
const MIN_CRON_DRIFT_MS = 200;

/** Redis keeps these times in whole seconds of its wall clock (R-CLK-1). */
interface ReplicaRecord {
  /** The time of the last ACK. */
  readonly ackSec: number;
  /**
   * The time of the last message that may count as an ACK. Infinite after a full resync, whose exact end no
   * message shows.
   */
  readonly signOfLifeSec: number;
  /** Since when its ACKs have always been in time. */
  readonly goodSinceMs: number;
}

const withoutAck = (signOfLifeSec: number): ReplicaRecord => ({
  ackSec: NEVER,
  signOfLifeSec,
  goodSinceMs: Infinity,
});

export class ServerRecord extends ProcessRecord {
  readonly writeHandlers: ((isAccepted: boolean, atMs: number, end: End) => void)[] = [];
  /** The connection of the Sentinel whose EXEC the server has read last, and when. */
  private lastExec: { readonly end: End; readonly atMs: number } | null = null;
  /** The connections whose open transaction has a FAILOVER, which neither saves the role nor disconnects clients (S-COORD-4). */
  private readonly handovers = new Set<End>();
  private readonly replicas = new Map<End, ReplicaRecord>();
  private newestFirst: readonly End[] | null = null;
  /** The connection of the write that the server is handling. */
  private writer: End | null = null;
  private readMs = NEVER;
  private lostMs = NEVER;
  /** When the server was last seen loading or holding commands, or first seen free of that. */
  private heldMs = NEVER;
  private wasHolding = false;

  constructor(context: CheckContext, index: number) {
    super(context, index);
    // Replication starts before the checkers do.
    for (const end of this.process.ends)
      if (
        end &&
        end === end.connection.ends[1] &&
        end.peer.process < context.cluster.scenario.deployment.redis.length
      )
        this.#setReplica(end, withoutAck(this.#wallSec(this.nowMs)));
    context.cluster.world.bus.on('announce', (event) => event.process === index && this.#addEvent(event));
    onMessage(context, index, 'read', null, (message, end, atMs) => this.#addRead(message, end, atMs));
    onMessage(context, index, 'sent', null, (message, end, atMs) => this.#addSent(message, end, atMs));
  }

  override get responsiveSinceMs(): number {
    this.#noteHolding();
    return this.wasHolding ? Infinity : Math.max(super.responsiveSinceMs, this.heldMs);
  }

  #noteHolding(): void {
    const state = this.process.state as {
      readonly load: unknown;
      readonly held: readonly unknown[];
      readonly pauses: { readonly failoverUs: number };
    } | null;
    const isHolding =
      state !== null && (state.load !== null || state.held.length > 0 || state.pauses.failoverUs > 0);
    if (isHolding || this.wasHolding) this.heldMs = this.nowMs;
    this.wasHolding = isHolding;
  }

  /**
   * The connection of the Sentinel whose transaction the server is executing. Null if there is none, if the
   * server had held it back, or if it has a FAILOVER.
   */
  get sentinelTransaction(): End | null {
    return this.lastExec?.atMs === this.nowMs ? this.lastExec.end : null;
  }

  /** When it last lost the link to a master. Null if it has lost none since its start or promotion. */
  get linkLostMs(): number | null {
    return this.lostMs > this.startedMs ? this.lostMs : null;
  }

  /** True during a role change that a Sentinel follows with CONFIG REWRITE, unless the disk is full. */
  get isSavingRole(): boolean {
    return this.sentinelTransaction !== null && this.cluster.world.state.machines[this.machine]!.diskWritable;
  }

  get config(): RedisConfig {
    return (this.process.state as { readonly config: RedisConfig }).config;
  }

  /** The longest that one second of replicationCron takes, which also recounts the good replicas (R-CLK-3). */
  get cronSecondMs(): number {
    const ticks = 1000 / Math.floor(1000 / this.config.hz);
    return 1000 + Math.max(MIN_CRON_DRIFT_MS, MAX_TICK_DRIFT_MS * ticks);
  }

  /** The good replicas that a write needs. 0 on a replica, or if the rule is off (R-MINREP-3, R-MINREP-4). */
  get required(): number {
    const { minReplicasToWrite, minReplicasMaxLagSec, replicaof } = this.config;
    return minReplicasMaxLagSec === 0 || replicaof !== null ? 0 : minReplicasToWrite;
  }

  /** Counts the replicas that have certainly been good for `forMs` (R-MINREP-1). */
  countGood(atMs: number, forMs = 0): number {
    return [...this.replicas].filter(
      ([end, replica]) => isOpen(end) && this.#isGood(replica, atMs) && replica.goodSinceMs <= atMs - forMs,
    ).length;
  }

  /**
   * The lag of the `required`-th most recently heard replica, from the whole second of its last sign of life.
   * Infinite if too few replicas are connected.
   */
  lagMs(atMs: number): number {
    // Until the server has read the end of a connection, it may count a replica that is gone.
    if (this.process.inbox.some(({ kind }) => kind === 'closed')) return 0;
    // The order is cached: this runs for every write, and only an ACK or a closed connection changes it.
    if (this.newestFirst === null || !this.newestFirst.every(isOpen)) {
      for (const end of this.replicas.keys()) if (!isOpen(end)) this.replicas.delete(end);
      this.newestFirst = [...this.replicas.keys()].sort(
        (a, b) => this.#signOfLifeSec(b) - this.#signOfLifeSec(a) || 0,
      );
    }
    const last = this.newestFirst[this.required - 1];
    return this.#wallMs(atMs) - 1000 * (last === undefined ? NEVER : this.#signOfLifeSec(last));
  }

  #signOfLifeSec(end: End): number {
    return this.replicas.get(end)!.signOfLifeSec;
  }

  #setReplica(end: End, replica: ReplicaRecord): void {
    this.replicas.set(end, replica);
    this.newestFirst = null;
  }

  #isGood({ ackSec }: ReplicaRecord, atMs: number): boolean {
    return this.#wallSec(atMs) - ackSec <= this.config.minReplicasMaxLagSec;
  }

  #wallMs(atMs: number): number {
    return (Math.round(1000 * atMs) + this.context.zeroUs + Math.round(1000 * this.clockOffsetMs)) / 1000;
  }

  #wallSec(atMs: number): number {
    return Math.floor(this.#wallMs(atMs) / 1000);
  }

  #addEvent({ event, message, atUs }: SimulationEvent): void {
    const atMs = (atUs - this.context.zeroUs) / 1000;
    // A write that overflows a replica's buffer was accepted while that replica still counted.
    if (event === 'replica-buffer-overrun') this.writer = null;
    if (event === 'loaded' || event === 'writes-unpaused') this.heldMs = atMs;
    if (event === 'replica-link-lost') this.lostMs = atMs;
    if (event === 'role-changed' && message === 'master') this.lostMs = NEVER;
  }

  #addRead(message: Message, end: End, atMs: number): void {
    const { kind } = message;
    this.writer = kind === 'SET' || kind === 'RPUSH' || kind === 'DEL' ? end : null;
    if (this.writer !== null) this.readMs = this.nowMs;
    this.#noteHolding();
    if (kind === 'FAILOVER' && !message.abort) this.handovers.add(end);
    this.lastExec =
      kind === 'EXEC' && !this.handovers.delete(end) && isSentinel(this.context.cluster, end.peer.process)
        ? { end, atMs: this.nowMs }
        : null;
    if (kind === 'CONFIG SET') this.disturbedMs = atMs;
    const isAck = kind === 'REPLCONF' && message.option === 'ACK';
    const replica = isAck || kind === 'newline' ? this.replicas.get(end) : undefined;
    if (replica === undefined) return;
    const nowSec = this.#wallSec(atMs);
    const goodSinceMs = this.#isGood(replica, atMs) ? replica.goodSinceMs : atMs;
    this.#setReplica(
      end,
      isAck
        ? { ackSec: nowSec, signOfLifeSec: nowSec, goodSinceMs }
        : { ...replica, signOfLifeSec: Math.max(replica.signOfLifeSec, nowSec) },
    );
  }

  #addSent(message: Message, end: End, atMs: number): void {
    const { kind } = message;
    this.#noteHolding();
    if (kind === 'continue') this.#setReplica(end, withoutAck(this.#wallSec(atMs)));
    if (kind === 'rdb-end') this.#setReplica(end, withoutAck(Infinity));
    // A later reply, as from a server that is loading, may belong to an earlier command.
    if (end !== this.writer || this.nowMs !== this.readMs) return;
    this.writer = null;
    const isAccepted = kind === 'integer' || (kind === 'status' && message.text === 'OK');
    if (isAccepted || (kind === 'error' && message.text.startsWith('NOREPLICAS')))
      for (const handler of this.writeHandlers) handler(isAccepted, atMs, end);
  }
}

export const serverRecordsOf = oncePerRun((context) =>
  context.cluster.scenario.deployment.redis.map((_, index) => new ServerRecord(context, index)),
);

type ServerHandler = (server: ServerRecord, atMs: number) => void;

export interface ServerObserver {
  on(event: 'writes-refused' | 'writes-accepted', handler: ServerHandler): void;
  /** For each write that a server accepts, or refuses with -NOREPLICAS. */
  onWrite(outcome: 'accepted' | 'refused', handler: ServerHandler): void;
}

export function observeServers(scope: PropertyScope): ServerObserver {
  const servers = serverRecordsOf(scope);
  const { isActive = () => true } = scope;
  return {
    on(event, handler) {
      scope.on(
        event,
        ({ atMs }, { process }) => servers[process]?.process.state && handler(servers[process], atMs),
      );
    },
    onWrite(outcome, handler) {
      for (const server of servers)
        server.writeHandlers.push(
          (isAccepted, atMs) =>
            isAccepted === (outcome === 'accepted') && isActive() && handler(server, atMs),
        );
    },
  };
}
