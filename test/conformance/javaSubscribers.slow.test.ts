/** Compares how long real Lettuce subscribers waited for an unreachable master with the simulation. */
import { expect, test } from 'vitest';
import { simulate } from '../../src/simulation/run/simulate.ts';
import { type RecordedRun, readRuns, scenarioOf } from './recordings.ts';

const scenario = scenarioOf('java-subscribers');
const simulated = simulate({ scenario, isDeployment: false, path: scenario.name }, 1).document;

function resumedAtMs({ clients }: RecordedRun, name: string): number {
  const { gaps } = clients.find((client) => client.name === name)!.received!;
  return gaps.find(([from, to]) => from < 1000 && to > 1000)![1];
}

test.each(['lettuce-6', 'lettuce-7-7', 'lettuce-6-advised'])(
  '%s waits within 25 %% of the prediction',
  (name) => {
    const predictedMs = resumedAtMs(simulated, name);
    for (const run of readRuns('java-subscribers'))
      expect(Math.abs(resumedAtMs(run, name) - predictedMs)).toBeLessThan(0.25 * predictedMs);
  },
);
