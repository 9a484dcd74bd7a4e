import { describe, expect, it } from 'vitest';
import { listAlertFaults, withFault } from '../../../src/addons/alerts/faults.ts';
import { simulateMonitoredRun, withExporters } from '../../../src/addons/alerts/monitoredRun.ts';
import { defaultPrometheusSetup } from '../../../src/addons/alerts/prometheusSetup.ts';
import { assumptionItems } from '../../../src/cli/footer.ts';
import { readFaults } from '../../../src/commands/explore/shared/readFaults.ts';
import {
  enumerateFailures,
  failureInjectionOf,
  topologiesOf,
} from '../../../src/commands/survive/failures.ts';
import { survivalScenarioOf } from '../../../src/commands/survive/failureTask.ts';
import { namePodFailures } from '../../../src/commands/survive/podFailureNames.ts';
import { isRunSurvived } from '../../../src/commands/survive/survivalSummary.ts';
import { applyChange } from '../../../src/domain/deployment/changes/changes.ts';
import type { Deployment } from '../../../src/domain/deployment/deployment.ts';
import { FAULT_KINDS, faultKindsFor } from '../../../src/experiment/arbitraries/faultKinds.ts';
import { assumptionsOf } from '../../../src/experiment/assumptions.ts';
import { measureFault } from '../../../src/experiment/runner/measureFault.ts';
import { singleFaultCases, singleFaultRun } from '../../../src/experiment/runner/singleFaults.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { evaluateBuiltInChecks } from '../../../src/simulation/run/builtInChecks.ts';
import { failoverTestScenario } from '../../../src/simulation/run/failoverTest.ts';
import { failoverTestPlansOf } from '../../../src/simulation/run/failoverTestPlans.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import type { Problems } from '../../../src/util/parsing/problems.ts';
import { readYaml } from '../../../src/util/parsing/yamlTree.ts';
import { faultSummary } from '../../../src/verdict/faultSummary.ts';
import { podRestartFailures } from '../../../src/verdict/podFailures.ts';
import { simulatePodRestarts } from '../../../src/verdict/pods/podRestarts.ts';
import { MANIFEST } from '../../platforms/kubernetes/podRuns.ts';

const loaded = prepare(MANIFEST);

const preparedWith = (deployment: Deployment) => ({ ...loaded, scenario: failoverTestScenario(deployment) });

function changed(settings: Readonly<Record<string, string>>) {
  let { deployment } = loaded.scenario;
  for (const [name, value] of Object.entries(settings)) {
    const result = applyChange(deployment, { name, value });
    if ('refusal' in result) throw new Error(result.refusal.message);
    deployment = result.deployment;
  }
  return preparedWith(deployment);
}

const QUICK = {
  'down-after-milliseconds': '5000',
  'failover-timeout': '10000',
  'pod-start': '10s',
  'dns-cache': '0s',
};
const persistent = changed(QUICK);
const snapshotsOnly = changed({ ...QUICK, appendonly: 'no' });

describe('run', () => {
  it.each([
    ['25000', 30_000],
    ['60000', 75_000],
  ])('with down-after %s replaces the pod after %i ms', (downAfter, backAt) => {
    const { deployment } = changed({ 'down-after-milliseconds': downAfter }).scenario;
    expect(failoverTestPlansOf(deployment)).toMatchObject([{ backAt }]);
  });

  it('fails pods that lose their data in a container crash', () => {
    expect(podRestartFailures(simulatePodRestarts(snapshotsOnly, 1))).toContain(
      'a container crash of db-0 loses data that was written before',
    );
  });

  it('prints the times that no manifest states', () => {
    expect(assumptionItems(assumptionsOf(changed({ 'pod-start': '3s' }).scenario))).toEqual(
      expect.arrayContaining(['3 Kubernetes nodes (assumed)', 'pod-start 3 s', 'dns-cache 0 to 30 s']),
    );
  });
});

describe('test', () => {
  it('names each fault for what it does to pods', () => {
    const summaries = Array.from(
      singleFaultCases(persistent, 1).cases.filter(({ failover }) => failover === null),
      (each) => faultSummary(singleFaultRun(persistent, each, 1, false).prepared.scenario),
    );
    expect(summaries).toEqual(
      expect.arrayContaining([
        'the container of db-0-sentinel crashes',
        'pod db-1 is deleted',
        'pod db-0 is killed and replaced after 30 s',
        'the node of db-2 is lost for 30 s',
        'the node of db-0 is drained for 30 s',
        'the node of db-0 is partitioned for 30 s',
        'a rolling update replaces the pods of db',
      ]),
    );
    expect(summaries.join()).not.toMatch(/shut down|and restarts|host/);
  });

  it.each([
    ['an append-only file', persistent, null],
    ['snapshots only', snapshotsOnly, expect.stringContaining('data is lost')],
  ])('judges the crash of a master with %s', (_, base, violation) => {
    const { prepared, seed } = singleFaultRun(base, singleFaultCases(base, 1).cases[0]!, 1, false);
    expect(
      evaluateBuiltInChecks(simulate(prepared, seed).document, prepared.scenario, ['keeps-data']),
    ).toMatchObject([{ violation, witnessed: true }]);
  });

  it('offers no faults of pods without pods', () => {
    const { kubernetes: _, ...deployment } = loaded.scenario.deployment;
    expect(faultKindsFor(deployment)).toBe(FAULT_KINDS);
  });
});

describe('survive', () => {
  function outcomeOf({ scenario }: typeof persistent, name: string) {
    const topology = topologiesOf(scenario.deployment)[0]!;
    const all = enumerateFailures(topology);
    const failure = all.find((each) => namePodFailures([each], all, topology)[0]!.name === name)!;
    const base = survivalScenarioOf(topology, { ...scenario, dataset: { keys: 100, valueBytes: 10 } });
    return measureFault(base, [failureInjectionOf(failure, topology.deployment)], 1);
  }

  it('does not count a crash that rolls the data back as survived', () => {
    expect(
      isRunSurvived(outcomeOf(persistent, 'the master’s container crashed'), persistent.scenario.deployment),
    ).toBe(true);
    const outcome = outcomeOf(snapshotsOnly, 'the master’s container crashed');
    expect(outcome).toMatchObject({ isRolledBack: true, isEmptied: false, isStuck: false });
    const { deployment } = snapshotsOnly.scenario;
    expect(isRunSurvived(outcome, deployment)).toBe(false);
    expect(isRunSurvived(outcome, { ...deployment, allow: ['data-loss-on-restart'] })).toBe(true);
  });

  it('measures a rolling update until it has replaced the master', () => {
    expect(outcomeOf(persistent, 'a rolling update of StatefulSet db').downtime).toBeGreaterThan(5000);
  });
});

describe('explore', () => {
  it('reads rates for the faults of pods', () => {
    const problems: Problems = [];
    const { podFaults } = readFaults(
      readYaml('{ drain: 0, container-crash: 7 }', 'rates', problems)!,
      problems,
    );
    expect(problems).toEqual([]);
    const rates = Object.fromEntries(podFaults!.map(({ name, perYear }) => [name, perYear]));
    expect(rates).toMatchObject({ crash: 7, deletion: 4 });
    expect(rates).not.toHaveProperty('drain');
  });
});

describe('alerts', () => {
  const { deployment } = persistent.scenario;
  const { containers, volumes } = deployment.containerSetup!;
  const exporter = {
    ...containers[0]!,
    name: 'db-0/metrics',
    machine: 'db-0',
    image: 'oliver006/redis_exporter',
    nodes: [],
  };
  const withSidecar = { ...deployment, containerSetup: { volumes, containers: [...containers, exporter] } };

  function lastScrapeOf(monitored: Deployment, faultName: string) {
    const setup = defaultPrometheusSetup(monitored);
    const fault = listAlertFaults(monitored, 40_000_000).find(({ name }) => name === faultName)!;
    const prepared = withExporters(withFault(preparedWith(monitored), fault, 40), setup, 0);
    const { scrapes } = simulateMonitoredRun(prepared, setup, new Set(['up']), 1);
    return scrapes.findLast(({ target }) => target.node === 'db-0')!;
  }

  it('loses the target of a sidecar exporter with its pod', () => {
    expect(lastScrapeOf(withSidecar, 'pod').isGone).toBe(true);
    expect(lastScrapeOf(deployment, 'pod').isGone).toBeUndefined();
  });
});
