/** Formats the result of `compare` as JSON. */

import { median } from '../../../domain/metrics/quantile.ts';
import { maxOf, minOf } from '../../../util/extremes.ts';
import type { MeasureSample } from '../agreement.ts';
import { type ComparedMeasure, comparisonVerdictOf } from '../compareRuns.ts';
import { measureId } from '../measures.ts';
import type { RecordingCoverage } from '../observedRun.ts';

/** Top-level fields of the JSON output. */
export interface ComparisonHeader {
  readonly scenario: string;
  readonly recordings: number;
  readonly runs: number;
  readonly seed: number;
  readonly coverage: RecordingCoverage;
  /** Percentage of the measures that must agree. */
  readonly least: number;
}

/** Formats a comparison in the schema `sentinelsim/comparison/1`. Times are in milliseconds. */
export function comparisonJson(measures: readonly ComparedMeasure[], header: ComparisonHeader): string {
  const agreeing = measures.filter(({ agreement }) => agreement.agrees).length;
  return JSON.stringify({
    schema: 'sentinelsim/comparison/1',
    verdict: comparisonVerdictOf(measures, header.least),
    ...header,
    agree: agreeing,
    differ: measures.length - agreeing,
    measures: measures.map(({ subject, part, unit, recorded, simulated, agreement }) => ({
      measure: measureId({ subject, part }),
      unit,
      ...agreement,
      recorded: summarizeSample(recorded),
      simulated: summarizeSample(simulated),
    })),
  });
}

function summarizeSample({ values, runs }: MeasureSample): object {
  const occurs = { runs, occurs: values.length };
  if (values.length === 0) return { ...occurs, median: null, least: null, most: null };
  return { ...occurs, median: median(values), least: minOf(values), most: maxOf(values) };
}
