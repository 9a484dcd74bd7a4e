/** Removes the cause that a report names, and simulates again: the figure must improve. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { writeDowntimeOf } from '../../src/domain/metrics/writeOutage.ts';
import { explainRun } from '../../src/explain/explain.ts';
import { decisiveSteps } from '../../src/explain/ranking.ts';
import { prepare } from '../../src/load/prepare.ts';
import { largestPartOfRun } from '../../src/simulation/conditions/breakdown.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';
import { writeFiles } from '../support/inputFiles.ts';

const DEFAULTS = { downAfterMs: 5000, timeoutMs: 20_000, lines: [], client: {}, extra: {}, replicas: 2 };

function prepared({ downAfterMs, timeoutMs, lines, client, extra, replicas, timeline }) {
  const server = ['appendonly yes', ...lines];
  const sentinel = [
    'resolve-hostnames yes',
    'monitor m r0 6379 2',
    `down-after-milliseconds m ${downAfterMs}`,
    `failover-timeout m ${timeoutMs}`,
  ].map((line) => `sentinel ${line}`);
  const others = Array.from({ length: replicas }, (_, index) => [
    `r${index + 1}`,
    [...server, 'replicaof r0 6379'],
  ]);
  const scenario = {
    topology: {
      redis: { r0: server, ...Object.fromEntries(others) },
      sentinels: { s1: sentinel, s2: sentinel, s3: sentinel },
    },
    clients: [{ name: 'app', write: '100ms', ...client }],
    timeline,
    duration: '100s',
    ...extra,
  };
  return prepare(join(writeFiles({ 'run.yaml': JSON.stringify(scenario) }), 'run.yaml'));
}

const FENCE = ['min-replicas-to-write 1', 'min-replicas-max-lag 3'];
const NO_PERSISTENCE = ['appendonly no', 'save ""'];
const LOAD = { data: '200mb', load: '10mb/s' };
const fault = (kind, target, length, at = '0s') => ({ at, [kind]: target, for: length });
const withLines =
  (...added) =>
  ({ lines }) => ({ lines: [...lines, ...added] });
/** A subscriber keeps a connection on which it awaits a reply, so it needs the timeout too. */
const subscribing = ({ client }) => ({ client: { ...client, subscribe: true, timeout: '1s' } });

/** By the largest part of the downtime, or the words of the report. Each removes its own cause, and hides no other: a further replica does not help a client on the wrong master. */
const REMOVALS = {
  'part detection': ({ downAfterMs }) => ({ downAfterMs: downAfterMs / 8 }),
  'part retry': ({ timeoutMs }) => ({ timeoutMs: timeoutMs / 4 }),
  'part tilt': ({ timeline }) => ({ timeline: timeline.filter(({ pause }) => pause === undefined) }),
  'part stale-client': subscribing,
  'part sync-delay': withLines('repl-diskless-sync-delay 0'),
  'part too-few-replicas': ({ replicas }) => ({ replicas: replicas + 1 }),
  'part loading': () => ({ extra: {} }),
  'was partitioned from': withLines(...FENCE),
  'old master accepted them': subscribing,
  'was down then': () => ({ extra: { wait: 1 } }),
  'after a power loss': withLines('appendfsync always'),
  'restarted without them': withLines('appendonly yes', 'appendfsync always'),
  'no persistence': withLines('appendonly yes'),
  'client-output-buffer-limit': withLines('client-output-buffer-limit replica 0 0 0'),
  'repl-backlog-size': withLines('repl-backlog-size 64mb'),
};

const reasonOf = (kind) => (run, seed) => {
  const finding = explainRun(run, seed).findings.find((each) => each.kind === kind);
  return kind === 'replication' ? finding.title : decisiveSteps(finding)[0].because;
};

const FIGURES = {
  downtime: {
    of: (document) => writeDowntimeOf(document).ms,
    reason: (run, seed) => `part ${largestPartOfRun(run, seed).condition}`,
  },
  'lost writes': { of: ({ clients }) => clients[0].lost.count, reason: reasonOf('lost-writes') },
  'lost keys': { of: ({ final }) => Math.max(0, 5000 - final[0].keys), reason: reasonOf('lost-dataset') },
  'full resyncs': { of: ({ fullResyncs = [] }) => fullResyncs.length, reason: reasonOf('replication') },
};

const REPLICAS = ['r1', 'r2'];
const FAILOVER = { at: '0s', failover: true };

const RUNS = [
  ['downtime', [fault('crash', 'r0', '40s')]],
  ['downtime', [fault('pause', 'r0', '50s')], { downAfterMs: 20_000 }],
  ['downtime', [fault('partition', 'r0', '40s')], { lines: FENCE }],
  ['downtime', [fault('down', 'r0', '40s')], { downAfterMs: 10_000, lines: FENCE, replicas: 3 }],
  ['downtime', [fault('pause', 'r0', '12s')], { downAfterMs: 30_000 }],
  ['downtime', [fault('crash', 'r0', '15s')], { downAfterMs: 30_000, lines: FENCE }],
  ['downtime', [fault('crash', 'r0', '500ms')], { lines: FENCE }],
  ['downtime', [fault('crash', 'r0', '40s')], { lines: FENCE, replicas: 1 }],
  ['downtime', [fault('crash', REPLICAS, '20s')], { lines: FENCE }],
  ['downtime', [fault('crash', ['r0', 'r1'], '30s')], { lines: FENCE }],
  ['downtime', [FAILOVER], { lines: FENCE }],
  ['downtime', [fault('pause', 'r0', '6500ms')], { lines: FENCE }],
  [
    'downtime',
    [fault('pause', 'r0', '15s')],
    { lines: FENCE, downAfterMs: 2000, client: { timeout: '30s' } },
  ],
  ['downtime', [fault('down', 'r0', '80s')], { client: { timeout: '30s' } }],
  ['downtime', [fault('crash', 'r0', '80s'), fault('pause', REPLICAS, '12s')]],
  ['downtime', [fault('pause', ['s1', 's2', 's3'], '3s'), fault('crash', 'r0', '70s', '4s')]],
  ['downtime', [fault('crash', 'r1', '20s')], { extra: { wait: 2 } }],
  ['downtime', [fault('crash', 'r0', '30s')], { extra: { wait: 2 } }],
  ['downtime', [fault('crash', 'r0', '500ms')], { extra: { data: '2gb' } }],
  ['lost writes', [fault('partition', 'r0', '40s')], { client: { at: 'r0' } }],
  ['lost writes', [FAILOVER]],
  ['lost writes', [fault('pause', 'r0', '15s')], { client: { timeout: '30s' } }],
  [
    'lost writes',
    [fault('down', 'r0', '60s'), fault('down', REPLICAS, '10s')],
    { extra: { wait: 2 }, client: { write: '20ms' } },
  ],
  ['lost writes', [fault('down', ['r0', ...REPLICAS], '2s', '5s')], { lines: ['appendfsync no'] }],
  ['lost writes', [fault('crash', 'r0', '1s', '5s')], { lines: NO_PERSISTENCE }],
  [
    'lost writes',
    [fault('crash', 'r0', '60s', '5s'), fault('crash', REPLICAS, '1s', '5s')],
    { lines: NO_PERSISTENCE },
  ],
  ['lost writes', [fault('crash', REPLICAS, '4s'), fault('crash', 'r0', '60s', '3s')]],
  [
    'lost keys',
    [fault('crash', 'r0', '500ms')],
    { lines: NO_PERSISTENCE, extra: { dataset: { keys: 5000 } } },
  ],
  [
    'full resyncs',
    [fault('pause', 'r2', '10s')],
    { lines: ['client-output-buffer-limit replica 8mb 0 0'], extra: LOAD },
  ],
  [
    'full resyncs',
    [fault('partition', 'r2', '20s')],
    { lines: ['repl-timeout 12'], extra: { load: '1mb/s' } },
  ],
].map(([figure, timeline, settings], index) => [index + 1, figure, { ...DEFAULTS, ...settings, timeline }]);

test.each(RUNS)('run %i has less of %s without the named cause', (seed, figure, settings) => {
  const { of, reason } = FIGURES[figure];
  const named = reason(prepared(settings), seed);
  const [, remove] = Object.entries(REMOVALS).find(([words]) => named.includes(words)) ?? [];
  expect(remove, named).toBeDefined();
  const [before, after] = [settings, { ...settings, ...remove(settings) }].map((each) =>
    of(simulate(prepared(each), seed).document),
  );

  // The largest of up to four parts is at least a quarter.
  expect(after, named).toBeLessThan(0.75 * before);
});
