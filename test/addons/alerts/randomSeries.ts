/**
 * fast-check arbitraries for series and PromQL expressions, with converters for promtool and for our series
 * store.
 */
import fc from 'fast-check';
import { NAME_LABEL, type SeriesLabels } from '../../../src/addons/alerts/promql/labels.ts';
import { SeriesStore } from '../../../src/addons/alerts/promql/seriesStore.ts';

export const STEP_SEC = 15;

const value = fc.oneof(
  { weight: 6, arbitrary: fc.integer({ min: 0, max: 4 }).map(String) },
  fc.constantFrom('_', 'stale', '-3', '250', '0.5'),
);
export interface RandomSeries {
  readonly name: string;
  readonly x: string;
  readonly y: string;
  readonly values: readonly string[];
}

const series: fc.Arbitrary<RandomSeries> = fc.record({
  name: fc.constantFrom('a', 'b'),
  x: fc.constantFrom('1', '2', '3'),
  y: fc.constantFrom('p', 'q'),
  values: fc.array(value, { minLength: 20, maxLength: 40 }),
});
export const seriesSet = fc.uniqueArray(series, {
  minLength: 1,
  maxLength: 6,
  selector: ({ name, x, y }) => name + x + y,
});

const range = fc.constantFrom('30s', '1m', '2m5s', '5m');
const matchers = fc.constantFrom('', '', '{x="1"}', '{x!="1"}', '{y=~"p|z"}', '{x!~"[12]"}', '{z=""}');
const selector = fc
  .tuple(fc.constantFrom('a', 'b'), matchers)
  .map(([name, matcherText]) => name + matcherText);
const offset = fc.constantFrom('', '', '', ' offset 1m', ' offset 20s');
const instant = fc.tuple(selector, offset).map((parts) => parts.join(''));
const OVER_TIME = ['avg', 'min', 'max', 'sum', 'count', 'last', 'present', 'stddev'].map(
  (name) => `${name}_over_time`,
);
const CHANGES = ['rate', 'increase', 'delta', 'irate', 'idelta', 'changes', 'resets', 'deriv'];
const ranged = fc
  .tuple(fc.constantFrom(...OVER_TIME, ...CHANGES), selector, range, offset)
  .map(([name, of, span, ago]) => `${name}(${of}[${span}]${ago})`);
const grouping = fc.constantFrom('', ' by (x)', ' by (y)', ' without (x)', ' by (x, y)');
const matching = fc.constantFrom(
  '',
  '',
  'on (x) ',
  'ignoring (y) ',
  'on (x) group_left () ',
  'ignoring (x) group_right () ',
);

export const { vector } = fc.letrec<{ vector: string }>((tie) => ({
  vector: fc.oneof(
    { maxDepth: 3, depthSize: 'small' },
    instant,
    ranged,
    // No parentheses, to test operator precedence.
    fc
      .tuple(instant, fc.constantFrom('+', '- 2 *', '/ -', '^', 'and', '> 1 or', '* -1 ^ 2 -'), instant)
      .map((parts) => parts.join(' ')),
    fc
      .tuple(fc.constantFrom('sum', 'avg', 'min', 'max', 'count', 'group', 'stddev'), grouping, tie('vector'))
      .map(([name, by, of]) => `${name}${by} (${of})`),
    fc
      .tuple(
        tie('vector'),
        fc.constantFrom('+', '-', '*', '/', '==', '!=', '>', '<=', '> bool', '== bool'),
        fc.integer({ min: -1, max: 3 }),
      )
      .map(([left, sign, right]) => `(${left}) ${sign} ${right}`),
    fc
      .tuple(tie('vector'), fc.constantFrom('+', '-', '/', '==', '>', '< bool'), matching, tie('vector'))
      .map(([left, sign, on, right]) => `(${left}) ${sign} ${on}(${right})`),
    fc
      .tuple(
        tie('vector'),
        fc.constantFrom('and', 'or', 'unless'),
        fc.constantFrom('', 'on (x) ', 'ignoring (y) ', 'on () '),
        tie('vector'),
      )
      .map(([left, sign, on, right]) => `(${left}) ${sign} ${on}(${right})`),
    fc
      .tuple(fc.constantFrom('abs', 'ceil', 'absent', 'sgn', '-', 'timestamp'), tie('vector'))
      .map(([name, of]) => `${name}(${of})`),
  ),
}));

export function toSeriesStore(all: readonly RandomSeries[]): SeriesStore {
  const store = new SeriesStore();
  for (const { name, x, y, values } of all) {
    values.forEach((text, index) => {
      if (text === '_') return;
      const labels = { [NAME_LABEL]: name, x, y };
      store.append(labels, text === 'stale' ? null : Number(text), index * STEP_SEC * 1000);
    });
  }
  return store;
}

export function labelText({ [NAME_LABEL]: name = '', ...labels }: SeriesLabels): string {
  const pairs = Object.entries(labels).filter(([, text]) => text !== '');
  return `${name}{${pairs.map(([label, text]) => `${label}="${text}"`).join(',')}}`;
}

/** Converts series to the `input_series` of a promtool test. */
export function toPromtoolInput(all: readonly RandomSeries[]): unknown[] {
  return all.map(({ name, x, y, values }) => ({
    series: labelText({ [NAME_LABEL]: name, x, y }),
    values: values.join(' '),
  }));
}
