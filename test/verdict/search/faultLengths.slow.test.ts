import fc from 'fast-check';
import { expect, test } from 'vitest';
import { withTestClients } from '../../../src/experiment/faults/testClients.ts';
import { CaseSampler } from '../../../src/experiment/runner/caseSampler.ts';
import { singleFaultCases } from '../../../src/experiment/runner/singleFaults.ts';
import { defineCluster, prepare } from '../../../src/index.ts';
import { propertiesOf } from '../../../src/properties.ts';
import { judgeTest } from '../../support/judging.ts';

const casesOf = (cluster) => singleFaultCases(withTestClients(cluster.prepared), 1, { turnsUnder: [] }).cases;

test('partitions end on both sides of each boundary', () => {
  const cases = casesOf(
    defineCluster({
      downAfter: '30s',
      minReplicasMaxLag: 10,
      load: '1mb/s',
      settings: { 'repl-backlog-size': '40mb' },
    }),
  );
  const secondsOn = (node) =>
    cases.flatMap((each) =>
      each.kind === 'partition' && each.isAtBoundary && !each.refines && each.nodes.includes(node)
        ? each.shortMs! / 1000
        : [],
    );
  expect(new Set(secondsOn('redis-1'))).toEqual(new Set([9, 13, 25.5, 28]));
  expect(new Set(secondsOn('redis-2'))).toEqual(new Set([39, 43, 59, 63]));
});

test('only the worst run is refined', () => {
  const cluster = defineCluster();
  const sampler = new CaseSampler(cluster.prepared.scenario.deployment);
  const cases = casesOf(cluster);
  const worst = cases.find(
    ({ kind, name, shortMs }) => kind === 'pause' && name === 'redis-1' && shortMs === 6500,
  );
  for (const each of cases.filter(({ refines }) => !refines))
    sampler.add(each, {
      isNearLimit: false,
      promoted: [],
      hasLostWrites: false,
      downtimeMs: each === worst ? 9000 : 0,
    });
  const refined = cases.filter((each) => each.refines && sampler.isNeeded(each));
  expect(refined.map(({ kind, shortMs }) => `${kind} ${shortMs}`)).toEqual(['pause 6000', 'pause 7000']);
});

test('a partition that ends just before the detection breaks a limit that a failover meets', {
  tags: 'long',
}, () => {
  const { property } = propertiesOf(defineCluster({ downAfter: '30s', sentinels: 5, quorum: 3 }), [
    'downtime within 45s',
  ]).at(-1)!;
  expect(() => fc.assert(property, { seed: 1, includeErrorInReport: true })).toThrow(/observed 5\d/);
});

test.each([
  [0, 'lostWrites atMost 5000', ['unbounded']],
  [0, 'lostWrites atMost 5000 of app', []],
  [1, 'lostWrites atMost 5000', []],
  [1, 'downtime within 5m of neighbour', ['unbounded']],
])('with min-replicas-to-write %i, "%s" warns of %j', async (minReplicas, threshold, codes) => {
  const prepared = prepare('example:basic', { change: [`min-replicas-to-write=${minReplicas}`] });
  const { verdict, knownFailures } = await judgeTest(prepared, { runs: 16, require: [threshold] });
  expect([verdict, knownFailures.map(({ code }) => code)]).toEqual([
    codes.length > 0 ? 'WARN' : 'PASS',
    codes,
  ]);
});
