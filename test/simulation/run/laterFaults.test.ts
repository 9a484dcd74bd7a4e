import { describe, expect, test } from 'vitest';
import { failoverStartAt, lostWritesOf, promotionsOf } from '../../../src/domain/metrics/runMetrics.ts';
import { splitBrainMs } from '../../../src/domain/metrics/splitBrain.ts';
import { prepareScenario } from '../../../src/domain/scenario/preparedRun.ts';
import { defineCluster } from '../../../src/library/defineCluster.ts';
import { withOnlyFaults } from '../../../src/load/faultOptions.ts';
import { parseScenario } from '../../../src/load/loadScenario.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { simulateTimeline } from '../../support/simulateTimeline.ts';

const runOf = (scenario) => simulate(prepareScenario(scenario), 1).document;
const withOptions = (cluster, ...faults) => runOf(withOnlyFaults(cluster.prepared.scenario, faults));
const unprotected = (options = {}) => defineCluster({ minReplicasToWrite: 0, ...options });
const APP = { name: 'app', write: '200ms' };
/** Ten a second for a partition of 30 s, from a timer that is slightly late. */
const PARTITION_WRITES = 290;

describe('the client beside the master', () => {
  test.each([{}, { client: 'redis-py' }])(
    'shows that only the first master limits the loss, with %o',
    (settings) => {
      const cluster = unprotected({ settings, nodes: { 'redis-1': { 'min-replicas-to-write': 1 } } });
      const run = withOptions(cluster, 'down @master for 20s', 'partition @master at 70s for 30s');
      expect(lostWritesOf(run.clients)).toBeGreaterThan(PARTITION_WRITES);
      expect(run.clients.map(({ name }) => name)).toEqual(['app', 'app-beside-master']);
      expect(run.unmeasuredSplitBrain).toBeUndefined();
    },
  );

  test('stays with a partitioned master while the next one is partitioned too', () => {
    const run = withOptions(unprotected(), 'partition @master for 90s', 'partition @master at 60s for 30s');
    expect(lostWritesOf(run.clients)).toBeGreaterThan(4 * PARTITION_WRITES);
  });

  test('keeps its lost writes when its host goes down later', () => {
    const run = withOptions(unprotected(), 'partition @master for 30s', 'down redis-1 at 70s');
    expect(lostWritesOf(run.clients)).toBeGreaterThan(PARTITION_WRITES);
  });

  test('returns to the first master, and does the same in a saved run', () => {
    const run = unprotected({ replicas: 1 }).start();
    for (let turn = 1; turn <= 3; turn++) {
      const before = run.summary().lostWrites;
      run.inject({ partition: '@master', for: '30s' });
      run.advance('80s');
      expect(run.summary().lostWrites - before).toBeGreaterThan(PARTITION_WRITES);
    }
    run.inject({ down: '@master', at: '250s', for: '10s' });
    run.advance('50s');
    expect(runOf(parseScenario(run.toScenario(), 'saved.yaml')).clients).toEqual(run.result().clients);
  });

  test('must have a place to start at', () => {
    const clients = [{ ...APP, followsMaster: true }];
    expect(() => simulateTimeline({ clients, timeline: [] })).toThrow('needs a node to start at');
  });
});

test.each([
  ['crash', (master) => [master]],
  ['down', (master) => [master, master.replace('redis', 'sentinel')]],
  ['cut', (master) => [[master], expect.arrayContaining(['redis-1', 'sentinel-3'])]],
])('a later %s of @master hits and repairs the new master', (kind, argsOf) => {
  const run = withOptions(defineCluster(), 'crash @master for 20s', `${kind} @master at 60s for 20s`);
  const args = argsOf(promotionsOf(run)[0].to);
  expect(run.actions.slice(2)).toMatchObject([
    { t: 60_000, args },
    { t: 80_000, args },
  ]);
});

test.each([
  [{ partition: 'r1' }, {}, ['r1']],
  [{ network: { loss: '100%', between: ['r1', ['@others', 'app']] } }, {}, ['r1']],
  [{ partition: 'r1' }, { at: 'r1' }, undefined],
  [{ partition: 'r1', from: '@sentinels' }, {}, undefined],
  [{ crash: 'r1' }, {}, undefined],
  [{ partition: 'r1' }, { at: 'r1', from: '2s' }, ['r1']],
  [{ partition: 'r1' }, { at: 'r1', from: '2s', connect: 'r1' }, undefined],
  [{ partition: ['r1', 's1'] }, { at: 'r1', from: '2s' }, undefined],
])('the unmeasured split brain of %j, with a client %j', (fault, place, nodes) => {
  const run = simulateTimeline({
    clients: [{ ...APP, ...place }],
    timeline: [{ at: '0s', ...fault, for: '20s' }],
  });
  expect(run.unmeasuredSplitBrain?.map(({ node }) => node)).toEqual(nodes);
});

test.each(['0s', '15s'])('a client that loses its connection at %s measures no more', (at) => {
  const run = withOptions(unprotected(), `pause redis-1 at ${at} for 3s`, 'partition redis-1 at 2s for 30s');
  expect(run.unmeasuredSplitBrain).toMatchObject([{ node: 'redis-1', until: 32_000 }]);
});

test.each([{}, { for: '5s' }, { for: '11s' }])(
  'packet loss starts the outage after a latency with %j',
  (end) => {
    const timeline = [
      { at: '0s', network: { latency: '1ms', between: ['r2', 'r3'] }, ...end },
      { at: '10s', network: { loss: '60%', between: ['r1', '@sentinels'] }, for: '60s' },
    ];
    const run = simulateTimeline({ clients: [], timeline, durationS: 70 });
    expect(failoverStartAt(run.failovers[0], run)).toBe(10_000);
  },
);

test('the end of a pause does not make a dead master a second one', () => {
  const timeline = [
    { at: '0s', 'power-off': 'r1' },
    { at: '1s', pause: 'r1', for: '1s' },
  ];
  expect(splitBrainMs(simulateTimeline({ timeline }))).toBe(0);
});

describe.each([{ crash: 'r1', for: '1s' }, { command: ['r1', 'PING'] }, { partition: 'r1', from: 'r2' }])(
  'after %j',
  (earlier) => {
    test.each([
      [[{ network: { loss: '100%', between: ['r1', '@sentinels'] } }]],
      [[{ network: { loss: '100%', between: ['r1', '@sentinels'] } }, { at: '43s', crash: 'r1' }]],
      [[{ partition: ['@sentinels', 'r2', 'r3'] }]],
      [[{ command: ['r1', 'REPLICAOF', '10.9.9.9', '6379'] }]],
    ])('a failover is timed from the start of %j', (faults) => {
      const timeline = [{ at: '0s', ...earlier }, ...faults.map((fault) => ({ at: '40s', ...fault }))];
      const run = simulateTimeline({ clients: [], timeline, durationS: 90 });
      expect(failoverStartAt(run.failovers[0], run)).toBe(40_000);
    });
  },
);

test('a run waits for its delayed entries, unless it has a duration', () => {
  const delayed = { at: '0s', pause: '@master', for: '10s', after: '+switch-master', delay: '70s' };
  const timeline = [{ at: '20s', crash: '@master', for: '10s' }, delayed, delayed];
  const runWith = (fields) =>
    runOf(parseScenario(JSON.stringify({ deployment: 'example:basic', timeline, ...fields }), 'delays.yaml'));
  const run = runWith({});
  expect(promotionsOf(run)).toHaveLength(3);
  expect(run.durationMs).toBeCloseTo(run.actions.at(-1).t + 30_000, 0);
  expect(runWith({ duration: '50s' }).durationMs).toBe(50_000);
});

test('a client with WAIT measures a loss of none', () => {
  const run = withOptions(unprotected({ settings: { wait: 1 } }), 'partition @master for 30s');
  expect([lostWritesOf(run.clients), run.unmeasuredSplitBrain]).toEqual([0, undefined]);
});
