import { join } from 'node:path';
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { notCheckedOf } from '../../src/domain/verdict/notChecked.ts';
import { topologyValue } from '../../src/input/scenarioWriter/writeTopology.ts';
import { loadDeployment } from '../../src/load/loadDeployment.ts';
import { prepare } from '../../src/load/prepare.ts';
import { runCli } from '../support/cli.ts';
import { writeFiles } from '../support/inputFiles.ts';
import { judgeTest } from '../support/judging.ts';
import { runShareOfTests } from '../support/share.ts';
import { runWithoutReplay } from '../support/stages.ts';
import {
  CERTIFICATES,
  inPod,
  manifest,
  project,
  TLS_ONLY,
  TWO_PORTS,
  waitsFor,
  withPolicy,
} from './clusterVariants.ts';

runShareOfTests(12);

async function tested(path, runs = 12) {
  const { status, out, err } = await runWithoutReplay(['test', path, '--runs', String(runs)]);
  return { status, report: out.replace(/\s+/g, ' ') || err };
}

const tls = (lines) => () => project({ port: 6380, lines });
const newerReplicas = () => project({ services: { 'r[23]': { image: 'redis:7.4' } } });
const unhealthy = () => project({ services: { s: waitsFor('r1') } });
const closedPort = () => manifest(withPolicy('ingress: [{ ports: [{ port: 6379 }] }]'));

test.each([
  [/r1 lacks tls-replication yes/, tls({ ...TLS_ONLY, r1: ['tls-replication no'] })],
  [/s2 connects with TLS, but s1 does not/, tls({ ...TWO_PORTS, s: [] })],
  [
    /r1 does not start, because it uses TLS and has no tls-cert-file/,
    () => project({ lines: { r1: ['tls-port 6380'] } }),
  ],
  [/Redis 7.2 rejects the RDB format of Redis 7.4/, newerReplicas],
  [/depends_on waits for r1 to be healthy, but it has no health check/, unhealthy],
  [/NetworkPolicy extra does not let store-1 reach port 26379/, closedPort, 2],
  [
    /NetworkPolicy extra does not let store-1 reach DNS/,
    () => manifest(withPolicy('policyTypes: [Egress], egress: [{ to: [{ podSelector: {} }] }]')),
    2,
  ],
  [/nodeName of store, .* share the Kubernetes node big/, () => manifest(inPod('nodeName: big'))],
])('test fails and says %s', async (cause, input, runs) => {
  expect(await tested(input(), runs)).toEqual({ status: 1, report: expect.stringMatching(cause) });
});

test.each([
  ['TLS on a second port', tls(TWO_PORTS)],
  ['only TLS', tls(TLS_ONLY)],
  [
    'a newer replica that is never promoted',
    () => project({ services: { r3: { image: 'redis:7.4' } }, lines: { r3: ['replica-priority 0'] } }),
  ],
])('test passes with %s (S-LINK-18)', async (_, input) => {
  expect((await judgeTest(prepare(input()), { runs: 12 })).verdict).toBe('PASS');
});

const saved = (topology) =>
  join(
    writeFiles({
      'saved.yaml': stringify({
        name: 'saved',
        topology,
        duration: '3s',
        clients: [{ name: 'app', write: '100ms' }],
        expect: [{ downtime: { atMost: '1s' } }],
      }),
    }),
    'saved.yaml',
  );

test.each([
  ['TLS', 0, tls(TLS_ONLY)],
  ['a blocked start', 1, unhealthy],
  ['a NetworkPolicy', 1, closedPort],
])('a saved scenario keeps %s', async (_, status, input) => {
  expect(await runCli(['run', saved(topologyValue(loadDeployment(input())))])).toMatchObject({ status });
});

test('a TLS scenario that an earlier release saved still works', async () => {
  const redis = { r1: ['tls-port 6379', 'tls-replication yes'] };
  const sentinels = {
    s1: [
      'sentinel resolve-hostnames yes',
      'sentinel monitor m r1 6379 1',
      'sentinel down-after-milliseconds m 500',
    ],
  };
  const { out } = await runCli(['run', saved({ redis, sentinels }), '--json']);
  expect(JSON.parse(out).verdict).not.toBe('FAIL');
  expect(out).not.toContain('+sdown');
});

test('config files may name the master by its TLS port', () => {
  const server = [...TWO_PORTS['.'], ...TWO_PORTS.r, ''].join('\n');
  const folder = writeFiles({
    'a/redis.conf': server,
    'b/redis.conf': `${server}replicaof 10.9.0.1 6380\n`,
    'b/sentinel.conf': [...TWO_PORTS['.'], 'sentinel monitor m 10.9.0.1 6380 1'].join('\n'),
  });
  expect(loadDeployment(folder).redis).toHaveLength(2);
});

function outcomeOf(variant) {
  const { redis, sentinels, notes } = loadDeployment(project(variant));
  const blocked = [...redis, ...sentinels].flatMap(({ name, neverStarts }) => (neverStarts ? name : []));
  return [...blocked, ...notes.flatMap(({ notChecked }) => notChecked ?? [])].join(' ');
}

test.each([
  ['redis-cli ping | grep PONG', ''],
  ['redis-cli -p 6380 --tls --cacert ca.crt --cert own.crt --key own.key ping', ''],
  ['redis-cli -p 6380 --tls --cacert ca.crt ping', 'r2 r3'],
  ['redis-cli -p 6380 ping', 'r2 r3'],
  ['redis-cli info replication | grep connected_slaves:2', 'r2 r3'],
  ['own-tool', 'depends_on'],
])('the health check %s blocks "%s"', (command, outcome) => {
  const services = { r1: { healthcheck: { test: command } }, r2: waitsFor('r1'), r3: { depends_on: ['r2'] } };
  expect(outcomeOf({ port: 6380, lines: TWO_PORTS, services })).toBe(outcome);
});

test.each([
  ['echo done', ''],
  ['sh -c "exit 3"', 's1'],
  ['sleep infinity', 's1'],
])('the job %s blocks "%s"', (command, outcome) => {
  const services = { s1: waitsFor('job', 'service_completed_successfully') };
  expect(outcomeOf({ services, others: { job: { image: 'busybox', command } } })).toBe(outcome);
});

test.each([
  ['r2', { lines: { r2: [...CERTIFICATES, 'tls-port 6379'] } }],
  ['tls-ca-cert-file', { port: 6380, lines: TLS_ONLY, files: { 'r3/ca.crt': 'another' } }],
  ['tls-cert-file', { port: 6380, lines: { ...TLS_ONLY, r2: ['tls-cert-file /certs/own.crt'] } }],
  ['rdb-format', { services: { r3: { image: 'redis:12.0' } } }],
])('%s is blocked or not checked', (outcome, variant) => {
  expect(outcomeOf(variant)).toContain(outcome);
});

test.each([unhealthy, () => manifest(inPod('nodeName: big'))])(
  'simulated defect %# is not called unchecked',
  (input) => {
    const failure = notCheckedOf(loadDeployment(input())).find(({ code }) =>
      ['does-not-start', 'one-machine'].includes(code),
    )!;
    expect(failure.source).toBe('check');
    expect(failure.text).not.toContain('Not checked');
  },
);

test('run names a blocking NetworkPolicy right below its verdict, and before the fix', async () => {
  const { out } = await runCli(['run', closedPort(), '--fault', 'crash @master']);
  expect(out).toMatch(/Caution: The NetworkPolicy extra.*\nFix /s);
});
