/** The test of a deployment: its plan, search, evidence and verdict. It seeks no cause or fix, and prints nothing. */

import type { AfterRun } from '../domain/runResult/followUp.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import { hasTimeline } from '../domain/scenario/preparedRun.ts';
import { startFailuresOf } from '../domain/verdict/notChecked.ts';
import type { KnownFailure, Verdict } from '../domain/verdict/verdict.ts';
import { untestedLibrariesOf, withClientLibraries } from '../experiment/runner/applications.ts';
import { type OperationResults, runOperations } from '../experiment/runner/operationRuns.ts';
import { failoversIn } from '../experiment/runner/singleFaults.ts';
import { interruptibly } from '../util/interruptibly.ts';
import { lazy } from '../util/memoize.ts';
import { currentFileOverrides, withFileOverrides } from '../util/parsing/readFiles.ts';
import { allowsLibraryHarm, type OwnLibraryResult } from './clientFailures.ts';
import { gatherEvidence } from './evidence.ts';
import type { KnownFacts } from './facts.ts';
import { failureClauses } from './faultSummary.ts';
import { afterRunsOf } from './followUpFailures.ts';
import type { RecordedSearch } from './search/recordedSearch.ts';
import { type SearchOptions, search, verdictOfSearch } from './search/search.ts';
import { type Check, type SearchPlan, titleOf } from './search/searchPlan.ts';
import { type SplitVote, splitVoteOfSearch } from './search/splitVote.ts';
import type { RunOutcome } from './search/tally.ts';
import { withOtherValues } from './unknownValues.ts';

/** The test that a command would run. */
export interface TestSetup {
  readonly planOf: (prepared: PreparedRun) => SearchPlan;
  readonly optionsOf: (plan: SearchPlan) => SearchOptions;
  readonly progress: (runs: number, note?: string) => void;
  readonly stop: AbortSignal;
}

export interface DeploymentTest extends RecordedSearch {
  /** The worst after the runs of the user's timeline. Takes further runs. Empty without a timeline. */
  afterRun(): AfterRun;
  /** Takes further runs, which a search spares the candidates that it discards. `files` are edits in memory. */
  judge(files?: ReadonlyMap<string, string>): Promise<JudgedTest>;
}

type LibraryTest = OwnLibraryResult & { readonly base: PreparedRun; readonly test: DeploymentTest };

export interface JudgedTest extends DeploymentTest {
  readonly verdict: Verdict;
  readonly knownFailures: readonly KnownFailure[];
  readonly operations: OperationResults | null;
  readonly ownLibraries: readonly LibraryTest[];
  readonly splitVote: SplitVote | null;
}

const passesBuiltInChecks = ({ summary }: Pick<RecordedSearch, 'summary'>): boolean =>
  summary.findings.every(({ verdict, check }) => verdict !== 'falsified' || check.requirement !== null);

/** In a cluster that fails a built-in check, the operations would mostly show that defect again. */
function operationsOf(prepared: PreparedRun, { plan, summary }: RecordedSearch): OperationResults | null {
  const { space, seed, requiresRestarts } = plan;
  if (summary.interrupted || startFailuresOf(prepared.scenario.deployment).length > 0) return null;
  if (!requiresRestarts && !(space.kind === 'single' && passesBuiltInChecks({ summary }))) return null;
  return runOperations(prepared, seed, { failovers: space.kind === 'single' ? failoversIn(space) : [] });
}

/** Random faults are not the user's actions, so the timeline is then tried alone. */
function afterRunOfTest({ plan: { space, seed }, outcomes, summary }: RecordedSearch): AfterRun {
  if (space.kind !== 'around' || !hasTimeline(space.base) || summary.interrupted) return {};
  const runs = outcomes.flatMap(({ index, endState }) =>
    endState === undefined ? [] : { seed: seed + index, endState },
  );
  return afterRunsOf(space.base, runs.length > 0 ? runs : [{ seed, endState: '' }]);
}

/** A test with the generic client says little about an application whose library keeps waiting for the old master. */
async function testOwnLibraries({ plan, summary }: RecordedSearch, setup: TestSetup): Promise<LibraryTest[]> {
  const { space } = plan;
  if (space.kind === 'clusters' || !space.base.isDeployment || plan.questions.length === 0) return [];
  const results: LibraryTest[] = [];
  const stopsAtFirstFailure = !allowsLibraryHarm(space.base.scenario.deployment);
  const options = { runs: summary.coveredRuns, timeMs: null, stopsAtFirstFailure };
  for (const application of untestedLibrariesOf(space.base)) {
    const base = withClientLibraries(space.base, [application]);
    const own = { plan: { ...plan, space: { ...space, base } }, skipsShrinking: space.kind === 'single' };
    const test = await testDeployment(base, setup, { ...options, ...own });
    const { findings, interrupted } = test.summary;
    if (interrupted) break;
    const failed = findings.filter(({ verdict }) => verdict === 'falsified');
    const failure = failed[0] && failureClauses(failed[0], plan);
    results.push({ application, failedChecks: failed.map(({ check }) => check.name), failure, base, test });
  }
  return results;
}

/** Those of `checks` that do not hold in a test of this plan. */
async function unmetAmong(
  checks: readonly Check[],
  plan: SearchPlan,
  prepared: PreparedRun,
  setup: TestSetup,
): Promise<Check[]> {
  if (checks.length === 0) return [];
  const isAmong = ({ name }: Check): boolean => checks.some((each) => each.name === name);
  const { summary } = await testDeployment(prepared, setup, { plan, stopsAtFirstFailure: isAmong });
  const verdictOf = ({ name }: Check) => summary.findings.find(({ check }) => check.name === name)?.verdict;
  const rest = checks.filter((each) => verdictOf(each) !== 'falsified');
  if (rest.length === checks.length) return checks.filter((each) => verdictOf(each) !== 'held');
  // The test has stopped early, so the rest needs another.
  const unmet = await unmetAmong(rest, plan, prepared, setup);
  return checks.filter((each) => !rest.includes(each) || unmet.includes(each));
}

/** The titles of the failed checks that hold with no other value of the unknown directives. Undefined if none was tried. */
export async function independentFailuresOfTest(
  { plan, summary }: RecordedSearch,
  setup: TestSetup,
): Promise<string[] | undefined> {
  const { space } = plan;
  const failed = summary.findings.filter(({ verdict }) => verdict === 'falsified');
  if (space.kind === 'clusters' || summary.interrupted || failed.length === 0) return undefined;
  const plans = withOtherValues(space.base)?.map((base) => ({ ...plan, space: { ...space, base } }));
  if (!plans?.length) return undefined;
  let checks = failed.map(({ check }) => check);
  for (const other of plans) checks = await unmetAmong(checks, other, space.base, setup);
  return checks.map(titleOf);
}

async function judgeTest(
  prepared: PreparedRun,
  test: DeploymentTest,
  setup: TestSetup,
  files = currentFileOverrides(),
): Promise<JudgedTest> {
  const { plan, summary } = test;
  const { space } = plan;
  const hasPassed = verdictOfSearch(summary, []) === 'PASS';
  const ownLibraries = hasPassed ? await testOwnLibraries(test, setup) : [];
  const splitVote = await interruptibly(() => splitVoteOfSearch(plan, summary));
  const operations = await interruptibly(() => operationsOf(prepared, test));
  const needsForecasts = hasPassed && 'base' in space && untestedLibrariesOf(space.base).length > 0;
  const facts: KnownFacts = {
    ...plan,
    prepared,
    splitVote,
    operations,
    afterRun: await interruptibly(test.afterRun),
    singleFaults: space.kind === 'single' ? space : { untriedMasters: [] },
    independentFailures: await independentFailuresOfTest(test, setup),
    unboundedFigures: summary.figures.unbounded,
    badEnds: passesBuiltInChecks(test) ? summary.figures.badEnds : [],
    // One of the built-in faults must not take the headline from another that fails.
    ineffectiveActions: hasPassed || space.kind !== 'single' ? summary.ineffectiveActions : [],
    unmeasuredMasters: summary.unmeasuredMasters ?? [],
    scriptAssumptions: summary.scriptAssumptions,
    ownLibraries,
    otherClients: 'base' in space ? space.base.scenario.clients : [],
    ...((!needsForecasts || ownLibraries.length > 0) && { forecasts: null }),
  };
  const knownFailures = summary.interrupted
    ? startFailuresOf(prepared.scenario.deployment)
    : await interruptibly(() => withFileOverrides(files, () => gatherEvidence('test', facts)));
  // Ctrl-C may also have cut short one of the further tests above.
  const whole = { ...summary, interrupted: summary.interrupted || setup.stop.aborted };
  const verdict = verdictOfSearch(whole, knownFailures);
  return { ...test, summary: whole, verdict, knownFailures, operations, ownLibraries, splitVote };
}

/** By default no run is shrunk, and only a failed check gets a counterexample. */
export async function testDeployment(
  prepared: PreparedRun,
  setup: TestSetup,
  { plan: given, ...overrides }: Partial<SearchOptions> & { readonly plan?: SearchPlan } = {},
): Promise<DeploymentTest> {
  const plan = given ?? (await interruptibly(() => setup.planOf(prepared)));
  const outcomes: RunOutcome[] = [];
  const options: SearchOptions = {
    ...setup.optionsOf(plan),
    // Further runs would only show consequences of the missing nodes.
    stopsAtFirstFailure: startFailuresOf(prepared.scenario.deployment).length > 0,
    skipsShrinking: true,
    omitsWorstRuns: true,
    ...overrides,
    onOutcome: (each) => outcomes.push(each),
  };
  const summary = await search(plan, options, setup.stop);
  const judge: DeploymentTest['judge'] = (files) => judgeTest(prepared, test, setup, files);
  const afterRun = lazy(() => afterRunOfTest({ plan, summary, outcomes }));
  const test = { plan, summary, outcomes, afterRun, judge };
  return test;
}
