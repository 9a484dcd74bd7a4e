/** Formats the result of `compare` as text: the verdict, then the measures that differ. */

import { footerLines } from '../../../cli/footer.ts';
import { headlineOf, SCREEN_LINES } from '../../../cli/screen.ts';
import type { Assumptions } from '../../../experiment/assumptions.ts';
import { groupBy } from '../../../util/sorted.ts';
import { escapeLine } from '../../../util/text/escapes.ts';
import { formatList, formatNumber, pluralize } from '../../../util/text/format.ts';
import { sentinelsimCommand } from '../../../util/text/shellCommand.ts';
import { createPaint, type Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, withLabelColumn, wrap, wrapItems } from '../../../util/text/wrap.ts';
import { type ComparedMeasure, comparisonVerdictOf } from '../compareRuns.ts';
import { subjectName } from '../measures.ts';
import type { RecordingCoverage } from '../observedRun.ts';
import type { ComparisonHeader } from './comparisonJson.ts';
import { measureTable } from './measureTable.ts';

export interface ComparisonTextOptions extends ComparisonHeader {
  /** The path of the scenario. */
  readonly target: string;
  readonly assumptions: Assumptions;
  /** `verbose` has every difference and the method; `all` also has the values of the measures that agree. */
  readonly detail: 'default' | 'verbose' | 'all';
  readonly colour: boolean;
}

/** Warnings on stderr take up to four lines of the screen. */
const MAX_LINES = SCREEN_LINES - 4;
const MAX_DIFFERENCES = 12;
const ENOUGH_RECORDINGS = 5;
const KIND_WIDTH = 16;
const TABLE_LEGEND = 'Values: median (min–max). Runs: how many runs have the measure.';

const METHOD_TEXT =
  'Method: a measure agrees if it passes three tests. It occurs in a similar share of runs (Fisher’s exact test, 1 % level). ' +
  'If it was never recorded, it occurs in at most 10 % of simulated runs. Its values fit one distribution (exact ' +
  'Kolmogorov-Smirnov test, 1 % level). For that test, simulated times may be shifted by up to 100 ms and lost writes by up to 3, ' +
  'or either by 5 % of the recorded median if that is more. Counts are not shifted.';

const KINDS = [
  { kind: 'client', label: 'Clients' },
  { kind: 'state', label: 'Final state' },
  { kind: 'event', label: 'Log events' },
] as const;

const agrees = ({ agreement }: ComparedMeasure) => agreement.agrees;

/** Formats a percentage such as `98.4 %`. Rounds down, so that only full agreement shows as 100 %. */
export function shareText(part: number, whole: number): string {
  if (part === whole) return '100 %';
  return `${(Math.floor((part / Math.max(1, whole)) * 1000) / 10).toFixed(1)} %`;
}

function verdictText(measures: readonly ComparedMeasure[], least: number): string {
  const agreeing = measures.filter(agrees).length;
  const count = `${formatNumber(agreeing)} of ${pluralize(measures.length, 'measure')}`;
  return `Simulation and recordings agree on ${count} (${shareText(agreeing, measures.length)}; ${least} % required).`;
}

/** How many measures of each kind agree. `withNames` also lists the subjects whose measures all agree. */
function kindLines(measures: readonly ComparedMeasure[], withNames: boolean): string[] {
  return KINDS.flatMap(({ kind, label }) => {
    const own = measures.filter(({ subject }) => subject.kind === kind);
    if (own.length === 0) return [];
    const names = [...groupBy(own, ({ subject }) => subjectName(subject))]
      .filter(([, parts]) => withNames && parts.every(agrees))
      .map(([name]) => name);
    const count = `${formatNumber(own.filter(agrees).length)} of ${formatNumber(own.length)} agree`;
    return withLabelColumn(`  ${label}`, [count, ...wrapItems(names, PAGE_WIDTH - KIND_WIDTH)], KIND_WIDTH);
  });
}

function caveatsOf({ clients, redisEvents, finalViews }: RecordingCoverage, recordings: number): string[] {
  const missing = [
    ...(clients ? [] : ['clients']),
    ...(redisEvents ? [] : ['Redis server logs']),
    ...(finalViews ? [] : ['final state']),
  ];
  return [
    ...(missing.length === 0 ? [] : [`Not in the recordings, so not compared: ${formatList(missing)}.`]),
    ...(recordings < ENOUGH_RECORDINGS
      ? [
          `Differences can go undetected with only ${pluralize(recordings, 'recording')}. Use at least ${ENOUGH_RECORDINGS}.`,
        ]
      : []),
  ];
}

/** Sorts by the p-value of the deciding test. Ties keep the order of the recordings. */
function mostSignificantFirst(measures: readonly ComparedMeasure[]): ComparedMeasure[] {
  const pOf = ({ agreement }: ComparedMeasure) => agreement.ksP ?? agreement.fisherP;
  return [...measures].sort((a, b) => pOf(a) - pOf(b));
}

function differenceLines(
  differing: readonly ComparedMeasure[],
  shown: number,
  withReasons: boolean,
  paint: Paint,
): string[] {
  if (differing.length === 0) return [];
  const hidden = differing.length - shown;
  return [
    `${pluralize(differing.length, 'measure differs', 'measures differ')}. ${TABLE_LEGEND}`,
    ...measureTable(differing.slice(0, shown), { withReasons, paint }),
    ...(hidden > 0 ? [`  and ${formatNumber(hidden)} more (--verbose shows all)`] : []),
  ];
}

function footerOf({ assumptions, recordings, runs, seed, target, detail }: ComparisonTextOptions): string[] {
  const seeds = runs === 1 ? `seed ${seed}` : `seeds ${seed} to ${seed + runs - 1}`;
  return footerLines({
    assumptions,
    alsoAssumes: [`${pluralize(recordings, 'recording')} against ${pluralize(runs, 'simulated run')}`, seeds],
    next: [
      ...(detail === 'default' ? ['--verbose (tests and method)'] : []),
      ...(detail === 'all' ? [] : ['--all (every measure)']),
      sentinelsimCommand('explain', [target, ...(seed === 1 ? [] : ['--seed', String(seed)])]),
    ],
  });
}

export function comparisonText(measures: readonly ComparedMeasure[], options: ComparisonTextOptions): string {
  const { detail, least, coverage, recordings } = options;
  const paint = createPaint(options.colour);
  const isDetailed = detail !== 'default';
  const differing = mostSignificantFirst(measures.filter((each) => !agrees(each)));
  const agreeing = detail === 'all' ? measures.filter(agrees) : [];
  const verdict = comparisonVerdictOf(measures, least);
  const notes = caveatsOf(coverage, recordings);
  const headline = headlineOf({ verdict, result: verdictText(measures, least), notes }, paint);
  const linesWith = (shown: number) =>
    [
      headline.lines,
      [
        ...(isDetailed ? withLabelColumn('  Scenario', [escapeLine(options.scenario)], KIND_WIDTH) : []),
        ...kindLines(measures, detail === 'verbose'),
      ],
      differenceLines(differing, shown, isDetailed, paint),
      agreeing.length === 0
        ? []
        : [
            `${pluralize(agreeing.length, 'measure agrees', 'measures agree')}. ${TABLE_LEGEND}`,
            ...measureTable(agreeing, { withReasons: true, paint }),
          ],
      headline.rest,
      isDetailed ? wrap(METHOD_TEXT, PAGE_WIDTH) : [],
      footerOf(options),
    ]
      .filter((section) => section.length > 0)
      .flatMap((section, index) => (index === 0 ? section : ['', ...section]));
  if (isDetailed) return linesWith(differing.length).join('\n');
  let shown = Math.min(differing.length, MAX_DIFFERENCES);
  while (shown > 1 && linesWith(shown).length > MAX_LINES) shown--;
  return linesWith(shown).join('\n');
}
