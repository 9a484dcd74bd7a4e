/** The terminal report of `sentinelsim test` for the built-in checks: verdict, table, and runs to replay. */

import { adviceOn, outcomeOfCheck } from '../../../analysis/search/checkAdvice.ts';
import type { OwnLibraryResult } from '../../../analysis/search/ownLibraries.ts';
import type { SavedCounterexample } from '../../../analysis/search/saveCounterexamples.ts';
import type { SearchFinding, SearchSummary } from '../../../analysis/search/search.ts';
import { verdictOfSearch } from '../../../analysis/search/search.ts';
import type { Check, SearchPlan } from '../../../analysis/search/searchPlan.ts';
import { brokenThresholdText } from '../../../analysis/search/splitVote.ts';
import { limitsUnbounded } from '../../../analysis/search/unboundedFigures.ts';
import { downtimeReasonOf } from '../../../analysis/verdict/downtimeReason.ts';
import { worstCostsOf } from '../../../cli/adviceText.ts';
import { brokenClusterText, counterexampleSummary, failureText } from '../../../cli/faultSummary.ts';
import { durationCell, measuredText } from '../../../cli/measuredValues.ts';
import { fittingWording, headlineOf, labelledText } from '../../../cli/screen.ts';
import { hasDefaultOptions, libraryLabel } from '../../../domain/clients/libraryChoice.ts';
import { dependsOnFailedLookups } from '../../../domain/deployment/failedLookups.ts';
import { GROWING_LOSS } from '../../../domain/metrics/growingLoss.ts';
import { outcomeRankOf } from '../../../domain/verdict/outcomes.ts';
import { isStartFailure } from '../../../domain/verdict/verdict.ts';
import { asLowerBound, capitalize, formatNumber, pluralize } from '../../../util/text/format.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, wrapKeepingUnits } from '../../../util/text/wrap.ts';
import { assembleReport, inconclusiveText, type ReportContext, untestedText } from './reportLayout.ts';
import { subjectLines } from './subjectRows.ts';

/** How a check is shown in the table. */
interface CheckDisplay {
  readonly label: string;
  /** Formats the measured value. Null for a pass/fail check. */
  readonly show: ((value: number) => string) | null;
  /** True if any value above zero is worth a warning, although it does not fail the test. */
  readonly warnsAboveZero: boolean;
  /** Replaces the figures if the check fails. */
  readonly failure?: string;
}

const CHECK_DISPLAYS: Readonly<Record<string, CheckDisplay>> = {
  'keeps-data': { label: 'Earlier data is kept', failure: 'lost', show: null, warnsAboveZero: false },
  'takes-over': {
    label: 'Write downtime',
    failure: 'no failover',
    show: durationCell,
    warnsAboveZero: false,
  },
  'writes-go-on': { label: 'Writes resume before repair', failure: 'no', show: null, warnsAboveZero: false },
  'comes-back': {
    label: 'Time from repair to in sync',
    failure: 'never',
    show: durationCell,
    warnsAboveZero: false,
  },
  'lost-writes': { label: 'Lost writes', show: formatNumber, warnsAboveZero: true },
  'second-master': { label: 'Split brain', show: durationCell, warnsAboveZero: true },
};

export function displayOf({ name, requirement }: Check): CheckDisplay {
  if (requirement === null) return CHECK_DISPLAYS[name] ?? { label: name, show: null, warnsAboveZero: false };
  return {
    label: name,
    show: (value) => measuredText(requirement.expectation, value),
    warnsAboveZero: false,
  };
}

const LABEL_WIDTH = 30;
const MIN_FIGURE_WIDTH = 8;
const MAX_NAMED_KINDS = 3;

function isWarning({ check, verdict, worst }: SearchFinding): boolean {
  return verdict === 'held' && displayOf(check).warnsAboveZero && (worst?.value ?? 0) > 0;
}

const FIGURE_ROWS = ['takes-over', 'lost-writes', 'second-master'];

/** The sort order of rows: failed checks, the main figures, thresholds, then the rest. */
function sortRank({ verdict, check }: SearchFinding): number {
  if (verdict === 'falsified') return 0;
  if (FIGURE_ROWS.includes(check.name)) return 1;
  return check.requirement === null ? 3 : 2;
}

function markOf(finding: SearchFinding, unbounded: readonly string[], paint: Paint): string {
  const { verdict, check } = finding;
  if (verdict !== 'held') return verdict === 'falsified' ? paint.red('✗') : paint.dim('·');
  if (isWarning(finding) || (check.requirement && limitsUnbounded(check.requirement, unbounded)))
    return paint.yellow('!');
  // Without a threshold, write downtime is only measured, so it gets no tick.
  return check.name === 'takes-over' ? ' ' : paint.green('✓');
}

function cellsText(label: string, figures: readonly string[], width: number, fault: string): string {
  const cells = figures.map((text) => ` ${text.padStart(width)}`).join('');
  return `${label.padEnd(LABEL_WIDTH)}${cells}  ${fault}`.trimEnd();
}

function figuresOf({ check, verdict, median, worst }: SearchFinding): string[] {
  // The figures of a built-in check say nothing about the runs that failed it.
  if (verdict === 'falsified' && check.requirement === null)
    return ['', CHECK_DISPLAYS[check.name]?.failure ?? 'failed'];
  const { show } = displayOf(check);
  // These figures have their median in a row of their own.
  const repeatsFigure = ['downtime', 'lostWrites'].includes(check.requirement?.expectation.kind ?? '');
  return [repeatsFigure ? null : median, worst].map((each) =>
    show === null || each === null ? '' : asLowerBound(show(each.value), each.isOpen),
  );
}

function rowLines(finding: SearchFinding, plan: SearchPlan, width: number, mark: string): string[] {
  const { check, verdict, counterexample } = finding;
  const { label } = displayOf(check);
  const figures = figuresOf(finding);
  const faultColumn = 2 + LABEL_WIDTH + 2 * (width + 1) + 2;
  const untested = verdict === 'not tested' ? untestedText(finding) : '';
  const fault = counterexample === null ? untested : counterexampleSummary(counterexample, plan);
  const [head = '', ...rest] = wrapKeepingUnits(fault, PAGE_WIDTH - faultColumn);
  return [
    ...(label.length > LABEL_WIDTH
      ? [`${mark} ${label}`, `  ${cellsText('', figures, width, head)}`]
      : [`${mark} ${cellsText(label, figures, width, head)}`]),
    ...rest.map((line) => ' '.repeat(faultColumn) + line),
  ];
}

const failedWorstFirst = (findings: readonly SearchFinding[]): SearchFinding[] =>
  findings
    .filter(({ verdict }) => verdict === 'falsified')
    .sort((a, b) => outcomeRankOf(outcomeOfCheck(a.check)) - outcomeRankOf(outcomeOfCheck(b.check)));

function coveredFaultsText({ space }: SearchPlan): string {
  if (space.kind !== 'around') return '';
  if (space.kinds.length === 0) return ' of the timeline';
  return ` with random faults${space.kinds.length > MAX_NAMED_KINDS ? '' : ` (${space.kinds.join(', ')})`}`;
}

function verdictText({ findings, runs }: SearchSummary, plan: SearchPlan, isComplete: boolean): string {
  const [failed] = failedWorstFirst(findings);
  if (failed !== undefined) return `${capitalize(brokenClusterText(plan) ?? failureText(failed, plan))}.`;
  const costs = worstCostsOf({ findings });
  const scope =
    plan.space.kind === 'single' && isComplete && plan.space.untriedMasters.length === 0
      ? 'Recovers from each single fault.'
      : `No check failed in ${pluralize(runs, plan.space.kind === 'single' ? 'single-fault run' : 'run')}${coveredFaultsText(plan)}.`;
  if (costs.length === 0) return scope;
  const text = `${scope} Worst of ${pluralize(runs, 'run')}: ${costs.join(', ')}.`;
  return fittingWording(text, `${scope} Worst: ${costs.join(', ')}.`);
}

/** Says that the measured figures cannot fail the test, and how to change that. */
function thresholdNotes({ findings }: SearchSummary): string[] {
  if (findings.some(({ check, verdict }) => check.requirement !== null || verdict === 'falsified')) return [];
  return ['No threshold is set for these figures. Add one with --require "downtime within 20s".'];
}

/** A library that fails is a known failure, which the headline names. */
function ownLibraryNotes({ application: { library }, failure }: OwnLibraryResult): string[] {
  const options = hasDefaultOptions(library) ? 'its default' : 'your';
  return failure === null
    ? [`Your project uses ${libraryLabel(library)}. With ${options} options this test passes too.`]
    : [];
}

/** A loss of data is often accepted, so it must not hide an outage. */
function failureNotes([first, second]: readonly SearchFinding[], { plan, advice }: ReportContext): string[] {
  if (first!.check.name !== 'keeps-data') return [];
  const other = brokenClusterText(plan) === null ? second : first;
  return [
    ...(advice?.hasOtherCause ? [] : adviceOnFinding(first!)),
    ...(other === undefined ? [] : [`Also, ${failureText(other, plan)}.`]),
  ];
}

const adviceOnFinding = ({ check, counterexample }: SearchFinding) =>
  adviceOn(check, counterexample!.prepared.scenario);

/** Without a failure, these say what the test left out. */
function verdictNotes({ findings }: SearchSummary, context: ReportContext): string[] {
  const failed = failedWorstFirst(findings);
  if (failed.length > 0) return failureNotes(failed, context);
  const { space, questions } = context.plan;
  const needsFastDns = space.kind === 'single' && dependsOnFailedLookups(space.base.scenario.deployment);
  return [
    ...(needsFastDns
      ? ['Not checked: slow DNS, which can prevent a failover. sentinelsim run --verbose tries it.']
      : []),
    ...(questions.includes('keeps-data')
      ? []
      : ['The loss of earlier data is allowed, and was not checked.']),
  ];
}

function faultsText({ space }: SearchPlan, isComplete: boolean): string {
  if (space.kind === 'around' && space.kinds.length === 0) return 'None added: the scenario runs as written.';
  if (space.kind === 'around') return `Random, up to ${space.maxFaults} in a run.`;
  const faults =
    space.kind === 'single' && space.base.scenario.deployment.kubernetes !== undefined
      ? 'container crash or pause; pod deleted or replaced late; node lost, drained or partitioned; rolling update; SENTINEL FAILOVER'
      : 'crash, restart, pause or shutdown of a node; host or site down or partitioned; SENTINEL FAILOVER';
  return `One in each run, with each promotable server as the master: ${faults}.${isComplete ? '' : ' Too few runs to try them all.'}`;
}

export interface DeploymentReportContext extends ReportContext {
  /** True if there were enough runs to try every single fault with every duration. */
  readonly isComplete: boolean;
  readonly ownLibraries: readonly OwnLibraryResult[];
}

export function deploymentReportText(
  search: SearchSummary,
  saved: readonly SavedCounterexample[],
  context: DeploymentReportContext,
  paint: Paint,
): string {
  const { plan, isComplete, ownLibraries, knownFailures = [], splitVote = null } = context;
  const rows = search.findings.filter(
    ({ verdict, check }) => verdict !== 'not tested' || check.requirement !== null,
  );
  rows.sort((a, b) => sortRank(a) - sortRank(b));
  const verdict = verdictOfSearch(search, knownFailures);
  const text =
    verdict === 'INCONCLUSIVE'
      ? inconclusiveText(search)
      : (knownFailures.find(isStartFailure)?.text ?? verdictText(search, plan, isComplete));
  const width = Math.max(MIN_FIGURE_WIDTH, ...rows.flatMap(figuresOf).map(({ length }) => length + 1));
  const isWarnedOf = verdict === 'WARN' && knownFailures[0]!.code === 'split-vote';
  const notes = [
    ...(splitVote?.breaks.length && !isWarnedOf && verdict !== 'FAIL'
      ? [brokenThresholdText(splitVote)]
      : []),
    ...downtimeReasonOf(search),
    ...verdictNotes(search, context),
    ...(search.figures.unbounded.includes('lostWrites') &&
    verdict !== 'FAIL' &&
    knownFailures.every(({ code }) => code !== 'unbounded')
      ? [GROWING_LOSS]
      : []),
    ...(search.figures.expectedOutages > 0 && verdict !== 'FAIL'
      ? [
          `In ${pluralize(search.figures.expectedOutages, 'run')}, writes stopped until a repair: too much had failed, or a recovery was under way.`,
        ]
      : []),
    ...ownLibraries.flatMap(ownLibraryNotes),
    ...thresholdNotes(search),
    ...(search.isStoppedByFailures
      ? [`Stopped after ${pluralize(search.runs, 'run')}, as many fail. --runs sets a number.`]
      : []),
  ];
  const subjects =
    plan.space.kind === 'clusters'
      ? []
      : subjectLines(search, plan.space.base.scenario.deployment, splitVote, paint, context.operations);
  return assembleReport(search, saved, context, paint, {
    headline: headlineOf(
      { verdict, result: text, knownFailures, notes: knownFailures.some(isStartFailure) ? [] : notes },
      paint,
    ),
    placementFix: rows
      .filter(
        ({ verdict, check }) =>
          verdict === 'falsified' && check.name !== 'keeps-data' && brokenClusterText(plan) === null,
      )
      .flatMap(adviceOnFinding)[0],
    tableHead: [
      ...subjects,
      '',
      paint.dim(`  ${cellsText('', ['Median', 'Worst'], width, 'Fault of the worst run')}`),
    ],
    rows: rows.map((finding) =>
      rowLines(finding, plan, width, markOf(finding, search.figures.unbounded, paint)),
    ),
    method: labelledText('Faults', faultsText(plan, isComplete)),
  });
}
