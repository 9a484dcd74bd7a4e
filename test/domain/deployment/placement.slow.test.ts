import { expect, test } from 'vitest';
import { pathOf } from '../../../models/network/conditions.ts';
import { placementOf } from '../../../src/domain/deployment/placement.ts';
import { topologyValue } from '../../../src/input/scenarioWriter/writeTopology.ts';
import { loadDeployment } from '../../../src/load/loadDeployment.ts';
import { parseScenario } from '../../../src/load/loadScenario.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { createCluster } from '../../../src/simulation/run/cluster.ts';

const optionsOf = (text: string) => ({
  change: text.split(' ').map((each) => ({ name: each.split('=')[0]!, value: each.split('=')[1]! })),
});
const changed = (text: string) => loadDeployment('example:basic', optionsOf(text));
const read = (topology: unknown) => parseScenario(JSON.stringify({ topology }), 's.yaml').deployment;
const SENTINEL = ['sentinel resolve-hostnames yes', 'sentinel monitor m r1 6379 1'];
const withKeys = (keys: object) =>
  read({ redis: { r1: [], r2: ['replicaof r1 6379'] }, sentinels: { s1: SENTINEL, s2: SENTINEL }, ...keys });

test.each(['sentinels=5 sites=2', 'sites=2 sentinels=5'])('%s spreads five hosts over two sites', (text) => {
  expect(placementOf(changed(text)).hosts.map(({ site, nodes }) => `${site} ${nodes}`)).toEqual([
    'site-1 redis-1,sentinel-1',
    'site-2 redis-2,sentinel-2',
    'site-1 redis-3,sentinel-3',
    'site-2 sentinel-4',
    'site-1 sentinel-5',
  ]);
});

test.each([1, 2, 3, 4, 5, 6])('hosts=%i uses that many hosts', (count) => {
  expect(placementOf(changed(`hosts=${count}`)).hosts).toHaveLength(count);
});

test('nodes that are added to a topology with sites join those sites', () => {
  const { deployment } = prepare('example:two-boxes', optionsOf('sentinels=5 replicas=3')).scenario;
  expect(placementOf(deployment).sites.map(({ nodes }) => nodes.length)).toEqual([5, 4]);
});

test('assumed hosts do not span sites', () => {
  const { hosts } = placementOf(withKeys({ sites: { a: ['r1', 's2'], b: ['r2', 's1'] } }));
  expect(hosts.map(({ nodes }) => nodes.join())).toEqual(['r1,s2', 'r2,s1']);
});

test('an entry of boxes that contains another is a site', () => {
  const { sites } = placementOf(withKeys({ boxes: { a: ['r1'], east: ['r1', 's1'] } }));
  expect(sites.map(({ name }) => name)).toEqual(['east']);
});

test('a saved topology keeps the placement', () => {
  const deployment = changed('sentinels=5 replicas=3 hosts=4 sites=3 site-latency=20ms');
  const saved = read(topologyValue(deployment));
  expect(placementOf(saved)).toEqual(placementOf(deployment));
  expect(saved.siteLatencyUs).toBe(20_000);
});

test('site-latency delays only the packets between sites', () => {
  const { world } = createCluster(
    prepare('example:basic', optionsOf('site-latency=20ms sites=2')).scenario,
    1,
    { literalTicks: false },
  );
  const machineOf = (node: string) => world.plan.programs.find(({ name }) => name === node)!.machine;
  const latencyUs = (from: string, to: string) =>
    pathOf(world.network, machineOf(from), machineOf(to)).latencyUs;
  expect([
    latencyUs('redis-1', 'redis-2'),
    latencyUs('redis-2', 'redis-1'),
    latencyUs('redis-1', 'redis-3'),
  ]).toEqual([20_000, 20_000, 50]);
});

test.each([
  ['sites=4', '3 hosts cannot be spread over 4 sites'],
  ['sites=0', 'sites cannot be 0'],
  ['site-latency=5ms', 'has no sites'],
  ['sites=2 site-latency=5', '5 has no unit'],
  ['sites=2 site-latency=1h', 'too long'],
  ['quorum=2.5', 'not a whole number'],
])('%s is refused', (text, message) => {
  expect(() => changed(text)).toThrow(message);
});

test.each([
  ['quorum=4', ['quorum 4 can never be reached with 3 Sentinels']],
  ['replicas=0', ['min-replicas-to-write 1 can never be met with 0 replicas']],
  ['hosts=7', [expect.stringContaining('only 6 hosts')]],
  ['quorum=4 sentinels=5', []],
])('the warnings of %s', (text, messages) => {
  expect(
    changed(text)
      .notes.filter(({ at }) => at.file.startsWith('--change'))
      .map(({ message }) => message),
  ).toEqual(messages);
});

test.each([
  [{ hosts: { a: ['r1'], b: ['r1'] } }, 'r1 is in two hosts, a and b'],
  [{ sites: { a: ['r1', 'r2', 's1'] } }, 'no site has s2'],
  [{ sites: { a: ['r9'] } }, 'unknown host or node r9'],
  [{ hosts: { a: ['r1'] }, sites: { a: ['r1'] } }, 'the name a is already in use'],
  [{ hosts: { h: ['r1', 's1'] }, sites: { a: ['r1', 'r2'], b: ['s1', 's2'] } }, 'the host h is split'],
  [{ siteLatency: '5ms' }, 'there are no sites'],
])('a topology with %j is refused', (keys, message) => {
  expect(() => withKeys(keys)).toThrow(message);
});
