/** The built-in checks and user requirements of a deployment, as fast-check properties. */

import fc from 'fast-check';
import { isRestartRequirement } from '../domain/scenario/operations.ts';
import { isAsLoaded, type PreparedRun } from '../domain/scenario/preparedRun.ts';
import { idsOf } from '../domain/verdict/acceptance.ts';
import { refutingInputOf } from '../domain/verdict/notChecked.ts';
import type { KnownFailure } from '../domain/verdict/verdict.ts';
import { type ArbitraryRun, clusterOriginOf, printableRun } from '../experiment/arbitraries/printableRun.ts';
import { withoutFaultOptions } from '../experiment/requirements/namedFaults.ts';
import { projectThresholdsOf } from '../experiment/requirements/requirements.ts';
import { untestedLibrariesOf } from '../experiment/runner/applications.ts';
import { type OperationResults, runOperations } from '../experiment/runner/operationRuns.ts';
import { failoversIn } from '../experiment/runner/singleFaults.ts';
import { originOfRun } from '../input/scenarioWriter/savedSource.ts';
import { simulate } from '../simulation/run/simulate.ts';
import { withEventTimes } from '../simulation/run/simulation.ts';
import { canBreakLater, unfinishedPartOf } from '../simulation/run/unfinishedTimeline.ts';
import { lazy } from '../util/memoize.ts';
import type { OwnLibraryResult } from '../verdict/clientFailures.ts';
import { EVIDENCE, gatherEvidence } from '../verdict/evidence.ts';
import { failedOperationsOf } from '../verdict/operationFailures.ts';
import { adviceOn, howToExercise } from '../verdict/search/checkAdvice.ts';
import { expectationsOf } from '../verdict/search/saveCounterexamples.ts';
import { type Check, titleOf } from '../verdict/search/searchPlan.ts';
import { type ProtocolChecks, type RunVerdict, SharedRuns } from '../verdict/search/sharedRuns.ts';
import type { DeploymentProperty } from './deploymentProperty.ts';
import { rejectOpenGuess } from './warnOfKnownFailures.ts';

const NO_KNOWN_FAILURE = 'no-known-failure';
const MAX_SEED = 1_000_000;
/** fast-check's default. Up to this count, no run is added to those of `test`. */
const DEFAULT_NUM_RUNS = 100;

interface Suite {
  readonly target: PreparedRun;
  readonly singleFaults: SharedRuns;
  /** With those of a scenario's own timeline, which `test` runs in their place. */
  readonly allRuns: readonly SharedRuns[];
  /** The checks that become properties. */
  readonly listed: readonly Check[];
  /** Set if the scenario's duration cuts its timeline short. Completes "the run ends …". */
  readonly unfinishedPart: () => string | null;
  readonly operations: () => OperationResults;
  readonly knownFailures: () => readonly KnownFailure[];
}

/** The first property also answers for the checks that have none of their own, such as the protocol properties. */
function findFailure({ allRuns, listed }: Suite, check: Check): RunVerdict | undefined {
  for (const runs of allRuns) {
    for (const each of runs.checks) {
      const owner = listed.find(({ name }) => name === each.name) ?? listed[0];
      const failure = owner?.name === check.name ? runs.failureOf(each) : undefined;
      if (failure !== undefined) return failure;
    }
  }
  return undefined;
}

/** As a clause. */
function failuresOf(runs: SharedRuns): Omit<OwnLibraryResult, 'application'> {
  const failed = runs.checks.filter((check) => runs.failureOf(check));
  const [first] = failed;
  return {
    failedChecks: failed.map(({ name }) => name),
    failure: first && {
      main: `"${first.name}" is not met`,
      detail: runs.failureOf(first)!.verdict.violation!,
    },
  };
}

function violationError({ run, check, verdict }: RunVerdict): Error {
  const { scenario } = run.prepared;
  const unknown = refutingInputOf(scenario.deployment).map(({ text }) => text);
  return new Error(
    [`${check.name}: ${verdict.violation}`, ...adviceOn(check, scenario), ...unknown].join('\n'),
  );
}

const originOf = (target: PreparedRun) =>
  isAsLoaded(target) ? originOfRun(target) : clusterOriginOf(target);

/** A property cannot know how many runs will follow, so each of its runs fails if any run of `test` does. */
function propertyOf(suite: Suite, check: Check): fc.IProperty<[ArbitraryRun]> {
  const { target, singleFaults: runs } = suite;
  const ofTest = lazy(() => runs.all(check));
  const outcome = lazy(() => {
    const failure = findFailure(suite, check);
    return {
      failure,
      isExercised:
        failure !== undefined ||
        ofTest()[check.requirement?.faults ? 'every' : 'some'](({ verdict }) => verdict.witnessed),
    };
  });
  const generated = new WeakMap<ArbitraryRun, RunVerdict>();
  const property = fc.property(fc.constant<ArbitraryRun>({ prepared: target, seed: 1 }), (run) => {
    // A run from fast-check's `examples` has not been judged yet.
    const result = generated.get(run) ?? runs.judge(check, run);
    const isDecisive = check.requirement?.percentile == null || result === outcome().failure;
    if (isDecisive && result.verdict.violation !== null) throw violationError(result);
    if (!generated.has(run)) return;
    if (!outcome().isExercised)
      throw new Error(`${check.name}: INCONCLUSIVE: no fault exercised it. ${howToExercise(check)}`);
    const unfinished = suite.unfinishedPart();
    if (unfinished !== null && check.requirement && canBreakLater(check.requirement.expectation))
      throw new Error(`${check.name}: INCONCLUSIVE: the run ends ${unfinished}. Set a longer duration.`);
  });
  let unnumberedRuns = 0;
  // An arbitrary does not learn the number of the run, so it could only draw faults at random.
  property.generate = (random, runId = unnumberedRuns++) => {
    const isExtra = !check.requirement?.faults && runId >= Math.max(runs.count, DEFAULT_NUM_RUNS);
    const result =
      outcome().failure ??
      (isExtra ? runs.at(check, runId, random.nextInt(1, MAX_SEED)) : ofTest()[runId % ofTest().length]!);
    const expect = expectationsOf(result.check).filter((yaml) => yaml !== '');
    const printable = printableRun(result.run.prepared, result.run.seed, { ...originOf(target), expect });
    generated.set(printable, result);
    return new fc.Value<[ArbitraryRun]>([printable], undefined);
  };
  // A single fault is already minimal.
  property.shrink = () => fc.Stream.nil();
  return property;
}

/** The routine operations have runs of their own, which are simulated once. */
function restartPropertyOf({ target, operations }: Suite, name: string): fc.IProperty<[ArbitraryRun]> {
  const worstRun = fc.constant(null).map((): ArbitraryRun => {
    const failure = failedOperationsOf(operations())[0]?.failure;
    const { prepared, seed } = failure?.run ?? { prepared: target, seed: 1 };
    return printableRun(prepared, seed, {
      ...originOf(target),
      expect: failure ? [`{ check: ${failure.check} }`] : [],
    });
  });
  return fc.property<[ArbitraryRun]>(worstRun, () => {
    const facts = { prepared: target, operations: operations(), requiresRestarts: true };
    const [failure] = gatherEvidence('propertiesOf', facts, [EVIDENCE.operations]);
    if (failure)
      throw new Error(`${name}: ${failure.required === 'failed' ? '' : 'INCONCLUSIVE: '}${failure.text}`);
  });
}

/** Fails where `test` says WARN. No single run shows that, so its argument is only the target. */
function knownFailuresPropertyOf({ target, knownFailures }: Suite): fc.IProperty<[ArbitraryRun]> {
  const run = {
    prepared: { ...target },
    seed: 1,
    [fc.toStringMethod]: () => target.scenario.deployment.name,
  };
  return fc.property<[ArbitraryRun]>(fc.constant(run), () => {
    const failures = knownFailures();
    if (failures.length === 0) return;
    const lines = [
      `${NO_KNOWN_FAILURE}: WARN`,
      ...failures.map(({ text }) => text),
      `To accept this, give propertiesOf or defineCluster the option { allow: ${JSON.stringify(idsOf(failures))} }.`,
    ];
    throw new Error(lines.join('\n'));
  });
}

/** One property for each built-in pass/fail check, one for the reasons of a WARN, and one for each threshold. */
export function deploymentPropertiesOf(
  target: PreparedRun,
  required: readonly string[],
  protocol: ProtocolChecks,
): DeploymentProperty[] {
  const { timeline, deployment } = target.scenario;
  rejectOpenGuess(refutingInputOf(deployment));
  const thresholds = required.filter((text) => !isRestartRequirement(text));
  const restarts = [...required, ...projectThresholdsOf(target)].find(isRestartRequirement);
  const singleFaults = new SharedRuns(target, 'single', thresholds, protocol);
  const hasTimeline = !target.isDeployment && timeline.length > 0;
  const allRuns = [
    singleFaults,
    ...(hasTimeline ? [new SharedRuns(target, 'timeline', thresholds, protocol)] : []),
  ];
  const operations = lazy(() => runOperations(target, 1, { failovers: failoversIn(singleFaults.plan()!) }));
  const knownFailures = lazy(() => {
    for (const runs of allRuns) runs.all(runs.checks[0]!);
    for (const check of singleFaults.checks) if (check.requirement?.faults) singleFaults.all(check);
    const plain = withoutFaultOptions(target);
    // A library is not to blame for what fails with the generic client too.
    const libraries = plain.isDeployment
      ? untestedLibrariesOf(target).filter(
          () => !singleFaults.checks.some((check) => singleFaults.failureOf(check)),
        )
      : [];
    return gatherEvidence('propertiesOf', {
      prepared: target,
      requirements: singleFaults.requirements,
      singleFaults: singleFaults.plan()!,
      ownLibraries: libraries.map((application) => ({
        application,
        ...failuresOf(new SharedRuns(plain, 'single', thresholds, protocol, [application])),
      })),
      operations: operations(),
      unboundedFigures: [...singleFaults.unboundedFigures],
      ineffectiveActions: allRuns.flatMap((runs) => runs.ineffectiveActions),
      badEnds: allRuns.flatMap((runs) => runs.badEnds),
      unmeasuredMasters: allRuns.flatMap((runs) => [...runs.unmeasuredMasters]),
      scriptAssumptions: allRuns.flatMap((runs) => [...runs.scriptAssumptions]),
    });
  });
  const unfinishedPart = lazy(() =>
    hasTimeline ? unfinishedPartOf(simulate(target, 1).document, withEventTimes(target, 1).scenario) : null,
  );
  const listed = singleFaults.checks.filter(({ property }) => property === null);
  const suite = { target, singleFaults, allRuns, listed, unfinishedPart, operations, knownFailures };
  const properties = listed.map((check) => ({
    name: check.name,
    statement: check.statement,
    title: titleOf(check),
    property: propertyOf(suite, check),
  }));
  properties.splice(listed.filter(({ requirement }) => !requirement).length, 0, {
    name: NO_KNOWN_FAILURE,
    statement: 'Nothing stands against a PASS that is not allowed.',
    title: 'No other failure is known',
    property: knownFailuresPropertyOf(suite),
  });
  if (restarts !== undefined)
    properties.push({
      name: restarts,
      statement: 'The cluster comes back from each routine operation, with its data.',
      title: restarts,
      property: restartPropertyOf(suite, restarts),
    });
  return properties.map((each) => ({
    ...each,
    // These properties fail if no run exercises them.
    notApplicable: null,
    get knownFailures() {
      return knownFailures();
    },
  }));
}
