/** What findings cost with the values of this deployment: played, not guessed. */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { RunDocument } from '../../domain/document/runDocument.ts';
import { preparedFrom } from '../../domain/scenario/preparedRun.ts';
import type { ClientPlan, Scenario } from '../../domain/scenario/scenario.ts';
import { hasRecentAck } from '../../experiment/runner/clientProbes.ts';
import { Experiment } from '../../experiment/runner/experiment.ts';
import type { Fault, Played } from '../../input/lint/fault.ts';
import { type LintContext, nameOf } from '../../input/lint/site.ts';
import { failoverTest } from '../../simulation/run/failoverTest.ts';
import { recordsOf } from '../../simulation/run/losses.ts';
import { type MasterPlan, plansOf } from '../../simulation/run/masterPlans.ts';
import type { Simulation } from '../../simulation/run/simulation.ts';
import { OUTAGES } from './outages/catalogue.ts';
import type { FaultContext, FaultSchedule } from './outages/outage.ts';
import { deploymentOf, heirIn, withHeir, without } from './staging.ts';

const SEED = 1;

/** An answer is wanted at once: what is graver comes first. */
const MOST_RUNS = 4;
/** Of all runs together: in a fresh process an event takes ten times as long as later. */
const MOST_EVENTS = 12_000;

const STEP_US = 2_000_000;
/** An application that is served writes more often. */
const SERVED_US = 500_000;

/** To the end, or until the application writes again. */
function runUntilWritable(experiment: Experiment, application: ClientPlan, fromUs: number): Simulation {
  const { cluster } = experiment.simulation;
  const isServed = (): boolean =>
    recordsOf(cluster, application).some((record) => hasRecentAck(cluster, record, SERVED_US));
  return experiment.runUntil({ fromUs, stepUs: STEP_US, stopWhen: isServed });
}

function sceneOf(
  deployment: Deployment,
  { group, crashAt, backAt }: MasterPlan,
  fault: Fault,
): FaultContext | null {
  const { master } = group;
  const heir = heirIn(deployment, group, fault.heirs ?? [master]);
  if (heir === undefined) return null;
  return {
    ...group,
    awayMs: backAt - crashAt,
    nodes: fault.nodes ?? [master],
    heir,
    application: fault.application ?? '',
    timeoutMs: fault.timeoutMs ?? 0,
    library: fault.library ?? '',
  };
}

interface Shown {
  readonly scenario: Scenario;
  readonly run: RunDocument;
}

/** Plays each course once, whatever asks for it. */
class Stage {
  readonly #deployment: Deployment | null;
  readonly #runs = new Map<string, Shown>();
  #events = 0;
  /** Masters that nobody can write to, whatever happens. */
  readonly #useless = new Set<string>();
  /** Masters that nobody replaces. */
  readonly #hopeless = new Set<string>();

  constructor(site: LintContext) {
    this.#deployment = deploymentOf(site);
  }

  cost(fault: Fault): Played | null {
    if (this.#deployment === null || fault.group === undefined) return null;
    const master = nameOf(fault.group.master);
    const deployment = without(this.#deployment, fault.useless ?? [], [master]);
    const plan = plansOf(deployment).find((each) => each.group.master === master);
    const scene = plan === undefined ? null : sceneOf(deployment, plan, fault);
    if (scene === null) return null;
    const { course, cost: costIn, isOfFailovers, changed } = OUTAGES[fault.outage];
    const isAboutFailover = isOfFailovers && (scene.nodes.includes(master) || scene.heir !== master);
    // Whatever else is wrong costs nothing more.
    if (this.#useless.has(master) || (isAboutFailover && this.#hopeless.has(master))) return null;
    const isThere = (name: string) =>
      [...deployment.redis, ...deployment.sentinels].some((node) => node.name === name);
    if (!scene.nodes.every(isThere)) return null;
    const staged = withHeir(deployment, scene);
    const shown = this.#show(changed?.(staged, scene) ?? staged, course(scene), plan!.client, fault, scene);
    const cost = shown && costIn(shown.run, scene);
    if (cost === null) return null;
    const { run, scenario } = shown!;
    if (run.clients.every(({ acked }) => acked === 0) && fault.useless === undefined)
      this.#useless.add(master);
    if (fault.outage === 'no-failover' && fault.useless === undefined && scene.nodes.length === 1)
      this.#hopeless.add(master);
    // The application writes to another master.
    return cost.withoutWritesMs === 0 ? null : { ...cost, seed: SEED, scenario };
  }

  #show(
    deployment: Deployment,
    course: FaultSchedule,
    client: string,
    fault: Fault,
    { heir, nodes }: FaultContext,
  ): Shown | null {
    const staged = OUTAGES[fault.outage].changed === undefined ? null : [fault.outage, nodes];
    const key = JSON.stringify([client, course, staged, heir, fault.useless]);
    const known = this.#runs.get(key);
    const isEnough = this.#runs.size === MOST_RUNS || this.#events > MOST_EVENTS;
    if (known !== undefined || isEnough) return known ?? null;
    const test = failoverTest(deployment);
    const application = test.clients.find(({ name }) => name === client)!;
    const scenario = {
      ...test,
      durationUs: 1000 * course.lastsMs,
      clients: [{ ...application, ...course.client }],
      timeline: course.timeline,
    };
    const experiment = new Experiment(preparedFrom(scenario), SEED);
    const play =
      course.pauseAtMs === undefined
        ? experiment.run()
        : runUntilWritable(experiment, scenario.clients[0]!, 1000 * course.pauseAtMs);
    this.#events += play.cluster.world.handled;
    const shown = { scenario, run: play.document() };
    this.#runs.set(key, shown);
    return shown;
  }
}

const stages = new WeakMap<LintContext, Stage>();

/** What a fault costs; null: it cannot be played, a run shows nothing of it, or enough was played. */
export function costOf(site: LintContext, fault: Fault): Played | null {
  const stage = stages.get(site) ?? new Stage(site);
  stages.set(site, stage);
  return stage.cost(fault);
}
