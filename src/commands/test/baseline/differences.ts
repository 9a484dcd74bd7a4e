/** The differences between two tests, in words: of checks, split votes and known failures. */

import { uniqBy } from 'es-toolkit';
import type { CauseAndFix } from '../../../cli/causeAndFix.ts';
import { linesText } from '../../../cli/positionText.ts';
import { failedChecksOf } from '../../../diagnosis/repair/trials.ts';
import { zonesOf } from '../../../domain/deployment/placement.ts';
import { compareFigure } from '../../../domain/metrics/pairedComparison.ts';
import { idsOf } from '../../../domain/verdict/acceptance.ts';
import { type BadOutcome, worstFirst } from '../../../domain/verdict/outcomes.ts';
import {
  decideVerdict,
  isStartFailure,
  type KnownFailure,
  type Verdict,
} from '../../../domain/verdict/verdict.ts';
import {
  type OperationCase,
  RACE_SEED_OFFSETS,
  runOperations,
} from '../../../experiment/runner/operationRuns.ts';
import { evaluateProperties } from '../../../library/properties/evaluateProperties.ts';
import { OUTAGE_CHECKS } from '../../../simulation/run/builtInChecks.ts';
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { asLowerBound, capitalize, withoutFullStop } from '../../../util/text/format.ts';
import { EVIDENCE, gatherEvidence } from '../../../verdict/evidence.ts';
import { counterexampleSummary, failureText } from '../../../verdict/faultSummary.ts';
import { durationCell } from '../../../verdict/measuredValues.ts';
import { failedOperationsOf, isOperationFailure } from '../../../verdict/operationFailures.ts';
import { figureOfCheck, outcomeOfCheck } from '../../../verdict/search/checkAdvice.ts';
import type { RecordedVerdict } from '../../../verdict/search/recordedSearch.ts';
import { isRequested, type SearchFinding, verdictOfSearch } from '../../../verdict/search/search.ts';
import { checksOf, titleOf } from '../../../verdict/search/searchPlan.ts';
import { createSearchTaskHandler } from '../../../verdict/search/searchTasks.ts';
import { splitVoteCountText } from '../../../verdict/search/splitVote.ts';
import type { JudgedTest } from '../../../verdict/testDeployment.ts';
import { losingClientsText, measuringClientText } from '../report/checkRows.ts';
import { displayOf } from '../report/checkTable.ts';
import { type CheckChange, compareChecks, isCutShort } from './compareTests.ts';

export interface BaselineDifference {
  readonly label: string;
  readonly status: CheckChange['status'] | 'new-warning' | 'accepted';
  /** A figure, `passes` or `fails`. */
  readonly before: string;
  readonly after: string;
  /** What follows `after` in the table. */
  readonly whoseLoss?: string;
  /** A sentence about what fails or is worse. Otherwise empty. */
  readonly text: string;
  /** For a regression of a check: its finding, with the run that shows it. */
  readonly finding?: SearchFinding;
  readonly at?: Position;
  /** For a known failure. */
  readonly failure?: KnownFailure;
  /** What it leads to, which orders the differences of one status. */
  readonly outcome?: BadOutcome | undefined;
  /** For a worse figure: how much longer writes stop or are lost, which orders those figures. */
  readonly addedMs?: number;
  readonly advice?: CauseAndFix;
  /** The command that shows its run. */
  readonly replay?: string;
}

const ORDER: readonly BaselineDifference['status'][] = [
  'newly-fails',
  'worse',
  'new-warning',
  'accepted',
  'still-fails',
  'fixed',
  'better',
  'same',
];

export const isRegression = ({ status }: Pick<BaselineDifference, 'status'>): boolean =>
  status === 'newly-fails' || status === 'worse';

/** What can stop a job. */
export const isNew = (difference: BaselineDifference): boolean =>
  isRegression(difference) || difference.status === 'new-warning';

function withRun(finding: SearchFinding, { index }: RecordedVerdict, { plan }: JudgedTest): SearchFinding {
  if (finding.counterexample?.index === index) return finding;
  const checkIndex = checksOf(plan).findIndex(({ name }) => name === finding.check.name);
  const result = createSearchTaskHandler(
    plan,
    evaluateProperties,
  )({ do: 'shrink', index, checkIndex, minValue: null, tries: 0 });
  return 'found' in result ? { ...finding, counterexample: result.found } : finding;
}

/** Lost writes count as the time in which they were written, as in the headline of a run. */
function addedMsOf({ before, after }: CheckChange, { check, counterexample }: SearchFinding): number {
  const added = (after?.value ?? 0) - (before?.value ?? 0);
  const figure = figureOfCheck(check);
  if (figure === 'downtimeMs' || figure === 'failoverMs') return added;
  if (figure !== 'lostWrites') return 0;
  const intervalsUs = counterexample!.prepared.scenario.clients.flatMap(({ writeUs }) => writeUs ?? []);
  return (added * Math.min(...intervalsUs)) / 1000;
}

function differenceOf(change: CheckChange, tested: JudgedTest): BaselineDifference {
  const { status } = change;
  const { check } = change.finding;
  const { label, show } = displayOf(check);
  const cellOf = (run: RecordedVerdict | undefined): string => {
    if (run === undefined) return 'not tested';
    if (show && run.value !== undefined && (check.requirement || run.violation === null))
      return asLowerBound(show(run.value), run.isOpen);
    return run.violation === null ? 'passes' : 'fails';
  };
  const whoseLoss = measuringClientText(check, change.after, tested.plan);
  const row = { label, status, before: cellOf(change.before), after: cellOf(change.after), whoseLoss };
  const failureOf = (each: SearchFinding) => `${capitalize(failureText(each, tested.plan))}.`;
  if (!isRegression(change))
    return { ...row, text: status === 'still-fails' ? failureOf(change.finding) : '' };
  const finding = withRun(change.finding, change.after!, tested);
  if (status !== 'worse')
    return { ...row, text: failureOf(finding), finding, outcome: outcomeOfCheck(check) };
  const subject = check.requirement ? `"${label}"` : label;
  const text = `${subject}: ${row.after} instead of ${row.before}, when ${counterexampleSummary(finding.counterexample!, tested.plan)}${losingClientsText(finding)}.`;
  return { ...row, text, finding, addedMs: addedMsOf(change, finding) };
}

/** Its cost comes from a single run, so only a longer failover-timeout can make that worse. */
function splitVoteDifferences(
  { splitVote: old }: JudgedTest,
  { splitVote: now }: JudgedTest,
): BaselineDifference[] {
  if (old === null || now === null) return [];
  const worse = (label: string, before: string, after: string): BaselineDifference[] => [
    { label, status: 'worse', before, after, text: `${label}: ${after} instead of ${before}.` },
  ];
  const isLonger =
    now.failoverTimeoutMs > old.failoverTimeoutMs &&
    compareFigure(old.downtimeMs, now.downtimeMs, 'ms') === 'worse';
  return [
    ...(isLonger
      ? worse('Write downtime after a split vote', durationCell(old.downtimeMs), durationCell(now.downtimeMs))
      : []),
    ...(now.interval[0] > old.interval[1]
      ? worse('Split votes', splitVoteCountText(old), splitVoteCountText(now))
      : []),
  ];
}

/** The baseline may have passed by chance, and its test may have left the operations out. */
function statusOfOperation(
  { operation, isAfterFailover }: OperationCase,
  { plan: { space, seed }, operations, knownFailures }: JudgedTest,
): BaselineDifference['status'] {
  const known = operations?.results.find(
    (each) => each.operation === operation && each.isAfterFailover === isAfterFailover,
  );
  if (known?.failure || knownFailures.some(isStartFailure) || !('base' in space)) return 'still-fails';
  let runs = 0;
  for (const offset of RACE_SEED_OFFSETS) {
    const result = runOperations(space.base, seed + offset, { cases: [{ operation, isAfterFailover }] })
      .results[0]!;
    if (result.failure !== null) return 'still-fails';
    runs += result.runs;
  }
  return runs > 0 ? 'newly-fails' : 'new-warning';
}

function reported(failure: KnownFailure, status: BaselineDifference['status']): BaselineDifference {
  const { code, text, at, outcome } = failure;
  return {
    failure,
    outcome,
    label: code,
    status,
    before: status === 'still-fails' ? 'reported' : '-',
    after: 'reported',
    text: at && status === 'newly-fails' ? `${withoutFullStop(text)} (${linesText([at])}).` : text,
  };
}

/** A test reports only its worst operation, which must not hide that another newly fails. */
function operationDifferences(
  before: JudgedTest,
  { plan: { space }, operations }: JudgedTest,
): BaselineDifference[] {
  if (operations === null || !('base' in space)) return [];
  const differences: BaselineDifference[] = [];
  for (const result of failedOperationsOf(operations)) {
    const facts = {
      prepared: space.base,
      operations: { ...operations, results: [result] },
      requiresRestarts: true,
    };
    const [failure] = gatherEvidence('test', facts, [EVIDENCE.operations]);
    differences.push(reported(failure!, statusOfOperation(result, before)));
    if (differences.some(isRegression)) break;
  }
  return uniqBy(differences, ({ status }) => status);
}

/** 2: a node does not start. 1: an error of `check`, or a library that fails. 0: any other warning. */
function gravityOf(failure: KnownFailure): number {
  if (isStartFailure(failure)) return 2;
  return Number(failure.source === 'library' || failure.isError === true);
}

function knownFailureDifferences(before: JudgedTest, after: JudgedTest): BaselineDifference[] {
  // The project's libraries are tried only after a pass.
  const hasTriedLibraries = verdictOfSearch(before.summary, []) === 'PASS';
  return after.knownFailures.flatMap((failure) => {
    if (isOperationFailure(failure) && failure.outcome) return operationDifferences(before, after);
    const { application: now } = failure;
    if (now !== undefined) {
      // The same cause under another name is a renamed application.
      const isShared = before.knownFailures.some(
        ({ application: old }) =>
          old && (old.name === now.name || old.cause === now.cause) && (old.neverWrites || !now.neverWrites),
      );
      return reported(failure, isShared ? 'still-fails' : 'newly-fails');
    }
    // One rule can be a warning in the baseline and an error now, or apply to one more node.
    const isAlike = (each: KnownFailure) =>
      each.code === failure.code && gravityOf(each) >= gravityOf(failure);
    const olds = before.knownFailures.filter(isAlike);
    const isShared =
      gravityOf(failure) === 0
        ? idsOf([failure]).every((id) => idsOf(olds).includes(id))
        : olds.some(({ text }) => text === failure.text) ||
          olds.length >= after.knownFailures.filter(isAlike).length;
    const fails = gravityOf(failure) > 0 && (failure.source !== 'library' || hasTriedLibraries);
    return reported(failure, isShared ? 'still-fails' : fails ? 'newly-fails' : 'new-warning');
  });
}

/** Operations and libraries are tried only if the checks pass, so their absence may be no repair. */
function repairedFailures(before: JudgedTest, after: JudgedTest): BaselineDifference[] {
  const hasTriedAll =
    verdictOfSearch(after.summary, []) === 'PASS' && !after.knownFailures.some(isStartFailure);
  const gone = before.knownFailures.filter(
    ({ code, source }) =>
      (hasTriedAll || source === 'check') && after.knownFailures.every((each) => each.code !== code),
  );
  return uniqBy(gone, ({ code }) => code).map(({ code }) => ({
    label: code,
    status: 'fixed',
    before: 'reported',
    after: '-',
    text: '',
  }));
}

/** No run can show it: without a required spread, the target has no zone that must be survived. */
function lostSpreadDifferences(before: JudgedTest, after: JudgedTest): BaselineDifference[] {
  const [old, now] = [before, after].map(({ plan: { space } }) =>
    'base' in space ? zonesOf(space.base.scenario.deployment) : undefined,
  );
  if (old === undefined) return [];
  const isWeaker = now === undefined || (now.restsOn === 'preference' && old.restsOn !== 'preference');
  if (!isWeaker) return [];
  const change = now === undefined ? 'are no longer spread' : 'now only prefer to be spread';
  const text = `The pods ${change} over zones, so the loss of one zone may stop all of them.`;
  return [
    {
      label: 'Spread over zones',
      status: 'new-warning',
      before: 'yes',
      after: now ? 'preferred' : 'no',
      text,
    },
  ];
}

/** Input that is unknown in only one revision may make the difference. */
export function unknownInOneOf(...tests: readonly JudgedTest[]): KnownFailure[] {
  const unknown = tests.map(({ knownFailures }) => knownFailures.filter(({ mayRefute }) => mayRefute));
  return unknown
    .flat()
    .filter(({ code }) => unknown.some((all) => all.every((each) => each.code !== code)))
    .map(({ independentFailures: _, ...failure }) => failure);
}

/** The failed checks and the errors which show that the cluster cannot fail over. */
function failoverObstaclesOf(test: JudgedTest): string[] {
  const errors = test.knownFailures.filter(
    (each) => gravityOf(each) > 0 && (each.outcome === 'writes-stop' || each.outcome === 'cannot-start'),
  );
  return [
    ...failedChecksOf(test).filter((name) => OUTAGE_CHECKS.includes(name)),
    ...errors.map(({ code }) => code),
  ];
}

/** The worst first. */
export function differencesOf(
  before: JudgedTest,
  after: JudgedTest,
  ofRollout: readonly BaselineDifference[] = [],
): BaselineDifference[] {
  const known = knownFailureDifferences(before, after);
  const lostSpread = lostSpreadDifferences(before, after);
  // A test that was cut short, or takes no zone down any more, has too few runs to show an improvement.
  const showsImprovements =
    !isCutShort(after) && lostSpread.length === 0 && unknownInOneOf(before, after).length === 0;
  // Without a failover, no writes are lost and no second master appears.
  const [formerObstacles, obstacles] = [failoverObstaclesOf(before), failoverObstaclesOf(after)];
  const isShown = ({ status }: CheckChange): boolean => {
    if (status === 'better') return showsImprovements && obstacles.length === 0;
    return (
      status !== 'fixed' || (showsImprovements && obstacles.every((each) => formerObstacles.includes(each)))
    );
  };
  const checks = compareChecks(before, after, evaluateProperties)
    .filter(isShown)
    .map((each) => differenceOf(each, after));
  return worstFirst([
    ...known.filter(isRegression),
    ...checks,
    ...ofRollout,
    ...splitVoteDifferences(before, after),
    ...lostSpread,
    ...known.filter((each) => !isRegression(each)),
    ...(lostSpread.length === 0 ? repairedFailures(before, after) : []),
  ]).sort((a, b) => ORDER.indexOf(a.status) - ORDER.indexOf(b.status) || (b.addedMs ?? 0) - (a.addedMs ?? 0));
}

function verdictOfRegression(
  { status, finding }: BaselineDifference,
  before: JudgedTest,
  after: JudgedTest,
): Verdict {
  const isRequestedCheck = finding !== undefined && isRequested(finding.check);
  const check = { status: 'failed', isRequested: isRequestedCheck || status === 'worse' } as const;
  const unknown = unknownInOneOf(before, after);
  if (finding === undefined || status === 'worse') return decideVerdict([check], unknown);
  const value = after.knownFailures.find(({ mayRefute }) => mayRefute === 'requested');
  if (value?.independentFailures?.includes(titleOf(finding.check)) === false) return 'INCONCLUSIVE';
  return decideVerdict([check], unknown.concat(value ?? []));
}

export function verdictOfDifferences(
  differences: readonly BaselineDifference[],
  before: JudgedTest,
  after: JudgedTest,
): Verdict {
  const regressions = differences.filter(isRegression);
  if (regressions.some((each) => verdictOfRegression(each, before, after) === 'FAIL')) return 'FAIL';
  if (regressions.length > 0) return 'INCONCLUSIVE';
  const { summary, knownFailures } = after;
  // A shared failure must not hide a threshold that nothing measures.
  const findings = summary.findings.map((each) =>
    each.verdict === 'falsified' ? { ...each, verdict: 'held' as const } : each,
  );
  if (
    verdictOfSearch(
      { ...summary, findings },
      knownFailures.filter(({ required }) => required === 'unexercised'),
    ) === 'INCONCLUSIVE'
  )
    return 'INCONCLUSIVE';
  if (unknownInOneOf(before, after).length > 0) return 'WARN';
  return isCutShort(before) || differences.some(({ text }) => text !== '') ? 'WARN' : 'PASS';
}
