/** With a marker at any position of a rule file or a prometheus.yml, nothing that `alerts` prints or writes has it. */
import { expect, test } from 'vitest';
import { inEveryFormat } from '../../support/everyFormat.ts';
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
  'cluster/compose.yaml': `services:
  redis-1: { image: "redis:7.0" }
  s1: { image: "redis:7.0", command: redis-sentinel /data/sentinel.conf, volumes: [".:/data"] }
`,
  'cluster/sentinel.conf': 'sentinel resolve-hostnames yes\nsentinel monitor shop redis-1 6379 1\n',
  'crash.yaml': `topology:
  redis: { redis-1: [] }
  sentinels:
    s1: [sentinel resolve-hostnames yes, sentinel monitor shop redis-1 6379 1]
duration: 30s
timeline:
  - { at: 1s, kill: redis-1 }
`,
};

/** A scenario and a deployment have different reports. */
const TARGETS = ['crash.yaml', 'cluster'];

async function outputsOf(files, target = 'crash.yaml') {
  const args = ['alerts', 'prometheus.yml', 'rules.yml', target, '--runs', '1'];
  return (await inEveryFormat(args, writeFiles(files))).text;
}

test('an instance keeps its address, and the value of another label gets a stand-in', async () => {
  const outputs = await outputsOf(FILES);
  expect(outputs).toMatch(/^Down +redis:\/\/redis-1:6379 /m);
  expect(outputs).toMatch(/^redis_up\{instance="redis:\/\/redis-1:6379",job="shop",team="value-1"/m);
  expect(outputs).not.toContain('secret');
});

test.for(TARGETS)('on %s, no format has the login of a target', async (target) => {
  const outputs = await outputsOf(FILES, target);
  expect(outputs).toContain('"node":"redis://redis-1:6379"');
  expect(outputs).not.toContain('secret');
});

test.for(['rules.yml', 'prometheus.yml'].flatMap((name) => TARGETS.map((target) => [name, target])))(
  '%s on %s',
  async ([name, target]) => {
    const leaks = [];
    for (const { text, line } of shareOf(withMarkers(FILES[name], NAMES), 29)) {
      const [leak] = (await outputsOf({ ...FILES, [name]: text }, target)).match(MARKER) ?? [];
      if (leak !== undefined) leaks.push(`${line} => ${leak}`);
    }
    expect(leaks).toEqual([]);
  },
);
