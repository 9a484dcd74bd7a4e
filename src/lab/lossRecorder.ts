/** Collects every lost write that `run` would report if the run ended at some instant. A later fault cannot hide one. */

import { writeKey } from '../../models/client/state.ts';
import { hasKey, type RedisState } from '../../models/redis/index.ts';
import type { ClientPlan } from '../domain/scenario/scenario.ts';
import type { LossPeriod } from '../explain/trace/lossPeriods.ts';
import { toMs } from '../util/time.ts';
import type { MissingWrites } from './runView.ts';
import {
  lostAckTimesUs,
  masterForClient,
  periodsOfLostWrites,
  processOf,
  type Simulation,
  writeRecordsOf,
} from './simulatorApi.ts';

/** A master as it was when it was last compared with a client's writes. */
interface ComparedMaster {
  readonly runId: string;
  readonly keys: number;
  readonly evicted: number;
}

export class LossRecorder {
  readonly periods: LossPeriod[];
  readonly missing: MissingWrites[number][];
  readonly #simulation: Simulation;
  readonly #compared: Map<string, ComparedMaster>;
  /** The times at which the writes of `periods` were acknowledged, by client. */
  readonly #knownUs: Map<string, ReadonlySet<number>>;

  /** `past` has recorded the run up to now, and is left as it is. */
  constructor(simulation: Simulation, past: LossRecorder | null) {
    this.#simulation = simulation;
    this.periods = [...(past?.periods ?? [])];
    this.missing = [...(past?.missing ?? [{ t: 0, snapshot: {} }])];
    this.#compared = new Map(past === null ? [] : past.#compared);
    this.#knownUs = new Map(past === null ? [] : past.#knownUs);
  }

  sample(): void {
    const { cluster } = this.#simulation;
    for (const plan of cluster.scenario.clients) {
      const name = masterForClient(cluster, plan);
      if (name === null) {
        this.#compared.delete(plan.name);
        continue;
      }
      const master = processOf(cluster, name).state as RedisState;
      if (this.#mayHaveLost(plan, master)) this.#addLosses(plan, master);
      const { runId, keyspace, evicted } = master;
      this.#compared.set(plan.name, { runId, keys: keyspace.map.size, evicted: evicted.size });
    }
  }

  /** Comparing all writes at each sample would take longer than the simulation. */
  #mayHaveLost(plan: ClientPlan, master: RedisState): boolean {
    const last = this.#compared.get(plan.name);
    if (last?.runId !== master.runId) return true;
    if (master.keyspace.map.size < last.keys || master.evicted.size !== last.evicted) return true;
    // The acknowledgement of a former master can arrive late.
    return writeRecordsOf(this.#simulation.cluster, plan).some(
      ({ name, task, ackedSequences, ackedAtUs }) => {
        if (task.command !== 'SET' || ackedAtUs.length === 0) return false;
        return (
          !this.#knownUs.get(plan.name)?.has(ackedAtUs.at(-1)!) &&
          !hasKey(master, writeKey(name, ackedSequences.at(-1)!))
        );
      },
    );
  }

  #setMissing(plan: ClientPlan, count: number): void {
    const before = this.missing.at(-1)!.snapshot;
    if (count === (before[plan.name] ?? 0)) return;
    this.missing.push({ t: toMs(this.#simulation.nowUs), snapshot: { ...before, [plan.name]: count } });
  }

  #addLosses(plan: ClientPlan, master: RedisState): void {
    const { cluster, zeroUs, nowUs } = this.#simulation;
    const knownUs = this.#knownUs.get(plan.name) ?? new Set();
    const lostUs = lostAckTimesUs(cluster, plan, master);
    this.#setMissing(plan, lostUs.length);
    const newUs = lostUs.filter((us) => !knownUs.has(us));
    if (newUs.length === 0) return;
    this.#knownUs.set(plan.name, new Set([...knownUs, ...newUs]));
    const timesMs = newUs.sort((a, b) => a - b).map((us) => toMs(us - zeroUs));
    for (const period of periodsOfLostWrites(plan, timesMs))
      this.periods.push({ ...period, foundAt: toMs(nowUs) });
  }
}
