import { expect, test } from 'vitest';
import { checkFields } from '../../../src/input/kubernetes/checkFields.ts';
import { parseManifests } from '../../../src/input/kubernetes/objects.ts';
import { readManifests } from '../../../src/input/kubernetes/readManifests.ts';
import { edited, lineOf } from './manifests.ts';

function problemsOf(edits) {
  const manifests = parseManifests([{ file: 'redis.yaml', text: edited(edits) }], undefined, []);
  const problems = [];
  for (const object of manifests.objects) checkFields(object, manifests, new Set(), problems);
  return problems;
}

const inPod = (line) => ({ '      initContainers:': `      ${line}\n      initContainers:` });
const read = (edits) => readManifests('redis.yaml', [{ file: 'redis.yaml', text: edited(edits) }], {});

test.each([
  [{ 'preStop: { sleep': 'prestop: { sleep' }, /unknown field prestop/, 'did you mean preStop?'],
  [inPod('minReadySeconds: 5'), /unknown field minReadySeconds/, 'indent minReadySeconds less'],
  [inPod('readinessProbe: {}'), /unknown field readinessProbe/, 'move it under containers or initContainers'],
  [
    { '{ exec: { command: [redis-cli': '{ exek: { command: [redis-cli' },
    /unknown field exek/,
    'did you mean exec?',
  ],
  [
    { '[/conf/redis.conf]': '[/conf/redis.conf, --appendonly, yes]' },
    /args has a boolean/,
    'put the value in quotes',
  ],
  [
    { 'password: Quince-4711-jam': 'password: 4711' },
    /stringData.password has a number/,
    'put the value in quotes',
  ],
  [{ 'replicas: 3': 'replicas: "3"' }, /replicas has text/, 'write a number without quotes'],
  [
    { '[/conf/redis.conf]': '/conf/redis.conf' },
    /args is not a list/,
    'check the indentation and the dashes',
  ],
  [{ 'replicas: 3': 'podManagementPolicy: parallel' }, /unknown value/, 'use OrderedReady or Parallel'],
  [{ 'topologyKey: kubernetes.io/hostname, ': '' }, /topologyKey is missing/, 'add topologyKey'],
  [
    { '{ labels: { app: store }': '{ labels: { app: shop }' },
    /selector does not match/,
    'give both the same labels',
  ],
  [{ 'periodSeconds: 10': 'successThreshold: 2' }, /successThreshold above 1/, 'remove it'],
  [
    { 'envFrom:': 'resources: { limits: { memory: 1GB } }' },
    /not a quantity/,
    'use a unit such as Mi, Gi or m',
  ],
  [
    { 'containerPort: 26379': 'containerPort: 26379, hostPort: 7000 }, { containerPort: 80, hostPort: 7000' },
    /two ports have the hostPort/,
    'change or remove one',
  ],
  [{ 'containerPort: 26379': 'containerPort: 263790' }, /out of range/, 'use 1 to 65535'],
  [{ 'name: metrics': 'name: my_metrics' }, /invalid name/, expect.stringContaining('lower-case')],
  [{ 'name: metrics': 'name: redis' }, /two containers/, 'rename one'],
  [{ 'ports: [{ port: 26379': 'ports: [{ port: 6379 }, { port: 26379' }, /has no name/, 'name each port'],
])('%j is an error', (edits, message, hint) => {
  const problems = problemsOf(edits);
  expect(problems).toMatchObject([
    { rule: 'invalid-manifest', message: expect.stringMatching(message), hint },
  ]);
  expect(problems[0].code).toBeUndefined();
});

test.each([inPod('fieldOfALaterRelease: 1'), inPod('schedulername: x'), { 'policy/v1': 'policy/v1beta1' }])(
  '%j may work as intended',
  (edits) => expect(problemsOf(edits)).toMatchObject([{ rule: 'invalid-manifest', code: 'may-be-accepted' }]),
);

test.each([
  ['hostNetwork: true', 'hostNetwork: false'],
  ['schedulerName: other', 'schedulerName: default-scheduler'],
  ['serviceAccountName: absent', 'serviceAccountName: default'],
  ['securityContext: { runAsUser: 999 }', 'securityContext: { runAsUser: 0 }'],
  ['dnsPolicy: Default', 'dnsPolicy: ClusterFirst'],
  ['nodeSelector: { kubernetes.io/hostname: a }', 'nodeSelector: { disk: "yes" }'],
  ['readinessGates: [{ conditionType: a }]', 'readinessGates: []'],
  [
    'securityContext: { runAsNonRoot: true }',
    'securityContext: { runAsNonRoot: true, runAsUser: 999, fsGroup: 999 }',
  ],
])('%s is reported as not checked, but not %s', (named, harmless) => {
  expect(problemsOf(inPod(named))).toMatchObject([{ notChecked: expect.any(String) }]);
  expect(problemsOf(inPod(harmless))).toEqual([]);
});

test('a container that is left out is checked only for what Kubernetes refuses', () => {
  const exporter = 'image: oliver006/redis_exporter';
  const edits = {
    [exporter]: `${exporter}\n          livenessProbe: { httpGet: { port: 9121 }, period: 5 }`,
    'ClusterIP, selector': 'ClusterIP, selecter',
    '-h watch': '-h peers',
  };
  const warnings = read(edits).problems.filter(({ severity }) => severity === 'warning');
  expect(warnings.map(({ at, hint }) => [at.line, hint])).toEqual([
    [lineOf('type: ClusterIP'), 'did you mean selector?'],
    [lineOf(exporter) + 1, 'did you mean periodSeconds?'],
  ]);
});

test('a misspelt field that hides the servers is named in the refusal', () => {
  expect(() => read({ '      containers:': '      contianers:' })).toThrow(/unknown field contianers/);
});
