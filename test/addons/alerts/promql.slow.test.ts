import { describe, expect, it } from 'vitest';
import { evaluate } from '../../../src/addons/alerts/promql/evaluate.ts';
import { NAME_LABEL } from '../../../src/addons/alerts/promql/labels.ts';
import { ExpressionError, parseExpression } from '../../../src/addons/alerts/promql/parse.ts';
import { SeriesStore } from '../../../src/addons/alerts/promql/seriesStore.ts';
import { EvaluationError, type Vector } from '../../../src/addons/alerts/promql/vector.ts';

/** Builds a store with one sample every 15 s from 0 s. Null ends a series. */
function storeOf(
  series: readonly (readonly [Record<string, string>, readonly (number | null)[]])[],
): SeriesStore {
  const store = new SeriesStore();
  for (const [labels, values] of series) {
    values.forEach((value, index) => {
      store.append(labels, value, index * 15_000);
    });
  }
  return store;
}

const store = storeOf([
  [{ [NAME_LABEL]: 'up', instance: 'r1', job: 'redis' }, [1, 1, 0, 0, 1]],
  [{ [NAME_LABEL]: 'up', instance: 'r2', job: 'redis' }, [1, 1, 1, 1, 1]],
  [{ [NAME_LABEL]: 'up', instance: 's1', job: 'sentinel' }, [1, 1, null]],
  [{ [NAME_LABEL]: 'role', instance: 'r1', role: 'master' }, [1, 1, 1, 1, 1]],
  [{ [NAME_LABEL]: 'calls', instance: 'r1' }, [0, 30, 60, 10, 40]],
]);

/** Evaluates an expression at `sec`. A vector is returned as one `instance=value` string per series. */
function evaluateAt(sec: number, text: string): unknown {
  const value = evaluate(parseExpression(text), { store, atMs: sec * 1000, zeroUnixMs: 1_000_000 });
  if (typeof value !== 'object') return value;
  return (value as Vector).map((sample) => `${sample.labels.instance ?? ''}=${sample.value}`);
}

describe('PromQL evaluation matches Prometheus', () => {
  it.each([
    [30, 'up == 0', ['r1=0']],
    [30, 'up{job="sentinel"}', []],
    [29, 'up{job=~"sent.*"}', ['s1=1']],
    [30, 'up == bool 0', ['r1=1', 'r2=0']],
    [30, 'count(up{job="redis"} == 1) or vector(0)', ['=1']],
    [30, 'up * on (instance) group_left (role) role', ['r1=0']],
    [30, 'up unless on (instance) role', ['r2=1']],
    [60, 'changes(up[1m])', ['r1=2', 'r2=0', 's1=0']],
    [60, 'increase(calls[1m])', ['r1=100']],
    [60, 'delta(calls[1m])', ['r1=40']],
    [60, 'min_over_time(up{job="redis"}[30s])', ['r1=0', 'r2=1']],
    [60, 'up{instance="r1"} offset 30s', ['r1=0']],
    [60, 'up{instance="r1"} - up{instance="r1"} offset 30s', ['r1=1']],
    [60, 'absent(up{job="sentinel"})', ['=1']],
    [400, 'up', []],
    [30, 'time() - 5m', 730],
    [30, '-1 ^ 2', -1],
    [30, 'topk(1, calls) > 5', ['r1=60']],
  ])('at %i s: %s', (sec, text, expected) => {
    expect(evaluateAt(sec, text)).toEqual(expected);
  });

  it('throws if a series matches several series of the other side', () => {
    expect(() => evaluateAt(30, 'role * on () up')).toThrow(EvaluationError);
  });

  it.each([
    ['up ==', 5, false],
    ['1 + up[5m]', 4, false],
    ['histogram_quantile(0.9, up)', 0, true],
    ['max_over_time(up[5m:1m])', 14, true],
    ['limitk(1, up)', 0, true],
    ['up{a=~"("}', 6, true],
    ['up and 1', 7, false],
    ['1 == 1', 2, false],
  ])('%s is rejected at offset %i', (text, offset, isUnsupported) => {
    const read = () => parseExpression(text);
    expect(read).toThrow(ExpressionError);
    expect(read).toThrow(expect.objectContaining({ offset, isUnsupported }));
  });
});
