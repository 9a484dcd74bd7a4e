import { expect, test } from 'vitest';
import { defineCluster, parseScenario, prepare, simulate } from '../../../src/index.ts';
import { isHealthy } from '../../../src/simulation/run/clusterHealth.ts';
import { Simulation } from '../../../src/simulation/run/simulation.ts';
import { runCli } from '../../support/cli.ts';

const runOf = (example, change, fault) =>
  new Simulation(prepare(`examples/${example}`, { change, fault }), 1);

test.each([
  ['basic', 'redis-3'],
  ['ci', 'redis-3'],
  ['kubernetes', 'redis-2'],
])('in %s, an added node is absent and unknown until then', (example, node) => {
  const run = runOf(example, [], [`add-node ${node} at 10s`]);
  const known = () => run.document().final.find((view) => 'configEpoch' in view).replicas;
  run.runTo(9e6);
  expect([known(), isHealthy(run.cluster)]).toEqual([1, true]);
  run.runTo();
  expect([known(), isHealthy(run.cluster)]).toEqual([2, true]);
});

test.each([
  ['ci', 'redis-1'],
  ['kubernetes', 'redis-0'],
])('in %s, only add-node brings a removed node back, without its files', (example, node) => {
  const run = runOf(example, [], ['remove-node @master', `start ${node} at 40s`, `add-node ${node} at 80s`]);
  run.runTo(79e6);
  expect([run.look(node), isHealthy(run.cluster)]).toEqual([[{ node, down: true }], true]);
  while ('down' in run.look(node)[0] && run.step());
  run.runTo(run.nowUs + 200_000);
  expect(run.look(node)[0].keys).toBe(0);
});

test('removed Sentinels block a failover until a reset, and start says that it did nothing', async () => {
  const faults = ['remove-node sentinel-4,sentinel-5', 'start redis-2 at 5s', 'down @master at 60s'];
  const { out } = await runCli([
    'run',
    'example:basic',
    '--change',
    'sentinels=5',
    '--verbose',
    ...faults.flatMap((each) => ['--fault', each]),
  ]);
  expect(out).toMatch(/start does nothing.*SENTINEL RESET/s);
  expect(out).not.toMatch(/Start sentinel-4/);
});

test('inject adds only a node that is absent, so that the run replays', () => {
  const run = defineCluster().start();
  run.advance('1s');
  expect(() => run.inject({ 'add-node': 'redis-3' })).toThrow(/has started with redis-3/);
  run.inject({ 'remove-node': 'redis-3' });
  run.inject({ 'add-node': 'redis-3', at: '10s' });
  run.advance('30s');
  expect(simulate(parseScenario(run.toScenario()), 1).document.events).toEqual(run.result().events);
});
