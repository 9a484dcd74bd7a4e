import { expect, test } from 'vitest';
import { withTestClients } from '../../../src/experiment/faults/testClients.ts';
import { runUntilSteady } from '../../../src/experiment/runner/runUntilSteady.ts';
import { singleFaultCases, singleFaultRun } from '../../../src/experiment/runner/singleFaults.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { Experiment } from '../../../src/simulation/faults/experiment.ts';
import { BUILT_IN_CHECKS, evaluateBuiltInChecks } from '../../../src/simulation/run/builtInChecks.ts';
import { prepareTimeline } from '../../support/simulateTimeline.ts';

const CHECKS = BUILT_IN_CHECKS.map(({ name }) => name);

/** Returns when the run stopped, after checking that the rest of it changes no verdict and no figure. */
function stoppedAtSec(prepared, seed = 1) {
  const experiment = new Experiment(prepared, seed);
  const judge = ({ said }) => [
    evaluateBuiltInChecks(said, prepared.scenario, CHECKS),
    said.failovers.length,
    said.clients.map(({ gaps, lost }) => [gaps, lost?.count]),
  ];
  const early = judge(runUntilSteady(experiment));
  const atSec = experiment.simulation.nowUs / 1_000_000;
  expect(early).toEqual(judge(experiment.run()));
  return atSec;
}

test.each(['examples/redis-ha', 'test/deployments/two-masters'])(
  'on %s, single faults stop early with the figures of the whole run',
  (path) => {
    const base = withTestClients(prepare(path));
    const { cases } = singleFaultCases(base, 1);
    const savedSec = Array.from({ length: 16 }, (_, run) => {
      const { prepared, seed } = singleFaultRun(base, cases[(3 * run) % cases.length]!, run, false);
      return prepared.scenario.durationUs / 1_000_000 - stoppedAtSec(prepared, seed);
    });
    expect(savedSec.filter((sec) => sec > 0).length).toBeGreaterThan(8);
  },
);

const APP = { name: 'app', discover: 'sentinel', write: '100ms' };
const SHORT_PAUSE = { at: '0s', pause: 'r3', for: '1s' };
const withPause = (plan) =>
  prepareTimeline({ timeline: [SHORT_PAUSE], clients: [APP], durationS: 60, ...plan });

test('a harmless fault stops within seconds', () => {
  expect(stoppedAtSec(withPause({}))).toBeLessThan(10);
});

test.each([
  ['memory is about to run out', { redis: ['maxmemory 1020000'] }],
  ['replication times out between pings', { redis: ['repl-timeout 2'] }],
  ['a client starts later', { clients: [APP, { ...APP, name: 'late', from: '59s' }] }],
  ['packets get lost', { timeline: [{ at: '0s', network: { loss: '1%' } }] }],
  ['a node stays down', { timeline: [{ at: '0s', kill: 's3' }] }],
])('the run goes to its end if %s', (_, plan) => {
  expect(stoppedAtSec(withPause(plan))).toBe(60);
});

test('the run goes on until the Sentinels have corrected a replica of a replica', () => {
  const timeline = [{ at: '0s', command: ['r3', 'REPLICAOF', 'r2', '6379'] }];
  expect(stoppedAtSec(withPause({ timeline }))).toBeGreaterThan(10);
});
