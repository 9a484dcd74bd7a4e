import { expect, test } from 'vitest';
import { withTestClients } from '../../../src/experiment/faults/testClients.ts';
import { shareStartUps } from '../../../src/experiment/runner/sharedStartUps.ts';
import { singleFaultCases, singleFaultRun } from '../../../src/experiment/runner/singleFaults.ts';
import { prepare } from '../../../src/input/load/prepare.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { MANIFEST } from '../../simulation/kubernetes/podRuns.ts';

const DURATION_US = 45_000_000;

test.each([
  ['examples/redis-ha', [0, 6, 9, 15, 18, 24, 25, 31]],
  [MANIFEST, [0, 4, 9, 13]],
])('on %s, a run from a shared start-up equals one from scratch', (path, faults) => {
  const base = withTestClients(prepare(path));
  const cases = singleFaultCases(base, 1).cases.filter(({ failover }) => failover === null);
  const runs = faults.map((index) => {
    const { prepared } = singleFaultRun(base, cases[index % cases.length]!, 0, false);
    return { ...prepared, scenario: { ...prepared.scenario, durationUs: DURATION_US } };
  });
  const startUps = shareStartUps(runs[0]);
  // Seed 1 is reused at once, and after other seeds.
  const seeds = [1, 1, 2, 1, 3, 2, 1, 1];
  runs.forEach((prepared, index) => {
    const { simulation } = startUps(seeds[index]);
    for (const entry of prepared.scenario.timeline) simulation.add(entry);
    simulation.runTo();
    expect(simulation.document()).toEqual(simulate(prepared, seeds[index]).document);
  });
});
