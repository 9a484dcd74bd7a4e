/**
 * Measures what a finding costs, in downtime or lost writes, by simulating its outage with the deployment's
 * own settings.
 */

import {
  type Corner,
  cornersOf,
  inCorner,
  type TimingDependence,
  timingDependenceOf,
} from '../../domain/deployment/changes/timingCorners.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import { prepareScenario } from '../../domain/scenario/preparedRun.ts';
import type { ClientPlan, Scenario } from '../../domain/scenario/scenario.ts';
import { machineWith } from '../../experiment/faults/machines.ts';
import { runUntilSteady } from '../../experiment/runner/runUntilSteady.ts';
import type { FindingFault, SimulatedCost } from '../../lint/findingFault.ts';
import { deploymentOf, type LintContext, nameOf } from '../../lint/lintContext.ts';
import type { LintFinding } from '../../lint/runRules.ts';
import { Experiment } from '../../simulation/faults/experiment.ts';
import { isWritable } from '../../simulation/run/clusterHealth.ts';
import { failoverTestScenario } from '../../simulation/run/failoverTest.ts';
import { type FailoverTestPlan, failoverTestPlansOf } from '../../simulation/run/failoverTestPlans.ts';
import type { Simulation } from '../../simulation/run/simulation.ts';
import { lazy } from '../../util/memoize.ts';
import { formatMs } from '../../util/text/format.ts';
import { OUTAGES } from './outages/allOutages.ts';
import type { FaultContext, FaultSchedule } from './outages/outage.ts';
import {
  buildSimulatedDeployment,
  chooseNextMaster,
  withoutNodes,
  withPreferredReplica,
} from './simulatedDeployment.ts';

const FIRST_SEED = 1;

/**
 * Maximum number of runs per `sentinelsim check`, to keep the command fast. The most severe findings are
 * simulated first.
 */
const MAX_RUNS = 4;
/**
 * Maximum number of simulation events in all runs together. It is low because a newly started Node.js process
 * simulates ten times slower than a warmed-up one.
 */
const MAX_EVENTS = 12_000;

/** A remedy must halve the write downtime, and save at least this much. */
const MIN_SAVED_MS = 3000;

const DECISION_STEP_US = 5_000_000;
const STEP_US = 2_000_000;

/** Runs until the application can write again, or to the end of the scenario. */
function runUntilWritable(experiment: Experiment, application: ClientPlan, fromUs: number): Simulation {
  const stopWhen = () => isWritable(experiment.simulation.cluster, [application]);
  return experiment.runUntil({ fromUs, stepUs: STEP_US, stopWhen });
}

export function faultContextOf(
  deployment: Deployment,
  { group, crashAt, backAt }: FailoverTestPlan,
  fault: FindingFault,
  hostOf: FaultContext['hostOf'],
): FaultContext | null {
  const { master } = group;
  const nextMaster = chooseNextMaster(deployment, group, fault.nextMasterCandidates ?? [master]);
  if (nextMaster === undefined) return null;
  return {
    ...group,
    downMs: backAt - crashAt,
    nodes: fault.nodes ?? [master],
    nextMaster,
    hostOf,
    application: fault.application ?? '',
    timeoutMs: fault.timeoutMs ?? 0,
    library: fault.library,
    deployment,
  };
}

interface OutageAttempt {
  readonly seed: number;
  readonly isProof: boolean;
  readonly corner: Corner | null;
  /** Set for the run with the outage's remedy. */
  readonly isRemedied?: true;
}

interface CachedOutageRun {
  readonly scenario: Scenario;
  readonly run: RunDocument;
}

/**
 * Simulates the outages of one deployment. Each distinct run is simulated once and shared between findings.
 */
class CostSimulator {
  readonly #deployment: Deployment | null;
  readonly #withContainers: () => Deployment | null;
  /** Nodes that do not start still count for the placement. */
  readonly #configured: Deployment;
  readonly #runs = new Map<string, CachedOutageRun>();
  readonly #proofs = new Map<FindingFault, SimulatedCost>();
  #runCount = 0;
  #events = 0;
  /** Masters that accepted no write at all in a run. */
  readonly #unwritableMasters = new Set<string>();
  /** Masters for which a run has shown that no failover happens. */
  readonly #mastersWithoutFailover = new Set<string>();

  constructor(context: LintContext) {
    this.#deployment = buildSimulatedDeployment(context);
    this.#withContainers = lazy(() => buildSimulatedDeployment(context, true));
    this.#configured = deploymentOf(context);
  }

  /** A proof is simulated even if the budget is used up, and also in the corners, because the finding depends on it. */
  cost(fault: FindingFault, isProof: boolean): SimulatedCost | null {
    const proof = this.#proofs.get(fault);
    if (proof !== undefined) return proof;
    const corners = isProof ? cornersOf(this.#configured) : [];
    const { remedy } = OUTAGES[fault.outage];
    // An attempt with a remedy takes up to four runs, so the corners replace the drawn cluster.
    const { seeds = remedy !== undefined && corners.length > 0 ? 0 : 1 } = OUTAGES[fault.outage];
    const attempts = [
      ...Array.from({ length: seeds }, (_, index) => ({ seed: FIRST_SEED + index, corner: null })),
      ...corners.map((corner) => ({ seed: FIRST_SEED, corner })),
    ];
    for (const attempt of attempts) {
      const cost = this.#attempt(fault, { ...attempt, isProof });
      if (cost === null) continue;
      if (isProof) this.#proofs.set(fault, cost);
      return cost;
    }
    return null;
  }

  /** The corners in which the seed of a proof shows the problem. Empty if the fault has no proof. */
  failingCorners(fault: FindingFault): Corner[] {
    const seed = this.#proofs.get(fault)?.seed;
    if (seed === undefined) return [];
    return cornersOf(this.#configured).filter(
      (corner) => this.#attempt(fault, { seed, corner, isProof: true }) !== null,
    );
  }

  #attempt(fault: FindingFault, attempt: OutageAttempt): SimulatedCost | null {
    if (OUTAGES[fault.outage].remedy === undefined) return this.#costWithSeed(fault, attempt);
    const cost = this.#avoidableCost(fault, attempt);
    // Two runs also differ by chance, so a second seed must agree.
    return cost && this.#avoidableCost(fault, { ...attempt, seed: attempt.seed + 1 }) && cost;
  }

  #costWithSeed(fault: FindingFault, attempt: OutageAttempt): SimulatedCost | null {
    const base = OUTAGES[fault.outage].startsContainers ? this.#withContainers() : this.#deployment;
    if (base === null || fault.group === undefined) return null;
    const master = nameOf(fault.group.master);
    const {
      schedule,
      cost: readCost,
      involvesFailover,
      modifyDeployment,
      remedy,
      withoutRemedy,
    } = OUTAGES[fault.outage];
    const timed = inCorner((attempt.isRemedied ? remedy : withoutRemedy)?.(base) ?? base, attempt.corner);
    const deployment = withoutNodes(timed, fault.unusableNodes ?? [], [master]);
    const plan = failoverTestPlansOf(deployment).find((each) => each.group.master === master);
    const exists = (name: string) =>
      [...deployment.redis, ...deployment.sentinels].some((node) => node.name === name);
    const hostOf = (node: string) => machineWith(this.#configured, node).filter(exists);
    const faultContext = plan === undefined ? null : faultContextOf(deployment, plan, fault, hostOf);
    if (faultContext === null) return null;
    const isAboutFailover =
      involvesFailover && (faultContext.nodes.includes(master) || faultContext.nextMaster !== master);
    // The run for an earlier finding showed that this master takes no writes or never fails over, so this
    // finding adds no cost.
    if (this.#unwritableMasters.has(master) || (isAboutFailover && this.#mastersWithoutFailover.has(master)))
      return null;
    if (!faultContext.nodes.every(exists)) return null;
    const biased = withPreferredReplica(deployment, faultContext);
    const result = this.#simulate(
      modifyDeployment?.(biased, faultContext) ?? biased,
      schedule(faultContext),
      plan!.client,
      fault,
      faultContext,
      attempt,
    );
    const cost = result && readCost(result.run, faultContext);
    if (cost === null) return null;
    const { run, scenario } = result!;
    if (run.clients.every(({ acked }) => acked === 0) && fault.unusableNodes === undefined)
      this.#unwritableMasters.add(master);
    if (
      fault.outage === 'no-failover' &&
      fault.unusableNodes === undefined &&
      faultContext.nodes.length === 1
    )
      this.#mastersWithoutFailover.add(master);
    // A run without downtime is not reported: it means that the application writes to another master than the
    // affected one.
    return cost.withoutWritesMs === 0 ? null : { ...cost, seed: attempt.seed, scenario };
  }

  /** Null unless the outage's remedy avoids most of the write downtime. */
  #avoidableCost(fault: FindingFault, attempt: OutageAttempt): SimulatedCost | null {
    const cost = this.#costWithSeed(fault, attempt);
    const downtimeMs = cost?.withoutWritesMs ?? 0;
    if (cost === null || downtimeMs < MIN_SAVED_MS) return null;
    const leftMs = this.#costWithSeed(fault, { ...attempt, isRemedied: true })?.withoutWritesMs ?? 0;
    return downtimeMs - leftMs < Math.max(MIN_SAVED_MS, downtimeMs / 2)
      ? null
      : { ...cost, text: `${cost.text}, and ${formatMs(leftMs)} with the fix` };
  }

  #simulate(
    deployment: Deployment,
    schedule: FaultSchedule,
    client: string,
    fault: FindingFault,
    context: FaultContext,
    { seed, isProof, isRemedied }: OutageAttempt,
  ): CachedOutageRun | null {
    const { nextMaster, nodes } = context;
    const { isDecided, endsWhenHealthy, startsContainers } = OUTAGES[fault.outage];
    const variant = OUTAGES[fault.outage].modifyDeployment === undefined ? null : [fault.outage, nodes];
    const cluster = [variant, fault.unusableNodes, deployment.kubernetes?.timing, isRemedied];
    const key = JSON.stringify([client, schedule, cluster, nextMaster, seed]);
    const cached = this.#runs.get(key);
    const usesBudget = !isProof && !startsContainers;
    const isOverBudget = usesBudget && (this.#runCount === MAX_RUNS || this.#events > MAX_EVENTS);
    if (cached !== undefined || isOverBudget) return cached ?? null;
    const test = failoverTestScenario(deployment);
    const application = test.clients.find(({ name }) => name === client)!;
    const scenario = {
      ...test,
      durationUs: 1000 * schedule.lastsMs,
      clients: [{ ...application, ...schedule.client }],
      timeline: schedule.timeline,
    };
    const experiment = new Experiment(prepareScenario(scenario), seed);
    const { simulation } = experiment;
    if (endsWhenHealthy) runUntilSteady(experiment);
    else if (isDecided !== undefined)
      experiment.runUntil({
        stepUs: DECISION_STEP_US,
        stopWhen: () => isDecided(simulation.document(), context),
      });
    else if (schedule.outageStartMs === undefined) experiment.run();
    else runUntilWritable(experiment, scenario.clients[0]!, 1000 * schedule.outageStartMs);
    if (usesBudget) {
      this.#runCount++;
      this.#events += simulation.cluster.world.handled;
    }
    const result = {
      scenario:
        isDecided === undefined && !endsWhenHealthy
          ? scenario
          : { ...scenario, durationUs: simulation.nowUs },
      run: simulation.document(),
    };
    this.#runs.set(key, result);
    return result;
  }
}

const simulators = new WeakMap<LintContext, CostSimulator>();

/**
 * Returns the simulated cost of a fault. Null if the fault cannot be simulated, the run shows no effect, or
 * the budget is used up.
 */
export function simulateCost(
  context: LintContext,
  fault: FindingFault,
  isProof = false,
): SimulatedCost | null {
  const simulator = simulators.get(context) ?? new CostSimulator(context);
  simulators.set(context, simulator);
  return simulator.cost(fault, isProof);
}

/** Null unless a run has proven a finding that only one of the fastest and the slowest cluster has. */
export function timingDependenceOfFindings(
  context: LintContext,
  findings: readonly LintFinding[],
): TimingDependence | null {
  const simulator = simulators.get(context);
  if (simulator === undefined) return null;
  const outcomes = findings.flatMap(({ rule, fault }) =>
    fault === null ? [] : { subject: rule.id, failsIn: simulator.failingCorners(fault) },
  );
  return timingDependenceOf(deploymentOf(context), outcomes);
}
