import { expect, test } from 'vitest';
import { prepareScenario } from '../../../src/domain/scenario/preparedRun.ts';
import { timelineValueOf } from '../../../src/library/timelineValue.ts';
import { withOnlyFaults } from '../../../src/load/faultOptions.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { injectEntry } from '../../../src/simulation/run/injectEntry.ts';
import { Simulation } from '../../../src/simulation/run/simulation.ts';

function simulationOf(path, fault) {
  const { failoverTest: _, ...scenario } = withOnlyFaults(prepare(path).scenario, [fault]);
  return new Simulation(prepareScenario(scenario), 1);
}

function stepsOf(simulation) {
  simulation.runTo(50_000_000);
  return simulation.timeline.actions().map((each) => `${each.do} ${each.args}`);
}

test('hosts start in the order given', () => {
  expect(stepsOf(simulationOf('examples/basic', 'restart sentinel-1,redis-2'))).toEqual([
    'stop sentinel-1,redis-2',
    'start sentinel-1',
    'start redis-2',
  ]);
});

test('a rolling restart takes the master last, also after a rewind in its middle', () => {
  const order = ['sentinel-1', 'sentinel-2', 'sentinel-3', 'redis-2', 'redis-3', 'redis-1'];
  const steps = order.flatMap((node) => [`stop ${node}`, `start ${node}`]);
  const simulation = simulationOf('examples/basic', 'rolling-restart');
  simulation.runTo(6_000_000);
  const rewind = simulation.checkpoint();
  expect(stepsOf(simulation)).toEqual(steps);
  rewind();
  expect(simulation.timeline.isOperating).toBe(true);
  expect(stepsOf(simulation)).toEqual(steps);
});

test('down and up follow depends_on, and inject takes the bare word', () => {
  const simulation = simulationOf('examples/ci', 'crash redis-1 at 60s');
  const [servers, sentinels] = ['redis-1,redis-2,redis-3', 'sentinel-1,sentinel-2,sentinel-3'];
  injectEntry(simulation, timelineValueOf(simulation, 'recreate', 'inject'), 'inject');
  expect(stepsOf(simulation)).toEqual([
    `stop ${sentinels}`,
    `stop ${servers}`,
    `start ${servers}`,
    `start ${sentinels}`,
  ]);
});

test.each([
  ['restart nobody', /unknown target nobody/],
  ['restart for 5s', /restart takes no "for"/],
])('refuses %s', (fault, message) => expect(() => simulationOf('examples/basic', fault)).toThrow(message));
