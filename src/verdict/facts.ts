/** What the rows of `evidence.ts` judge. A fact that the caller has not measured is measured when a row reads it. */

import { intendedActionsOf } from '../domain/runResult/actions/ineffectiveActions.ts';
import type { AfterRun } from '../domain/runResult/followUp.ts';
import type { IneffectiveAction } from '../domain/runResult/runDocument.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import { hasTimeline } from '../domain/scenario/preparedRun.ts';
import type { ClientPlan } from '../domain/scenario/scenario.ts';
import { withTestClients } from '../experiment/faults/testClients.ts';
import { afterRunOf } from '../experiment/followUps/afterRun.ts';
import type { Requirement } from '../experiment/requirements/evaluateRequirement.ts';
import { withoutFaultOptions } from '../experiment/requirements/namedFaults.ts';
import { type ApplicationUnderTest, untestedLibrariesOf } from '../experiment/runner/applications.ts';
import { type OperationResults, runOperations } from '../experiment/runner/operationRuns.ts';
import { runChecksOf } from '../simulation/run/runChecks.ts';
import { scriptAssumptionsIn } from '../simulation/run/scriptAssumptions.ts';
import { type RunResult, simulate, simulateLazily } from '../simulation/run/simulate.ts';
import { lazy } from '../util/memoize.ts';
import { allowsLibraryHarm, type OwnLibraryResult } from './clientFailures.ts';
import { type Forecasts, forecastsOf } from './clients/libraryForecasts.ts';
import { filesOf } from './filesOf.ts';
import type { PodRestart } from './pods/podRestarts.ts';
import type { BadEnd } from './search/badEnds.ts';
import { assessSplitVote, type SplitVote } from './search/splitVote.ts';
import { type TriedFaults, trySingleFaults } from './singleFaultEvidence.ts';
import { independentFailuresOfRun } from './unknownValues.ts';

export interface KnownFacts {
  readonly prepared: PreparedRun;
  readonly seed?: number;
  /** The one run that the verdict is about. */
  readonly run?: Pick<RunResult, 'document' | 'tests'>;
  /** The further runs whose thresholds are among its expectations. */
  readonly namedRuns?: readonly PreparedRun[];
  /** True if `--require` judges that run. */
  readonly hasThresholds?: boolean;
  readonly requirements?: readonly Requirement[];
  readonly requiresRestarts?: boolean | undefined;
  /** The failed checks that pass with no other value of the unknown directives. */
  readonly independentFailures?: readonly string[] | undefined;
  readonly unboundedFigures?: readonly string[];
  readonly badEnds?: readonly BadEnd[] | undefined;
  readonly ineffectiveActions?: readonly IneffectiveAction[] | undefined;
  readonly unmeasuredMasters?: readonly string[];
  readonly scriptAssumptions?: readonly string[];
  readonly podRestarts?: readonly PodRestart[];
  /** The libraries of `--client`, which the caller's own runs have had in place of the project's. */
  readonly namedLibraries?: readonly ApplicationUnderTest[];
  /** The clients that the caller has simulated besides those of `prepared`. Default: `namedLibraries`. */
  readonly otherClients?: readonly Pick<ClientPlan, 'library'>[];
  readonly ownLibraries?: readonly OwnLibraryResult[];
  /** Set if the caller has seen that the loss of an assumed zone is not survived. */
  readonly hasFatalZone?: boolean;
  readonly singleFaults?: TriedFaults;
  /** Null, as for the next two, if there is nothing to measure. */
  readonly forecasts?: Forecasts | null;
  readonly operations?: OperationResults | null;
  readonly splitVote?: SplitVote | null;
  readonly afterRun?: AfterRun;
  readonly unsimulatedCommands?: readonly string[];
}

const knownOr = <Fact>(known: Fact | undefined, measure: () => Fact): (() => Fact) =>
  lazy(() => (known === undefined ? measure() : known));

export function factsOf(known: KnownFacts) {
  const { prepared, run, seed = run?.document.seed ?? 1, requirements = [], namedLibraries = [] } = known;
  const { deployment } = prepared.scenario;
  const assumed = [
    ...(known.scriptAssumptions ?? []),
    ...(known.podRestarts ?? []).flatMap(({ runs }) => runs.flatMap((each) => each.scriptAssumptions ?? [])),
  ];
  const noted = <Runs extends Pick<KnownFacts, 'scriptAssumptions'> | null>(runs: Runs): Runs => {
    assumed.push(...(runs?.scriptAssumptions ?? []));
    return runs;
  };
  const plain = lazy(() => withoutFaultOptions(prepared));
  const libraries = () =>
    plain().isDeployment && !namedLibraries.length ? untestedLibrariesOf(prepared) : [];
  const failoverTest = knownOr(prepared.isDeployment ? run : undefined, () => simulate(plain(), seed));
  const runWithCommands = lazy(() => {
    if (!prepared.scenario.timeline.some(({ verb }) => verb.do === 'command' || verb.do === 'redis-cli'))
      return undefined;
    return (run ?? simulateLazily(prepared, seed)).document;
  });
  return {
    ...known,
    seed,
    deployment,
    requirements,
    ineffectiveActions: known.ineffectiveActions ?? intendedActionsOf(run?.document ?? {}, prepared.scenario),
    /** Grows with the runs that the rows cause. */
    scriptAssumptions: () => [...(run ? scriptAssumptionsIn(run.document, deployment) : []), ...assumed],
    failoverTest,
    independentFailures: knownOr(known.independentFailures, () => {
      const checks = run ? runChecksOf(run.document, run.tests) : [];
      return independentFailuresOfRun({ prepared, namedRuns: known.namedRuns ?? [] }, seed, checks);
    }),
    lintContext: lazy(() => filesOf(prepared)),
    singleFaults: lazy(() =>
      noted(
        known.singleFaults ?? trySingleFaults(prepared, seed, namedLibraries, { findsAllFailures: true }),
      ),
    ),
    operations: lazy(() => noted(knownOr(known.operations, () => runOperations(prepared, seed))())),
    afterRun: knownOr(known.afterRun, () =>
      run === undefined && !hasTimeline(prepared) ? {} : afterRunOf(prepared, seed),
    ),
    commands: () => runWithCommands()?.actions.filter((action) => action.do === 'command') ?? [],
    unsimulatedCommands: knownOr(
      known.unsimulatedCommands,
      () => runWithCommands()?.unsimulatedCommands ?? [],
    ),
    splitVote: knownOr(known.splitVote, () =>
      requirements.length === 0 ? null : assessSplitVote(withTestClients(prepared), requirements, seed),
    ),
    forecasts: knownOr(known.forecasts, () =>
      libraries().length === 0 ? null : forecastsOf(plain(), failoverTest(), libraries()),
    ),
    ownLibraries: knownOr(known.ownLibraries, () =>
      libraries().map((application) => {
        const options = { repeats: true, findsAllFailures: allowsLibraryHarm(prepared.scenario.deployment) };
        const { failure, failedChecks = [] } = trySingleFaults(plain(), seed, [application], options);
        return { application, failure, failedChecks };
      }),
    ),
  };
}

export type VerdictFacts = ReturnType<typeof factsOf>;
