/** The terminal report of `sentinelsim test` for the built-in checks: verdict, table, and runs to replay. */

import { headlineOf, labelledText } from '../../../cli/screen.ts';
import { defaultRunCount } from '../../../cli/testSetup.ts';
import { hasDefaultOptions, libraryLabel } from '../../../domain/clients/libraryChoice.ts';
import { dependsOnFailedLookups } from '../../../domain/deployment/failedLookups.ts';
import { RESTARTS_UNSEEN } from '../../../domain/liveState/snapshot.ts';
import { GROWING_LOSS } from '../../../domain/metrics/growingLoss.ts';
import { unmeasuredLossText } from '../../../domain/metrics/splitBrain.ts';
import { hasTimeline } from '../../../domain/scenario/preparedRun.ts';
import { isStartFailure, type Verdict } from '../../../domain/verdict/verdict.ts';
import { largestPartTexts } from '../../../simulation/conditions/breakdown.ts';
import type { Sentence } from '../../../util/text/clauses.ts';
import { capitalize, formatList, pluralize } from '../../../util/text/format.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { brokenClusterClauses, brokenClusterText } from '../../../verdict/brokenCluster.ts';
import type { OwnLibraryResult } from '../../../verdict/clientFailures.ts';
import { failedWorstFirst, failureClauses, faultSummary } from '../../../verdict/faultSummary.ts';
import { adviceOn } from '../../../verdict/search/checkAdvice.ts';
import { type SearchFinding, type SearchSummary, verdictOfSearch } from '../../../verdict/search/search.ts';
import type { SearchPlan } from '../../../verdict/search/searchPlan.ts';
import { failedRows, figureRows, passedRow } from './checkRows.ts';
import { checkTableLines } from './checkTable.ts';
import {
  assembleReport,
  inconclusiveSentences,
  type TestReport,
  type TestReportContext,
} from './reportLayout.ts';
import { briefSubjectRows, detailedSubjectRows, formatRows, type ReportRow } from './subjectRows.ts';

const MAX_NAMED_KINDS = 3;

function coveredFaultsText({ space }: SearchPlan, isAll: boolean): string {
  if (space.kind !== 'around') return '';
  if (space.kinds.length > 0)
    return ` with random faults${space.kinds.length > MAX_NAMED_KINDS ? '' : ` (${space.kinds.join(', ')})`}`;
  const { isDeployment, reading, scenario } = space.base;
  if (!isDeployment && !reading?.fault?.length) return " of the scenario's timeline";
  return ` in which ${faultSummary(scenario)}${isAll ? '. No other fault was tested' : ''}`;
}

/** The faults that thresholds bring with them, and that have runs of their own. */
function separateFaultsOf({ plan, operations }: TestReportContext): string[] {
  const named = plan.requirements.flatMap(({ faults }) => (faults ? `"${faults.join(' and ')}"` : []));
  return [...new Set(named), ...(operations?.results.some(({ runs }) => runs > 0) ? ['restarts'] : [])];
}

function verdictText(
  { findings, runs, coveredRuns }: SearchSummary,
  context: TestReportContext,
): string | Sentence[] {
  const { plan, operations } = context;
  const [failed] = failedWorstFirst(findings);
  if (failed !== undefined) {
    const { main, detail } = brokenClusterClauses(plan) ?? failureClauses(failed, plan);
    return [{ main: capitalize(main), detail }];
  }
  const { space } = plan;
  if (space.kind !== 'single') {
    const separate = separateFaultsOf(context);
    const further = separate.length === 0 ? '' : `Separate runs tested ${formatList(separate)}.`;
    return [
      `No check failed in ${pluralize(coveredRuns, 'run')}${coveredFaultsText(plan, further === '')}.`,
      further,
    ];
  }
  if (
    coveredRuns < space.cases.length ||
    space.untriedMasters.length > 0 ||
    space.base.scenario.deployment.isSnapshot
  )
    return `No check failed in ${pluralize(runs, 'single-fault run')}.`;
  const survivesRestarts = operations?.results.every((each) => each.runs > 0 && each.failure === null);
  return `Recovers from each single fault${survivesRestarts ? ', and from restarts' : ''} (${pluralize(runs, 'run')}).`;
}

/** A library that fails is a known failure, which the headline names. */
function ownLibraryNotes({ application: { library }, failure }: OwnLibraryResult): string[] {
  const options = hasDefaultOptions(library) ? 'its default' : 'your';
  return failure === undefined
    ? [`Your project uses ${libraryLabel(library)} (assumed). With ${options} options this test passes too.`]
    : [];
}

const adviceOnFinding = ({ check, counterexample }: SearchFinding) =>
  adviceOn(check, counterexample!.prepared.scenario);

function omitsProjectThresholds({ space }: SearchPlan): boolean {
  if (space.kind !== 'around' || space.base.isDeploymentWithFaults) return false;
  return hasTimeline(space.base) && Boolean(space.base.scenario.deployment.require?.length);
}

/** How to accept a loss of data. Without a failure, what the test left out. */
function verdictNotes({ findings }: SearchSummary, context: TestReportContext): string[] {
  const [failed] = failedWorstFirst(findings);
  if (failed !== undefined)
    return failed.check.name === 'keeps-data' && !context.advice?.hasOtherCause
      ? adviceOnFinding(failed)
      : [];
  const { space, questions } = context.plan;
  const needsFastDns = space.kind === 'single' && dependsOnFailedLookups(space.base.scenario.deployment);
  const isSnapshot = 'base' in space && space.base.scenario.deployment.isSnapshot;
  return [
    ...(isSnapshot ? [`Not checked: ${RESTARTS_UNSEEN}. Test the real files too.`] : []),
    ...(needsFastDns
      ? ['Not checked: slow DNS, which can prevent a failover. sentinelsim run TARGET --verbose tries it.']
      : []),
    ...(omitsProjectThresholds(context.plan)
      ? [
          "The thresholds of x-sentinelsim.require were not applied to this scenario's timeline. Pass them with --require.",
        ]
      : []),
    ...(questions.includes('keeps-data')
      ? []
      : ['The loss of earlier data is allowed, and was not checked.']),
  ];
}

function faultsText({ space }: SearchPlan, isComplete: boolean): string {
  if (space.kind === 'around' && space.kinds.length === 0) return 'None was added to those that you gave.';
  if (space.kind === 'around') return `Random, up to ${space.maxFaults} in a run.`;
  const faults =
    space.kind === 'single' && space.base.scenario.deployment.kubernetes !== undefined
      ? 'container crash or pause; pod deleted or replaced late; node lost, drained or partitioned; rolling update; SENTINEL FAILOVER'
      : 'crash, restart, pause or shutdown of a node; host or site down or partitioned; SENTINEL FAILOVER';
  return `One in each run, with each promotable server as the master: ${faults}.${isComplete ? '' : ' Too few runs to try them all.'}`;
}

function notesOf(search: SearchSummary, context: TestReportContext, verdict: Verdict): string[] {
  const { ownLibraries = [], knownFailures = [] } = context;
  const { unbounded, expectedOutages, unmeasuredMaster } = search.figures;
  if (knownFailures.some(isStartFailure)) return [];
  return [
    ...verdictNotes(search, context),
    ...(unbounded.includes('lostWrites') &&
    verdict !== 'FAIL' &&
    knownFailures.every(({ code }) => code !== 'unbounded')
      ? [GROWING_LOSS]
      : []),
    ...(unmeasuredMaster &&
    verdict !== 'FAIL' &&
    knownFailures.every(({ code }) => code !== 'loss-not-measured')
      ? [`There is split brain, and ${unmeasuredLossText(unmeasuredMaster)}.`]
      : []),
    ...(expectedOutages > 0 && verdict !== 'FAIL'
      ? [
          `In ${pluralize(expectedOutages, 'run')}, writes stopped until a repair: too much had failed, or a recovery was under way.`,
        ]
      : []),
    ...ownLibraries.flatMap(ownLibraryNotes),
    ...(search.isStoppedByFailures
      ? [
          `The test stopped after ${pluralize(search.runs, 'run')}, because many failed. --runs sets a number.`,
        ]
      : []),
  ];
}

/** The figures and the subjects. In a failed test, what fails, and one row for what passes. */
function briefRows(search: SearchSummary, plan: SearchPlan, subjects: readonly ReportRow[]): ReportRow[] {
  const failed = failedWorstFirst(search.findings);
  const marked = (marks: string) => subjects.filter(({ mark }) => marks.includes(mark));
  if (failed.length === 0)
    return marked('✗').length === 0
      ? [...figureRows(search, plan), ...subjects]
      : [...marked('✗'), ...figureRows(search, plan), ...marked('!·'), ...passedRow(search, subjects)];
  // A risk may explain a missed threshold, but would distract from an outage.
  const marks = failed.every(({ check }) => check.requirement !== null) ? '✗!' : '✗';
  return [...failedRows(failed, plan), ...marked(marks), ...passedRow(search, subjects)];
}

export function deploymentReport(context: TestReportContext, paint: Paint): TestReport {
  const { summary: search, plan, knownFailures = [], splitVote = null, operations = null } = context;
  const isVerbose = context.maxLines === Number.POSITIVE_INFINITY;
  const verdict = verdictOfSearch(search, knownFailures);
  const result =
    verdict === 'INCONCLUSIVE'
      ? inconclusiveSentences(search)
      : (knownFailures.find(isStartFailure)?.text ?? verdictText(search, context));
  const failed = failedWorstFirst(search.findings);
  const subjects =
    plan.space.kind === 'clusters'
      ? []
      : (isVerbose ? detailedSubjectRows : briefSubjectRows)({
          search,
          deployment: plan.space.base.scenario.deployment,
          splitVote,
          operations,
        });
  // The run that the report shows must be the one that its headline names.
  const leadFirst = (context.saved ?? []).toSorted(
    (a, b) => Number(b.finding === failed[0]) - Number(a.finding === failed[0]),
  );
  return assembleReport({ ...context, saved: leadFirst }, paint, {
    headline: headlineOf({ verdict, result, knownFailures }, paint),
    notes: [...(isVerbose ? downtimeReasonOf(search) : []), ...notesOf(search, context, verdict)],
    placementFix: failed
      .filter(({ check }) => check.name !== 'keeps-data' && brokenClusterText(plan) === null)
      .flatMap(adviceOnFinding)[0],
    rows: isVerbose
      ? [...formatRows(subjects, paint), [''], checkTableLines(search, plan, paint)]
      : formatRows(briefRows(search, plan, subjects), paint),
    method: isVerbose
      ? labelledText('Faults', faultsText(plan, search.coveredRuns >= defaultRunCount(plan)))
      : [],
    alsoNext:
      failed.length === 0 && plan.requirements.length === 0
        ? ['--require "downtime within 20s" (sets a threshold)']
        : [],
  });
}

/** Empty if no write was delayed, or if a check other than a threshold on the downtime has failed. */
function downtimeReasonOf({ findings }: SearchSummary): string[] {
  const hasOtherFailure = findings.some(
    ({ verdict, check }) => verdict === 'falsified' && check.requirement?.expectation.kind !== 'downtime',
  );
  const worst = findings.find(({ check }) => check.name === 'takes-over')?.counterexample;
  return hasOtherFailure || !worst ? [] : largestPartTexts(worst.prepared, worst.seed);
}
