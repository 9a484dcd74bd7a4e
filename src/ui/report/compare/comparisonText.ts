/**
 * Formats the result of `compare` as text: a table of the measures on which real and simulated runs differ,
 * then a summary of those that agree.
 */

import type { Sample, Unit } from '../../../analysis/compare/agreement.ts';
import type { ComparedMeasure } from '../../../analysis/compare/compareRuns.ts';
import type { Coverage } from '../../../analysis/compare/observedRun.ts';
import { median } from '../../../domain/metrics/quantile.ts';
import { formatList, formatNumber, formatTime } from '../../../util/text/format.ts';
import { createPaint, type Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, withLabelColumn, wrap, wrapItems } from '../../../util/text/wrap.ts';

export interface ComparisonTextOptions {
  readonly scenario: string;
  readonly recordings: number;
  readonly runs: number;
  readonly coverage: Coverage;
  /** Also show the figures of the measures that agree. */
  readonly all: boolean;
  readonly colour: boolean;
  /** Percentage of the measures that must agree. Printed only if a measure differs. */
  readonly least?: number;
  /** Omit the agreeing measures and the explanation of the method, for output with many tables. */
  readonly brief?: boolean;
}

const PART_WIDTH = 13;
const HEADER = `${''.padEnd(PART_WIDTH + 2)}${sampleText('recorded', 'median', 'least .. most')}${sampleText('simulated', 'median', 'least .. most')}`;
const LABEL_WIDTH = 12;

const METHOD_TEXT =
  'A measure agrees when it occurs as often (Fisher’s exact test, 1 %), when it is not new in more than 10 % of the seeds, and when ' +
  'its values come from one distribution (exact Kolmogorov-Smirnov test, 1 %) after the best common shift of at most 100 ms or 5 %; ' +
  'lost writes: 3 or 5 %; counts: none.';

function sampleText(occurrence: string, medianText: string, range: string): string {
  return `${occurrence.padStart(9)}${medianText.padStart(11)}  ${range.padEnd(20)}`;
}

/** Formats a value without its unit: seconds as `5.056`, counts as `2,418`. */
function formatValue(value: number, unit: Unit): string {
  return unit === 'ms' ? formatTime(value).slice(0, -2) : formatNumber(Math.round(value * 10) / 10);
}

function formatSample({ values, runs }: Sample, unit: Unit): string {
  const occurrence = `${values.length}/${runs}`;
  if (values.length === 0) return sampleText(occurrence, '–', '');
  const medianText = `${formatValue(median(values), unit)}${unit === 'ms' ? ' s' : '  '}`;
  const range = `${formatValue(Math.min(...values), unit)} .. ${formatValue(Math.max(...values), unit)}`;
  return sampleText(occurrence, medianText, range);
}

function formatP(p: number): string {
  return p < 0.001 ? p.toExponential(0) : p.toFixed(p < 0.1 ? 3 : 2);
}

function shiftText({ unit, agreement }: ComparedMeasure): string {
  if (unit === 'count') return '';
  if (agreement.shift === 0) return agreement.agrees ? ', unshifted' : ', no shift helps';
  const size = Math.round(agreement.shift);
  return `, simulated values shifted by ${size > 0 ? '+' : ''}${size}${unit === 'ms' ? ' ms' : ''}`;
}

/** Explains why a measure agrees or differs, with the p-values of the tests. */
export function reasonOf(compared: ComparedMeasure): string {
  const { agreement, recorded, simulated } = compared;
  const fisher = `Fisher p ${formatP(agreement.fisherP)}`;
  if (agreement.by === 'unrecorded') {
    const share = Math.round((simulated.values.length / simulated.runs) * 100);
    return `in ${share} % of the seeds and in no recording (at most 10 %); ${fisher}`;
  }
  if (agreement.by === 'occurrence') {
    const word = agreement.agrees
      ? 'as often'
      : recorded.values.length === 0
        ? 'never recorded'
        : 'not as often';
    return `${word}: ${fisher}`;
  }
  const ks = `KS p ${formatP(agreement.ksP ?? 1)}`;
  return `${agreement.agrees ? '' : 'other values: '}${ks}${shiftText(compared)}; ${fisher}`;
}

function measureLines(compared: ComparedMeasure, paint: Paint): string[] {
  const { part, unit, recorded, simulated, agreement } = compared;
  const figures =
    `${part.padEnd(PART_WIDTH)}${formatSample(recorded, unit)}${formatSample(simulated, unit)}`.trimEnd();
  const mark = agreement.agrees ? ' ' : paint.red('✗');
  const reason = wrap(reasonOf(compared), PAGE_WIDTH - PART_WIDTH - 2);
  return [
    `${mark} ${figures}`,
    ...withLabelColumn('', reason, PART_WIDTH + 2).map((line) => paint.dim(line)),
  ];
}

function groupBySubject(measures: readonly ComparedMeasure[]): Map<string, ComparedMeasure[]> {
  const subjects = new Map<string, ComparedMeasure[]>();
  for (const each of measures) {
    const existing = subjects.get(each.subject);
    if (existing === undefined) subjects.set(each.subject, [each]);
    else existing.push(each);
  }
  return subjects;
}

function sectionLines(title: string, measures: readonly ComparedMeasure[], paint: Paint): string[] {
  if (measures.length === 0) return [];
  const lines = [...groupBySubject(measures)].flatMap(([subject, subjectMeasures]) => [
    paint.bold(subject),
    ...subjectMeasures.flatMap((each) => measureLines(each, paint)),
  ]);
  return [title, HEADER.trimEnd(), ...lines, ''];
}

const KINDS: readonly (readonly [string, RegExp])[] = [
  ['clients', /^client /],
  ['at the end', /^at the end /],
  ['events', /^/],
];

/**
 * Lists the clients, final node states and events whose measures all agree, in one paragraph for each of
 * these kinds.
 */
function agreedLines(measures: readonly ComparedMeasure[]): string[] {
  const kinds = new Map<string, string[]>(KINDS.map(([kind]) => [kind, []]));
  for (const [subject, subjectMeasures] of groupBySubject(measures)) {
    if (subjectMeasures.some(({ agreement }) => !agreement.agrees)) continue;
    const [kind, prefix] = KINDS.find(([, pattern]) => pattern.test(subject))!;
    kinds.get(kind)!.push(subject.replace(prefix, ''));
  }
  const lines = [...kinds].flatMap(([kind, subjects]) =>
    withLabelColumn(kind, wrapItems(subjects, PAGE_WIDTH - LABEL_WIDTH), LABEL_WIDTH),
  );
  return lines.length === 0 ? [] : ['These agree', ...lines, ''];
}

function missingText(coverage: Coverage): string[] {
  const missing = [
    ...(coverage.clients ? [] : ['clients']),
    ...(coverage.redisEvents ? [] : ['log lines of the Redis servers']),
    ...(coverage.finalViews ? [] : ['final views']),
  ];
  return missing.length === 0 ? [] : [`${formatList(missing)}: not in the recordings, so not compared`];
}

/** Formats a percentage such as `98.4 %`. Rounds down, so that only full agreement shows as 100 %. */
export function shareText(part: number, whole: number): string {
  if (part === whole) return '100 %';
  return `${(Math.floor((part / Math.max(1, whole)) * 1000) / 10).toFixed(1)} %`;
}

export function comparisonText(measures: readonly ComparedMeasure[], options: ComparisonTextOptions): string {
  const { scenario, recordings, runs, all, colour, coverage, least, brief = false } = options;
  const paint = createPaint(colour);
  const differing = measures.filter(({ agreement }) => !agreement.agrees);
  const agreeing = measures.filter(({ agreement }) => agreement.agrees);
  const hint = all || brief ? '' : '; --all shows the figures of each';
  const requiredText = least === undefined || differing.length === 0 ? '' : `, ${least} % asked for`;
  const verdict = `${formatNumber(agreeing.length)} of ${formatNumber(measures.length)} measures agree (${shareText(agreeing.length, measures.length)}${requiredText})${hint}`;
  return [
    `${paint.bold(scenario)}   ${formatNumber(recordings)} recorded against ${formatNumber(runs)} simulated runs`,
    '',
    ...sectionLines('These differ', differing, paint),
    ...(all ? sectionLines('These agree', agreeing, paint) : brief ? [] : agreedLines(measures)),
    ...withLabelColumn('unknown', missingText(coverage), LABEL_WIDTH),
    ...withLabelColumn('verdict', [verdict], LABEL_WIDTH),
    ...(brief
      ? []
      : withLabelColumn('how', wrap(METHOD_TEXT, PAGE_WIDTH - LABEL_WIDTH), LABEL_WIDTH).map(paint.dim)),
  ].join('\n');
}
