import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runUntilSteady } from '../../../src/experiment/runner/runUntilSteady.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { Experiment } from '../../../src/simulation/faults/experiment.ts';
import { preparePods } from '../../platforms/kubernetes/podRuns.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

/** The events of these kinds until the early stop, after checking that no more follow. */
function steadyRunOf(prepared, kinds) {
  const clients = prepared.scenario.clients.map((client) => ({ ...client, writeUs: 100_000 }));
  const experiment = new Experiment({ ...prepared, scenario: { ...prepared.scenario, clients } }, 1);
  const eventsOf = ({ said }) => said.events.filter(({ event }) => kinds.test(event));
  const events = eventsOf(runUntilSteady(experiment));
  const atSec = experiment.simulation.nowUs / 1e6;
  expect(eventsOf(experiment.run())).toEqual(events);
  return { atSec, events };
}

test('healthy pods stop early', () => {
  expect(steadyRunOf(preparePods([], { durationS: 100 }), /^ready$/).atSec).toBeLessThan(20);
});

test.each([
  [5000, 8],
  [40_000, 1],
])(
  'a run waits for a liveness probe with a period of %i ms that has to fail %i times',
  (periodMs, failureThreshold) => {
    const command = ['sh', '-c', 'redis-cli config get timeout | grep -qx 0'];
    const times = { initialDelayMs: 0, periodMs, timeoutMs: 1000 };
    const livenessProbe = {
      handler: { kind: 'exec', command },
      ...times,
      failureThreshold,
      successThreshold: 1,
    };
    const timeline = [{ at: '30s', command: ['db-1', 'CONFIG', 'SET', 'timeout', '999'] }];
    const prepared = preparePods(timeline, { durationS: 200, redis: { livenessProbe } });
    expect(steadyRunOf(prepared, /^ready$/).events).toHaveLength(1);
  },
);

test('a run with pods waits until the Sentinels have corrected a replica of a replica', () => {
  const timeline = [{ at: '0s', command: ['db-2', 'REPLICAOF', 'db-1.peers', '6379'] }];
  expect(steadyRunOf(preparePods(timeline, { durationS: 300 }), /fix-slave-config/).events).not.toEqual([]);
});

function withProxy(options) {
  const servers = ['r1', 'r2'].map((name) => `server ${name} ${name}:6379 check ${options}`);
  const check = [
    'option tcp-check',
    'tcp-check send info\\ replication\\r\\n',
    'tcp-check expect string role:master',
  ];
  const sentinel = ['resolve-hostnames yes', 'monitor m r1 6379 1', 'down-after-milliseconds m 5000'];
  const scenario = {
    topology: {
      redis: { r1: [], r2: ['replicaof r1 6379'] },
      sentinels: { s1: sentinel.map((line) => `sentinel ${line}`) },
      proxies: { front: { config: ['listen front', 'mode tcp', 'bind :6379', ...check, ...servers] } },
    },
    duration: '400s',
    clients: [{ name: 'app', discover: 'sentinel', write: '100ms' }],
    timeline: [{ at: '0s', command: ['s1', 'SENTINEL', 'FAILOVER', 'm'] }],
  };
  const file = join(temporaryFolder(), 'proxy.yaml');
  writeFileSync(file, JSON.stringify(scenario));
  return prepare(file);
}

test.each([
  ['inter 1s', 60],
  ['inter 1s fall 40', 150],
  ['inter 40s rise 1 fall 1', 300],
])('a run stops once HAProxy with %s has followed a failover', (options, limitSec) => {
  const { atSec, events } = steadyRunOf(withProxy(options), /^proxy-server/);
  expect(events.at(-1).event).toBe('proxy-server-down');
  expect(atSec).toBeLessThan(limitSec);
});
