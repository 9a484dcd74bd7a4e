/** Summarizes many runs of one scenario: distributions, outcomes and the worst seeds. */

import { lookUp } from '../../../../models/lookUp.ts';
import { quantile } from '../../../domain/metrics/quantile.ts';
import {
  type MetricName,
  RUN_METRICS,
  type RunMetrics,
  runMetricsOf,
  sumByName,
} from '../../../domain/metrics/runMetrics.ts';
import { FAILOVER_OUTCOMES, type FailoverOutcome } from '../../../domain/runResult/outcomeTexts.ts';
import type { LostWrites, RunClient, RunDocument } from '../../../domain/runResult/runDocument.ts';
import type { MasterVerdict } from '../../../simulation/run/failoverTestVerdicts.ts';
import { formatMs, formatNumber, pluralize } from '../../../util/text/format.ts';
import { createPaint, type Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, withLabelColumn, wrap, wrapItems } from '../../../util/text/wrap.ts';
import { lossReasonText } from './clientResults.ts';

/** The results kept from one run. */
export interface RunSummary {
  readonly seed: number;
  readonly outcome: FailoverOutcome | 'none';
  readonly figures: RunMetrics;
  readonly refusals: readonly RunClient['refused'][];
  readonly losses: readonly LostWrites['reasons'][];
  /** Texts of the expectations and test steps that failed. */
  readonly failed: readonly string[];
}

export function summarizeRun(document: RunDocument, tests: readonly MasterVerdict[]): RunSummary {
  const { seed, failovers, clients } = document;
  const completed = failovers.find(({ outcome }) => outcome === 'completed');
  return {
    seed,
    outcome: (completed ?? failovers.at(-1))?.outcome ?? 'none',
    figures: runMetricsOf(document),
    refusals: clients.map(({ refused }) => refused),
    losses: clients.map(({ lost }) => lost?.reasons ?? {}),
    failed: failedChecksOf(document, tests),
  };
}

/**
 * Texts of the failed expectations and test steps. A step that had nothing to check does not count as failed.
 */
export function failedChecksOf(document: RunDocument, tests: readonly MasterVerdict[]): string[] {
  return [
    ...document.expectations
      .filter((expectation) => !expectation.held)
      .map((expectation) => expectation.expect),
    ...tests.flatMap(({ name, steps }) =>
      steps
        .filter(({ verdict }) => verdict === false)
        .map(({ text }) => (tests.length > 1 ? `${name}: ${text}` : text)),
    ),
  ];
}

export interface SummaryContext {
  readonly scenario: string;
  /** Headline paragraphs: for each master that can never be failed over, the reason. */
  readonly answers: readonly string[];
  /** Returns the command that reproduces the run with this seed. */
  readonly replay: (seed: number) => string;
  readonly speed: string;
}

const LABEL_WIDTH = 16;
const FIGURE_WIDTH = 10;

const SHOWN_METRICS: readonly MetricName[] = ['downtime', 'switch', 'lost', 'twoMasters'];
const FORMAT_BY_UNIT = { ms: formatMs, count: formatNumber };

/** The summary text, without a trailing newline. */
export function runsSummaryText(
  runs: readonly RunSummary[],
  context: SummaryContext,
  options: { readonly colour: boolean },
): string {
  const paint = createPaint(options.colour);
  const first = runs[0];
  if (first === undefined) return `${context.scenario}   no run was finished`;
  const seeds =
    runs.length === 1 ? `seed ${first.seed}` : `seeds ${first.seed} to ${runs[runs.length - 1]!.seed}`;
  const sections = [
    ...context.answers.map((text) => wrap(text, PAGE_WIDTH).map(paint.bold)),
    [`${paint.bold(context.scenario)}   ${pluralize(runs.length, 'run')}, ${seeds}`],
    distributionLines(runs, paint),
    [
      ...tallyLines(
        'outcomes',
        runs.map(({ outcome }) => ({ [outcome]: 1 })),
        outcomeText,
      ),
      ...tallyLines(
        'refused',
        runs.flatMap(({ refusals }) => refusals),
        (kind) => kind,
      ),
      ...tallyLines(
        'lost',
        runs.flatMap(({ losses }) => losses),
        (reason) => `because ${lossReasonText(reason)}`,
      ),
    ],
    failureLines(runs, context, paint),
    footerLines(runs, context, paint),
  ];
  return sections
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n');
}

interface Distribution {
  readonly name: MetricName;
  /** The metric's value in each run that has one, worst last. */
  readonly known: readonly { readonly seed: number; readonly value: number }[];
  /** Null if all runs have the same value. */
  readonly worstSeed: number | null;
}

function distributionsOf(runs: readonly RunSummary[]): Distribution[] {
  return SHOWN_METRICS.flatMap((name) => {
    const known = runs.flatMap(({ seed, figures }) => {
      const value = figures[name];
      return value === null ? [] : [{ seed, value }];
    });
    known.sort((a, b) => a.value - b.value || b.seed - a.seed);
    const worst = known.at(-1);
    if (worst === undefined || (name === 'twoMasters' && worst.value === 0)) return [];
    return [{ name, known, worstSeed: worst.value === known[0]!.value ? null : worst.seed }];
  });
}

function distributionLines(runs: readonly RunSummary[], paint: Paint): string[] {
  const head = ['min', 'median', 'p95', 'max'].map((word) => word.padStart(FIGURE_WIDTH)).join('');
  const lines = distributionsOf(runs).map(({ name, known, worstSeed }) => {
    const { label, unit } = RUN_METRICS[name];
    const cells = [0, 50, 95, 100].map((percent) =>
      FORMAT_BY_UNIT[unit](quantile(known, percent)!.value).padStart(FIGURE_WIDTH),
    );
    return `${label.padEnd(LABEL_WIDTH)}${cells.join('')}${worstSeed === null ? '' : `   ${worstSeed}`}`;
  });
  return lines.length === 0 ? [] : [paint.dim(`${' '.repeat(LABEL_WIDTH)}${head}   worst seed`), ...lines];
}

/** Every seed that the summary mentions, with the reason it is mentioned. */
export function notableSeeds(runs: readonly RunSummary[]): Map<number, string> {
  const reasons = new Map<number, string>();
  const addSeed = (seed: number, reason: string) => {
    if (!reasons.has(seed)) reasons.set(seed, reason);
  };
  for (const [text, seeds] of failedSeeds(runs))
    for (const seed of seeds.slice(0, MAX_SEEDS)) addSeed(seed, `${text} does not hold`);
  for (const distribution of distributionsOf(runs)) {
    const { label, unit } = RUN_METRICS[distribution.name];
    if (distribution.worstSeed !== null)
      addSeed(
        distribution.worstSeed,
        `${label} ${FORMAT_BY_UNIT[unit](distribution.known.at(-1)!.value)}, the worst`,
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
  return withLabelColumn(label, wrapItems(pieces, PAGE_WIDTH - LABEL_WIDTH), LABEL_WIDTH);
}

function outcomeText(outcome: string): string {
  return lookUp(FAILOVER_OUTCOMES, outcome)?.brief ?? 'without a failover';
}

const MAX_SEEDS = 8;

/** Maps each failed expectation or step to the seeds of the runs in which it failed. */
function failedSeeds(runs: readonly RunSummary[]): Map<string, number[]> {
  const seedsByCheck = new Map<string, number[]>();
  for (const run of runs) {
    for (const text of run.failed) {
      const seeds = seedsByCheck.get(text);
      if (seeds === undefined) seedsByCheck.set(text, [run.seed]);
      else seeds.push(run.seed);
    }
  }
  return seedsByCheck;
}

function failureLines(runs: readonly RunSummary[], context: SummaryContext, paint: Paint): string[] {
  return [...failedSeeds(runs)].flatMap(([text, seeds]) => {
    const shown = seeds.slice(0, MAX_SEEDS).join(', ') + (seeds.length > MAX_SEEDS ? ', …' : '');
    return [
      `${paint.red('✗')} ${text}   in ${pluralize(seeds.length, 'run')} of ${formatNumber(runs.length)}: seed ${shown}`,
      `  ${context.replay(seeds[0]!)}`,
    ];
  });
}

const worstRunOf = (runs: readonly RunSummary[]) =>
  runs.reduce((a, b) => ((b.figures.downtime ?? 0) > (a.figures.downtime ?? 0) ? b : a));

function footerLines(runs: readonly RunSummary[], context: SummaryContext, paint: Paint): string[] {
  return [
    ...withLabelColumn(
      'the worst run',
      [context.replay(worstRunOf(runs).seed), paint.dim(context.speed)],
      LABEL_WIDTH,
    ),
  ];
}
