import { expect, test } from 'vitest';
import { withTestClients } from '../../../src/experiment/faults/testClients.ts';
import { shareStartUps } from '../../../src/experiment/runner/sharedStartUps.ts';
import { singleFaultCases, singleFaultRun } from '../../../src/experiment/runner/singleFaults.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { MANIFEST } from '../../platforms/kubernetes/podRuns.ts';

const DURATION_US = 45_000_000;

test.each([
  ['examples/redis-ha', ['crash', 'restart', 'host-down', 'partition', 'pause', 'shutdown', 'failover']],
  [MANIFEST, ['crash', 'delete-pod', 'drain', 'rollout']],
])('on %s, a run from a shared start-up equals one from scratch', (path, kinds) => {
  const base = withTestClients(prepare(path));
  const cases = singleFaultCases(base, 1).cases.filter(({ failover }) => failover === null);
  const runs = kinds.map((kind) => {
    const { prepared } = singleFaultRun(base, cases.find((each) => each.kind === kind)!, 0, false);
    return { ...prepared, scenario: { ...prepared.scenario, durationUs: DURATION_US } };
  });
  const startUps = shareStartUps(runs[0]);
  // Seed 1 is reused at once, and after other seeds.
  const seeds = [1, 1, 2, 1, 3, 2, 1];
  runs.forEach((prepared, index) => {
    const { simulation } = startUps(seeds[index]);
    for (const entry of prepared.scenario.timeline) simulation.add(entry);
    simulation.runTo();
    expect(simulation.document()).toEqual(simulate(prepared, seeds[index]).document);
  });
});
