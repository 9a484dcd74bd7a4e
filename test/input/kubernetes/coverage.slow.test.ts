import { expect, test } from 'vitest';
import { readManifests } from '../../../src/input/kubernetes/readManifests.ts';
import { inPod, withObject, withPolicy } from '../../load/clusterVariants.ts';
import { edited } from './manifests.ts';

const read = (edits) => readManifests('redis.yaml', [{ file: 'redis.yaml', text: edited(edits) }], {});
const uncheckedIn = (edits) => read(edits).problems.flatMap(({ notChecked }) => notChecked ?? []);
const job = (command) =>
  withObject(
    'Job',
    `spec: { template: { spec: { containers: [{ name: a, image: redis, command: [${command}] }] } } }`,
  );
const scaler = (name) => withObject('HorizontalPodAutoscaler', `spec: { scaleTargetRef: { name: ${name} } }`);
const gadget = (app) => withObject('Gadget', `spec: { selector: { app: ${app} } }`, 'example.com/v1');
const limited = (memory) => ({
  'envFrom:': `resources: { limits: { memory: ${memory} } }`,
});
const init = (script) => ({
  '      initContainers:': `      initContainers:\n        - { name: first, image: busybox, command: [sh, -c, ${script}] }`,
});
const sidecar = (pause) => ({
  '      containers:': `      containers:\n        - { name: job, image: redis, command: [sh, -c, "while sleep ${pause}; do redis-cli flushall; done"] }`,
});
const retention = (policy) => ({
  '  replicas: 3': `  replicas: 3\n  persistentVolumeClaimRetentionPolicy: { whenScaled: ${policy} }`,
});
const from = (peer) => withPolicy(`ingress: [{ from: [${peer}] }]`);

test.each([
  ['Job', job('redis-cli, -h, peers, shutdown'), job('redis-cli, -h, peers, bgsave')],
  ['Job', job('iredis, -h, peers, flushall'), job('iredis, -h, elsewhere, flushall')],
  ['Job', job('redis-cli, -u, $(URL), flushall'), job('redis-cli, -u, $(URL), ping')],
  ['HorizontalPodAutoscaler', scaler('store'), scaler('web')],
  ['Gadget', gadget('store'), gadget('web')],
  [
    'ResourceQuota',
    withObject('ResourceQuota', 'spec: { hard: { pods: 2 } }'),
    withObject('PodMonitor', 'spec: { selector: {} }'),
  ],
  ['Service', withObject('Service', 'spec: { selector: { app: stor }, ports: [{ port: 26379 }] }'), {}],
  ['limits', limited('8Mi'), limited('2Gi')],
  [
    'limits',
    { 'envFrom:': 'resources: { requests: { cpu: 1 }, limits: { memory: 512Gi } }' },
    { 'envFrom:': 'resources: { requests: { memory: 1Gi }, limits: { memory: 512Gi } }' },
  ],
  [
    'annotations',
    { 'annotations: null': 'annotations: { reaper.example.com/ttl: 1m }' },
    { 'annotations: null': 'annotations: { prometheus.io/path: /m, note: a, checksum/a.conf: b }' },
  ],
  ['script/sidecar', sidecar('1d'), sidecar('30')],
  ['whenScaled', retention('Delete'), retention('Retain')],
  ['first', init('nc -z db 5432'), init('echo hello')],
  [
    'metrics',
    { 'oliver006/redis_exporter': 'envoyproxy/envoy' },
    { 'oliver006/redis_exporter': 'fluent/fluent-bit' },
  ],
  ['NetworkPolicy', from('{ ipBlock: { cidr: 0.0.0.0/0 } }'), from('{ podSelector: {} }')],
  ['NetworkPolicy', from('{ ipBlock: { cidr: 10.0.0.0/16 } }'), from('{ podSelector: {} }')],
])('%s is not checked only where it may matter', (item, risky, harmless) => {
  expect(uncheckedIn(risky)).toEqual([item]);
  expect(uncheckedIn(harmless)).toEqual([]);
});

test.each([
  [withPolicy('ingress: []', '{ matchLabels: { app: web } }'), []],
  [withPolicy('ingress: [{ ports: [{ port: sentinel }, { port: 6000, endPort: 7000 }] }]'), []],
  [withPolicy('ingress: [{ ports: [{ port: sentinel }, { port: 6379, protocol: UDP }] }]'), [6379]],
  [from('{ podSelector: { matchLabels: { app: web } } }'), [6379, 26379]],
  [withPolicy('ingress: [{}], egress: [{ to: [{ podSelector: {} }] }, { ports: [{ port: 53 }] }]'), [53]],
  [withPolicy('ingress: [{}], egress: [{ ports: [{ port: 6379 }, { port: 53, protocol: UDP }] }]'), [26379]],
])('NetworkPolicy %# closes the right ports', (edits, ports) => {
  expect([...new Set(read(edits).kubernetes!.blockedTraffic?.map(({ port }) => port))]).toEqual(ports);
});

const TERMS =
  '{ nodeSelectorTerms: [{ matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [a, b] }] }] }';

test.each([
  ['a a a', inPod('nodeSelector: { kubernetes.io/hostname: a }')],
  [
    'a b a',
    {
      'podAntiAffinity:': `nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: ${TERMS} }\n        podAntiAffinity:`,
    },
  ],
  ['node-a node-a node-a', { podAntiAffinity: 'podAffinity' }],
  ['node-a node-b node-c', inPod('nodeSelector: { disk: ssd }')],
])('the pods run on %s', (hosts, edits) => {
  expect(
    read(edits)
      .kubernetes!.workloads[0]!.pods.map(({ host }) => host)
      .join(' '),
  ).toBe(hosts);
});

test.each([
  ['restricted', 'false', true],
  ['baseline', 'false', false],
  ['baseline', 'true', true],
  ['privileged', 'true', false],
])('a Namespace at the level %s, with hostPID %s, may reject the pods: %s', (level, hostPid, mayReject) => {
  const metadata = `{ name: default, labels: { pod-security.kubernetes.io/enforce: ${level} } }`;
  const text = `${edited(inPod(`hostPID: ${hostPid}`))}\n---\napiVersion: v1\nkind: Namespace\nmetadata: ${metadata}\n`;
  const { problems } = readManifests('redis.yaml', [{ file: 'redis.yaml', text }], {});
  expect(problems.flatMap(({ notChecked }) => notChecked ?? []).includes('Namespace')).toBe(mayReject);
});
