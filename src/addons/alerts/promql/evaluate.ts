/** Evaluates a PromQL expression at one instant, on the samples stored up to that instant. */
import { aggregate } from './aggregations.ts';
import type { PromqlExpression } from './expression.ts';
import { callFunction, type EvaluationContext, type PromqlValue } from './functions.ts';
import { dropMetricName } from './labels.ts';
import { applyBinaryOperator } from './operators.ts';
import { currentSampleIndex } from './seriesStore.ts';
import { assertDistinctLabels, type Vector } from './vector.ts';

/** @throws EvaluationError if the evaluation would also fail in Prometheus. */
export function evaluate(expression: PromqlExpression, context: EvaluationContext): PromqlValue {
  switch (expression.kind) {
    case 'number':
      return expression.value;
    case 'text':
      return expression.text;
    case 'selector': {
      const { store, atMs } = context;
      return store.select(expression).flatMap((series) => {
        const index = currentSampleIndex(series, atMs - expression.offsetMs);
        return index < 0 ? [] : { labels: series.labels, value: series.values[index]! };
      });
    }
    case 'negative': {
      const value = evaluate(expression.of, context) as number | Vector;
      if (typeof value === 'number') return -value;
      return assertDistinctLabels(
        value.map((each) => ({ labels: dropMetricName(each.labels), value: -each.value })),
      );
    }
    case 'binary': {
      const left = evaluate(expression.left, context) as number | Vector;
      const result = applyBinaryOperator(
        expression,
        left,
        evaluate(expression.right, context) as number | Vector,
      );
      return typeof result === 'number' ? result : assertDistinctLabels(result);
    }
    case 'aggregation': {
      const { parameter, of } = expression;
      const parameterValue = parameter === null ? 0 : (evaluate(parameter, context) as number);
      return aggregate(expression, evaluate(of, context) as Vector, parameterValue);
    }
    case 'call': {
      const value = callFunction(expression, context, evaluate);
      return typeof value === 'object' ? assertDistinctLabels(value) : value;
    }
  }
}
