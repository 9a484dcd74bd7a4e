/**
 * Differential test: random rules with `for` and `keep_firing_for` must fire the same alerts at the same
 * times as in promtool.
 */

import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { parsePrometheusDuration } from '../../../src/addons/alerts/promql/duration.ts';
import { parseExpression } from '../../../src/addons/alerts/promql/parse.ts';
import { evaluateRule, GroupEvaluator } from '../../../src/addons/alerts/rules/groupEvaluator.ts';
import type { RuleGroup } from '../../../src/addons/alerts/rules/rule.ts';
import { fileStart } from '../../../src/util/parsing/problems.ts';
import { hasProgram } from '../../support/programs.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';
import {
  type RandomSeries,
  STEP_SEC,
  seriesSet,
  toPromtoolInput,
  toSeriesStore,
  vector,
} from './randomSeries.ts';

/** Number of rule files. Rules whose evaluation fails are removed from them. */
const FILES = 60;
const RULES_EACH = 20;
const CHECKED_STEPS = [3, 10, 22];

const rule = fc.record({
  expr: vector,
  for: fc.constantFrom('0s', '0s', '15s', '40s', '2m'),
  keep_firing_for: fc.constantFrom('0s', '0s', '30s', '1m'),
  labels: fc.constantFrom(
    {},
    { severity: 'page' },
    { x: 'own' },
    { z: 'was {{ $labels.x }}' },
    { v: '{{ $value }}' },
  ),
});
type RandomRule = typeof rule extends fc.Arbitrary<infer Value> ? Value : never;

function groupOf(rules: readonly (RandomRule & { readonly alert: string })[]): RuleGroup {
  return {
    ...{ name: 'random', everyMs: null },
    rules: rules.map(({ alert, expr, for: wait, keep_firing_for: kept, labels }) => ({
      ...{ kind: 'alert', name: alert, at: fileStart('rules.yml'), labels },
      expression: parseExpression(expr),
      forMs: parsePrometheusDuration(wait)!,
      keepFiringForMs: parsePrometheusDuration(kept)!,
    })),
  };
}

/** Removes the rules whose evaluation fails, because promtool aborts on a file that has one. */
function withoutFailingRules(group: RuleGroup, all: readonly RandomSeries[]): RuleGroup {
  const store = toSeriesStore(all);
  const timesMs = Array.from({ length: Math.max(...CHECKED_STEPS) + 1 }, (_, step) => step * STEP_SEC * 1000);
  const rules = group.rules.filter((each) =>
    timesMs.every((atMs) => evaluateRule(each, { store, atMs, zeroUnixMs: 0 }) !== null),
  );
  return { ...group, rules };
}

/** Returns the label sets that fire in our evaluator, keyed by alert name and evaluation step. */
function firingAt(group: RuleGroup, all: readonly RandomSeries[]): Map<string, Record<string, string>[]> {
  const evaluator = new GroupEvaluator(group, STEP_SEC * 1000, 0);
  const store = toSeriesStore(all);
  const firing = new Map<string, Record<string, string>[]>();
  for (let step = 0; step <= Math.max(...CHECKED_STEPS); step++) {
    evaluator.run(store, 0, ({ alert, labels }) => {
      const key = `${alert} ${step}`;
      firing.set(key, [...(firing.get(key) ?? []), labels]);
    });
  }
  return firing;
}

const hasPromtool = hasProgram('promtool');

it.skipIf(!hasPromtool)(
  'random rules fire at the same times and with the same labels as in promtool',
  { timeout: 300_000 },
  () => {
    const folder = temporaryFolder();
    const samples = fc.sample(
      fc.tuple(seriesSet, fc.array(rule, { minLength: RULES_EACH, maxLength: RULES_EACH })),
      {
        seed: Number(process.env.FC_SEED ?? 1),
        numRuns: FILES,
      },
    );
    let [fired, ruleCount] = [0, 0];
    const testFiles = samples.map(([all, rules], file): string => {
      const numbered = rules.map((each: RandomRule, index) => ({ alert: `A${index}`, ...each }));
      const group = withoutFailingRules(groupOf(numbered), all);
      const keptRules = numbered.filter(({ alert }) => group.rules.some(({ name }) => name === alert));
      const text = JSON.stringify({ groups: [{ name: 'random', rules: keptRules }] });
      writeFileSync(join(folder, `rules${file}.yml`), text);
      const firing = firingAt(group, all);
      fired += firing.size;
      ruleCount += keptRules.length;
      const tests = CHECKED_STEPS.flatMap((step) =>
        keptRules.map(({ alert }) => ({
          eval_time: `${step * STEP_SEC}s`,
          alertname: alert,
          exp_alerts: (firing.get(`${alert} ${step}`) ?? []).map((labels) => ({ exp_labels: labels })),
        })),
      );
      const name = join(folder, `tests${file}.yml`);
      const test = { interval: `${STEP_SEC}s`, input_series: toPromtoolInput(all), alert_rule_test: tests };
      writeFileSync(
        name,
        JSON.stringify({
          rule_files: [`rules${file}.yml`],
          evaluation_interval: `${STEP_SEC}s`,
          tests: [test],
        }),
      );
      return name;
    });
    const { stderr, stdout } = spawnSync('promtool', ['test', 'rules', ...testFiles], {
      encoding: 'utf8',
      maxBuffer: 1e8,
    });
    expect(stderr).toBe('');
    expect(stdout).not.toContain('FAILED');
    expect(ruleCount).toBeGreaterThan(1000);
    expect(fired).toBeGreaterThan(1000);
  },
);
