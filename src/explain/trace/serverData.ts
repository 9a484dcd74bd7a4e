/**
 * Follows which acknowledged writes each server holds. It looks them up in the keyspace, because replication offsets
 * also count Sentinel's messages, and start again at 0 when a server loads its AOF.
 */
import { type WriteRecord, writeKey } from '../../../models/client/state.ts';
import { hasKey, type RedisState, redisView } from '../../../models/redis/index.ts';
import { createEndpointResolver } from '../../simulation/run/addressResolution.ts';
import { writeRecordsOf } from '../../simulation/run/clientLostWrites.ts';
import type { Cluster } from '../../simulation/run/cluster.ts';
import { toMs } from '../../util/time.ts';

export type TracedDiscardCause = 'restart' | 'full resync' | 'deletion or eviction';
type WriteStatus = 'held' | TracedDiscardCause;

/** Writes that one master acknowledged without a pause, between two times in ms after time zero. */
export interface StreamPart {
  readonly master: string;
  readonly status: WriteStatus;
  readonly clients: readonly string[];
  readonly from: number;
  readonly to: number;
  readonly count: number;
}

export interface DataSnapshot {
  /** Null while the server is down or loading. The other members then describe what it held before. */
  readonly keys: number | null;
  /** The keys of the scenario's `dataset`. */
  readonly initial: { readonly count: number; readonly status: WriteStatus };
  readonly parts: readonly StreamPart[];
}

interface Write {
  readonly key: string;
  readonly t: number;
  readonly master: string;
  readonly client: string;
  readonly record: WriteRecord;
}

const MIN_PAUSE_MS = 300;

/** The keys and queue jobs that servers have acknowledged to the clients. */
export class WriteLog {
  readonly writes: Write[] = [];
  readonly queues = new Set<string>();
  readonly #counts = new Map<WriteRecord, number>();

  update(cluster: Cluster, zeroUs: number): void {
    const serverOf = createEndpointResolver(cluster);
    for (const plan of cluster.scenario.clients)
      for (const record of writeRecordsOf(cluster, plan)) {
        const { name, task, ackedSequences, ackedAtUs, ackedBy } = record;
        // A client that starts again continues the lists of its earlier record.
        const seen =
          this.#counts.get(record) ?? [...this.#counts].findLast(([each]) => each.name === name)?.[1] ?? 0;
        this.#counts.set(record, ackedSequences.length);
        if (task.command === 'RPUSH') this.queues.add(task.name);
        else if (task.command !== 'SET') continue;
        for (let i = seen; i < ackedSequences.length; i++) {
          const master = serverOf(ackedBy[i]!, name, ackedAtUs[i]!) ?? ackedBy[i]!;
          const key = writeKey(name, ackedSequences[i]!);
          this.writes.push({ key, t: toMs(ackedAtUs[i]! - zeroUs), master, client: plan.name, record });
        }
      }
  }

  consumedJobs(): Set<string> {
    const consumers = [...this.#counts.keys()].filter(({ task }) => task.command === 'BLPOP');
    return new Set(consumers.flatMap(({ received }) => received?.texts ?? []));
  }
}

export class ServerData {
  /** By index in the log. Null for a write that has not reached the server. */
  readonly #statuses: (WriteStatus | null)[] = [];
  #parts: { -readonly [Key in keyof StreamPart]: StreamPart[Key] }[] = [];
  #initial: DataSnapshot['initial'] = { count: 0, status: 'held' };
  /** `keys` is the count to expect if nothing but new writes has changed the keyspace. */
  #last = { runId: '', replId: '', keys: 0 };

  sample(name: string, state: RedisState | null, log: WriteLog): DataSnapshot {
    const isLoaded = state !== null && state.load === null;
    for (const write of log.writes.slice(this.#statuses.length)) {
      // A master may have crashed between a write and this sample.
      const isHeld =
        (write.master === name && this.#last.runId !== '') || (isLoaded && hasKey(state, write.key));
      this.#statuses.push(isHeld ? 'held' : null);
      if (!isHeld) continue;
      this.#addToParts(write, 'held');
      this.#last.keys++;
    }
    if (isLoaded) this.#compareWith(state, log);
    const parts = this.#parts.map((part) => ({ ...part }));
    return { keys: isLoaded ? this.#last.keys : null, initial: this.#initial, parts };
  }

  #compareWith(state: RedisState, log: WriteLog): void {
    const { runId, replId, keyspace } = state;
    const last = this.#last;
    this.#last = { runId, replId, keys: redisView(state).keys };
    const reload = runId !== last.runId ? 'restart' : replId !== last.replId ? 'full resync' : null;
    if (reload === null && last.keys === this.#last.keys && log.queues.size === 0) return;
    const cause = reload ?? 'deletion or eviction';
    if (keyspace.populatedKeys > 0) this.#initial = { count: keyspace.populatedKeys, status: 'held' };
    else if (this.#initial.status === 'held') this.#initial = { ...this.#initial, status: cause };
    const jobs = new Set<unknown>([...log.queues].flatMap<unknown>((queue) => keyspace.map.get(queue) ?? []));
    const consumed = log.consumedJobs();
    this.#parts = [];
    for (const [index, write] of log.writes.entries()) {
      let status = this.#statuses[index] ?? null;
      const isJob = write.record.task.command === 'RPUSH';
      if (isJob ? jobs.has(write.key) : hasKey(state, write.key)) status = 'held';
      else if (consumed.has(write.key)) status = null;
      else if (status === 'held') status = isJob ? reload : cause;
      this.#statuses[index] = status;
      if (status !== null) this.#addToParts(write, status);
    }
  }

  #addToParts({ t, master, client, record }: Write, status: WriteStatus): void {
    const part = this.#parts.findLast((each) => each.master === master && each.status === status);
    if (part === undefined || t - part.to > MIN_PAUSE_MS + 2 * toMs(record.writeUs ?? 0)) {
      this.#parts.push({ master, status, clients: [client], from: t, to: t, count: 1 });
      return;
    }
    part.from = Math.min(part.from, t);
    part.to = Math.max(part.to, t);
    part.count++;
    if (!part.clients.includes(client)) part.clients = [...part.clients, client];
  }
}
