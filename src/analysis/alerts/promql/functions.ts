/** The functions that are evaluated: what they take, and what they make of it. */
import type { Call, Expression, Selector, ValueType } from './expression.ts';
import { type Labels, NAME, nameless } from './labels.ts';
import { extrapolatedChange, lastChange, trend } from './rates.ts';
import { average, greatest, least, quantile, sum, variance } from './statistics.ts';
import { currentPlace, type Samples, type Store, samplesWithin } from './store.ts';
import type { Sample, Vector } from './vector.ts';

/** An evaluation of a rule. Times are milliseconds after time zero of the run. */
export interface Moment {
  readonly store: Store;
  readonly atMs: number;
  /** Time zero in Unix time. */
  readonly zeroUnixMs: number;
}

export type Value = number | string | Vector;
type Evaluate = (expression: Expression, moment: Moment) => Value;

interface Definition {
  readonly takes: readonly ValueType[];
  /** How many of them may be left out, from the end. */
  readonly optional?: number;
  readonly gives: ValueType;
  readonly call: (parameters: readonly Expression[], moment: Moment, evaluate: Evaluate) => Value;
}

/** Of each value by itself; further parameters are numbers. */
function ofValues(
  compute: (value: number, ...parameters: number[]) => number,
  numbers = 0,
  optional = 0,
): Definition {
  return {
    takes: ['vector', ...new Array<ValueType>(numbers).fill('scalar')],
    optional,
    gives: 'vector',
    call: ([of, ...rest], moment, evaluate) => {
      const parameters = rest.map((each) => evaluate(each, moment) as number);
      return (evaluate(of!, moment) as Vector).map(({ labels, value }) => ({
        labels: nameless(labels),
        value: compute(value, ...parameters),
      }));
    },
  };
}

interface Span {
  /** Its end, after `offset`. */
  readonly untilMs: number;
  readonly rangeMs: number;
}

function eachSpan(
  selector: Selector,
  { store, atMs }: Moment,
  compute: (samples: Samples, span: Span) => number | null,
  nameOf: (labels: Labels) => Labels = nameless,
): Vector {
  const span = { untilMs: atMs - selector.offsetMs, rangeMs: selector.rangeMs! };
  return store.select(selector).flatMap((series): Sample[] => {
    const samples = samplesWithin(series, span.untilMs, span.rangeMs);
    const value = samples.values.length === 0 ? null : compute(samples, span);
    return value === null ? [] : [{ labels: nameOf(series.labels), value }];
  });
}

/** Of what each series was within a span. */
function ofSpans(compute: (samples: Samples, span: Span) => number | null, keepsName = false): Definition {
  return {
    takes: ['range'],
    gives: 'vector',
    call: ([selector], moment) =>
      eachSpan(selector as Selector, moment, compute, keepsName ? (labels) => labels : nameless),
  };
}

const overTime = (compute: (values: readonly number[]) => number): Definition =>
  ofSpans(({ values }) => compute(values));

/** How often a value differs from the one before, in this way. */
function countSteps(isStep: (before: number, after: number) => boolean): Definition {
  return overTime(
    (values) => values.filter((value, place) => place > 0 && isStep(values[place - 1]!, value)).length,
  );
}

/** What `absent` says of a selector: its labels, as far as they are plain. */
function absentLabels(of: Expression): Labels {
  if (of.kind !== 'selector') return {};
  const plain = of.matchers.filter(
    ({ label, operator, value }) =>
      label !== NAME &&
      operator === '=' &&
      value !== '' &&
      of.matchers.filter((each) => each.label === label).length === 1,
  );
  return Object.fromEntries(plain.map(({ label, value }) => [label, value]));
}

function rounded(value: number, to = 1): number {
  return Math.floor(value * (1 / to) + 0.5) / (1 / to);
}

const FUNCTIONS: Readonly<Record<string, Definition>> = {
  abs: ofValues(Math.abs),
  ceil: ofValues(Math.ceil),
  floor: ofValues(Math.floor),
  exp: ofValues(Math.exp),
  ln: ofValues(Math.log),
  log2: ofValues(Math.log2),
  log10: ofValues(Math.log10),
  sqrt: ofValues(Math.sqrt),
  sgn: ofValues(Math.sign),
  round: ofValues(rounded, 1, 1),
  clamp_min: ofValues(Math.max, 1),
  clamp_max: ofValues(Math.min, 1),
  rate: ofSpans((samples, { untilMs, rangeMs }) => {
    const change = extrapolatedChange(samples, untilMs, rangeMs, true);
    return change === null ? null : change / (rangeMs / 1000);
  }),
  increase: ofSpans((samples, { untilMs, rangeMs }) => extrapolatedChange(samples, untilMs, rangeMs, true)),
  delta: ofSpans((samples, { untilMs, rangeMs }) => extrapolatedChange(samples, untilMs, rangeMs, false)),
  irate: ofSpans((samples) => lastChange(samples, true)),
  idelta: ofSpans((samples) => lastChange(samples, false)),
  deriv: ofSpans((samples) => trend(samples, samples.atMs[0]!)?.slope ?? null),
  changes: countSteps((before, after) => before !== after && !(Number.isNaN(before) && Number.isNaN(after))),
  resets: countSteps((before, after) => after < before),
  avg_over_time: overTime(average),
  min_over_time: overTime(least),
  max_over_time: overTime(greatest),
  sum_over_time: overTime(sum),
  count_over_time: overTime((values) => values.length),
  present_over_time: overTime(() => 1),
  stddev_over_time: overTime((values) => Math.sqrt(variance(values))),
  stdvar_over_time: overTime(variance),
  last_over_time: ofSpans(({ values }) => values.at(-1)!, true),
  quantile_over_time: {
    takes: ['scalar', 'range'],
    gives: 'vector',
    call: ([share, selector], moment, evaluate) => {
      const wanted = evaluate(share!, moment) as number;
      return eachSpan(selector as Selector, moment, ({ values }) => quantile(wanted, values));
    },
  },
  predict_linear: {
    takes: ['range', 'scalar'],
    gives: 'vector',
    call: ([selector, ahead], moment, evaluate) => {
      const sec = evaluate(ahead!, moment) as number;
      return eachSpan(selector as Selector, moment, (samples) => {
        const found = trend(samples, moment.atMs);
        return found === null ? null : found.value + found.slope * sec;
      });
    },
  },
  absent: {
    takes: ['vector'],
    gives: 'vector',
    call: ([of], moment, evaluate) =>
      (evaluate(of!, moment) as Vector).length > 0 ? [] : [{ labels: absentLabels(of!), value: 1 }],
  },
  absent_over_time: {
    takes: ['range'],
    gives: 'vector',
    call: ([of], moment) =>
      eachSpan(of as Selector, moment, () => 1).length > 0 ? [] : [{ labels: absentLabels(of!), value: 1 }],
  },
  time: { takes: [], gives: 'scalar', call: (_none, { atMs, zeroUnixMs }) => (atMs + zeroUnixMs) / 1000 },
  vector: {
    takes: ['scalar'],
    gives: 'vector',
    call: ([of], moment, evaluate) => [{ labels: {}, value: evaluate(of!, moment) as number }],
  },
  scalar: {
    takes: ['vector'],
    gives: 'scalar',
    call: ([of], moment, evaluate) => {
      const vector = evaluate(of!, moment) as Vector;
      return vector.length === 1 ? vector[0]!.value : Number.NaN;
    },
  },
  timestamp: {
    takes: ['vector'],
    gives: 'vector',
    call: (parameters, moment, evaluate) => {
      const of = parameters[0]!;
      const { store, atMs, zeroUnixMs } = moment;
      const timeOf = (ms: number) => (ms + zeroUnixMs) / 1000;
      if (of.kind !== 'selector') {
        const vector = evaluate(of, moment) as Vector;
        return vector.map(({ labels }) => ({ labels: nameless(labels), value: timeOf(atMs) }));
      }
      return store.select(of).flatMap((series): Sample[] => {
        const place = currentPlace(series, atMs - of.offsetMs);
        return place < 0 ? [] : [{ labels: nameless(series.labels), value: timeOf(series.atMs[place]!) }];
      });
    },
  },
  sort: { takes: ['vector'], gives: 'vector', call: ([of], moment, evaluate) => evaluate(of!, moment) },
  sort_desc: { takes: ['vector'], gives: 'vector', call: ([of], moment, evaluate) => evaluate(of!, moment) },
};

export const FUNCTION_NAMES: readonly string[] = Object.keys(FUNCTIONS);

/** What a function takes and gives; undefined: it is not evaluated. */
export function signatureOf(name: string): Pick<Definition, 'takes' | 'optional' | 'gives'> | undefined {
  return Object.hasOwn(FUNCTIONS, name) ? FUNCTIONS[name] : undefined;
}

export function call({ name, parameters }: Call, moment: Moment, evaluate: Evaluate): Value {
  return FUNCTIONS[name]!.call(parameters, moment, evaluate);
}
