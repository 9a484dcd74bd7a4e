/** Records each data set that a server has held, so that a lost write can be traced to the event that discarded it. */

import type { RedisState } from '../../../models/redis/index.ts';
import type { DiscardCause, WriteCopy, WriteTrace } from '../../domain/runResult/lostWrites.ts';
import { toMs } from '../../util/time.ts';
import { type Cluster, oncePerCluster } from './cluster.ts';
import { processOf } from './nodeRoles.ts';

/** The data of a server from one restart, full resync or flush to the next. */
interface DataSet {
  readonly node: string;
  readonly runId: string;
  readonly fromUs: number;
  /** When `origin` happened. A restart is recorded only after its load, so `fromUs` can be much later. */
  readonly originUs: number;
  /** Null for the first. */
  readonly origin: DiscardCause | null;
  /** What it was loaded or copied from. Null if that is unknown. */
  source: DataSet | null;
  /** For a restart: when the process had ended. */
  readonly stoppedUs: number;
  /** The keyspace itself, not a copy. The server leaves it as it is when it drops its data. */
  keys: ReadonlyMap<string, unknown>;
}

/** Bounds the memory of a simulation without an end. */
const MAX_DATA_SETS = 200;

class DataHistory {
  readonly #cluster: Cluster;
  readonly #servers: ReadonlySet<string>;
  /** In order of time. */
  readonly #sets: DataSet[];

  constructor(cluster: Cluster) {
    const { world, scenario } = cluster;
    this.#cluster = cluster;
    this.#servers = new Set(scenario.deployment.redis.map(({ name }) => name));
    this.#sets = world.rewindable([]);
    world.bus.on('acting', () => this.update());
    world.bus.on('announce', ({ node, event }) => {
      // A server announces the end of a load just before it has the data.
      if (this.#servers.has(node) && event !== 'loaded') this.#sample(node, event === 'full-resync-done');
    });
  }

  update(): void {
    for (const node of this.#servers) this.#sample(node, false);
  }

  #stateOf(node: string): RedisState | null {
    return processOf(this.#cluster, node).state as RedisState | null;
  }

  #currentOf(node: string | undefined): DataSet | null {
    return this.#sets.findLast((each) => each.node === node) ?? null;
  }

  #sample(node: string, hasResynced: boolean): void {
    const state = this.#stateOf(node);
    if (state === null || state.load !== null) return;
    const { runId, replId } = state;
    const keys = state.keyspace.map;
    const last = this.#currentOf(node);
    const add = (origin: DataSet['origin'], source: DataSet | null): void => {
      const { stoppedAtUs: stoppedUs } = processOf(this.#cluster, node);
      const fromUs = this.#cluster.world.nowUs;
      const originUs = origin === 'restart' ? state.startedUs : fromUs;
      this.#sets.push({ node, runId, fromUs, originUs, origin, source, stoppedUs, keys });
      if (this.#sets.length > MAX_DATA_SETS) this.#sets.shift()!.source = null;
    };
    if (last === null) add(null, null);
    else if (hasResynced) add('full resync', this.#currentOf(this.#masterWith(replId)));
    else if (runId !== last.runId) add('restart', last);
    else if (keys.size < last.keys.size) add('deletion', last);
    else last.keys = keys;
  }

  #masterWith(replId: string): string | undefined {
    return [...this.#servers].find((node) => {
      const state = this.#stateOf(node);
      return state?.replId === replId && state.config.replicaof === null;
    });
  }

  /** Null if the record does not show why `master` lacks the key, which was acknowledged at `ackedUs`. */
  trace(key: string, ackedUs: number, master: string, zeroUs: number): WriteTrace | null {
    const copies = this.#copiesOf(key, zeroUs);
    if (copies.length === 0) return null;
    // Follows the master's data back to the step that dropped the key, or to the server that never got it.
    for (let set = this.#currentOf(master); set !== null; set = set.source) {
      const { node, origin, source, fromUs, stoppedUs } = set;
      if (origin !== 'full resync' && source?.keys.has(key))
        return {
          copies,
          node,
          gap: origin === 'restart' ? 'restart' : 'deletion',
          at: toMs(set.originUs - zeroUs),
        };
      const wasDown = origin === 'restart' && stoppedUs <= ackedUs && ackedUs < fromUs;
      if (wasDown || fromUs <= ackedUs || source?.keys.has(key))
        return { copies, node, gap: wasDown ? 'down' : 'not-received', at: toMs(ackedUs - zeroUs) };
    }
    return null;
  }

  #copiesOf(key: string, zeroUs: number): WriteCopy[] {
    return [...this.#servers].flatMap((node): WriteCopy[] => {
      const index = this.#sets.findLastIndex((each) => each.node === node && each.keys.has(key));
      if (index < 0) return [];
      const next = this.#sets.find((each, place) => place > index && each.node === node);
      if (next === undefined) return [{ node, discard: null }];
      const from = next.origin === 'full resync' ? (next.source?.node ?? null) : null;
      return [{ node, discard: { t: toMs(next.originUs - zeroUs), cause: next.origin!, from } }];
    });
  }
}

/** The record begins with the first call. */
export const dataHistoryOf = oncePerCluster((cluster) => new DataHistory(cluster));
