/** Evaluates an expression at an instant, on what Prometheus knows by then. */
import { aggregate } from './aggregations.ts';
import type { Expression } from './expression.ts';
import { call, type Moment, type Value } from './functions.ts';
import { nameless } from './labels.ts';
import { operate } from './operators.ts';
import { currentPlace } from './store.ts';
import { distinctly, type Vector } from './vector.ts';

/** @throws EvaluationError where Prometheus gives up, too. */
export function evaluate(expression: Expression, moment: Moment): Value {
  switch (expression.kind) {
    case 'number':
      return expression.value;
    case 'text':
      return expression.text;
    case 'selector': {
      const { store, atMs } = moment;
      return store.select(expression).flatMap((series) => {
        const place = currentPlace(series, atMs - expression.offsetMs);
        return place < 0 ? [] : { labels: series.labels, value: series.values[place]! };
      });
    }
    case 'negative': {
      const value = evaluate(expression.of, moment) as number | Vector;
      if (typeof value === 'number') return -value;
      return distinctly(value.map((each) => ({ labels: nameless(each.labels), value: -each.value })));
    }
    case 'binary': {
      const left = evaluate(expression.left, moment) as number | Vector;
      const result = operate(expression, left, evaluate(expression.right, moment) as number | Vector);
      return typeof result === 'number' ? result : distinctly(result);
    }
    case 'aggregation': {
      const { parameter, of } = expression;
      const figure = parameter === null ? 0 : (evaluate(parameter, moment) as number);
      return aggregate(expression, evaluate(of, moment) as Vector, figure);
    }
    case 'call': {
      const value = call(expression, moment, evaluate);
      return typeof value === 'object' ? distinctly(value) : value;
    }
  }
}
