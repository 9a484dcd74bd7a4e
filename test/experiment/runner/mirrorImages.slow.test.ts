import { expect, test } from 'vitest';
import { createMirrorKey } from '../../../src/experiment/runner/mirrorImages.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { prepareTimeline } from '../../support/simulateTimeline.ts';

const { deployment } = prepareTimeline({ timeline: [] }).scenario;
const crashes = (nodes) => nodes.split(' ').map((node) => ({ effect: 'crash', nodes: [node] }));

function areMirrors(one, other, changed = deployment, distinct = []) {
  const keyOf = createMirrorKey(changed, distinct);
  return keyOf(crashes(one)) === keyOf(crashes(other));
}

const withConfigs = (configs) => ({
  ...deployment,
  redis: deployment.redis.map((node) => ({ ...node, config: { ...node.config, ...configs[node.name] } })),
});

test.each([
  ['r2', 'r3', true],
  ['r1', 'r2', false],
  ['s2', 's3', true],
  ['s1', 's2', false],
  ['r2 s3', 's2 r3', true],
  ['r2 s2', 'r2 s3', false],
])('crashes of %s and of %s: %s', (one, other, expected) => {
  expect(areMirrors(one, other)).toBe(expected);
});

test('a setting tells replicas apart, and the Sentinels on their hosts too', () => {
  const changed = withConfigs({ r3: { replicaPriority: 0 } });
  expect([areMirrors('r2', 'r3', changed), areMirrors('s2', 's3', changed)]).toEqual([false, false]);
});

test('announcing its own name does not, but announcing that of another does', () => {
  const announcing = (ip) => withConfigs({ r2: { replicaAnnounceIp: 'r2' }, r3: { replicaAnnounceIp: ip } });
  expect(areMirrors('r2', 'r3', announcing('r3'))).toBe(true);
  expect(areMirrors('r2', 'r3', announcing('r2'))).toBe(false);
});

test('so do a site and network conditions', () => {
  const sites = new Map([
    ['east', ['r1', 's1', 'r2', 's2']],
    ['west', ['r3', 's3']],
  ]);
  expect(areMirrors('r2', 'r3', { ...deployment, sites })).toBe(false);
  expect(areMirrors('r2', 'r3', deployment, ['r3'])).toBe(false);
});

test.each([
  ['examples/recommended', 'redis-2', 'redis-3'],
  ['examples/kubernetes', 'redis-1', 'redis-2'],
])('the replicas of %s are interchangeable', (path, one, other) => {
  expect(areMirrors(one, other, prepare(path).scenario.deployment)).toBe(true);
});
