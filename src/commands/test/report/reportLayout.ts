/** Puts a report of `sentinelsim test` together, and shortens it to the available lines. */

import type { FailureAdvice } from '../../../analysis/repair/adviseOnFailure.ts';
import { howToExercise } from '../../../analysis/search/checkAdvice.ts';
import type { SavedCounterexample, SavedSplitVote } from '../../../analysis/search/saveCounterexamples.ts';
import type { SearchFinding, SearchSummary } from '../../../analysis/search/search.ts';
import { isRequested } from '../../../analysis/search/search.ts';
import type { SearchPlan } from '../../../analysis/search/searchPlan.ts';
import { adviceLines } from '../../../cli/adviceText.ts';
import { footerLines, LABEL_WIDTH, labelledRow, nextRow, unreadOptionItems } from '../../../cli/footer.ts';
import { fitBlocks, type Headline, labelledText, noteLines } from '../../../cli/screen.ts';
import { isStartFailure, type KnownFailure } from '../../../domain/verdict/verdict.ts';
import { assumptionsOf, assumptionsOfRun } from '../../../experiment/assumptions.ts';
import { formatMs, formatNumber, pluralize } from '../../../util/text/format.ts';
import { shellCommand } from '../../../util/text/shellCommand.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { withLabelColumn } from '../../../util/text/wrap.ts';
import { briefCounterexampleLines, counterexampleLines } from './counterexampleBlock.ts';
import { type OperationReport, operationAdviceLines } from './operationReport.ts';

export interface ReportContext {
  readonly plan: SearchPlan;
  /** The command to suggest if nothing failed, or if it writes the fix. */
  readonly next: readonly string[];
  /** Infinite with `--verbose`. */
  readonly maxLines: number;
  readonly advice?: FailureAdvice | undefined;
  readonly knownFailures?: readonly KnownFailure[];
  readonly operations?: OperationReport | null;
  readonly splitVote?: SavedSplitVote | null;
}

interface ReportParts {
  readonly headline: Headline;
  readonly placementFix?: string | undefined;
  /** The lines above the rows. All but the last give way to a long cause and fix. */
  readonly tableHead: readonly string[];
  /** Most important first. */
  readonly rows: readonly (readonly string[])[];
  readonly method: readonly string[];
}

export const untestedText = ({ tally: { witnesses } }: SearchFinding): string =>
  witnesses === 0 ? 'no run exercised it' : `only ${pluralize(witnesses, 'run')} measured it`;

/** Names a check that no run exercised, and says what would. */
export function inconclusiveText({
  findings,
  runs,
  areFaultsTooShort,
  unfinishedPart,
}: SearchSummary): string {
  if (unfinishedPart) return `The run ends ${unfinishedPart}. Lengthen or remove the scenario's duration.`;
  const untested = findings.flatMap(({ check, verdict }) => (verdict === 'not tested' ? check : []));
  if (areFaultsTooShort && !untested.some(isRequested))
    return `In ${pluralize(runs, 'run')}, no fault of the master outlasted down-after-milliseconds, so no failover was tested. Add --runs or other --faults, or remove the scenario's duration.`;
  const [first, ...others] = untested.some(isRequested) ? untested.filter(isRequested) : untested;
  if (first === undefined) return 'Nothing was checked.';
  const more = others.length === 0 ? '' : ` ${pluralize(others.length, 'other check')} went unexercised too.`;
  const { witnesses } = findings.find(({ check }) => check === first)!.tally;
  return `"${first.name}" was not exercised in ${witnesses === 0 ? '' : `${formatNumber(runs - witnesses)} of `}${pluralize(runs, 'run')}. ${howToExercise(first)}${more} Add --runs or --faults; sentinelsim check shows whether the configuration prevents it.`;
}

/** Runs per second per core, by wall-clock time. Time spent shrinking is shown separately. */
export function speedText(search: SearchSummary): string {
  const { runs, runsMs, shrinkingMs, simulatedMs, processes, findings } = search;
  const runsPerSecond = runs / (runsMs / 1000) / processes;
  const rounded = runsPerSecond < 10 ? runsPerSecond.toFixed(1) : formatNumber(Math.round(runsPerSecond));
  const length =
    runs === 0 ? '' : `, ${formatNumber(Math.round(simulatedMs / runs / 1000))} s simulated each`;
  const hasShrunk = findings.some(({ counterexample }) => counterexample !== null);
  const shrinking = hasShrunk ? ` · shrinking ${formatMs(shrinkingMs)}` : '';
  return `${rounded} runs/s per core${length} (${pluralize(processes, 'core')}) · total ${formatMs(runsMs)}${shrinking}`;
}

function footerOf(
  { runs, coveredRuns, timingDependence }: SearchSummary,
  { space, seed }: SearchPlan,
  next: readonly string[],
): string[] {
  const seeds =
    coveredRuns < 2 || space.kind === 'single'
      ? `seed ${seed}`
      : `seeds ${seed} to ${seed + coveredRuns - 1}`;
  const method = `${pluralize(runs, 'run')}, ${seeds}`;
  if (space.kind === 'clusters')
    return [...labelledRow('Assumes', ['random clusters', method]), ...nextRow(next)];
  const { base } = space;
  const hasLocalClient = base.scenario.clients.some(({ isAdded, at }) => isAdded && at !== null);
  const place =
    base.scenario.deployment.kubernetes === undefined ? "on the master's host" : "in the master's pod";
  return footerLines({
    assumptions: space.kind === 'single' ? assumptionsOf(base.scenario) : assumptionsOfRun(base),
    alsoAssumes: [
      ...unreadOptionItems(base.scenario),
      ...(hasLocalClient ? [`a second client ${place}`] : []),
      method,
    ],
    dependence: timingDependence,
    next,
  });
}

/** One entry for each saved file, as several checks can share a run. */
function distinctRuns(saved: readonly SavedCounterexample[]): SavedCounterexample[] {
  const hasFailed = ({ finding }: SavedCounterexample) => finding.verdict === 'falsified';
  const sorted = [...saved.filter(hasFailed), ...saved.filter((each) => !hasFailed(each))];
  const isFirst = ({ file }: SavedCounterexample, index: number) =>
    file === null || sorted.findIndex((each) => each.file === file) === index;
  return sorted.filter(isFirst);
}

/** The table keeps this many lines when a counterexample needs room. */
const MIN_TABLE_LINES = 3;
/** The description of the method gives way to this many lines of the table. */
const PASSING_TABLE_LINES = 10;

export function assembleReport(
  search: SearchSummary,
  saved: readonly SavedCounterexample[],
  { plan, next, maxLines, splitVote, advice, operations, knownFailures = [] }: ReportContext,
  paint: Paint,
  { headline: { lines: verdict, rest }, placementFix, tableHead, rows, method }: ReportParts,
): string {
  if (search.runs === 0) return 'No run finished.';
  const isVerbose = maxLines === Number.POSITIVE_INFINITY;
  const runs = distinctRuns(saved);
  const failed = runs.filter(({ finding }) => finding.verdict === 'falsified');
  const listed = isVerbose ? runs.slice(failed.length) : failed.length > 0 ? failed : runs;
  const commands = [...new Set(listed.map(({ replayArgs }) => shellCommand(replayArgs)))];
  if (splitVote?.replay && (isVerbose || failed.length === 0))
    commands.splice(splitVote.breaks.length > 0 ? 0 : commands.length, 0, splitVote.replay);
  if (operations?.failure?.replay) commands.unshift(operations.failure.replay);
  const tailWith = (notes: readonly string[]) => [
    '',
    ...adviceLines(advice, placementFix),
    ...operationAdviceLines(operations),
    ...noteLines([rest.join(' ')]),
    ...withLabelColumn('Replay', isVerbose ? commands : commands.slice(0, 1), LABEL_WIDTH),
    ...notes,
    ...(isVerbose
      ? labelledRow(
          'Reached',
          Object.entries(search.reached).map(([name, runs]) => `${name} ${formatNumber(runs)}`),
        )
      : []),
    ...(isVerbose ? labelledText('Speed', speedText(search)) : []),
    ...footerOf(search, plan, [
      shellCommand(
        advice?.fixFlags || knownFailures.some(isStartFailure) ? next : (failed[0]?.explainArgs ?? next),
      ),
    ]),
  ];
  // The figures of a cluster that lacks nodes are only consequences.
  if (knownFailures.some(isStartFailure) && !isVerbose) return [...verdict, ...tailWith([])].join('\n');
  const failedLines = Math.max(MIN_TABLE_LINES, rows.slice(0, Math.min(2, failed.length)).flat().length + 1);
  const isCrowded =
    (failed.length > 0 || operations?.failure !== undefined) &&
    verdict.length + 1 + tableHead.length + failedLines + tailWith([]).length > maxLines;
  const head = [...verdict, '', ...tableHead.slice(isCrowded ? -1 : 0)];
  const tailLines = maxLines - head.length - Math.min(rows.flat().length, PASSING_TABLE_LINES);
  const showsMethod = isVerbose || (failed.length === 0 && tailWith(method).length <= tailLines);
  const tail = tailWith(showsMethod ? method : []);
  const freeLines = maxLines - head.length - tail.length;
  const detailLines = freeLines - Math.min(rows.flat().length, isCrowded ? failedLines : MIN_TABLE_LINES) - 1;
  const blocks = isVerbose
    ? failed.map((each) => counterexampleLines(each, plan, paint, advice))
    : failed.slice(0, 1).map((each) => briefCounterexampleLines(each, plan, paint, detailLines, advice));
  const details = blocks.flatMap((lines) => (lines.length === 0 ? [] : ['', ...lines]));
  const table = fitBlocks(
    rows,
    Math.max(1, freeLines - details.length),
    (count) => `  and ${count} more (--verbose)`,
  );
  const showsRow = table[0] === rows[0]?.[0];
  return [...(showsRow ? head : head.slice(0, -1)), ...table, ...details, ...tail].join('\n');
}
