import { expect, test } from 'vitest';
import { prepare } from '../../../src/load/prepare.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { writeFiles } from '../../support/inputFiles.ts';

const VALUES = 'sentinel: { enabled: true, masterSet: jobs, quorum: 1 }';
const object = (kind, body) => `apiVersion: v1\nkind: ${kind}\nmetadata: { name: jobs }\n${body}\n`;
const flux = (repository) =>
  object(
    'HelmRelease',
    `spec:
  chart: { spec: { chart: redis, version: 23.1.1, sourceRef: { name: ${repository} } } }
  valuesFrom: [{ kind: ConfigMap, name: jobs }]
  values: { sentinel: { quorum: 3 } }`,
  );
const CONFIG_MAP = object('ConfigMap', `data:\n  values.yaml: |\n    ${VALUES}`);
const ARGO = object(
  'Application',
  `spec:
  sources:
    - chart: redis
      repoURL: charts.example.com/bitnami
      helm: { valueFiles: [$repo/env/values.yaml], parameters: [{ name: sentinel.quorum, value: "3" }] }`,
);

test.each([
  { 'apps/release.yaml': flux('bitnami'), 'apps/config.yaml': CONFIG_MAP },
  { 'apps/release.yaml': ARGO, 'env/values.yaml': VALUES },
])('a release is found, and its own values win over those that it refers to: %#', (files) => {
  const [sentinel] = prepare(writeFiles(files)).scenario.deployment.sentinels;
  expect(sentinel.config.masters).toMatchObject([{ name: 'jobs', quorum: 3 }]);
});

test('a missing source of values, or another chart, is refused', () => {
  expect(() => prepare(writeFiles({ 'apps/a.yaml': flux('bitnami') }))).toThrow(/need the ConfigMap jobs/);
  expect(() => prepare(writeFiles({ 'apps/a.yaml': `${flux('other')}---\n${CONFIG_MAP}` }))).toThrow(
    /not known to be Bitnami's/,
  );
});

test('an overlay that patches the release is named, and another is not', () => {
  const overlay = (name) =>
    `resources: [../../base]\npatches: [{ target: { name: ${name} }, path: p.yaml }]\n`;
  const folder = writeFiles({
    'base/release.yaml': `${flux('bitnami')}---\n${CONFIG_MAP}`,
    'base/kustomization.yaml': 'resources: [release.yaml]\n',
    'overlays/prod/kustomization.yaml': overlay('jobs'),
    'overlays/test/kustomization.yaml': overlay('web'),
  });
  const commands = prepare(folder).scenario.deployment.notes.filter(({ message }) =>
    message.includes('kustomize'),
  );
  expect(commands).toMatchObject([{ message: expect.stringMatching(/kustomize \S*overlays\/prod \|/) }]);
});

test('the chart of a chartRef is read', () => {
  const release = object(
    'HelmRelease',
    `spec:\n  chartRef: { kind: OCIRepository, name: jobs }\n  values: { ${VALUES} }`,
  );
  const source = object('OCIRepository', 'spec: { url: "oci://charts.example.com/bitnamicharts/redis" }');
  const { sentinels } = prepare(writeFiles({ 'apps/a.yaml': `${release}---\n${source}` })).scenario
    .deployment;
  expect(sentinels[0].config.masters).toMatchObject([{ name: 'jobs', quorum: 1 }]);
});

test("a targetPath wins over the release's own values, and another chart version is not checked", () => {
  const release = flux('bitnami')
    .replace('23.1.1', '17.0.0')
    .replace(
      'valuesFrom: [',
      '$&{ kind: ConfigMap, name: jobs, valuesKey: q, targetPath: sentinel.quorum }, ',
    );
  const { sentinels, notes } = prepare(writeFiles({ 'a.yaml': `${release}---\n${CONFIG_MAP}  q: "2"\n` }))
    .scenario.deployment;
  expect(sentinels[0].config.masters).toMatchObject([{ quorum: 2 }]);
  expect(notes.flatMap(({ notChecked }) => notChecked ?? [])).toEqual(['chart-version']);
});

const releaseOf = (version) =>
  writeFiles({ 'a.yaml': `${flux('bitnami').replace('23.1.1', `"${version}"`)}---\n${CONFIG_MAP}` });

test.each([
  ['19.0.2', '7.2.4', ['chart-version']],
  ['19.6.4', '7.2.5', []],
  ['~20.11.3', '7.4.2', ['chart-version']],
  ['^20.11.3', '7.4.3', []],
  ['22.x', '8.2.1', []],
  ['>=19.0.0', '8.2.1', ['chart-version']],
])('chart %s runs Redis %s, and leaves %j unchecked', (version, server, unchecked) => {
  const { redis, notes } = prepare(releaseOf(version)).scenario.deployment;
  expect(redis[0].server.version.join('.')).toBe(server);
  expect(notes.flatMap(({ notChecked }) => notChecked ?? [])).toEqual(unchecked);
});

test.each([
  ['20.6.2', true],
  ['22.0.7', false],
])('the preStop hook of chart %s starts a failover: %s', (version, isForced) => {
  const { failovers } = simulate(prepare(releaseOf(version), { fault: ['delete-pod @master'] }), 1).document;
  expect(failovers.some(({ odownAt }) => odownAt === null)).toBe(isForced);
});
