/** Random expressions over random series: Prometheus' own tool must find what we find. Left out where it is not installed. */
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { evaluate } from '../../../src/analysis/alerts/promql/evaluate.ts';
import { parseExpression } from '../../../src/analysis/alerts/promql/parse.ts';
import type { Store } from '../../../src/analysis/alerts/promql/store.ts';
import { EvaluationError, type Vector } from '../../../src/analysis/alerts/promql/vector.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';
import { inputOf, labelText, STEP_SEC, stock, stored, vector } from './randomSeries.ts';

/** Each set of series costs promtool a database. */
const STOCKS = 40;
const CASES = 1000;

/** Sums differ in their last digits by the order of adding, and promtool finds that what is no number differs from itself. */
const rounded = (text: string) => `round(${text}, 0.0007) >= -Inf`;

/** What promtool is to find; nothing where Prometheus gives up. */
function answered(expr: string, sec: number, store: Store) {
  try {
    const found = evaluate(parseExpression(expr), { store, atMs: sec * 1000, zeroUnixMs: 0 }) as Vector;
    const samples = found.map(({ labels, value }) => ({ labels: labelText(labels), value }));
    return [{ expr, eval_time: `${sec}s`, exp_samples: samples }];
  } catch (error) {
    if (error instanceof EvaluationError) return [];
    throw error;
  }
}

const hasPromtool = spawnSync('promtool', ['--version']).status === 0;

it.skipIf(!hasPromtool)(
  `${CASES} random expressions have the values that promtool finds`,
  { timeout: 300_000 },
  () => {
    const seed = Number(process.env.FC_SEED ?? 1);
    const question = fc.tuple(vector, fc.integer({ min: 0, max: 600 }));
    const size = CASES / STOCKS;
    const drawn = fc.sample(fc.tuple(stock, fc.array(question, { minLength: size, maxLength: size })), {
      seed,
      numRuns: STOCKS,
    });
    const tests = drawn.map(([all, questions]) => {
      const store = stored(all);
      return {
        interval: `${STEP_SEC}s`,
        input_series: inputOf(all),
        promql_expr_test: questions.flatMap(([text, sec]) => answered(rounded(text), sec, store)),
      };
    });
    const asked = tests.flatMap(({ promql_expr_test: each }) => each).length;
    const file = join(temporaryFolder(), 'tests.yml');
    // JSON has no word for what is no number.
    const text = JSON.stringify({ evaluation_interval: '1s', tests }, (_key, each) =>
      typeof each === 'number' && !Number.isFinite(each) ? `<${each}>` : each,
    );
    writeFileSync(
      file,
      text.replace(/"<(-?)(NaN|Infinity)>"/g, (_all, sign, word) =>
        word === 'NaN' ? '.nan' : `${sign}.inf`,
      ),
    );
    const { stderr, stdout } = spawnSync('promtool', ['test', 'rules', file], {
      encoding: 'utf8',
      maxBuffer: 1e8,
    });
    expect(stderr).toBe('');
    expect(stdout).toContain('SUCCESS');
    expect(
      tests.flatMap(({ promql_expr_test: each }) => each).filter(({ exp_samples: all }) => all.length > 0)
        .length,
    ).toBeGreaterThan(CASES / 3);
    expect(asked).toBeGreaterThan(CASES / 2);
  },
);
