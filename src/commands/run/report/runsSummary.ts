/** Summarizes many runs of one scenario: distributions, outcomes and the worst seeds. */

import { lookUp } from '../../../../models/lookUp.ts';
import { asSentence, type CauseAndFix, causeAndFixLines } from '../../../cli/causeAndFix.ts';
import { footerLines } from '../../../cli/footer.ts';
import { podFailureText, podRunAssumptions } from '../../../cli/runScreen/cornerTexts.ts';
import { figureLines } from '../../../cli/runScreen/keyFigures.ts';
import { podRestartFigures } from '../../../cli/runScreen/podRestartTexts.ts';
import type { ReportOptions } from '../../../cli/runScreen/reportContext.ts';
import {
  fitSections,
  fixedSection,
  moreLineFor,
  RANK,
  type ScreenSection,
} from '../../../cli/runScreen/screenLayout.ts';
import { unmetCheckLines } from '../../../cli/runScreen/unmetChecks.ts';
import { spoiltClauseOf, unexercisedTexts, verdictSection } from '../../../cli/runScreen/verdict.ts';
import { warningsSection } from '../../../cli/runScreen/warnings.ts';
import type { TimingDependence } from '../../../domain/deployment/changes/timingCorners.ts';
import { clientsWithCountedLoss, whoseLossInHeadline } from '../../../domain/metrics/countedLoss.ts';
import { quantile } from '../../../domain/metrics/quantile.ts';
import {
  type MetricName,
  promotionsOf,
  RUN_METRICS,
  type RunMetrics,
  runMetricsOf,
  sumByName,
} from '../../../domain/metrics/runMetrics.ts';
import { applicationClientsOf, writeDowntimeOf } from '../../../domain/metrics/writeOutage.ts';
import type { AfterRun } from '../../../domain/runResult/followUp.ts';
import {
  FAILOVER_OUTCOMES,
  type FailoverOutcome,
  lossTextsOf,
} from '../../../domain/runResult/outcomeTexts.ts';
import type { LostWrites, RunClient, RunDocument } from '../../../domain/runResult/runDocument.ts';
import { keysAtTimeZeroOf } from '../../../domain/scenario/runConditions.ts';
import type { Scenario } from '../../../domain/scenario/scenario.ts';
import { idsToAllow } from '../../../domain/verdict/acceptance.ts';
import {
  type BadOutcome,
  OUTCOME_TEXTS,
  outcomeRankOf,
  worstFirst,
} from '../../../domain/verdict/outcomes.ts';
import type { Verdict } from '../../../domain/verdict/verdict.ts';
import type { Assumptions } from '../../../experiment/assumptions.ts';
import type { MasterVerdict } from '../../../simulation/run/failoverTestVerdicts.ts';
import { type RunCheck, runChecksOf, unmetChecksOf } from '../../../simulation/run/runChecks.ts';
import { worstOutcomeOf } from '../../../simulation/run/runOutcome.ts';
import { groupBy } from '../../../util/sorted.ts';
import { escapeLine } from '../../../util/text/escapes.ts';
import {
  asLowerBound,
  capitalize,
  formatDowntime,
  formatNumber,
  pluralize,
} from '../../../util/text/format.ts';
import { createPaint, type Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, withLabelColumn, wrapItems } from '../../../util/text/wrap.ts';
import { BROKEN_CLUSTER } from '../../../verdict/brokenCluster.ts';
import type { VerdictContext } from '../../../verdict/runVerdict.ts';
import { endStateOf } from '../../../verdict/search/runEnding.ts';
import { lossReasonText } from './clientResults.ts';

/** The results kept from one run. */
export interface SeedSummary {
  readonly seed: number;
  readonly outcome: FailoverOutcome | 'none';
  readonly figures: RunMetrics;
  readonly hasOpenOutage: boolean;
  readonly worstOutcome?: BadOutcome | undefined;
  readonly endState: string;
  readonly promoted: readonly string[];
  readonly refusals: readonly RunClient['refused'][];
  readonly losses: readonly LostWrites['reasons'][];
  /** Such as " of app". */
  readonly whoseLoss: string;
  /** The expectations and test steps that failed or could not be measured. */
  readonly unmet: readonly RunCheck[];
}

export function summarizeRun(
  document: RunDocument,
  tests: readonly MasterVerdict[],
  scenario?: Scenario,
): SeedSummary {
  const { seed, failovers, clients } = document;
  const completed = failovers.find(({ outcome }) => outcome === 'completed');
  return {
    seed,
    outcome: (completed ?? failovers.at(-1))?.outcome ?? 'none',
    figures: runMetricsOf(document),
    hasOpenOutage: writeDowntimeOf(document)?.isOpen ?? false,
    worstOutcome:
      scenario && worstOutcomeOf(document, scenario.deployment, keysAtTimeZeroOf(scenario))?.outcome,
    endState: endStateOf(document),
    promoted: promotionsOf(document).flatMap(({ to }) => to ?? []),
    refusals: applicationClientsOf(document).map(({ refused }) => refused),
    losses: clientsWithCountedLoss(clients).map(({ lost }) => lost?.reasons ?? {}),
    whoseLoss: whoseLossInHeadline(clients),
    unmet: unmetChecksOf(runChecksOf(document, tests)),
  };
}

export interface SummaryContext extends VerdictContext, AfterRun {
  readonly dependence?: TimingDependence | null;
  readonly scenario: string;
  readonly verdict: Verdict | null;
  /** False for a timeline without expectations. */
  readonly hasChecks: boolean;
  readonly isInterrupted: boolean;
  readonly problemWithoutFaults?: string | null;
  /** Paragraphs below the verdict, such as why a master can never fail over. */
  readonly details: readonly string[];
  /** The lines of the row `After`. */
  readonly after: readonly string[];
  /** The run that `advice` is about. Default: the worst. */
  readonly explainedSeed?: number | undefined;
  readonly advice: CauseAndFix;
  readonly warnings: readonly string[];
  /** Returns the command that reproduces the run with this seed. */
  readonly replay: (seed: number) => string;
  readonly speed: string;
  readonly assumptions: Assumptions;
}

export interface SummaryOptions extends ReportOptions {
  readonly isVerbose: boolean;
  readonly maxLines: number;
}

const LABEL_WIDTH = 20;
const FIGURE_WIDTH = 12;

const SHOWN_METRICS: readonly MetricName[] = ['downtime', 'switch', 'lost', 'twoMasters'];
const FORMAT_BY_UNIT = { ms: formatDowntime, count: formatNumber };

const rowLabel = (text: string) => `  ${capitalize(text)}`;

/** The summary text, without a trailing newline. */
export function runsSummaryText(
  runs: readonly SeedSummary[],
  context: SummaryContext,
  { colour, isVerbose, maxLines }: SummaryOptions,
): string {
  const paint = createPaint(colour);
  const first = runs[0];
  if (first === undefined)
    return `Interrupted before the first run of ${escapeLine(context.scenario)} finished.`;
  const seeds = runs.length === 1 ? `seed ${first.seed}` : `seeds ${first.seed} to ${runs.at(-1)!.seed}`;
  const worst = worstRunOf(runs);
  const { podRestarts = [], explainedSeed = worst.seed } = context;
  const isWorst = explainedSeed === worst.seed && Boolean(worst.figures.downtime);
  const spoilt = spoiltClauseOf(context);
  const footer = {
    assumptions: context.assumptions,
    alsoAssumes: [seeds, ...podRunAssumptions(context)],
    dependence: context.dependence ?? null,
    allowIds: idsToAllow(context.verdict, context.knownFailures),
    next: [`${isWorst ? 'worst run: ' : ''}${context.replay(explainedSeed)}`],
  };
  const sections = [
    verdictSection(
      {
        verdict: context.isInterrupted ? null : context.verdict,
        sentences: [
          ...leadingTexts(runs, context),
          ...(spoilt === undefined ? [] : [asSentence(spoilt)]),
          ...headlineTexts(runs, context),
        ],
        details: [...unexercisedTexts(runs.flatMap(({ unmet }) => unmet)), ...context.details],
        outcome: worstOutcomeIn(runs),
      },
      context,
      paint,
    ),
    fixedSection([...context.after, ...causeAndFixLines(context.advice)]),
    fixedSection(distributionLines(runs, paint)),
    fixedSection(figureLines(podRestartFigures(podRestarts))),
    talliesSection(runs, isVerbose),
    failuresSection(runs, context, paint),
    warningsSection('Warnings', context.warnings, paint),
    fixedSection(isVerbose ? [paint.dim(context.speed)] : []),
    fixedSection(footerLines(footer)),
  ];
  return fitSections(sections, isVerbose ? Infinity : maxLines);
}

function countText(runs: readonly SeedSummary[], total: string): string {
  const unmet = runs.filter((run) => run.unmet.length > 0);
  const failed = unmet.filter(hasFailed);
  if (failed.length > 0) return `${formatNumber(failed.length)} of ${total} failed.`;
  return unmet.length > 0
    ? `${formatNumber(unmet.length)} of ${total} could not measure every expectation.`
    : `${formatNumber(runs.length)} of ${total} passed.`;
}

const worstOutcomeIn = (runs: readonly SeedSummary[]): BadOutcome | undefined =>
  worstFirst(runs.map((run) => ({ outcome: run.worstOutcome })))[0]!.outcome;

/** What is worse than any figure. The downtime itself says if writes do not resume. */
function leadingTexts(runs: readonly SeedSummary[], { problemWithoutFaults }: SummaryContext): string[] {
  const broken = problemWithoutFaults ? [`${capitalize(BROKEN_CLUSTER)}: ${problemWithoutFaults}.`] : [];
  const outcome = worstOutcomeIn(runs);
  if (broken.length > 0 && outcome !== 'data-lost') return broken;
  if (outcome === undefined || outcome === 'writes-stop') return [];
  const { length } = runs.filter((run) => run.worstOutcome === outcome);
  return [`${capitalize(OUTCOME_TEXTS[outcome])} in ${pluralize(length, 'run')}.`, ...broken];
}

function headlineTexts(runs: readonly SeedSummary[], context: SummaryContext): string[] {
  const total = `${pluralize(runs.length, 'run')} of ${escapeLine(context.scenario)}`;
  const mostLost = runs.reduce((most, { figures }) => Math.max(most, figures.lost ?? 0), 0);
  const whose = runs.find(({ figures }) => figures.lost === mostLost)?.whoseLoss;
  const downtimeMs = runs.reduce((most, { figures }) => Math.max(most, figures.downtime ?? 0), 0);
  const open = runs.filter((run) => run.hasOpenOutage).length;
  const figures: string[] = [];
  if (!context.hasChecks && mostLost > 0)
    figures.push(`The largest loss was ${pluralize(mostLost, 'write')}${whose}.`);
  if (open > 0) figures.push(`Writes had not resumed at the end of ${pluralize(open, 'run')}.`);
  else if (downtimeMs > 0) figures.push(`The longest write downtime was ${formatDowntime(downtimeMs)}.`);
  const result = context.hasChecks ? countText(runs, total) : `${total}.`;
  const podFailure = podFailureText(context);
  if (context.isInterrupted) return [`Interrupted: ${result}`, ...figures];
  if (podFailure === null) return [result, ...figures];
  return [capitalize(podFailure), `With a killed pod, ${result}`, ...figures];
}

function talliesSection(runs: readonly SeedSummary[], isVerbose: boolean): ScreenSection {
  const outcomes = runs.map(({ outcome }) => ({ [outcome]: 1 }));
  const refusals = runs.flatMap((run) => run.refusals);
  const losses = runs.flatMap((run) => run.losses);
  const lossText = (reason: string) => (isVerbose ? lossReasonText(reason) : lossTextsOf(reason).because);
  const tallies = [
    tallyLines('failover outcome', outcomes, outcomeText),
    tallyLines(
      'promoted',
      runs.flatMap(({ promoted }) => promoted.map((node) => ({ [node]: 1 }))),
      (node) => `× ${escapeLine(node)}`,
    ),
    tallyLines('failed requests', refusals, (kind) => kind),
    tallyLines('lost in total', losses, (reason) => `because ${lossText(reason)}`),
  ];
  return {
    entries: tallies.filter((lines) => lines.length > 0).map((lines) => ({ lines, rank: RANK.high })),
    moreLine: moreLineFor('total'),
  };
}

interface Distribution {
  readonly name: MetricName;
  /** The metric's value in each run that has one, worst last. */
  readonly known: readonly { readonly seed: number; readonly value: number; readonly isOpen: boolean }[];
  /** Null if all runs have the same value. */
  readonly worstSeed: number | null;
}

function distributionsOf(runs: readonly SeedSummary[]): Distribution[] {
  return SHOWN_METRICS.flatMap((name) => {
    const known = runs.flatMap(({ seed, figures, hasOpenOutage: isDown }) => {
      const value = figures[name];
      return value === null ? [] : [{ seed, value, isOpen: isDown && name === 'downtime' }];
    });
    known.sort((a, b) => Number(a.isOpen) - Number(b.isOpen) || a.value - b.value || b.seed - a.seed);
    const worst = known.at(-1);
    if (worst === undefined || (name === 'twoMasters' && worst.value === 0)) return [];
    return [{ name, known, worstSeed: worst.value === known[0]!.value ? null : worst.seed }];
  });
}

function distributionLines(runs: readonly SeedSummary[], paint: Paint): string[] {
  const rows = distributionsOf(runs).map(({ name, known, worstSeed }) => {
    const { label, unit } = RUN_METRICS[name];
    const cells = [0, 50, 95, 100]
      .map((percent) => quantile(known, percent)!)
      .map(({ value, isOpen }) => asLowerBound(FORMAT_BY_UNIT[unit](value), isOpen));
    return { label: rowLabel(label), cells, seed: worstSeed ?? '' };
  });
  const width = Math.max(FIGURE_WIDTH, ...rows.flatMap(({ cells }) => cells.map(({ length }) => length + 1)));
  const titles = { label: '', cells: ['min', 'median', 'p95', 'max'], seed: 'worst seed' };
  const [head, ...lines] = [titles, ...rows].map(({ label, cells, seed }) =>
    `${label.padEnd(LABEL_WIDTH)}${cells.map((cell) => cell.padStart(width)).join('')}   ${seed}`.trimEnd(),
  );
  return lines.length === 0 ? [] : [paint.dim(head!), ...lines];
}

/** Every seed that the summary mentions, with the reason it is mentioned. */
export function notableSeeds(runs: readonly SeedSummary[]): Map<number, string> {
  const reasons = new Map<number, string>();
  const addSeed = (seed: number, reason: string) => {
    if (!reasons.has(seed)) reasons.set(seed, reason);
  };
  for (const { check, seeds } of unmetSeeds(runs))
    for (const seed of seeds.slice(0, MAX_SEEDS)) addSeed(seed, `${unmetWord(check)}: ${check.text}`);
  for (const distribution of distributionsOf(runs)) {
    const { label, unit } = RUN_METRICS[distribution.name];
    if (distribution.worstSeed !== null)
      addSeed(
        distribution.worstSeed,
        `worst ${label}: ${FORMAT_BY_UNIT[unit](distribution.known.at(-1)!.value)}`,
      );
  }
  addSeed(worstRunOf(runs).seed, 'the worst run');
  return reasons;
}

/** Sums the counts by name and lists them, largest first. */
function tallyLines(
  label: string,
  counts: readonly Readonly<Record<string, number>>[],
  text: (name: string) => string,
): string[] {
  const pieces = [...sumByName(counts)]
    .sort((a, b) => b[1] - a[1] || (a[0] < b[0] ? -1 : 1))
    .map(([name, times]) => `${formatNumber(times)} ${text(name)}`);
  return withLabelColumn(rowLabel(label), wrapItems(pieces, PAGE_WIDTH - LABEL_WIDTH), LABEL_WIDTH);
}

function outcomeText(outcome: string): string {
  return lookUp(FAILOVER_OUTCOMES, outcome)?.brief ?? 'not attempted';
}

const MAX_SEEDS = 8;

const unmetWord = ({ status }: RunCheck): string => (status === 'failed' ? 'failed' : 'not measured');

/** Each unmet expectation or step, with the seeds of the runs in which it was not met. */
function unmetSeeds(runs: readonly SeedSummary[]): { check: RunCheck; seeds: number[] }[] {
  const all = runs.flatMap(({ seed, unmet }) => unmet.map((check) => ({ seed, check })));
  return [...groupBy(all, ({ check }) => `${check.status} ${check.text}`).values()].map((group) => ({
    check: group[0]!.check,
    seeds: group.map(({ seed }) => seed),
  }));
}

function failuresSection(runs: readonly SeedSummary[], context: SummaryContext, paint: Paint): ScreenSection {
  let previousReplay = '';
  const entries = unmetSeeds(runs).map(({ check, seeds }) => {
    const shown = seeds.slice(0, MAX_SEEDS).join(', ') + (seeds.length > MAX_SEEDS ? ', …' : '');
    const count = `${formatNumber(seeds.length)} of ${pluralize(runs.length, 'run')}`;
    const lines = unmetCheckLines(
      check,
      `${check.text}: ${unmetWord(check)} in ${count} (seed ${shown})`,
      paint,
    );
    const replay = context.replay(seeds[0]!);
    const replayLines = replay === previousReplay ? [] : [`    ${replay}`];
    previousReplay = replay;
    return {
      lines: [...lines, ...replayLines],
      rank: RANK.failure,
    };
  });
  return { entries, moreLine: moreLineFor('failed check') };
}

const hasFailed = ({ unmet }: SeedSummary): boolean => unmet.some(({ status }) => status === 'failed');

/** A failed run precedes the others. Then the gravest outcome decides, the downtime, and last the loss. */
export function worstRunOf(runs: readonly SeedSummary[]): SeedSummary {
  return runs.toSorted(
    (a, b) =>
      Number(hasFailed(b)) - Number(hasFailed(a)) ||
      outcomeRankOf(a.worstOutcome) - outcomeRankOf(b.worstOutcome) ||
      (b.figures.downtime ?? 0) - (a.figures.downtime ?? 0) ||
      (b.figures.lost ?? 0) - (a.figures.lost ?? 0),
  )[0]!;
}
