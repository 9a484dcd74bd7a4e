/**
 * Finds the writes that servers acknowledge to outside code, and which of them are lost. Outside code overwrites
 * and deletes its keys, so a write is identified by its position in the replication stream, not by its key.
 */
import type { Message } from '../../../../models/commands.ts';
import { entryOf } from '../../../../models/connectionTable.ts';
import type { End, Segment } from '../../../../models/network/connection.ts';
import type { ConnectionId } from '../../../../models/process.ts';
import { type RedisState, redisView } from '../../../../models/redis/index.ts';
import { isReplica, NO_REPLID } from '../../../../models/redis/state.ts';
import { flagsOf } from '../../../../models/redis/syntax/requestFlags.ts';
import { type LostWrite, lossReason } from '../../../domain/runResult/lostWrites.ts';
import type { RunDocument } from '../../../domain/runResult/runDocument.ts';
import type { TrafficObserver } from '../../../engine/trafficObserver.ts';
import { lossContextOf } from '../../../simulation/run/lossContext.ts';
import { processOf, runningRedis, singleMaster } from '../../../simulation/run/nodeRoles.ts';
import type { SimulationContext } from '../../../simulation/run/simulationContext.ts';
import { toMs } from '../../../util/time.ts';
import type { ExternalHost } from './externalHost.ts';

interface ReplicationPosition {
  readonly replId: string;
  readonly offset: number;
}

/** A command, transaction or script that changed data, and whose reply reached its client. */
export interface AcknowledgedWrite {
  readonly atUs: number;
  readonly by: string;
  /** Null for a write to a replica, which enters no stream. */
  readonly position: ReplicationPosition | null;
}

/**
 * The data with which a replication history began: that of another history up to an offset, none of the outside
 * code's, or what a server read from a file that names no position, such as an AOF.
 */
type HistoryOrigin = ReplicationPosition | 'nothing' | 'unknown';

interface Watched {
  readonly writes: AcknowledgedWrite[];
  /** The messages from the server, counted when they leave and when they arrive. */
  queued: number;
  arrived: number;
  /** Writes whose reply is on its way, by the reply's number. */
  readonly pending: Map<number, Omit<AcknowledgedWrite, 'atUs'>>;
}

/** A server as it was when it last answered a command or finished a stimulus. */
interface Seen extends ReplicationPosition {
  readonly state: RedisState;
  readonly commands: number;
  readonly dirty: number;
  readonly isReplica: boolean;
}

export class ExternalWrites implements TrafficObserver {
  /** By the name of the host that sent them. */
  readonly acknowledged = new Map<string, AcknowledgedWrite[]>();
  readonly #context: SimulationContext;
  /** By the client's end. */
  readonly #watched = new WeakMap<End, Watched>();
  /** By process. */
  readonly #seen = new Map<number, Seen>();
  readonly #beforeCommand = new Map<number, Seen | undefined>();
  readonly #origins = new Map<string, HistoryOrigin>();

  constructor(context: SimulationContext) {
    this.#context = context;
    for (const { state } of runningRedis(context.cluster)) this.#origins.set(state.replId, 'nothing');
    context.cluster.world.traffic = this;
  }

  watch(host: ExternalHost, connection: ConnectionId, hostName: string): void {
    const writes = this.acknowledged.get(hostName) ?? [];
    this.acknowledged.set(hostName, writes);
    const end = this.#context.cluster.world.state.processes[host.process]!.ends[connection]!;
    this.#watched.set(end, { writes, queued: 0, arrived: 0, pending: new Map() });
  }

  queued(end: End, message: Message): void {
    const state = this.#serverAt(end);
    if (state === null) return;
    const watched = this.#watched.get(end.peer);
    const number = watched === undefined ? 0 : watched.queued++;
    // These leave in the middle of another client's command.
    if (message.kind === 'stream' || message.kind === 'message') return;
    // A push answers the clients that it unblocks before its own, so one command can have several replies.
    const seen = this.#seen.get(end.process);
    if (seen?.commands !== state.counts.commands) this.#beforeCommand.set(end.process, seen);
    if (watched !== undefined && this.#hasWritten(end, state, message)) {
      const by = this.#context.cluster.world.state.processes[end.process]!.name;
      const { replId, offset } = state;
      watched.pending.set(number, { by, position: isReplica(state) ? null : { replId, offset } });
    }
    this.#see(end.process, state);
  }

  sent(end: End): void {
    const state = this.#serverAt(end);
    if (state === null) return;
    this.#see(end.process, state);
    this.#beforeCommand.set(end.process, this.#seen.get(end.process));
  }

  arrived(end: End, segment: Segment, atUs: number): void {
    const watched = this.#watched.get(end);
    if (watched === undefined || !end.open || typeof segment === 'string') return;
    for (let count = 0; count < segment.length; count++) {
      const write = watched.pending.get(watched.arrived);
      watched.pending.delete(watched.arrived++);
      if (write !== undefined) watched.writes.push({ ...write, atUs });
    }
  }

  /** Those of `writes` that the present master lacks. Null if that is unknown for any of them. */
  lostAmong(
    writes: readonly AcknowledgedWrite[],
    document: Pick<RunDocument, 'events' | 'actions'>,
  ): LostWrite[] | null {
    const { cluster, zeroUs } = this.#context;
    const lost: LostWrite[] = [];
    for (const by of new Set(writes.map((write) => write.by))) {
      const master = singleMaster(cluster, by);
      if (master === null) return null;
      const state = processOf(cluster, master).state as RedisState;
      this.#see(cluster.processByName.get(master)!, state);
      const { keptUntil, isComplete } = this.#historyOf(state);
      const lossContext = lossContextOf(cluster, zeroUs, document, master);
      for (const { position, atUs } of writes.filter((write) => write.by === by)) {
        if (position === null || (!isComplete && !keptUntil.has(position.replId))) return null;
        if (position.offset <= (keptUntil.get(position.replId) ?? -1)) continue;
        const t = toMs(atUs - zeroUs);
        lost.push({ t, by, reason: lossReason(t, by, lossContext) });
      }
    }
    return lost.sort((a, b) => a.t - b.t);
  }

  /** The last offset that a server's data includes, for each history that it derives from. */
  #historyOf({ replId, offset }: ReplicationPosition): {
    keptUntil: Map<string, number>;
    isComplete: boolean;
  } {
    const keptUntil = new Map<string, number>();
    let origin: HistoryOrigin = { replId, offset };
    while (typeof origin === 'object' && !keptUntil.has(origin.replId)) {
      keptUntil.set(origin.replId, origin.offset);
      origin = this.#origins.get(origin.replId) ?? 'unknown';
    }
    return { keptUntil, isComplete: origin === 'nothing' };
  }

  /** Servers are the first processes of a world. */
  #serverAt({ process }: End): RedisState | null {
    const { world, scenario } = this.#context.cluster;
    if (process >= scenario.deployment.redis.length) return null;
    return world.state.processes[process]!.state as RedisState | null;
  }

  /** True if the command that `reply` answers has changed data. */
  #hasWritten(end: End, state: RedisState, reply: Message): boolean {
    const seen = this.#beforeCommand.get(end.process);
    const before = seen?.state === state ? seen : { dirty: 0, offset: -1 };
    if (reply.kind === 'error' || state.persistence.dirty === before.dirty) return false;
    // A finished snapshot changes the dirty count too.
    if (state.backlog !== null && !isReplica(state) && state.offset === before.offset) return false;
    const request = entryOf(state.clients, end.id)?.last;
    if (request == null || request.kind === 'PUBLISH') return false;
    const { write, mayReplicate } = flagsOf(request);
    // On a replica, the master's stream changes the dirty count.
    return write || (!isReplica(state) && (mayReplicate || request.kind === 'EXEC'));
  }

  #see(process: number, state: RedisState): void {
    const { replId, offset, persistence } = state;
    if (state.load !== null) return;
    if (!this.#origins.has(replId)) this.#origins.set(replId, originOf(state, this.#seen.get(process)));
    this.#seen.set(process, {
      state,
      replId,
      offset,
      commands: state.counts.commands,
      dirty: persistence.dirty,
      isReplica: isReplica(state),
    });
  }
}

function originOf(state: RedisState, before: Seen | undefined): HistoryOrigin {
  if (state.replId2 !== NO_REPLID) return { replId: state.replId2, offset: state.secondOffset - 1 };
  // A master takes a new id, but keeps its data, when it creates or frees its backlog.
  if (before?.state === state && !before.isReplica)
    return { replId: before.replId, offset: Number.POSITIVE_INFINITY };
  return redisView(state).keys === 0 ? 'nothing' : 'unknown';
}
