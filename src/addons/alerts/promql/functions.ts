/** The supported PromQL functions: their signatures and implementations. */

import { sum } from 'es-toolkit';
import type { PromqlCall, PromqlExpression, PromqlType, Selector } from './expression.ts';
import { dropMetricName, NAME_LABEL, type SeriesLabels } from './labels.ts';
import { extrapolatedChange, lastChange, linearRegression } from './rates.ts';
import { currentSampleIndex, type Samples, type SeriesStore, samplesWithin } from './seriesStore.ts';
import { average, maximum, minimum, quantile, variance } from './statistics.ts';
import type { MetricSample, Vector } from './vector.ts';

/** The context of one rule evaluation. `atMs` is relative to time zero of the run. */
export interface EvaluationContext {
  readonly store: SeriesStore;
  readonly atMs: number;
  /** Time zero as Unix time. */
  readonly zeroUnixMs: number;
}

export type PromqlValue = number | string | Vector;
type Evaluate = (expression: PromqlExpression, context: EvaluationContext) => PromqlValue;

interface FunctionDefinition {
  readonly takes: readonly PromqlType[];
  /** Number of trailing parameters that may be omitted. */
  readonly optional?: number;
  readonly gives: PromqlType;
  readonly call: (
    parameters: readonly PromqlExpression[],
    context: EvaluationContext,
    evaluate: Evaluate,
  ) => PromqlValue;
}

/** Defines a function that maps each sample of a vector. Further parameters are scalars. */
function elementwise(
  compute: (value: number, ...parameters: number[]) => number,
  scalarCount = 0,
  optional = 0,
): FunctionDefinition {
  return {
    takes: ['vector', ...new Array<PromqlType>(scalarCount).fill('scalar')],
    optional,
    gives: 'vector',
    call: ([of, ...rest], context, evaluate) => {
      const parameters = rest.map((each) => evaluate(each, context) as number);
      return (evaluate(of!, context) as Vector).map(({ labels, value }) => ({
        labels: dropMetricName(labels),
        value: compute(value, ...parameters),
      }));
    },
  };
}

interface TimeRange {
  /** End of the range, with `offset` applied. */
  readonly untilMs: number;
  readonly rangeMs: number;
}

function mapRanges(
  selector: Selector,
  { store, atMs }: EvaluationContext,
  compute: (samples: Samples, span: TimeRange) => number | null,
  nameOf: (labels: SeriesLabels) => SeriesLabels = dropMetricName,
): Vector {
  const span = { untilMs: atMs - selector.offsetMs, rangeMs: selector.rangeMs! };
  return store.select(selector).flatMap((series): MetricSample[] => {
    const samples = samplesWithin(series, span.untilMs, span.rangeMs);
    const value = samples.values.length === 0 ? null : compute(samples, span);
    return value === null ? [] : [{ labels: nameOf(series.labels), value }];
  });
}

/** Defines a function that reduces each series of a range vector to one value. */
function rangeFunction(
  compute: (samples: Samples, span: TimeRange) => number | null,
  keepsName = false,
): FunctionDefinition {
  return {
    takes: ['range'],
    gives: 'vector',
    call: ([selector], context) =>
      mapRanges(selector as Selector, context, compute, keepsName ? (labels) => labels : dropMetricName),
  };
}

const overTime = (compute: (values: readonly number[]) => number): FunctionDefinition =>
  rangeFunction(({ values }) => compute(values));

/** Defines a function that counts the pairs of consecutive samples that satisfy `isStep`. */
function countSteps(isStep: (before: number, after: number) => boolean): FunctionDefinition {
  return overTime(
    (values) => values.filter((value, index) => index > 0 && isStep(values[index - 1]!, value)).length,
  );
}

/**
 * Returns the labels of an `absent` result: those that the selector fixes with a single non-empty `=`
 * matcher.
 */
function absentLabels(of: PromqlExpression): SeriesLabels {
  if (of.kind !== 'selector') return {};
  const equalityMatchers = of.matchers.filter(
    ({ label, operator, value }) =>
      label !== NAME_LABEL &&
      operator === '=' &&
      value !== '' &&
      of.matchers.filter((each) => each.label === label).length === 1,
  );
  return Object.fromEntries(equalityMatchers.map(({ label, value }) => [label, value]));
}

function roundTo(value: number, to = 1): number {
  return Math.floor(value * (1 / to) + 0.5) / (1 / to);
}

const FUNCTIONS: Readonly<Record<string, FunctionDefinition>> = {
  abs: elementwise(Math.abs),
  ceil: elementwise(Math.ceil),
  floor: elementwise(Math.floor),
  exp: elementwise(Math.exp),
  ln: elementwise(Math.log),
  log2: elementwise(Math.log2),
  log10: elementwise(Math.log10),
  sqrt: elementwise(Math.sqrt),
  sgn: elementwise(Math.sign),
  round: elementwise(roundTo, 1, 1),
  clamp_min: elementwise(Math.max, 1),
  clamp_max: elementwise(Math.min, 1),
  rate: rangeFunction((samples, { untilMs, rangeMs }) => {
    const change = extrapolatedChange(samples, untilMs, rangeMs, true);
    return change === null ? null : change / (rangeMs / 1000);
  }),
  increase: rangeFunction((samples, { untilMs, rangeMs }) =>
    extrapolatedChange(samples, untilMs, rangeMs, true),
  ),
  delta: rangeFunction((samples, { untilMs, rangeMs }) =>
    extrapolatedChange(samples, untilMs, rangeMs, false),
  ),
  irate: rangeFunction((samples) => lastChange(samples, true)),
  idelta: rangeFunction((samples) => lastChange(samples, false)),
  deriv: rangeFunction((samples) => linearRegression(samples, samples.atMs[0]!)?.slope ?? null),
  changes: countSteps((before, after) => before !== after && !(Number.isNaN(before) && Number.isNaN(after))),
  resets: countSteps((before, after) => after < before),
  avg_over_time: overTime(average),
  min_over_time: overTime(minimum),
  max_over_time: overTime(maximum),
  sum_over_time: overTime(sum),
  count_over_time: overTime((values) => values.length),
  present_over_time: overTime(() => 1),
  stddev_over_time: overTime((values) => Math.sqrt(variance(values))),
  stdvar_over_time: overTime(variance),
  last_over_time: rangeFunction(({ values }) => values.at(-1)!, true),
  quantile_over_time: {
    takes: ['scalar', 'range'],
    gives: 'vector',
    call: ([fractionArg, selector], context, evaluate) => {
      const fraction = evaluate(fractionArg!, context) as number;
      return mapRanges(selector as Selector, context, ({ values }) => quantile(fraction, values));
    },
  },
  predict_linear: {
    takes: ['range', 'scalar'],
    gives: 'vector',
    call: ([selector, ahead], context, evaluate) => {
      const sec = evaluate(ahead!, context) as number;
      return mapRanges(selector as Selector, context, (samples) => {
        const regression = linearRegression(samples, context.atMs);
        return regression === null ? null : regression.value + regression.slope * sec;
      });
    },
  },
  absent: {
    takes: ['vector'],
    gives: 'vector',
    call: ([of], context, evaluate) =>
      (evaluate(of!, context) as Vector).length > 0 ? [] : [{ labels: absentLabels(of!), value: 1 }],
  },
  absent_over_time: {
    takes: ['range'],
    gives: 'vector',
    call: ([of], context) =>
      mapRanges(of as Selector, context, () => 1).length > 0 ? [] : [{ labels: absentLabels(of!), value: 1 }],
  },
  time: { takes: [], gives: 'scalar', call: (_none, { atMs, zeroUnixMs }) => (atMs + zeroUnixMs) / 1000 },
  vector: {
    takes: ['scalar'],
    gives: 'vector',
    call: ([of], context, evaluate) => [{ labels: {}, value: evaluate(of!, context) as number }],
  },
  scalar: {
    takes: ['vector'],
    gives: 'scalar',
    call: ([of], context, evaluate) => {
      const vector = evaluate(of!, context) as Vector;
      return vector.length === 1 ? vector[0]!.value : Number.NaN;
    },
  },
  timestamp: {
    takes: ['vector'],
    gives: 'vector',
    call: (parameters, context, evaluate) => {
      const of = parameters[0]!;
      const { store, atMs, zeroUnixMs } = context;
      const timeOf = (ms: number) => (ms + zeroUnixMs) / 1000;
      if (of.kind !== 'selector') {
        const vector = evaluate(of, context) as Vector;
        return vector.map(({ labels }) => ({ labels: dropMetricName(labels), value: timeOf(atMs) }));
      }
      return store.select(of).flatMap((series): MetricSample[] => {
        const index = currentSampleIndex(series, atMs - of.offsetMs);
        return index < 0
          ? []
          : [{ labels: dropMetricName(series.labels), value: timeOf(series.atMs[index]!) }];
      });
    },
  },
  sort: { takes: ['vector'], gives: 'vector', call: ([of], context, evaluate) => evaluate(of!, context) },
  sort_desc: {
    takes: ['vector'],
    gives: 'vector',
    call: ([of], context, evaluate) => evaluate(of!, context),
  },
};

export const FUNCTION_NAMES: readonly string[] = Object.keys(FUNCTIONS);

/** Returns the parameter and result types of a function. Undefined if the function is not supported. */
export function signatureOf(
  name: string,
): Pick<FunctionDefinition, 'takes' | 'optional' | 'gives'> | undefined {
  return Object.hasOwn(FUNCTIONS, name) ? FUNCTIONS[name] : undefined;
}

export function callFunction(
  { name, parameters }: PromqlCall,
  context: EvaluationContext,
  evaluate: Evaluate,
): PromqlValue {
  return FUNCTIONS[name]!.call(parameters, context, evaluate);
}
