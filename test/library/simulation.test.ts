import { expect, test } from 'vitest';
import { TargetSimulation as Simulation } from '../../src/library/simulation.ts';
import { prepareTimeline } from '../support/simulateTimeline.ts';

const newSimulation = () => new Simulation(prepareTimeline({ timeline: [], clients: [], durationS: 60 }), 1);

test('injected entries take effect, and a replay has them', () => {
  const simulation = newSimulation();
  simulation.inject({ kill: '@master' });
  simulation.inject({ at: '50s', kill: '@sentinels' });
  simulation.runTo();
  const replay = new Simulation(simulation.prepared, 1);
  replay.runTo();
  expect(simulation.prepared.scenario.timeline.map(({ atUs }) => atUs)).toEqual([0, 50_000_000]);
  expect(simulation.document().failovers.at(-1)?.outcome).toBe('completed');
  expect(replay.document()).toEqual(simulation.document());
});

test('an unknown target and a past time are refused', () => {
  const simulation = newSimulation();
  simulation.runTo(2_000_000);
  expect(() => simulation.inject({ kill: 'nobody' })).toThrow('unknown target nobody');
  expect(() => simulation.inject({ at: '1s', kill: '@master' })).toThrow(RangeError);
});
