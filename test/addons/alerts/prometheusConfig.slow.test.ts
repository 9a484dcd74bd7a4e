import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { loadAlertInputs } from '../../../src/addons/alerts/inputFiles.ts';
import { resolvePrometheusSetup } from '../../../src/addons/alerts/prometheus/targets.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { type Diagnostic, formatDiagnostic, InputError } from '../../../src/util/parsing/diagnostic.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const SCRAPE_VIA_EXPORTER = `metrics_path: /scrape
    relabel_configs:
      - { source_labels: [__address__], target_label: __param_target }
      - { source_labels: [__param_target], regex: 'redis://(.*):.*', target_label: instance }
      - { target_label: __address__, replacement: 'exporter:9121' }`;

const CONFIG = `global: { scrape_interval: 30s }
rule_files: [/etc/prometheus/rules/*.yml]
scrape_configs:
  - job_name: redis
    static_configs: [{ targets: ['redis://redis-master:6379', 'redis://redis-replica-1:6379'], labels: { team: shop } }]
    ${SCRAPE_VIA_EXPORTER}
  - job_name: sentinel
    scrape_interval: 5s
    static_configs: [{ targets: ['redis://redis-sentinel-1:26379'] }]
    ${SCRAPE_VIA_EXPORTER}
  - job_name: node
    static_configs: [{ targets: ['host:9100'] }]
  - job_name: wrong
    static_configs: [{ targets: ['redis-replica-2:6379'] }]
`;
const RULES = "groups: [{ name: a, rules: [{ alert: Down, expr: 'redis_up == 0' }] }]";

function writeTempFiles(files: Readonly<Record<string, string>>): string {
  const folder = temporaryFolder();
  mkdirSync(join(folder, 'rules'));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  return folder;
}

const messages = (problems: readonly Diagnostic[]) =>
  problems.map((each) => formatDiagnostic(each).split('\n')[0]!.replace(/^.*\//, ''));

describe('prometheus.yml', () => {
  it('yields the targets, intervals, labels and rule files', () => {
    const folder = writeTempFiles({ 'prometheus.yml': CONFIG, 'rules/redis.yml': RULES });
    const problems: Diagnostic[] = [];
    const { config, ruleSet } = loadAlertInputs(
      [join(folder, 'prometheus.yml'), 'examples/redis-ha'],
      problems,
    );
    const { targets, evaluateEveryMs } = resolvePrometheusSetup(
      config!,
      prepare('examples/redis-ha'),
      problems,
    );
    expect(ruleSet.groups.map(({ name }) => name)).toEqual(['a']);
    expect(evaluateEveryMs).toBe(60_000);
    expect(targets.map(({ node, labels, everyMs, timeoutMs }) => [node, labels, everyMs, timeoutMs])).toEqual(
      [
        ['redis-master', { job: 'redis', team: 'shop', instance: 'redis-master' }, 30_000, 10_000],
        ['redis-replica-1', { job: 'redis', team: 'shop', instance: 'redis-replica-1' }, 30_000, 10_000],
        ['redis-sentinel-1', { job: 'sentinel', instance: 'redis-sentinel-1' }, 5_000, 5_000],
        [null, { job: 'node', instance: 'host:9100' }, 30_000, 10_000],
        [null, { job: 'wrong', instance: 'redis-replica-2:6379' }, 30_000, 10_000],
      ],
    );
    expect(messages(problems)).toEqual([
      'prometheus.yml:22:34: warning: Prometheus cannot scrape redis-replica-2 directly and needs an exporter',
      'prometheus.yml:4:15: warning: Prometheus does not scrape redis-replica-2, redis-sentinel-2 and redis-sentinel-3',
    ]);
  });

  it('is found next to the rule files, which replace its rule_files', () => {
    const folder = writeTempFiles({
      'prometheus.yml': CONFIG,
      'own.yml': RULES,
      'rules/redis.yml': 'groups: []',
    });
    const { config, ruleSet } = loadAlertInputs([join(folder, 'own.yml'), 'examples/redis-ha'], []);
    expect(config?.path).toBe(join(folder, 'prometheus.yml'));
    expect(ruleSet.groups).toHaveLength(1);
  });

  it.each([
    ['global: { scrape_intervall: 5s }', '1:11', 'unknown key scrape_intervall'],
    ['global: { scrape_interval: soon }', '1:28', 'scrape_interval is not a valid duration'],
    ['global: { scrape_interval: 5s, scrape_timeout: 7s }', '1:48', 'scrape_timeout is longer'],
    ['scrape_configs: { job_name: a }', '1:17', 'scrape_configs must be a list'],
    ['scrape_configs: [{ scheme: http }]', '1:18', 'the scrape config has no job_name'],
    ['scrape_configs: [{ job_name: a }, { job_name: a }]', '1:47', 'two scrape configs'],
    [
      'scrape_configs: [{ job_name: a, relabel_configs: [{ action: kep }] }]',
      '1:61',
      'unknown relabel action',
    ],
    ['scrape_configs: [{ job_name: a, relabel_configs: [{ regex: a }] }]', '1:51', 'relabel action replace'],
  ])('%s is rejected at %s', (text, position, message) => {
    const folder = writeTempFiles({ 'prometheus.yml': `${text}\nrule_files: []\n` });
    const read = () => loadAlertInputs([join(folder, 'prometheus.yml')], []);
    expect(read).toThrow(InputError);
    expect(read).toThrow(`prometheus.yml:${position}: error: ${message}`);
  });
});
