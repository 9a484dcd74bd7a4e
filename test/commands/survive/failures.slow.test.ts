import { expect, test } from 'vitest';
import {
  type ComponentFailure,
  enumerateFailures,
  topologiesOf,
} from '../../../src/commands/survive/failures.ts';
import { analyzeSurvivors } from '../../../src/commands/survive/survivors.ts';
import type { Deployment } from '../../../src/domain/deployment/deployment.ts';
import { prepare } from '../../../src/load/prepare.ts';

const { deployment } = prepare('examples/redis-ha').scenario;

function failuresWith(boxes: Deployment['boxes']) {
  const [topology] = topologiesOf({ ...deployment, boxes });
  return { topology: topology!, failures: enumerateFailures(topology!) };
}

const namesOf = ({ parts }: ComponentFailure) => parts.map(({ name }) => name);

test('1 master, 2 replicas, 3 Sentinels without host groups: each server shares a machine with a Sentinel', () => {
  const { failures } = failuresWith(new Map());
  const singles = failures.filter(({ parts }) => parts.length === 1);
  const kinds = singles.map(({ parts, form }) => `${parts[0]!.kind} ${form}`);
  const count = (kind: string) => kinds.filter((each) => each === kind).length;
  expect(['process crash', 'process silence', 'machine crash', 'machine silence'].map(count)).toEqual([
    6, 6, 3, 3,
  ]);
  expect([count('link crash'), count('link silence')]).toEqual([0, 3]);
});

test('2 data centers with 3 machines: a site fails as a whole, and is never paired with its own members', () => {
  const { failures } = failuresWith(
    new Map([
      ['east', ['redis-master', 'redis-sentinel-1', 'redis-replica-1', 'redis-sentinel-2']],
      ['a', ['redis-master', 'redis-sentinel-1']],
      ['b', ['redis-replica-1', 'redis-sentinel-2']],
      ['c', ['redis-replica-2', 'redis-sentinel-3']],
    ]),
  );
  const withEast = failures.filter(
    (failure) => failure.form === 'crash' && namesOf(failure).includes('east'),
  );
  expect(withEast.map(({ parts }) => parts.find(({ name }) => name === 'east')!.kind)).toContain('site');
  const others = withEast.flatMap(namesOf).filter((name) => name !== 'east');
  expect(others.sort()).toEqual(['c', 'redis-replica-2', 'redis-sentinel-3']);
});

test.each([
  ['redis-sentinel-1', 'redis-sentinel-2', false],
  ['redis-sentinel-1', 'redis-replica-1', true],
])('3 Sentinels, quorum 2, without %s and %s: failover possible: %s', (one, other, canFailOver) => {
  const { failures, topology } = failuresWith(new Map());
  const failure = failures.find((each) => namesOf(each).sort().join() === [one, other].sort().join())!;
  expect(analyzeSurvivors(failure, topology.deployment).canFailOver).toBe(canFailOver);
});

test('2 masters on one set of Sentinels: each is analyzed with its own replicas', () => {
  const topologies = topologiesOf(prepare('test/deployments/two-masters').scenario.deployment);
  const servers = topologies.map((topology) => topology.deployment.redis.map(({ name }) => name));
  expect(servers).toHaveLength(2);
  expect(servers[0]!.filter((name) => servers[1]!.includes(name))).toEqual([]);
  const monitored = topologies.map((topology) =>
    topology.deployment.sentinels.map(({ config }) => config.masters.map(({ name }) => name)),
  );
  expect(new Set(monitored[0]!.flat()).size).toBe(1);
  expect(monitored[0]![0]).not.toEqual(monitored[1]![0]);
});

test('a Helm chart with 3 pods: each server shares the machine of its pod with a Sentinel', () => {
  const [topology] = topologiesOf(prepare('test/deployments/values-of-a-chart').scenario.deployment);
  expect([...topology.deployment.boxes.values()].map(({ length }) => length)).toEqual([2, 2, 2]);
});
