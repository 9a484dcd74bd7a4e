/** Puts a report of `sentinelsim test` together, and shortens it to the available lines. */

import { dirname } from 'node:path';
import { howToExercise } from '../../../analysis/search/checkAdvice.ts';
import type { SavedCounterexample } from '../../../analysis/search/saveCounterexamples.ts';
import { isRequested, type SearchFinding, type SearchSummary } from '../../../analysis/search/search.ts';
import type { SearchPlan } from '../../../analysis/search/searchPlan.ts';
import { afterLines } from '../../../cli/afterRow.ts';
import { causeAndFixLines } from '../../../cli/causeAndFix.ts';
import { footerLines, LABEL_WIDTH, labelledRow, nextRow, unreadOptionItems } from '../../../cli/footer.ts';
import { fitBlocks, type Headline, labelledText, noteLines } from '../../../cli/screen.ts';
import { causeAndFixOfTest, failedTitlesOf, knownAdviceLines } from '../../../cli/testAdvice.ts';
import { isStartFailure } from '../../../domain/verdict/verdict.ts';
import { assumptionsOf, assumptionsOfRun } from '../../../experiment/assumptions.ts';
import { paragraphOf } from '../../../util/text/clauses.ts';
import { formatList, formatMs, formatNumber, pluralize } from '../../../util/text/format.ts';
import { shellCommand } from '../../../util/text/shellCommand.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { withLabelColumn } from '../../../util/text/wrap.ts';
import type { ExplainedTest } from '../explainTest.ts';
import { briefCounterexampleLines, counterexampleLines } from './counterexampleBlock.ts';

export interface ReportContext extends Partial<ExplainedTest> {
  readonly plan: SearchPlan;
  readonly summary: SearchSummary;
  /** The command to suggest if nothing failed, or if it writes the fix. */
  readonly next: readonly string[];
  /** Infinite with `--verbose`. */
  readonly maxLines: number;
}

interface ReportParts {
  readonly headline: Headline;
  readonly placementFix?: string | undefined;
  readonly notes?: readonly string[];
  /** Most important first. */
  readonly rows: readonly (readonly string[])[];
  readonly method: readonly string[];
  /** Flags to suggest if nothing failed. */
  readonly alsoNext?: readonly string[];
}

export const untestedText = ({ tally: { witnesses } }: SearchFinding): string =>
  witnesses === 0 ? 'no run exercised it' : `only ${pluralize(witnesses, 'run')} measured it`;

/** Names a check that no run exercised, and says what would. */
export function inconclusiveSentences({
  findings,
  runs,
  areFaultsTooShort,
  unfinishedPart,
  missedSelection,
}: SearchSummary): string[] {
  const failed = findings.find(({ verdict }) => verdict === 'falsified');
  if (failed) return [`"${failed.check.name}" fails, but that may rest on input that is not known.`];
  if (missedSelection) return [`The timeline needs ${missedSelection}.`];
  if (unfinishedPart) return [`The run ends ${unfinishedPart}. Lengthen or remove the scenario's duration.`];
  const untested = findings.flatMap(({ check, verdict }) => (verdict === 'not tested' ? check : []));
  if (areFaultsTooShort && !untested.some(isRequested))
    return [
      `In ${pluralize(runs, 'run')}, no fault of the master outlasted down-after-milliseconds, so no failover was tested.`,
      "Add --runs or other --faults, or remove the scenario's duration.",
    ];
  const [first, ...others] = untested.some(isRequested) ? untested.filter(isRequested) : untested;
  if (first === undefined) return ['Nothing was checked.'];
  const more = others.length === 0 ? '' : `${pluralize(others.length, 'other check')} went unexercised too.`;
  const { witnesses } = findings.find(({ check }) => check === first)!.tally;
  return [
    `"${first.name}" was not exercised in ${witnesses === 0 ? '' : `${formatNumber(runs - witnesses)} of `}${pluralize(runs, 'run')}.`,
    howToExercise(first),
    more,
    'Add --runs or --faults; sentinelsim check shows whether the configuration prevents it.',
  ];
}

export const inconclusiveText = (search: SearchSummary): string => paragraphOf(inconclusiveSentences(search));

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
  isBrief: boolean,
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
  const localClient = base.scenario.clients.find(({ isAdded, at }) => isAdded && at !== null);
  const place =
    base.scenario.deployment.kubernetes === undefined ? "on the master's host" : "in the master's pod";
  return footerLines({
    assumptions: space.kind === 'single' ? assumptionsOf(base.scenario) : assumptionsOfRun(base),
    isBrief,
    alsoAssumes: [
      ...unreadOptionItems(base.scenario),
      ...(isBrief
        ? []
        : [...(localClient ? [`"${localClient.name}" is a second client, ${place}`] : []), method]),
    ],
    dependence: timingDependence,
    next,
  });
}

const hasFailed = ({ finding }: SavedCounterexample) => finding.verdict === 'falsified';

/** One entry for each saved file, as several checks can share a run. */
function distinctRuns(saved: readonly SavedCounterexample[]): SavedCounterexample[] {
  const sorted = [...saved.filter(hasFailed), ...saved.filter((each) => !hasFailed(each))];
  const isFirst = ({ file }: SavedCounterexample, index: number) =>
    file === null || sorted.findIndex((each) => each.file === file) === index;
  return sorted.filter(isFirst);
}

function replayCommands(
  runs: readonly SavedCounterexample[],
  { splitVote, knownFailures = [] }: ReportContext,
  isVerbose: boolean,
): string[] {
  // With `--verbose`, each failure has its command in its own block.
  const listed = runs.filter((each) => hasFailed(each) !== isVerbose);
  const showsSplitVote = isVerbose && knownFailures.every(({ code }) => code !== 'split-vote');
  const commands = new Set([
    ...listed.map(({ replayArgs }) => shellCommand(replayArgs)),
    showsSplitVote ? splitVote?.replay : null,
  ]);
  return [...commands].flatMap((command) => command ?? []).slice(0, isVerbose ? undefined : 1);
}

function savedLines(runs: readonly SavedCounterexample[]): string[] {
  const [file] = runs.flatMap((each) => each.file ?? []);
  return file === undefined ? [] : labelledText('Saved', `the worst runs, in ${dirname(file)}/`);
}

/** The rows keep this many lines when a counterexample needs room. */
const MIN_ROW_LINES = 4;

export function assembleReport(
  context: ReportContext,
  paint: Paint,
  { headline: { lines: verdict, rest }, notes = [], placementFix, rows, method, alsoNext = [] }: ReportParts,
): string {
  const { summary: search, saved = [], plan, next, maxLines, advice, knownFailures = [] } = context;
  if (search.runs === 0) return 'No run finished.';
  const isVerbose = maxLines === Number.POSITIVE_INFINITY;
  const cannotStart = knownFailures.some(isStartFailure);
  const runs = distinctRuns(saved);
  const failed = runs.filter(hasFailed);
  const replays = replayCommands(runs, context, isVerbose);
  const isBrief = !isVerbose && failed.length === 0 && !cannotStart;
  const known =
    failed.length === 0 || isVerbose || knownFailures[0]?.required
      ? knownAdviceLines(context, isVerbose)
      : [];
  const after =
    plan.space.kind === 'around' && (failed.length === 0 || isVerbose)
      ? afterLines(context.nextCrash?.(), plan.space.base.scenario.deployment, false)
      : [];
  const tail = [
    '',
    ...after,
    ...known,
    ...(known.length > 0 && failed.length > 0
      ? labelledText('Finding', `Not met: ${formatList(failedTitlesOf(search))}.`)
      : []),
    // The rest of a failure's headline says how its run ends.
    ...(failed.length > 0 ? labelledText('Result', rest.join(' ')) : []),
    ...causeAndFixLines(causeAndFixOfTest(advice, placementFix)),
    ...withLabelColumn('Replay', replays, LABEL_WIDTH),
    ...noteLines([[...(failed.length > 0 ? [] : rest), ...notes].join(' ')]),
    ...(isBrief && known.length === 0 ? savedLines(runs) : []),
    ...method,
    ...(isVerbose
      ? [
          ...labelledRow(
            'Reached',
            Object.entries(search.reached).map(([name, runs]) => `${name} ${formatNumber(runs)}`),
          ),
          ...labelledText('Speed', speedText(search)),
        ]
      : []),
    ...footerOf(search, plan, isBrief, [
      ...(isBrief ? ['--verbose', ...alsoNext] : []),
      shellCommand(advice?.fixFlags || cannotStart ? next : (failed[0]?.explainArgs ?? next)),
    ]),
  ];
  // The figures of a cluster that lacks nodes are only consequences.
  if (cannotStart && !isVerbose) return [...verdict, ...tail].join('\n');
  const freeLines = maxLines - verdict.length - 1 - tail.length;
  const detailLines = freeLines - Math.min(rows.flat().length, MIN_ROW_LINES) - 1;
  const blocks = isVerbose
    ? failed.map((each) => counterexampleLines(each, plan, paint, advice))
    : failed.slice(0, 1).map((each) => briefCounterexampleLines(each, plan, paint, detailLines, advice));
  const details = blocks.flatMap((lines) => (lines.length === 0 ? [] : ['', ...lines]));
  const table = fitBlocks(
    rows,
    Math.max(1, freeLines - details.length),
    (count) => `  and ${count} more (--verbose)`,
  );
  return [...verdict, '', ...table, ...details, ...tail].join('\n');
}
