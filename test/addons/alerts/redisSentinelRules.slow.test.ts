/**
 * Tests the project's own rule file: it alerts within a minute on every failure that `survive` simulates, and
 * stays silent on a healthy cluster.
 */
import { expect, it } from 'vitest';
import { type AlertRunResult, createAlertWorker } from '../../../src/addons/alerts/alertWorker.ts';
import { buildFaultRuns } from '../../../src/addons/alerts/faultRuns.ts';
import { type AlertFault, HEALTHY_BASELINE, listAlertFaults } from '../../../src/addons/alerts/faults.ts';
import { loadAlertInputs } from '../../../src/addons/alerts/inputFiles.ts';
import { defaultPrometheusSetup } from '../../../src/addons/alerts/prometheusSetup.ts';
import {
  enumerateFailures,
  failureInjectionOf,
  topologiesOf,
} from '../../../src/commands/survive/failures.ts';
import { prepare } from '../../../src/load/prepare.ts';

const { ruleSet } = loadAlertInputs(['examples/alerts/redis-sentinel.yml'], []);
const WITHIN_SEC = 60;
/** Base seed; each failure is simulated with a different one. */
const SEED = Number(process.env.FC_SEED ?? 1);

function simulateFaults(faults: readonly AlertFault[], forSec: number): AlertRunResult[] {
  const prepared = prepare('examples/redis-ha');
  const { deployment } = topologiesOf(prepared.scenario.deployment)[0]!;
  const withHosts = { ...prepared, scenario: { ...prepared.scenario, deployment } };
  const setup = defaultPrometheusSetup(deployment);
  return buildFaultRuns(withHosts, faults, setup, forSec).map((run, index) => {
    const data = {
      runs: [run],
      installation: setup,
      groups: ruleSet.groups,
      seed: SEED + index,
      phaseCount: 1,
    };
    return createAlertWorker(data)(0);
  });
}

it('every single and double failure raises an alert within a minute', { timeout: 120_000 }, () => {
  const ground = topologiesOf(prepare('examples/redis-ha').scenario.deployment)[0]!;
  const faults = enumerateFailures(ground).map((failure): AlertFault => {
    const { begin } = failureInjectionOf(failure, ground.deployment);
    const name = `${failure.parts.map((part) => part.name).join(' + ')} (${failure.form})`;
    return { name, kind: name, text: name, group: 0, timeline: begin.map((verb) => ({ atUs: 0, verb })) };
  });
  expect(faults.length).toBeGreaterThan(100);
  const late = simulateFaults(faults, WITHIN_SEC).flatMap(({ fired }, index) => {
    const firstMs = Math.min(...fired.map((each) => each.firstMs));
    return firstMs <= WITHIN_SEC * 1000 ? [] : faults[index]!.name;
  });
  expect(late).toEqual([]);
});

it('no alert fires in a healthy week or during a planned failover', () => {
  const planned = listAlertFaults(prepare('examples/redis-ha').scenario.deployment, 0).find(
    ({ name }) => name === 'planned',
  )!;
  const runs = simulateFaults([HEALTHY_BASELINE, ...new Array<AlertFault>(10).fill(planned)], 300);
  expect(runs.flatMap(({ fired, late }) => [...fired, ...late])).toEqual([]);
});
