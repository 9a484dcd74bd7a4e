/** What many runs of one scenario say together: distributions, outcomes, the worst seeds. */

import { lookUp } from '../../../../models/lookUp.ts';
import type { LostWrites, RunClient, RunDocument } from '../../../domain/document/runDocument.ts';
import { FAILOVER_OUTCOMES, type FailoverOutcome } from '../../../domain/document/words.ts';
import { added, FIGURES, type FigureName, type Figures, figuresOf } from '../../../domain/metrics/figures.ts';
import { quantile } from '../../../domain/metrics/quantile.ts';
import type { MasterVerdict } from '../../../simulation/run/steps.ts';
import { count, span, thousands } from '../../../util/text/numbers.ts';
import { createPaint, type Paint } from '../../../util/text/paint.ts';
import { labelled, PAGE_WIDTH, wrap, wrapPieces } from '../../../util/text/wrap.ts';
import { becauseText } from './clients.ts';

/** What is kept of one run. */
export interface RunSummary {
  readonly seed: number;
  readonly outcome: FailoverOutcome | 'none';
  readonly figures: Figures;
  readonly refusals: readonly RunClient['refused'][];
  readonly losses: readonly LostWrites['reasons'][];
  /** Expectations and steps that did not hold. */
  readonly failed: readonly string[];
}

export function summaryOf(document: RunDocument, tests: readonly MasterVerdict[]): RunSummary {
  const { seed, failovers, clients } = document;
  const completed = failovers.find(({ outcome }) => outcome === 'completed');
  return {
    seed,
    outcome: (completed ?? failovers.at(-1))?.outcome ?? 'none',
    figures: figuresOf(document),
    refusals: clients.map(({ refused }) => refused),
    losses: clients.map(({ lost }) => lost?.reasons ?? {}),
    failed: failuresOf(document, tests),
  };
}

/** The texts of the expectations and steps that do not hold; an undecided step is no failure. */
export function failuresOf(document: RunDocument, tests: readonly MasterVerdict[]): string[] {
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
  /** What comes first: of each master that nobody ever replaces, why. */
  readonly answers: readonly string[];
  /** The command that runs one seed of these again. */
  readonly replay: (seed: number) => string;
  readonly speed: string;
}

const LABEL_WIDTH = 16;
const FIGURE_WIDTH = 10;

const SHOWN: readonly FigureName[] = ['downtime', 'switch', 'lost', 'twoMasters'];
const SHOW = { ms: span, count: thousands };

/** The summary, without a line break at its end. */
export function summaryText(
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
    [`${paint.bold(context.scenario)}   ${count(runs.length, 'run')}, ${seeds}`],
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
        (reason) => `because ${becauseText(reason)}`,
      ),
    ],
    failureLines(runs, context, paint),
    closingLines(runs, context, paint),
  ];
  return sections
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n');
}

interface Spread {
  readonly name: FigureName;
  /** Of each run that has the figure, the worst last. */
  readonly known: readonly { readonly seed: number; readonly value: number }[];
  /** Null: all are the same. */
  readonly worstSeed: number | null;
}

function spreadsOf(runs: readonly RunSummary[]): Spread[] {
  return SHOWN.flatMap((name) => {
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
  const lines = spreadsOf(runs).map(({ name, known, worstSeed }) => {
    const { label, unit } = FIGURES[name];
    const cells = [0, 50, 95, 100].map((percent) =>
      SHOW[unit](quantile(known, percent)!.value).padStart(FIGURE_WIDTH),
    );
    return `${label.padEnd(LABEL_WIDTH)}${cells.join('')}${worstSeed === null ? '' : `   ${worstSeed}`}`;
  });
  return lines.length === 0 ? [] : [paint.dim(`${' '.repeat(LABEL_WIDTH)}${head}   worst seed`), ...lines];
}

/** Every seed that the summary names, and what for. */
export function namedSeeds(runs: readonly RunSummary[]): Map<number, string> {
  const named = new Map<number, string>();
  const name = (seed: number, what: string) => {
    if (!named.has(seed)) named.set(seed, what);
  };
  for (const [text, seeds] of failedSeeds(runs))
    for (const seed of seeds.slice(0, MOST_SEEDS)) name(seed, `${text} does not hold`);
  for (const spread of spreadsOf(runs)) {
    const { label, unit } = FIGURES[spread.name];
    if (spread.worstSeed !== null)
      name(spread.worstSeed, `${label} ${SHOW[unit](spread.known.at(-1)!.value)}, the worst`);
  }
  name(worstOf(runs).seed, 'the worst run');
  return named;
}

/** The sums of counts by name, the greatest first. */
function tallyLines(
  label: string,
  counts: readonly Readonly<Record<string, number>>[],
  text: (name: string) => string,
): string[] {
  const pieces = [...added(counts)]
    .sort((a, b) => b[1] - a[1] || (a[0] < b[0] ? -1 : 1))
    .map(([name, times]) => `${thousands(times)} ${text(name)}`);
  return labelled(label, wrapPieces(pieces, PAGE_WIDTH - LABEL_WIDTH), LABEL_WIDTH);
}

function outcomeText(outcome: string): string {
  return lookUp(FAILOVER_OUTCOMES, outcome)?.brief ?? 'without a failover';
}

const MOST_SEEDS = 8;

/** What did not hold → the runs. */
function failedSeeds(runs: readonly RunSummary[]): Map<string, number[]> {
  const seedsOf = new Map<string, number[]>();
  for (const run of runs) {
    for (const text of run.failed) {
      const seeds = seedsOf.get(text);
      if (seeds === undefined) seedsOf.set(text, [run.seed]);
      else seeds.push(run.seed);
    }
  }
  return seedsOf;
}

function failureLines(runs: readonly RunSummary[], context: SummaryContext, paint: Paint): string[] {
  return [...failedSeeds(runs)].flatMap(([text, seeds]) => {
    const shown = seeds.slice(0, MOST_SEEDS).join(', ') + (seeds.length > MOST_SEEDS ? ', …' : '');
    return [
      `${paint.red('✗')} ${text}   in ${count(seeds.length, 'run')} of ${thousands(runs.length)}: seed ${shown}`,
      `  ${context.replay(seeds[0]!)}`,
    ];
  });
}

const worstOf = (runs: readonly RunSummary[]) =>
  runs.reduce((a, b) => ((b.figures.downtime ?? 0) > (a.figures.downtime ?? 0) ? b : a));

function closingLines(runs: readonly RunSummary[], context: SummaryContext, paint: Paint): string[] {
  return [
    ...labelled('the worst run', [context.replay(worstOf(runs).seed), paint.dim(context.speed)], LABEL_WIDTH),
  ];
}
