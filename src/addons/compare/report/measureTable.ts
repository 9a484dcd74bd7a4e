/** The table of `compare`: one row per measure, with its recorded and simulated values. */

import { median } from '../../../domain/metrics/quantile.ts';
import { maxOf, minOf } from '../../../util/extremes.ts';
import { alignColumns } from '../../../util/text/columns.ts';
import { formatNumber, formatTime } from '../../../util/text/format.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { PAGE_WIDTH, wrap } from '../../../util/text/wrap.ts';
import type { MeasureSample, MeasureUnit } from '../agreement.ts';
import type { ComparedMeasure } from '../compareRuns.ts';

const INDENT = '  ';
const GAP = 2;

const CLIENT_LABELS: Readonly<Record<string, string>> = {
  gaps: 'number of write outages',
  'longest gap': 'longest write downtime',
  lost: 'lost writes',
};

/** The name of a measure in text. */
function labelOf({ subject, part }: ComparedMeasure): string {
  const { kind, name, error } = subject;
  if (kind === 'state') return `nodes with the final state "${name}"`;
  if (part in CLIENT_LABELS) return `${CLIENT_LABELS[part]} of client ${name}`;
  const [noun, owner] = kind === 'event' ? [`${name} event`, ''] : [`${error} error`, ` of client ${name}`];
  return part === 'count' ? `number of ${noun}s${owner}` : `time of the ${part} ${noun}${owner}`;
}

/** Formats a value without its unit: seconds as `5.056`, counts as `2,418`. */
function formatValue(value: number, unit: MeasureUnit): string {
  return unit === 'ms' ? formatTime(value).slice(0, -2) : formatNumber(Math.round(value * 10) / 10);
}

/** A measure's median, its range if it varies, and the runs in which it occurs. */
function sampleCells({ values, runs }: MeasureSample, unit: MeasureUnit): string[] {
  const occurrence = `${values.length}/${runs}`;
  if (values.length === 0) return ['never', occurrence];
  const [min, max] = [minOf(values), maxOf(values)].map((value) => formatValue(value, unit));
  const range = min === max ? '' : ` (${min}–${max})`;
  return [`${formatValue(median(values), unit)}${unit === 'ms' ? ' s' : ''}${range}`, occurrence];
}

function formatP(p: number): string {
  return p < 0.001 ? p.toExponential(0) : p.toFixed(p < 0.1 ? 3 : 2);
}

function shiftText({ unit, agreement }: ComparedMeasure): string {
  if (unit === 'count') return '';
  if (agreement.shift === 0) return agreement.agrees ? ', unshifted' : ', no allowed shift helps';
  const size = Math.round(agreement.shift);
  return `, simulated values shifted by ${size > 0 ? '+' : ''}${size}${unit === 'ms' ? ' ms' : ''}`;
}

/** Explains why a measure agrees or differs, with the p-values of the tests. */
function reasonOf(compared: ComparedMeasure): string {
  const { agreement, simulated } = compared;
  const fisher = `Fisher p ${formatP(agreement.fisherP)}`;
  if (agreement.by === 'unrecorded') {
    const share = Math.round((simulated.values.length / simulated.runs) * 100);
    return `never recorded, but occurs in ${share} % of simulated runs (limit 10 %); ${fisher}`;
  }
  if (agreement.by === 'occurrence') return `frequencies ${agreement.agrees ? 'agree' : 'differ'}: ${fisher}`;
  const ks = `KS p ${formatP(agreement.ksP ?? 1)}`;
  return `values ${agreement.agrees ? 'agree' : 'differ'}: ${ks}${shiftText(compared)}; ${fisher}`;
}

export interface MeasureTableOptions {
  /** Adds a line with the statistical tests under each measure. */
  readonly withReasons: boolean;
  readonly paint: Paint;
}

/** A label that is too long for its column gets lines of its own, so that nothing is cut off. */
export function measureTable(
  measures: readonly ComparedMeasure[],
  { withReasons, paint }: MeasureTableOptions,
): string[] {
  if (measures.length === 0) return [];
  const [header, ...figures] = alignColumns(
    [
      ['Recorded', 'Runs', 'Simulated', 'Runs'],
      ...measures.map(({ recorded, simulated, unit }) => [
        ...sampleCells(recorded, unit),
        ...sampleCells(simulated, unit),
      ]),
    ],
    GAP,
  );
  const labels = measures.map(labelOf);
  const room =
    PAGE_WIDTH - INDENT.length - GAP - Math.max(header!.length, ...figures.map(({ length }) => length));
  const width = Math.max(
    'Measure'.length,
    ...labels.map(({ length }) => length).filter((length) => length <= room),
  );
  const row = (label: string, cells: string) =>
    label.length <= width
      ? [label.padEnd(width + GAP) + cells]
      : [...wrap(label, PAGE_WIDTH - INDENT.length), ' '.repeat(width + GAP) + cells];
  const reasonLines = (measure: ComparedMeasure) =>
    wrap(reasonOf(measure), PAGE_WIDTH - 2 * INDENT.length).map((line) => paint.dim(INDENT + line));
  return [
    ...row('Measure', header!).map((line) => paint.bold(line)),
    ...measures.flatMap((measure, index) => [
      ...row(labels[index]!, figures[index]!),
      ...(withReasons ? reasonLines(measure) : []),
    ]),
  ].map((line) => INDENT + line);
}
