/**
 * The failover test of one master, in eight steps: current master, test data, stop the master, wait for the failover,
 * the new master, the data, restart the old master, the final state.
 */

import { type OperatorState, operate } from '../../../models/client/operator.ts';
import type { Request } from '../../../models/commands.ts';
import { hasKey, redisView } from '../../../models/redis/index.ts';
import type { RunDocument, RunFailover } from '../../domain/document/runDocument.ts';
import { failoverTimeMs, promotionsOf } from '../../domain/metrics/figures.ts';
import { count, setting, span } from '../../util/text/numbers.ts';
import { SECOND_US } from '../../util/time.ts';
import type { Cluster } from './cluster.ts';
import type { MasterPlan } from './masterPlans.ts';
import { currentMaster, namedBy, runningRedis, runningSentinels, singleMaster } from './roles.ts';
import type { SimulationContext } from './simulationContext.ts';
import type { MasterVerdict, StepVerdict } from './steps.ts';

/** Just before the master is killed, or the test is over. */
const BEFORE_US = 1;
const KEYS = Array.from({ length: 100 }, (_, index) => `failover-test:${index}`);
const WRITES = KEYS.map((key): Request => ({ kind: 'SET', key, value: 'x' }));

export class MasterTest {
  readonly #cluster: Cluster;
  readonly #plan: MasterPlan;
  #written = 0;
  #missing = 0;
  #first: StepVerdict | null = null;
  /** What the end of this test showed: the next one may change it. */
  #last: {
    readonly data: StepVerdict;
    readonly role: 'master' | 'replica' | null;
    readonly state: StepVerdict;
  } | null = null;

  constructor(stage: SimulationContext, plan: MasterPlan) {
    this.#cluster = stage.cluster;
    this.#plan = plan;
    const crashUs = 1000 * plan.crashAt;
    stage.at(crashUs - SECOND_US, () => this.#begin());
    stage.at(crashUs - BEFORE_US, () => this.#countWritten());
    stage.at(1000 * plan.endAt - BEFORE_US, () => this.#end());
  }

  /** The verdict, once the run is over. */
  verdict(run: RunDocument): MasterVerdict {
    const { group, client, crashAt, backAt, endAt } = this.#plan;
    const { name, master, servers } = group;
    const promotion = promotionsOf(run).find(
      (each) => each.master === name && each.tryAt >= crashAt && each.tryAt < backAt,
    );
    const tookMs = promotion === undefined ? null : failoverTimeMs(promotion, run);
    const last = this.#last;
    const steps = [
      this.#first,
      {
        text: 'test data written',
        verdict: this.#written === KEYS.length,
        detail: `${this.#written} of ${KEYS.length} keys acknowledged`,
      },
      { text: `${master} stopped`, verdict: true, detail: 'SIGKILL' },
      ...this.#failoverSteps(promotion, tookMs),
      last?.data ?? null,
      last === null ? null : this.#returnStep(run, promotion, last.role),
      last?.state ?? null,
    ].filter((step) => step !== null);
    const heir = promotion?.to ?? null;
    const missing = this.#missing;
    const isWatched = this.#isWatched;
    const isWritable = this.#written > 0;
    const times = { crashAt, backAt, endAt, tookMs };
    return { name, master, isWatched, servers, client, ...times, heir, isWritable, missing, steps };
  }

  /** Who is the master, and writes the test data there. */
  #begin(): void {
    const { name, master, sentinels } = this.#plan.group;
    const named = currentMaster(this.#cluster, name);
    const by = this.#sentinelsNaming(named);
    this.#first = {
      text: this.#isWatched ? `the sentinels name ${master} as master` : `${master} is a master`,
      verdict: named === master && by === sentinels.length,
      detail: this.#isWatched ? `${by} of ${sentinels.length}` : '',
    };
    this.#cluster.world.interact<OperatorState>(this.#operator, (state, host) => {
      operate(state, host, WRITES);
    });
  }

  get #isWatched(): boolean {
    return this.#plan.group.sentinels.length > 0;
  }

  get #operator(): number {
    return this.#cluster.operators.get(this.#plan.group.master)!;
  }

  /** How much of it was acknowledged. */
  #countWritten(): void {
    const state = this.#cluster.world.state.processes[this.#operator]!.state as OperatorState;
    const replies = state.jobs.flatMap((job) => job.replies);
    this.#written = replies.filter(({ kind }) => kind === 'status').length;
  }

  #end(): void {
    const { master } = this.#plan.group;
    const view = runningRedis(this.#cluster).find(({ name }) => name === master);
    this.#last = {
      data: this.#dataStep(),
      role: view === undefined ? null : redisView(view.state).role,
      state: this.#finalStep(),
    };
  }

  /** What whoever is the master in the end has of the test data. */
  #dataStep(): StepVerdict {
    const { name: called, master } = this.#plan.group;
    const name = singleMaster(this.#cluster, master) ?? currentMaster(this.#cluster, called);
    const holder = runningRedis(this.#cluster).find((node) => node.name === name);
    const text = 'the data is intact';
    if (holder === undefined || this.#written === 0)
      return { text, verdict: null, detail: this.#written === 0 ? 'none was written' : 'no master to ask' };
    const found = KEYS.filter((key) => hasKey(holder.state, key)).length;
    this.#missing = this.#written - found;
    return {
      text,
      verdict: this.#missing === 0,
      detail: `${found} of ${this.#written} keys on ${holder.name}`,
    };
  }

  #sentinelsNaming(master: string | null): number {
    const { name, sentinels } = this.#plan.group;
    return runningSentinels(this.#cluster).filter(
      (sentinel) => sentinels.includes(sentinel.name) && namedBy(this.#cluster, sentinel, name) === master,
    ).length;
  }

  #failoverSteps(promotion: RunFailover | undefined, tookMs: number | null): StepVerdict[] {
    const { withinMs, group } = this.#plan;
    if (!this.#isWatched)
      return [{ text: 'another server takes over', verdict: false, detail: 'there is no Sentinel' }];
    const took = tookMs === null ? 'no failover' : `${(tookMs / 1000).toFixed(2)} s`;
    return [
      {
        text: `failover within ${setting(withinMs)}`,
        verdict: tookMs !== null && tookMs <= withinMs,
        detail: took,
      },
      {
        text: 'a new master is promoted',
        verdict: promotion !== undefined && promotion.to !== group.master,
        detail: promotion?.to ?? 'none',
      },
    ];
  }

  #returnStep(
    run: RunDocument,
    promotion: RunFailover | undefined,
    role: 'master' | 'replica' | null,
  ): StepVerdict {
    if (promotion === undefined)
      return {
        text: 'the old master returns',
        verdict: role !== null,
        detail: role === 'master' ? 'still the master' : '',
      };
    const { group, backAt } = this.#plan;
    const own = run.events.filter(({ node, t }) => node === group.master && t >= backAt);
    const back = own.find(({ event }) => event === 'ready');
    const demoted = own.find(
      ({ event, message, t }) => event === 'role-changed' && message !== 'master' && t > (back?.t ?? 0),
    );
    // From its start on, as the rest of the account counts.
    const ms = back === undefined || demoted === undefined ? 0 : demoted.t - backAt;
    const asMaster = ms > 500 ? `after ${span(ms)} as a master` : '';
    return { text: 'the old master returns as a replica', verdict: role === 'replica', detail: asMaster };
  }

  #finalStep(): StepVerdict {
    const { servers, sentinels, master: first } = this.#plan.group;
    const master = singleMaster(this.#cluster, first);
    const nodes = runningRedis(this.#cluster).filter(({ name }) => servers.includes(name));
    const inSync = nodes.filter(({ state }) => redisView(state).link === 'up').length;
    const agree = this.#sentinelsNaming(master);
    const replicas = servers.length - 1;
    if (!this.#isWatched) {
      const verdict = master !== null && inSync === replicas;
      return { text: `one master, ${count(replicas, 'replica')} in sync`, verdict, detail: master ?? '' };
    }
    return {
      text: `one master, ${count(replicas, 'replica')} in sync, ${count(sentinels.length, 'sentinel')} ${sentinels.length === 1 ? 'agrees' : 'agree'}`,
      verdict: master !== null && inSync === replicas && agree === sentinels.length,
      detail: `${master === null ? 'no single master' : master}, ${inSync} in sync, ${agree} agree`,
    };
  }
}
