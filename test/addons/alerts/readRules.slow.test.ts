import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { loadAlertInputs } from '../../../src/addons/alerts/inputFiles.ts';
import type { Diagnostic } from '../../../src/util/parsing/diagnostic.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

function read(...rules: readonly string[]) {
  const folder = temporaryFolder();
  const paths = rules.map((rule, index) => {
    const path = join(folder, `${index}.yml`);
    writeFileSync(path, `groups:\n  - name: a\n    rules:\n      - { ${rule} }\n`);
    return path;
  });
  const problems: Diagnostic[] = [];
  const { ruleSet } = loadAlertInputs(paths, problems);
  return { ruleSet, problems: problems.map(({ message }) => message) };
}

const down = "alert: Down, expr: 'redis_up == 0'";

describe('rule files', () => {
  it.each([
    [`${down}, annotations: { a: '{{ $labels.instance }' }`, 'the template has a {{ without a closing }}'],
    [`${down}, annotations: { a: '{{ $label.instance }}' }`, 'undefined template variable $label'],
    [`${down}, annotations: { a: '{{ $value | humanise }}' }`, 'unknown template function humanise'],
    [`${down}, annotations: { a: '{{ if gt $value 1.0 }}' }`, 'has a missing or extra {{ end }}'],
    ["record: down, expr: 'redis_up == 0', for: 1m", 'a recording rule cannot have for'],
    ["record: down, alert: Down, expr: 'redis_up == 0'", 'a rule cannot have both alert and record'],
    ["alert: Down, expression: 'redis_up == 0'", 'unknown key …'],
  ])('%s is rejected', (rule, message) => {
    expect(() => read(rule)).toThrow(message);
  });

  it.each([
    `${down}, annotations: { a: '{{ if gt $value 1.0 }}{{ printf "%.1f}}" $value }}{{ else if true }}b{{ end }}' }`,
    `${down}, annotations: { a: '{{ range $i, $e := query "up" }}{{ $e.Labels.job | toUpper }}{{ end }}' }`,
    `${down}, labels: { severity: '{{ with .Labels.job }}{{ . }}{{ end }}' }, keep_firing_for: 5m`,
  ])('%s is accepted', (rule) => {
    expect(read(rule)).toMatchObject({ problems: [], ruleSet: { unjudged: [] } });
  });

  it.each([
    ['rate(redis_cpu_sys_seconds_total[1m]) > 0.5', 'the model has no CPU usage'],
    ['redis_mem_fragmentation_ratio > 2', 'no allocator or buffer statistics'],
    [
      'redis_conected_slaves < 1',
      'redis_conected_slaves is not modelled (did you mean redis_connected_slaves?)',
    ],
    ['node_load1 > 4', 'node_load1 is not modelled'],
    ['redis_instance_info{os=~"Linux.*"}', 'the label os of redis_instance_info is not modelled'],
    ['{__name__=~"redis_cpu.*"} > 1', 'may match metrics that are not modelled'],
    ['{__name__=~"redis_(up|cpu_sys_seconds_total)"} > 1', 'no CPU usage'],
  ])('%s is skipped with a reason', (expr, why) => {
    const { ruleSet, problems } = read(`alert: A, expr: '${expr}'`, down);
    expect(ruleSet.unjudged).toEqual([{ name: 'A', why: expect.stringContaining(why) }]);
    expect(problems).toEqual([expect.stringContaining(why)]);
  });

  it.each(['redis_pubsub_clients', 'redis_db_keys_cached', 'redis_sentinel_master_of_a_later_release'])(
    '%s is not modelled, and is not taken for a typo',
    (metric) => {
      const { ruleSet } = read(`alert: A, expr: '${metric} > 0'`);
      expect(ruleSet.unjudged).toEqual([{ name: 'A', why: `${metric} is not modelled` }]);
    },
  );

  it('skips the rules that depend on a skipped recording rule', () => {
    const { ruleSet } = read(
      "alert: A, expr: 'absent(b)'",
      "record: b, expr: 'c'",
      "record: c, expr: 'node_load1'",
    );
    expect(ruleSet.groups).toEqual([]);
    expect(ruleSet.unjudged[0]).toEqual({ name: 'A', why: 'it needs the skipped rule b' });
  });

  it('an alert may use a metric that another file records', () => {
    const { ruleSet } = read(
      "alert: A, expr: 'redis:down > 0'",
      "record: 'redis:down', expr: 'count(redis_up == 0)'",
    );
    expect(ruleSet).toMatchObject({ unjudged: [], groups: [{ rules: [{ name: 'A' }] }, { name: 'a' }] });
  });
});
