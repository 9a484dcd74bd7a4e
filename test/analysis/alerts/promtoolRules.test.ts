/** Random rules with `for` and `keep_firing_for`: the same alerts at the same times as in Prometheus' own tool. */
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect, it } from 'vitest';
import { parsePrometheusDuration } from '../../../src/analysis/alerts/promql/duration.ts';
import { parseExpression } from '../../../src/analysis/alerts/promql/parse.ts';
import { RunningGroup, resultOf } from '../../../src/analysis/alerts/rules/groups.ts';
import type { Group } from '../../../src/analysis/alerts/rules/rule.ts';
import { startOf } from '../../../src/util/parsing/problems.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';
import { type Drawn, inputOf, STEP_SEC, stock, stored, vector } from './randomSeries.ts';

/** Some are left out, as they fail. */
const FILES = 60;
const RULES_EACH = 20;
const LOOKS = [3, 10, 22];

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
type DrawnRule = typeof rule extends fc.Arbitrary<infer Value> ? Value : never;

function groupOf(rules: readonly (DrawnRule & { readonly alert: string })[]): Group {
  return {
    ...{ name: 'random', everyMs: null },
    rules: rules.map(({ alert, expr, for: wait, keep_firing_for: kept, labels }) => ({
      ...{ kind: 'alert', name: alert, at: startOf('rules.yml'), labels },
      expression: parseExpression(expr),
      forMs: parsePrometheusDuration(wait)!,
      keepFiringForMs: parsePrometheusDuration(kept)!,
    })),
  };
}

/** promtool gives up on a file with a rule that fails. */
function neverFails(group: Group, all: readonly Drawn[]): Group {
  const store = stored(all);
  const looks = Array.from({ length: Math.max(...LOOKS) + 1 }, (_, look) => look * STEP_SEC * 1000);
  const rules = group.rules.filter((each) =>
    looks.every((atMs) => resultOf(each, { store, atMs, zeroUnixMs: 0 }) !== null),
  );
  return { ...group, rules };
}

/** Alert → what fires at each look, by our account. */
function firingAt(group: Group, all: readonly Drawn[]): Map<string, Record<string, string>[]> {
  const running = new RunningGroup(group, STEP_SEC * 1000, 0);
  const store = stored(all);
  const found = new Map<string, Record<string, string>[]>();
  for (let look = 0; look <= Math.max(...LOOKS); look++) {
    running.run(store, 0, ({ alert, labels }) => {
      const key = `${alert} ${look}`;
      found.set(key, [...(found.get(key) ?? []), labels]);
    });
  }
  return found;
}

const hasPromtool = spawnSync('promtool', ['--version']).status === 0;

it.skipIf(!hasPromtool)(`random rules fire when promtool says so, and for whom`, { timeout: 300_000 }, () => {
  const folder = temporaryFolder();
  const drawn = fc.sample(fc.tuple(stock, fc.array(rule, { minLength: RULES_EACH, maxLength: RULES_EACH })), {
    seed: Number(process.env.FC_SEED ?? 1),
    numRuns: FILES,
  });
  let [fired, asked] = [0, 0];
  const texts = drawn.map(([all, rules], file): string => {
    const numbered = rules.map((each: DrawnRule, place) => ({ alert: `A${place}`, ...each }));
    const group = neverFails(groupOf(numbered), all);
    const named = numbered.filter(({ alert }) => group.rules.some(({ name }) => name === alert));
    const text = JSON.stringify({ groups: [{ name: 'random', rules: named }] });
    writeFileSync(join(folder, `rules${file}.yml`), text);
    const firing = firingAt(group, all);
    fired += firing.size;
    asked += named.length;
    const tests = LOOKS.flatMap((look) =>
      named.map(({ alert }) => ({
        eval_time: `${look * STEP_SEC}s`,
        alertname: alert,
        exp_alerts: (firing.get(`${alert} ${look}`) ?? []).map((labels) => ({ exp_labels: labels })),
      })),
    );
    const name = join(folder, `tests${file}.yml`);
    const test = { interval: `${STEP_SEC}s`, input_series: inputOf(all), alert_rule_test: tests };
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
  const { stderr, stdout } = spawnSync('promtool', ['test', 'rules', ...texts], {
    encoding: 'utf8',
    maxBuffer: 1e8,
  });
  expect(stderr).toBe('');
  expect(stdout).not.toContain('FAILED');
  expect(asked).toBeGreaterThan(1000);
  expect(fired).toBeGreaterThan(1000);
});
