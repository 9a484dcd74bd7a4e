/** With a marker at any position of a rule file or a prometheus.yml, nothing that `alerts` prints or writes has it. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runCli } from '../../support/cli.ts';
import { writeFiles } from '../../support/inputFiles.ts';
import { shareOf } from '../../support/share.ts';
import { MARKER, withMarkers } from './markers.ts';

/** A word in the place of the threshold 0 is the name of a metric. */
const NAMES = [
  '0',
  '__address__',
  '__param_target',
  'shop',
  'Down',
  'redis_up',
  'team',
  'instance',
  'token',
  'redis-1',
  'exporter',
  '6379',
  '9121',
];

const FILES = {
  'rules.yml': `groups:
  - name: shop
    rules:
      - alert: Down
        expr: redis_up{team!="one"} == 0
        for: 5s
        labels: { team: four }
        annotations:
          team: "five {{ $value | humanize }}"
      - { alert: Down, expr: redis_up == 0, labels: { instance: two } }
`,
  'prometheus.yml': `global: { scrape_interval: 5s, evaluation_interval: 5s }
scrape_configs:
  - job_name: shop
    basic_auth: { password: one }
    params: { token: [two] }
    static_configs:
      - targets: ["redis://user:secret@redis-1:6379"]
        labels: { team: three }
    relabel_configs:
      - { source_labels: [__address__], target_label: __param_target }
      - { source_labels: [__address__], target_label: instance }
      - { target_label: __address__, replacement: "exporter:9121" }
    metric_relabel_configs:
      - { action: replace, regex: "four|", target_label: token, replacement: five }
`,
  'crash.yaml': `topology:
  redis: { redis-1: [] }
  sentinels:
    s1: [sentinel resolve-hostnames yes, sentinel monitor shop redis-1 6379 1]
duration: 30s
timeline:
  - { at: 1s, kill: redis-1 }
`,
};

async function outputsOf(files) {
  const cwd = writeFiles(files);
  const args = ['alerts', 'rules.yml', 'crash.yaml', '--runs', '1', '--verbose', '--metrics', 'out.txt'];
  const { status, out, err } = await runCli(args, { cwd });
  expect(status, err).toBeLessThan(3);
  const path = join(cwd, 'out.txt');
  return [out, err, existsSync(path) ? readFileSync(path, 'utf8') : ''].join('\n');
}

test('an instance keeps its address, and the value of another label gets a stand-in', async () => {
  const outputs = await outputsOf(FILES);
  expect(outputs).toMatch(/^Down +redis:\/\/redis-1:6379 /m);
  expect(outputs).toMatch(/^redis_up\{instance="redis:\/\/redis-1:6379",job="shop",team="value-1"/m);
  expect(outputs).not.toContain('secret');
});

test.for(['rules.yml', 'prometheus.yml'])('%s', async (name) => {
  const leaks = [];
  for (const { text, line } of shareOf(withMarkers(FILES[name], NAMES), 29)) {
    const [leak] = (await outputsOf({ ...FILES, [name]: text })).match(MARKER) ?? [];
    if (leak !== undefined) leaks.push(`${line} => ${leak}`);
  }
  expect(leaks).toEqual([]);
});
