/**
 * Differential test: random expressions over random series must give the same values as promtool. Skipped if
 * promtool is not installed.
 */

import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { evaluate } from '../../../src/addons/alerts/promql/evaluate.ts';
import { parseExpression } from '../../../src/addons/alerts/promql/parse.ts';
import type { SeriesStore } from '../../../src/addons/alerts/promql/seriesStore.ts';
import { EvaluationError, type Vector } from '../../../src/addons/alerts/promql/vector.ts';
import { hasProgram } from '../../support/programs.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';
import { labelText, STEP_SEC, seriesSet, toPromtoolInput, toSeriesStore, vector } from './randomSeries.ts';

/** Number of series sets. Kept low because promtool builds a database for each. */
const SERIES_SETS = 40;
const CASES = 1000;

/**
 * Rounds results, because the last digits of a sum depend on the order of addition, and filters out NaN,
 * which promtool treats as unequal to itself.
 */
const withRounding = (text: string) => `round(${text}, 0.0007) >= -Inf`;

/** Returns a promtool test case with our result as the expectation, or none if the evaluation fails. */
function testCasesFor(expr: string, sec: number, store: SeriesStore) {
  try {
    const result = evaluate(parseExpression(expr), { store, atMs: sec * 1000, zeroUnixMs: 0 }) as Vector;
    const samples = result.map(({ labels, value }) => ({ labels: labelText(labels), value }));
    return [{ expr, eval_time: `${sec}s`, exp_samples: samples }];
  } catch (error) {
    if (error instanceof EvaluationError) return [];
    throw error;
  }
}

const hasPromtool = hasProgram('promtool');

it.skipIf(!hasPromtool)(
  `${CASES} random expressions evaluate to the same values as in promtool`,
  { timeout: 300_000 },
  () => {
    const seed = Number(process.env.FC_SEED ?? 1);
    const query = fc.tuple(vector, fc.integer({ min: 0, max: 600 }));
    const size = CASES / SERIES_SETS;
    const samples = fc.sample(fc.tuple(seriesSet, fc.array(query, { minLength: size, maxLength: size })), {
      seed,
      numRuns: SERIES_SETS,
    });
    const tests = samples.map(([all, queries]) => {
      const store = toSeriesStore(all);
      return {
        interval: `${STEP_SEC}s`,
        input_series: toPromtoolInput(all),
        promql_expr_test: queries.flatMap(([text, sec]) => testCasesFor(withRounding(text), sec, store)),
      };
    });
    const caseCount = tests.flatMap(({ promql_expr_test: each }) => each).length;
    const file = join(temporaryFolder(), 'tests.yml');
    // JSON cannot represent NaN or Infinity, so they are written as placeholders and then replaced with YAML
    // literals.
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
    expect(caseCount).toBeGreaterThan(CASES / 2);
  },
);
