/** Simulates one run and evaluates the checks on it, for `test`, `propertiesOf` and the lab. */

import { isEqual } from 'es-toolkit';
import { lostWritesOf, promotionsOf } from '../../domain/metrics/runMetrics.ts';
import { writeDowntimeOf } from '../../domain/metrics/writeOutage.ts';
import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { type PropertyVerdict, upperBoundOf } from '../../domain/verdict/propertyVerdict.ts';
import type { ArbitraryRun } from '../../experiment/arbitraries/printableRun.ts';
import {
  evaluateRequirement,
  limitOf,
  type Requirement,
} from '../../experiment/requirements/evaluateRequirement.ts';
import type { CaseOutcome } from '../../experiment/runner/caseSampler.ts';
import { runUntilSteady } from '../../experiment/runner/runUntilSteady.ts';
import { Checkpoints } from '../../experiment/runner/sharedStartUps.ts';
import {
  type PlanningOptions,
  type SingleFaultCase,
  singleFaultRun,
} from '../../experiment/runner/singleFaults.ts';
import { withScenario, withTimeline } from '../../experiment/shrinking/failingRun.ts';
import { Experiment } from '../../simulation/faults/experiment.ts';
import {
  builtInChecksFor,
  dependsOnDuration,
  evaluateBuiltInChecks,
} from '../../simulation/run/builtInChecks.ts';
import { loopDetectorOf } from '../../simulation/run/resyncWait.ts';
import { scriptAssumptionsOf } from '../../simulation/run/scriptAssumptions.ts';
import { memoize } from '../../util/memoize.ts';
import { type BadEnd, badEndsOf, cutOffReplicasOf } from './badEnds.ts';
import { NEAR_LIMIT_SHARE } from './moreSeeds.ts';
import type { PropertyEvaluator, SearchPlan } from './searchPlan.ts';

export interface RunChecks extends Pick<SearchPlan, 'questions' | 'properties' | 'requirements'> {
  /** Needed if there are `properties`. */
  readonly evaluateProperties?: PropertyEvaluator;
}

export interface JudgedRun {
  /** Entries that waited for an event have their times. */
  readonly run: ArbitraryRun;
  /** In this order: built-in checks, properties, requirements. */
  readonly verdicts: readonly PropertyVerdict[];
  /** Computed lazily, so it keeps the simulation in memory. That of a case is valid until the next case. */
  readonly document: RunDocument;
  /** Valid as long as `document` is. */
  readonly badEnds: () => BadEnd[];
  readonly simulatedMs: number;
  /** The events that were simulated, without a shared start-up. They measure the work on any machine alike. */
  readonly events: number;
  /** It has ended in a loop of resyncs or restarts. */
  readonly isLooping?: boolean;
  /** Writes stopped until a repair, which its random faults explain. */
  readonly hasExpectedOutage?: true;
  readonly scriptAssumptions: readonly string[];
}

interface ObservedExperiment {
  readonly experiment: Experiment;
  readonly propertyVerdicts: ReturnType<PropertyEvaluator> | undefined;
}

const expectationsOnEachRun = (requirements: readonly Requirement[]) =>
  requirements.flatMap(({ expectation, faults }) => (faults ? [] : expectation));

function start({ prepared, seed }: ArbitraryRun, checks: RunChecks, stopsEarly: boolean): ObservedExperiment {
  const scenario = {
    ...prepared.scenario,
    expect: expectationsOnEachRun(checks.requirements),
  };
  const experiment = new Experiment({ ...prepared, scenario }, seed);
  const names = checks.properties.map(({ name }) => name);
  return {
    experiment,
    propertyVerdicts: checks.evaluateProperties?.(experiment.simulation, names, stopsEarly),
  };
}

const checkpointsOf = memoize((_: PreparedRun) =>
  memoize((_: RunChecks) => new Checkpoints<ObservedExperiment>()),
);

/** Equals {@link start}, but simulates the time before zero only once for all cases that have it in common. */
function resume(
  base: PreparedRun,
  { corner }: SingleFaultCase,
  run: ArbitraryRun,
  checks: RunChecks,
): ObservedExperiment {
  const { timeline, durationUs, resyncWait, clients } = run.prepared.scenario;
  // An added action would follow the start of a client in the same instant, and not precede it.
  if (clients.some(({ fromUs }) => fromUs >= 0)) return start(run, checks, true);
  const before = timeline.filter(({ atUs }) => atUs < 0);
  const observed = checkpointsOf(base)(checks).at(JSON.stringify([run.seed, corner, before]), () =>
    start(withTimeline(run, before), checks, true),
  );
  const { simulation } = observed.experiment;
  simulation.endAt(durationUs, resyncWait);
  for (const entry of timeline.slice(before.length)) simulation.add(entry);
  return observed;
}

/** With `stopsEarly`, the run ends once the cluster has fully recovered. */
export function judgeRun(
  planned: ArbitraryRun,
  checks: RunChecks,
  stopsEarly = false,
  { experiment, propertyVerdicts } = start(planned, checks, stopsEarly),
): JudgedRun {
  const { questions, requirements } = checks;
  const { timeline, durationUs, derivedDurationUs, resyncWait } = experiment.simulation.cluster.scenario;
  const run = planned.prepared.scenario.timeline.some(({ after }) => after)
    ? withScenario(planned, { timeline, durationUs, derivedDurationUs, resyncWait })
    : planned;
  const { scenario } = run.prepared;
  const handledBefore = experiment.simulation.cluster.world.handled;
  const { said: document, cluster } = stopsEarly ? runUntilSteady(experiment) : experiment.run();
  const verdicts = [
    ...(questions.length === 0 ? [] : evaluateBuiltInChecks(document, scenario, questions)),
    ...(propertyVerdicts?.(document) ?? []),
    ...requirements.map((requirement) => evaluateRequirement(requirement, document, scenario)),
  ];
  return {
    run,
    verdicts,
    document,
    badEnds: () => [...badEndsOf(document, run.prepared), ...cutOffReplicasOf(document, cluster)],
    simulatedMs: cluster.world.nowUs / 1000,
    events: cluster.world.handled - handledBefore,
    isLooping: loopDetectorOf(experiment.simulation)(),
    scriptAssumptions: scriptAssumptionsOf(cluster.world),
  };
}

export interface JudgedCase extends JudgedRun {
  readonly outcome: CaseOutcome;
}

function withOutcome(judged: JudgedRun, { requirements }: RunChecks, hasFailedOnce: boolean): JudgedCase {
  const { document, verdicts } = judged;
  const figures = verdicts.slice(verdicts.length - requirements.length).map(upperBoundOf);
  const isNear = ({ expectation }: Requirement, index: number) =>
    figures[index]! > NEAR_LIMIT_SHARE * (limitOf(expectation) ?? 0);
  const outcome = {
    isNearLimit:
      hasFailedOnce || verdicts.some(({ violation }) => violation !== null) || requirements.some(isNear),
    figures,
    promoted: promotionsOf(document).flatMap(({ to }) => to ?? []),
    downtimeMs: writeDowntimeOf(document)?.ms ?? 0,
    hasLostWrites: lostWritesOf(document.clients) !== 0,
  };
  return { ...judged, outcome };
}

/** False if a requirement needs all repetitions: they weigh in a percentile, and nothing warns of an event. */
export const allowsSampling = (requirements: readonly Requirement[]): boolean =>
  requirements.every(
    ({ percentile, expectation, faults }) => faults || (percentile === null && limitOf(expectation) !== null),
  );

/** Requirements on events or keys need the whole run. */
export const allowsEarlyStop = ({ requirements }: RunChecks): boolean =>
  expectationsOnEachRun(requirements).every((expectation) => limitOf(expectation) !== null);

/** Identical nodes take turns wherever repetitions may be left out. */
export const turnsFor = (requirements: readonly Requirement[]): PlanningOptions =>
  allowsSampling(requirements) ? { turnsUnder: expectationsOnEachRun(requirements) } : {};

/** True if the judged run has reached its end, and `longer` differs from it only in a later end. */
function isContinuedBy({ run, document }: JudgedRun, longer: ArbitraryRun): boolean {
  const { timeline, durationUs, resyncWait } = run.prepared.scenario;
  // The wait for resyncs has a state of its own, which depends on the end.
  if (resyncWait !== undefined || document.durationMs < durationUs / 1000) return false;
  return isEqual(timeline, longer.prepared.scenario.timeline);
}

/**
 * If a built-in check fails, the run gets time for a second failover attempt and for recovery, and only that result
 * counts. Calls with the same `base` and `checks` objects share their start-ups.
 */
export function judgeCase(base: PreparedRun, faultCase: SingleFaultCase, checks: RunChecks): JudgedCase {
  const stopsEarly = allowsEarlyStop(checks);
  let events = 0;
  let observed: ObservedExperiment | undefined;
  /** With `shorter`, the run is the extended one. */
  const judge = (shorter?: JudgedRun) => {
    const isExtended = shorter !== undefined;
    const run = singleFaultRun(base, faultCase, faultCase.seed, isExtended);
    if (observed && shorter && isContinuedBy(shorter, run))
      observed.experiment.simulation.endAt(run.prepared.scenario.durationUs);
    else if (stopsEarly) observed = resume(base, faultCase, run, checks);
    const judged = judgeRun(run, checks, stopsEarly, observed);
    events += judged.events;
    return withOutcome({ ...judged, events }, checks, isExtended);
  };
  const first = judge();
  const failedIn = ({ verdicts }: JudgedRun) =>
    checks.questions.filter((_, index) => verdicts[index]!.violation !== null);
  if (!failedIn(first).some(dependsOnDuration)) return first;
  if (first.isLooping && failedIn(first).includes('comes-back')) return first;
  const extended = judge(first);
  // More time is no excuse for lost data. The extended run has invalidated the document of the first.
  return failedIn(first).every((name) => dependsOnDuration(name) || failedIn(extended).includes(name))
    ? extended
    : judge();
}

export interface SingleFaultResult extends Pick<JudgedCase, 'run' | 'outcome' | 'scriptAssumptions'> {
  readonly ineffectiveActions: RunDocument['ineffectiveActions'];
  /** The first built-in check that fails, as `what: detail`. */
  readonly violation: string | null;
  readonly downtimeMs: number;
  /** Null if the run does not end with one master. */
  readonly lostWrites: number | null;
}

export const builtInChecksOf = memoize(
  ({ scenario }: PreparedRun): RunChecks => ({
    questions: builtInChecksFor(scenario.deployment).map(({ name }) => name),
    properties: [],
    requirements: [],
  }),
);

/** Judges a case as `test` does without thresholds. */
export function judgeSingleFault(
  base: PreparedRun,
  faultCase: SingleFaultCase,
  seed = faultCase.seed,
): SingleFaultResult {
  const checks = builtInChecksOf(base);
  const { run, outcome, verdicts, scriptAssumptions, document } = judgeCase(
    base,
    { ...faultCase, seed },
    checks,
  );
  const measured = (name: string) => verdicts[checks.questions.indexOf(name)]!.value;
  return {
    run,
    outcome,
    scriptAssumptions,
    ineffectiveActions: document.ineffectiveActions,
    violation: verdicts.find(({ violation }) => violation !== null)?.violation ?? null,
    downtimeMs: measured('takes-over') ?? 0,
    lostWrites: measured('lost-writes') ?? null,
  };
}
