/** The edits of the page give the runs of the command line. */
import { describe, expect, test } from 'vitest';
import { nodeNamesOf } from '../../src/domain/deployment/deployment.ts';
import { runMetricsOf } from '../../src/domain/metrics/runMetrics.ts';
import { recordTrace } from '../../src/explain/trace/recordTrace.ts';
import { applyChanges, changedRunOf } from '../../src/lab/changedRun.ts';
import { createLabInput } from '../../src/lab/createLabInput.ts';
import { inconclusiveReasons } from '../../src/lab/inconclusive.ts';
import { PARAMETERS, parameterChoices } from '../../src/lab/parameters.ts';
import { sharedInput } from '../../src/lab/sharedInput.ts';
import { prepare } from '../../src/load/prepare.ts';
import { runCli } from '../support/cli.ts';
import { writeFiles } from '../support/inputFiles.ts';
import { shareOf } from '../support/share.ts';

const named = (name) => (value) => `${name}=${value}`;

/** The other parameters edit a lesson's timeline, files or clients, which no `--change` does. */
const OPTIONS = {
  'down-after': named('down-after-milliseconds'),
  quorum: named('quorum'),
  'failover-timeout': named('failover-timeout'),
  'parallel-syncs': named('parallel-syncs'),
  'reboot-period': named('master-reboot-down-after-period'),
  'min-replicas': named('min-replicas-to-write'),
  'max-lag': named('min-replicas-max-lag'),
  backlog: named('repl-backlog-size'),
  'buffer-limit': (value) => `client-output-buffer-limit=replica ${value} 64mb 60`,
  priority: (value, { deployment }) => `${deployment.redis.at(-1).name}.replica-priority=${value}`,
  wait: named('wait'),
  replicas: named('replicas'),
  sentinels: named('sentinels'),
  latency: (value) => `latency=${value}us`,
};

const TOPOLOGY = `topology:
  redis: { r1: [], r2: [replicaof r1 6379], r3: [replicaof r1 6379] }
  sentinels:
    s-1: &s [sentinel resolve-hostnames yes, sentinel monitor m r1 6379 2, sentinel down-after-milliseconds m 5000]
    s-2: *s
    s-3: *s
clients: [{ name: app, discover: sentinel, write: 100ms }]
timeline: [{ at: 0s, crash: r1 }]
`;

const scenarioFile = (more = '') => `${writeFiles({ 'own.yaml': TOPOLOGY + more })}/own.yaml`;

const SENTINEL =
  'sentinel resolve-hostnames yes\nsentinel monitor m r1 6379 2\nsentinel down-after-milliseconds m 5000\n';

/** On one flat network, so that the page offers more nodes. */
const configFolder = () =>
  writeFiles({
    'r1/redis.conf': 'protected-mode no\nappendonly yes\n',
    'r2/redis.conf': 'protected-mode no\nappendonly yes\nreplicaof r1 6379\n',
    ...Object.fromEntries(['s1', 's2', 's3'].map((host) => [`${host}/sentinel.conf`, SENTINEL])),
  });

describe.each([
  ['example:basic', () => 'example:basic'],
  ['redis-ha', () => 'examples/redis-ha'],
  ['config files', configFolder],
  ['pods', () => 'examples/kubernetes'],
  ['a fault', () => 'examples/redis-ha', ['pause @master for 8s']],
  ['a timeline', scenarioFile],
  ['a stated duration', () => scenarioFile('duration: 20s\nexpect: [{ failovers: { atMost: 1 } }]')],
])('%s', (_, targetOf, fault = []) => {
  test.each(Object.keys(OPTIONS))('each value of %s gives the figures of run --change', async (dial) => {
    const target = targetOf();
    const input = createLabInput(prepare(target, { fault }), 1);
    const { scenario } = input.prepared;
    const values = parameterChoices(dial, scenario);
    expect(values.length > 0).toBe(PARAMETERS[dial].read(scenario) !== null);
    for (const value of shareOf(values, 4)) {
      const options = [
        '--change',
        OPTIONS[dial](value, scenario),
        ...fault.flatMap((each) => ['--fault', each]),
      ];
      const result = JSON.parse((await runCli(['run', target, ...options, '--json'])).out);
      const { prepared } = changedRunOf(input, [{ kind: 'value', dial, value }]);
      const { document } = recordTrace(prepared, 1);
      const figuresOf = (run, isInconclusive) => ({
        ...runMetricsOf(run),
        ms: run.durationMs,
        isInconclusive,
      });
      expect(figuresOf(document, inconclusiveReasons(prepared, document).length > 0), `${value}`).toEqual(
        figuresOf(result, result.verdict === 'INCONCLUSIVE'),
      );
    }
  });
});

const lesson = { prepared: prepare('examples/lessons/first-failover.yaml'), seed: 1 };
const value = (dial, value) => ({ kind: 'value', dial, value });
const action = (verb) => ({ kind: 'entries', entries: [{ atUs: 0, verb }] });
const namesAfter = (...changes) =>
  nodeNamesOf(applyChanges(lesson.prepared, changes).scenario.deployment).join(' ');

test('a run that ends too early for its expectation is INCONCLUSIVE, also in an exported page', () => {
  const file = scenarioFile('duration: 20s\nexpect: [{ failovers: { atMost: 1 } }]');
  const reasons = [5000, 30_000].map((ms) => {
    const { prepared } = changedRunOf(sharedInput(createLabInput(prepare(file))), [value('down-after', ms)]);
    return inconclusiveReasons(prepared, recordTrace(prepared, 1).document);
  });
  expect(reasons).toEqual([[], [expect.stringContaining('Not measured')]]);
});

test('added nodes are named like the others', () => {
  expect(namesAfter(value('sentinels', 5), value('replicas', 3))).toBe('r1 r2 r3 r4 s1 s2 s3 s4 s5');
});

test('a link of 0.8.0 keeps the names that its faults refer to', () => {
  expect(namesAfter(value('sentinels', 5), action({ do: 'kill', target: ['s-2'] }))).toBe(
    'r1 r2 r3 s1 s2 s3 s-1 s-2',
  );
});

test('an action goes with its node, and does not come back with it', () => {
  const crash = action({ do: 'kill', target: ['s5'] });
  const cut = (others) => action({ do: 'cut', groups: [['r1'], others], forUs: null });
  const edits = [value('sentinels', 5), crash, cut(['s1', 's5']), value('sentinels', 3)];
  expect(changedRunOf(lesson, edits)).toMatchObject({ changes: [cut(['s1'])], removed: [crash] });
  expect(changedRunOf(lesson, [...edits, value('sentinels', 5)]).changes).not.toContainEqual(crash);
  expect(changedRunOf(lesson, edits.slice(0, -1)).changes).toContainEqual(crash);
});

test('a stored action on a node that the scenario no longer has is removed', () => {
  const [gone, kept] = ['s9', 's1'].map((name) => action({ do: 'kill', target: [name] }));
  expect(changedRunOf(lesson, [gone, kept])).toMatchObject({ changes: [kept], removed: [gone] });
});
