import { expect, test } from 'vitest';
import { groundsOf, type Loss, lossesOf } from '../../../src/analysis/survive/losses.ts';
import { remainsOf } from '../../../src/analysis/survive/remains.ts';
import type { Deployment } from '../../../src/domain/deployment/deployment.ts';
import { prepare } from '../../../src/input/load/prepare.ts';

const { deployment } = prepare('examples/redis-ha').scenario;

function lossesWith(boxes: Deployment['boxes']) {
  const [ground] = groundsOf({ ...deployment, boxes });
  return { ground: ground!, losses: lossesOf(ground!) };
}

const namesOf = ({ parts }: Loss) => parts.map(({ name }) => name);

test('1 master, 2 replicas, 3 Sentinels that nobody has placed: a server and a Sentinel share a machine', () => {
  const { losses } = lossesWith(new Map());
  const singles = losses.filter(({ parts }) => parts.length === 1);
  const kinds = singles.map(({ parts, form }) => `${parts[0]!.kind} ${form}`);
  const count = (kind: string) => kinds.filter((each) => each === kind).length;
  expect(['process crash', 'process silence', 'machine crash', 'machine silence'].map(count)).toEqual([
    6, 6, 3, 3,
  ]);
  expect([count('link crash'), count('link silence')]).toEqual([0, 3]);
});

test('2 data centres with 3 machines: a box that holds others is lost as a whole, never together with what is in it', () => {
  const { losses } = lossesWith(
    new Map([
      ['east', ['redis-master', 'redis-sentinel-1', 'redis-replica-1', 'redis-sentinel-2']],
      ['a', ['redis-master', 'redis-sentinel-1']],
      ['b', ['redis-replica-1', 'redis-sentinel-2']],
      ['c', ['redis-replica-2', 'redis-sentinel-3']],
    ]),
  );
  const withEast = losses.filter((loss) => loss.form === 'crash' && namesOf(loss).includes('east'));
  expect(withEast.map(({ parts }) => parts.find(({ name }) => name === 'east')!.kind)).toContain('site');
  const others = withEast.flatMap(namesOf).filter((name) => name !== 'east');
  expect(others.sort()).toEqual(['c', 'redis-replica-2', 'redis-sentinel-3']);
});

test.each([
  ['redis-sentinel-1', 'redis-sentinel-2', false],
  ['redis-sentinel-1', 'redis-replica-1', true],
])('3 Sentinels, quorum 2, without %s and %s: enough for a failover: %s', (one, other, canReplace) => {
  const { losses, ground } = lossesWith(new Map());
  const loss = losses.find((each) => namesOf(each).sort().join() === [one, other].sort().join())!;
  expect(remainsOf(loss, ground.deployment).canReplace).toBe(canReplace);
});

test('2 masters on one set of Sentinels: each is looked at with its own replicas', () => {
  const grounds = groundsOf(prepare('test/deployments/two-masters').scenario.deployment);
  const servers = grounds.map((ground) => ground.deployment.redis.map(({ name }) => name));
  expect(servers).toHaveLength(2);
  expect(servers[0]!.filter((name) => servers[1]!.includes(name))).toEqual([]);
  const watched = grounds.map((ground) =>
    ground.deployment.sentinels.map(({ config }) => config.masters.map(({ name }) => name)),
  );
  expect(new Set(watched[0]!.flat()).size).toBe(1);
  expect(watched[0]![0]).not.toEqual(watched[1]![0]);
});
