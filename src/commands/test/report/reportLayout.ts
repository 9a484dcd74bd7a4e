/** Puts the two parts of a report of `sentinelsim test` together, and shortens them to the available lines. */

import { dirname } from 'node:path';
import { acceptRow } from '../../../cli/acceptRow.ts';
import { afterLines } from '../../../cli/afterRow.ts';
import { causeAndFixLines } from '../../../cli/causeAndFix.ts';
import {
  footerLines,
  LABEL_WIDTH,
  labelledRow,
  nextRow,
  shortFooterLines,
  unreadOptionItems,
} from '../../../cli/footer.ts';
import { clampLines, fitBlocks, type Headline, labelledText, noteLines } from '../../../cli/screen.ts';
import { causeRowOf, failedTitlesOf, fixRowsOf, knownAdviceLines } from '../../../cli/testAdvice.ts';
import { idsToAllow } from '../../../domain/verdict/acceptance.ts';
import { isStartFailure } from '../../../domain/verdict/verdict.ts';
import { assumptionsOf, assumptionsOfRun } from '../../../experiment/assumptions.ts';
import { paragraphOf } from '../../../util/text/clauses.ts';
import { formatList, formatMs, formatNumber, pluralize } from '../../../util/text/format.ts';
import { shellCommand } from '../../../util/text/shellCommand.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { withLabelColumn } from '../../../util/text/wrap.ts';
import { failedWorstFirst } from '../../../verdict/faultSummary.ts';
import { isOperationFailure } from '../../../verdict/operationFailures.ts';
import { figureOfCheck, howToExercise } from '../../../verdict/search/checkAdvice.ts';
import type { SavedCounterexample } from '../../../verdict/search/saveCounterexamples.ts';
import { isRequested, type SearchFinding, type SearchSummary } from '../../../verdict/search/search.ts';
import type { SearchPlan } from '../../../verdict/search/searchPlan.ts';
import type { ExplainedTest } from '../explainTest.ts';
import { briefCounterexampleLines, counterexampleLines } from './counterexampleBlock.ts';
import { briefHintLines, hintLines } from './hints.ts';

export interface TestReportContext extends Partial<ExplainedTest> {
  readonly plan: SearchPlan;
  readonly summary: SearchSummary;
  /** The command to suggest if nothing failed, or if it writes the fix. */
  readonly next: readonly string[];
  /** Infinite with `--verbose`. */
  readonly maxLines: number;
}

/** The start can be printed before the search for a Fix, and the rest after it. */
export interface TestReport {
  /** From the verdict to the Cause. It leaves lines for the Fix. */
  start(): string[];
  rest(startLines: number): string[];
}

export function reportLines({ start, rest }: TestReport): string[] {
  const lines = start();
  return [...lines, ...rest(lines.length)];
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
  interrupted,
}: SearchSummary): string[] {
  const failed = findings.find(({ verdict }) => verdict === 'falsified');
  if (failed) return [`"${failed.check.name}" fails, but that may rest on input that is not known.`];
  if (interrupted)
    return [`The test was interrupted after ${pluralize(runs, 'run')}, in which no check failed.`];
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
  length: 'whole' | 'brief' | 'one-line',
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
  const assumptions = space.kind === 'single' ? assumptionsOf(base.scenario) : assumptionsOfRun(base);
  if (length === 'one-line')
    return shortFooterLines({ assumptions, alsoAssumes: [method], dependence: timingDependence, next });
  const isBrief = length === 'brief';
  return footerLines({
    assumptions,
    isBrief,
    alsoAssumes: [
      ...unreadOptionItems(base.scenario),
      ...(isBrief ? [] : [...(localClient ? [`a master-side client writes ${place}`] : []), method]),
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
  { splitVote, knownFailures = [] }: TestReportContext,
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

/** The advice on known failures, up to the Cause of a failed operation. Its Fix takes a search too. */
export function earlyKnownAdviceLines(context: Partial<ExplainedTest>, isVerbose = false): string[] {
  const { knownFailures = [], operations } = context;
  if (!operations?.failure) return knownAdviceLines(context, isVerbose);
  const index = knownFailures.findIndex(isOperationFailure);
  const { fix: _, replay: __, ...operation } = knownFailures[index]!;
  return knownAdviceLines(
    { ...context, knownFailures: [...knownFailures.slice(0, index), operation] },
    isVerbose,
  );
}

/** The rows keep this many lines when a counterexample needs room. */
const MIN_ROW_LINES = 4;
/** The title of a counterexample, its fault and its repair. They come before those rows. */
const MIN_RUN_LINES = 3;
/** For the rows from Fix to Hint. What they leave goes to the assumptions. */
const RESERVED_FIX_LINES = 7;
/** Several harms mostly have several defects, each with its repair. */
const SEVERAL_HARMS_LINES = 3;
/** Those lines leave the first row, the count of the others, and the least of a counterexample. */
const MIN_BODY_LINES = 3 + MIN_RUN_LINES;

const hasSeveralHarms = ({ findings }: SearchSummary): boolean =>
  new Set(failedWorstFirst(findings).map(({ check }) => figureOfCheck(check))).size > 1;

class ReportLayout {
  readonly #context: TestReportContext;
  readonly #parts: ReportParts;
  readonly #runs: readonly SavedCounterexample[];
  readonly #failed: readonly SavedCounterexample[];
  readonly #isVerbose: boolean;
  readonly #cannotStart: boolean;
  readonly #isBrief: boolean;
  readonly #showsKnown: boolean;

  constructor(context: TestReportContext, parts: ReportParts) {
    const { saved = [], knownFailures = [], maxLines } = context;
    this.#context = context;
    this.#parts = parts;
    this.#runs = distinctRuns(saved);
    this.#failed = this.#runs.filter(hasFailed);
    this.#isVerbose = maxLines === Number.POSITIVE_INFINITY;
    this.#cannotStart = knownFailures.some(isStartFailure);
    this.#isBrief = !this.#isVerbose && this.#failed.length === 0 && !this.#cannotStart;
    this.#showsKnown = this.#failed.length === 0 || this.#isVerbose || Boolean(knownFailures[0]?.required);
  }

  get #knownLines(): string[] {
    return this.#showsKnown ? knownAdviceLines(this.#context, this.#isVerbose) : [];
  }

  /** The rows up to the Cause: those of the start, and those that follow the Fix of an operation. */
  #causeLines(): [early: string[], late: string[]] {
    const { summary, plan, afterRun, diagnosis, operations } = this.#context;
    const hasFailedRun = this.#failed.length > 0;
    const after =
      plan.space.kind === 'around' && (!hasFailedRun || this.#isVerbose)
        ? afterLines(afterRun?.() ?? {}, plan.space.base.scenario.deployment)
        : [];
    const known = this.#knownLines;
    const lines = [
      ...after,
      ...known,
      ...(known.length > 0 && hasFailedRun
        ? labelledText('Finding', `Not met: ${formatList(failedTitlesOf(summary))}.`)
        : []),
      // The rest of a failure's headline says how its run ends.
      ...(hasFailedRun ? labelledText('Result', this.#parts.headline.rest.join(' ')) : []),
      ...causeAndFixLines(causeRowOf(diagnosis)),
    ];
    if (!this.#showsKnown || !operations?.failure) return [lines, []];
    const count = after.length + earlyKnownAdviceLines(this.#context, this.#isVerbose).length;
    return [lines.slice(0, count), lines.slice(count)];
  }

  #hintLines(): string[] {
    if (this.#isVerbose) return hintLines(this.#failed, this.#context);
    return this.#cannotStart ? [] : briefHintLines(this.#failed[0], this.#context);
  }

  /** The rows from Replay on. */
  #endLines(lacksRoom: boolean): string[] {
    const { summary, plan, next, advice } = this.#context;
    const { headline, notes = [], method, alsoNext = [] } = this.#parts;
    const [failed] = this.#failed;
    const followsFix = advice?.fixFlags || this.#cannotStart;
    const command = shellCommand(followsFix ? next : (failed?.explainArgs ?? next));
    const footer = this.#isBrief
      ? footerOf(summary, plan, 'brief', ['--verbose', ...alsoNext, command])
      : footerOf(summary, plan, lacksRoom ? 'one-line' : 'whole', [command]);
    return [
      ...withLabelColumn('Replay', replayCommands(this.#runs, this.#context, this.#isVerbose), LABEL_WIDTH),
      ...noteLines([[...(failed ? [] : headline.rest), ...notes].join(' ')]),
      ...(this.#isBrief && this.#knownLines.length === 0 ? savedLines(this.#runs) : []),
      ...method,
      ...(this.#isVerbose ? statisticsLines(summary) : []),
      ...acceptRow(idsToAllow(this.#context.verdict, this.#context.knownFailures)),
      ...footer,
    ];
  }

  /** The table and the failing runs. */
  #bodyLines(maxLines: number, paint: Paint): string[] {
    const { plan, diagnosis } = this.#context;
    const { rows } = this.#parts;
    const besideRows = maxLines - Math.min(rows.flat().length, MIN_ROW_LINES) - 1;
    const runLines = Math.max(besideRows, Math.min(MIN_RUN_LINES, maxLines - 2));
    const blocks = this.#isVerbose
      ? this.#failed.map((each) => counterexampleLines(each, plan, paint, diagnosis))
      : this.#failed
          .slice(0, 1)
          .map((each) => briefCounterexampleLines(each, plan, paint, runLines, diagnosis));
    const details = blocks.flatMap((lines) => (lines.length === 0 ? [] : ['', ...lines]));
    const omitted = (count: number) => `  and ${count} more (--verbose)`;
    return [...fitBlocks(rows, Math.max(1, maxLines - details.length), omitted), ...details];
  }

  start(paint: Paint): string[] {
    const { maxLines, summary, diagnosis, operations } = this.#context;
    const verdict = this.#parts.headline.lines;
    const [early, late] = this.#causeLines();
    // The figures of a cluster that lacks nodes are only consequences.
    if (this.#cannotStart && !this.#isVerbose) return [...verdict, '', ...early];
    const restLines =
      diagnosis || operations?.failure
        ? RESERVED_FIX_LINES + this.#endLines(true).length
        : this.#hintLines().length + this.#endLines(false).length;
    const freeLines = maxLines - verdict.length - 2 - early.length - late.length - restLines;
    const spareLines = diagnosis && hasSeveralHarms(summary) ? Math.max(0, freeLines - MIN_BODY_LINES) : 0;
    const bodyLines = freeLines - Math.min(spareLines, SEVERAL_HARMS_LINES);
    return [...verdict, '', ...this.#bodyLines(bodyLines, paint), '', ...early];
  }

  /** Without room, the assumptions get shorter, then the Hint goes, and at last the end of the advice. */
  rest(startLines: number): string[] {
    const { maxLines, advice } = this.#context;
    const [, late] = this.#causeLines();
    const fix = [...late, ...causeAndFixLines(fixRowsOf(advice, this.#parts.placementFix))];
    const hinted = [...fix, ...this.#hintLines()];
    const whole = [...hinted, ...this.#endLines(false)];
    if (startLines + whole.length <= maxLines) return whole;
    const end = this.#endLines(true);
    const freeLines = maxLines - startLines - end.length;
    if (hinted.length <= freeLines) return [...hinted, ...end];
    return [...clampLines(fix, Math.max(freeLines, RESERVED_FIX_LINES), LABEL_WIDTH), ...end];
  }
}

function statisticsLines(summary: SearchSummary): string[] {
  const reached = Object.entries(summary.reached).map(([name, runs]) => `${name} ${formatNumber(runs)}`);
  return [...labelledRow('Reached', reached), ...labelledText('Speed', speedText(summary))];
}

export function assembleReport(context: TestReportContext, paint: Paint, parts: ReportParts): TestReport {
  if (context.summary.runs === 0) return { start: () => ['No run finished.'], rest: () => [] };
  const layout = new ReportLayout(context, parts);
  return { start: () => layout.start(paint), rest: (startLines) => layout.rest(startLines) };
}
