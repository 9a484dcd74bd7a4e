/** The zones of manifests and of Bitnami's values become sites. */
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { placementOf } from '../../../src/domain/deployment/placement.ts';
import { prepareScenario } from '../../../src/domain/scenario/preparedRun.ts';
import { loadDeployment } from '../../../src/load/loadDeployment.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { writeFiles } from '../../support/inputFiles.ts';
import { shareOf } from '../../support/share.ts';
import { manifestFile } from './manifests.ts';
import {
  ANTI_AFFINITY,
  inZones,
  PREFERRED_ANTI_AFFINITY,
  PREFERRED_SPREAD,
  spread,
  zonedFile,
  zonedManifest,
} from './zonedManifests.ts';

const podCountsOf = ({ kubernetes }) =>
  Object.values(kubernetes.zones?.pods ?? {}).map(({ length }) => length);
const isUnchecked = ({ notes }) => notes.some(({ notChecked }) => notChecked === 'zones');

const withinSkew =
  (maxSkew, minDomains = 1) =>
  (counts, zone) =>
    counts[zone] + 1 - (counts.length < minDomains ? 0 : Math.min(...counts)) <= maxSkew;

/** Each with the scheduler's test of whether the next pod may go to a zone. */
const CONSTRAINTS = {
  'maxSkew 1': [spread(), withinSkew(1)],
  'maxSkew 2': [spread({ maxSkew: 2 }), withinSkew(2)],
  'minDomains 3': [spread({ minDomains: 3 }), withinSkew(1, 3)],
  'anti-affinity': [ANTI_AFFINITY, (counts, zone) => counts[zone] === 0],
  'a preferred spread': [PREFERRED_SPREAD, withinSkew(1)],
  'preferred anti-affinity': [PREFERRED_ANTI_AFFINITY, withinSkew(1)],
};

/** What scheduling one pod after another can end in: the counts of the zones in use, the highest first. */
function placementsOf(pods, zones, mayGo) {
  let all = [Array(zones).fill(0)];
  for (let pod = 0; pod < pods; pod++)
    all = all.flatMap((counts) =>
      counts.flatMap((count, zone) => (mayGo(counts, zone) ? [counts.with(zone, count + 1)] : [])),
    );
  return all.map((counts) => counts.filter(Boolean).sort((a, b) => b - a));
}

const CASES = Object.keys(CONSTRAINTS).flatMap((kind) =>
  [2, 3, 4, 5, 6, 7].flatMap((pods) => [1, 2, 3, 4].map((zones) => ({ kind, pods, zones }))),
);

function runOf(prepared, deployment, site) {
  const timeline = [{ atUs: 0, verb: { do: 'power-off', target: [site], forUs: 10e6 } }];
  const scenario = { ...prepared.scenario, deployment, timeline, durationUs: 30e6 };
  const { events, clients, failovers } = simulate(prepareScenario(scenario), 1).document;
  return { events, clients, failovers };
}

test.each(shareOf(CASES, 7))('$pods pods with $kind in $zones zones', ({ kind, pods, zones }) => {
  const [fields, mayGo] = CONSTRAINTS[kind];
  const prepared = prepare(zonedFile(pods, inZones(zones, fields)));
  const { deployment } = prepared.scenario;
  const placements = placementsOf(pods, zones, mayGo);
  expect(isUnchecked(deployment)).toBe(placements.length === 0);
  const spreadOut = placements.filter(({ length }) => length > 1);
  const counts = podCountsOf(deployment).sort((a, b) => b - a);
  if (spreadOut.length === 0) return expect(deployment.sites).toBeUndefined();
  expect(spreadOut).toContainEqual(counts);
  expect(counts[0]).toBe(Math.max(...spreadOut.map(([most]) => most)));

  const plain = prepare(zonedFile(pods, {})).scenario.deployment;
  const sites = new Map(
    Object.entries(deployment.kubernetes.zones.pods).map(([zone, names]) => [
      zone,
      names.flatMap((name) => [name, `${name}-sentinel`]),
    ]),
  );
  for (const site of sites.keys())
    expect(runOf(prepared, deployment, site)).toEqual(runOf(prepared, { ...plain, sites }, site));
});

describe('what a placement rests on', () => {
  test.each([
    [3, spread(), [1, 1, 1], undefined],
    [4, spread(), [2, 1, 1], 'count'],
    [3, spread({ maxSkew: 2 }), [2, 1], undefined],
    [4, spread({ minDomains: 4 }), [1, 1, 1, 1], undefined],
    [5, ANTI_AFFINITY, [1, 1, 1, 1, 1], undefined],
    [3, PREFERRED_SPREAD, [1, 1, 1], 'preference'],
    [3, inZones(2), [2, 1], 'preference'],
  ])('%i pods with %j lie %j, which rests on %s', (pods, fields, counts, restsOn) => {
    const deployment = loadDeployment(zonedFile(pods, fields));
    expect([podCountsOf(deployment), deployment.kubernetes.zones.restsOn]).toEqual([counts, restsOn]);
  });
});

test.each([
  ['nothing', {}],
  ['one zone', inZones(1)],
  ['a spread of other pods', spread({}, 'web')],
])('files that state %s have no zones', (_, fields) => {
  expect(loadDeployment(zonedFile(3, fields)).sites).toBeUndefined();
});

test('a spread keeps only the pods of different zones on different nodes', () => {
  const antiAffinityOf = (pods) =>
    loadDeployment(zonedFile(pods, spread())).kubernetes.workloads[0].antiAffinity;
  expect([3, 4].map(antiAffinityOf)).toEqual(['required', 'none']);
});

test('a stated number of sites or hosts replaces the zones', () => {
  const file = zonedFile(4, spread());
  const placementWith = (name, value) => {
    const { deployment } = prepare(file, { change: [{ name, value }] }).scenario;
    expect(deployment.kubernetes.zones).toBeUndefined();
    return placementOf(deployment).sites.map((site) => site.name);
  };
  expect(placementWith('sites', '2')).toEqual(['site-1', 'site-2']);
  expect(placementWith('hosts', '2')).toEqual([]);
});

/** Three pods of db, and two further Sentinels. */
function withWatchers(fields, ownFields = {}, strategy = {}) {
  const watchers = {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'watch' },
    spec: {
      replicas: 2,
      strategy,
      selector: { matchLabels: { app: 'watch' } },
      template: {
        metadata: { labels: { app: 'watch' } },
        spec: {
          ...ownFields,
          containers: [
            {
              name: 'sentinel',
              image: 'redis:7.0.15',
              command: [
                'sh',
                '-c',
                "printf 'sentinel resolve-hostnames yes\\nsentinel monitor shop db-0.peers 6379 2\\n' >/tmp/s; exec redis-sentinel /tmp/s",
              ],
            },
          ],
        },
      },
    },
  };
  return manifestFile(`${zonedManifest(3, fields)}\n---\n${JSON.stringify(watchers)}`);
}

test('Sentinels without a rule share the worst zone, and each Kubernetes node lies in one', () => {
  const deployment = loadDeployment(withWatchers(spread()));
  expect(deployment.kubernetes.zones.pods['zone-1']).toEqual(['db-0', 'watch-a', 'watch-b']);
  for (const { nodes, site } of placementOf(deployment).hosts)
    expect(deployment.sites.get(site)).toEqual(expect.arrayContaining(nodes));
});

test('a stated number of sites gives the placement of files without zones', () => {
  const change = [{ name: 'sites', value: '3' }];
  const [zoned, plain] = [spread(), {}].map(
    (fields) => prepare(withWatchers(fields), { change }).scenario.deployment,
  );
  expect(placementOf(zoned)).toEqual(placementOf(plain));
});

test.each([
  [[], 2],
  [['app'], 1],
  [['controller-revision-hash'], 1],
])('with a shared selector and matchLabelKeys %j, the worst zone has %i servers', (matchLabelKeys, count) => {
  const labelSelector = { matchExpressions: [{ key: 'app', operator: 'In', values: ['db', 'watch'] }] };
  const fields = spread({ labelSelector, matchLabelKeys });
  const { pods } = loadDeployment(withWatchers(fields, fields)).kubernetes.zones;
  expect(pods['zone-1'].filter((name) => name.startsWith('db'))).toHaveLength(count);
});

const uncheckedIn = (file) =>
  loadDeployment(file)
    .notes.map(({ notChecked }) => notChecked)
    .filter((item) => item?.startsWith('zone'));

const ZONE = 'topology.kubernetes.io/zone';
const avoiding = (fields, key = 'requiredDuringSchedulingIgnoredDuringExecution') => {
  const term = { topologyKey: ZONE, labelSelector: { matchLabels: { app: 'db' } }, ...fields };
  const entry = key.startsWith('required') ? term : { weight: 1, podAffinityTerm: term };
  return { affinity: { podAntiAffinity: { [key]: [entry] } } };
};
const preferring = (fields) => avoiding(fields, 'preferredDuringSchedulingIgnoredDuringExecution');
const onNodes = (key, operator, values, fields = {}) => {
  const nodeSelectorTerms = [{ matchExpressions: [{ key, operator, values }] }];
  return {
    ...fields,
    affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } },
  };
};
const RULES = {
  spread,
  preferredSpread: (fields) => spread({ whenUnsatisfiable: 'ScheduleAnyway', ...fields }),
  avoiding,
  preferring,
};

describe.each(Object.entries(RULES))('a rule on zones is simulated or reported: %s', (_, ruleWith) => {
  test.each([
    [{}, []],
    [{ topologyKey: 'failure-domain.beta.kubernetes.io/zone' }, []],
    [{ topologyKey: 'zone' }, ['zone-label']],
    [{ topologyKey: 'topology.ebs.csi.aws.com/zone' }, ['zone-label']],
    [{ labelSelector: { matchLabels: { app: 'bd' } } }, ['zone-selector']],
    [{ labelSelector: undefined }, ['zone-selector']],
    [{ labelSelector: { matchLabels: { 'statefulset.kubernetes.io/pod-name': 'db-0' } } }, ['zone-selector']],
    [{ matchLabelKeys: ['apps.kubernetes.io/pod-index'] }, ['zone-selector']],
  ])('%j gives %j', (fields, items) => {
    const file = zonedFile(3, ruleWith(fields));
    expect(uncheckedIn(file)).toEqual(items);
    expect(podCountsOf(loadDeployment(file))).toEqual(items.length === 0 ? [1, 1, 1] : []);
  });

  test('one on hosts is unaffected', () => {
    const fields = ruleWith({ topologyKey: 'kubernetes.io/hostname', labelSelector: undefined });
    expect(uncheckedIn(zonedFile(3, fields))).toEqual([]);
  });
});

test.each([
  ['an empty selector', spread({ labelSelector: {} }), ['zone-selector']],
  ['another namespace', avoiding({ namespaces: ['web'] }), ['zone-selector']],
  ['one zone', inZones(1, spread()), ['zone-count']],
  ['one zone by nodeSelector', { ...PREFERRED_SPREAD, nodeSelector: { [ZONE]: 'a' } }, ['zone-count']],
  ['one zone and no spread', inZones(1), []],
  ['an excluded zone', onNodes(ZONE, 'NotIn', ['c'], spread()), ['zone-count']],
  [
    'zones that count but are not accepted',
    inZones(2, spread({ nodeAffinityPolicy: 'Ignore' })),
    ['zone-count'],
  ],
  ['a pod for each accepted zone', inZones(3, spread({ nodeAffinityPolicy: 'Ignore' })), []],
  ['zones by another label', onNodes('az', 'In', ['a', 'b']), ['zone-label']],
  [
    'one zone by another label',
    { ...spread(), nodeSelector: { 'topology.gke.io/zone': 'a' } },
    ['zone-label'],
  ],
  ['a pool of nodes', { ...spread(), nodeSelector: { 'kubernetes.azure.com/agentpool': 'a' } }, []],
  ['racks beside zones', { ...spread(), ...preferring({ topologyKey: 'rack' }) }, []],
])('%s', (_, fields, items) => {
  expect(uncheckedIn(zonedFile(3, fields))).toEqual(items);
});

const WATCH = { labelSelector: { matchLabels: { app: 'watch' } } };

test.each([
  [spread(WATCH), {}, ['zone-rollout']],
  [preferring(WATCH), {}, ['zone-rollout']],
  [spread({ ...WATCH, matchLabelKeys: ['controller-revision-hash'] }), {}, ['zone-rollout']],
  [spread({ ...WATCH, matchLabelKeys: ['pod-template-hash'] }), {}, []],
  [spread(WATCH), { type: 'Recreate' }, []],
  [spread(WATCH), { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } }, []],
  [{ ...spread(WATCH), ...avoiding(WATCH) }, {}, []],
  [spread(), {}, ['zone-selector']],
])('a Deployment with %j and the strategy %j gives %j', (fields, strategy, items) => {
  expect(uncheckedIn(withWatchers(spread(), fields, strategy))).toEqual(items);
});

const chartLabels = (labels) => ({ labelSelector: { matchLabels: labels } });
const OWN = chartLabels({ 'app.kubernetes.io/name': 'redis', 'app.kubernetes.io/instance': 'any' });

test.each([
  [spread(OWN), [2, 1, 1], []],
  [avoiding(OWN), [1, 1, 1, 1], []],
  [inZones(2, preferring(OWN)), [2, 2], []],
  [{ ...spread(), podLabels: { app: 'db' } }, [2, 1, 1], []],
  [spread(chartLabels({ 'app.kubernetes.io/name': '{{ .Chart.Name }}' })), [2, 1, 1], []],
  [{ podAntiAffinityPreset: 'hard' }, [], []],
  [spread(), [], ['zone-selector']],
  [spread(chartLabels({ 'app.kubernetes.io/component': 'replica' })), [], ['zone-selector']],
  [spread({ labelSelector: undefined }), [], ['zone-selector']],
  [spread({ ...OWN, topologyKey: 'zone' }), [], ['zone-label']],
  [{ ...spread(OWN), nodeSelector: { [ZONE]: 'a' } }, [], ['zone-count']],
])('Bitnami’s values %j put four pods in zones of %j, and report %j', (fields, counts, items) => {
  const values = { sentinel: { enabled: true }, replica: { replicaCount: 4, ...fields } };
  const file = join(writeFiles({ 'values.yaml': JSON.stringify(values, null, 1) }), 'values.yaml');
  expect([podCountsOf(loadDeployment(file)), uncheckedIn(file)]).toEqual([counts, items]);
});

test.each([
  [{}, ['master.topologySpreadConstraints']],
  [spread(OWN), []],
])('a spread under master, with %j under replica, reports %j', (replica, items) => {
  const values = { sentinel: { enabled: true }, master: spread(OWN), replica };
  const file = join(writeFiles({ 'values.yaml': JSON.stringify(values, null, 1) }), 'values.yaml');
  expect(loadDeployment(file).notes.flatMap(({ notChecked }) => notChecked ?? [])).toEqual(items);
});

test.each([
  ['node.labels.zone', true],
  ['node.hostname', false],
])('a swarm service that is spread over %s is reported: %s', (label, isReported) => {
  const deploy = { placement: { preferences: [{ spread: label }] } };
  const compose = JSON.stringify({ services: { db: { image: 'redis:7.0.15', deploy } } });
  const { notes } = loadDeployment(writeFiles({ 'compose.yaml': compose }), { sentinelsOptional: true });
  expect(notes.some(({ notChecked }) => notChecked === 'deploy.placement.preferences')).toBe(isReported);
});
