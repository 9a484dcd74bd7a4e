/**
 * Simulates every fault on the example deployment and evaluates several alert rule collections against the
 * scraped metrics.
 */

import {
  type AlertRunResult,
  createRunSimulator,
  evaluateRun,
} from '../../../src/addons/alerts/alertWorker.ts';
import { buildFaultRuns } from '../../../src/addons/alerts/faultRuns.ts';
import { type AlertFault, listAlertFaults } from '../../../src/addons/alerts/faults.ts';
import { metricsUsedBy } from '../../../src/addons/alerts/firings.ts';
import { loadAlertInputs } from '../../../src/addons/alerts/inputFiles.ts';
import { defaultPrometheusSetup } from '../../../src/addons/alerts/prometheusSetup.ts';
import type { RuleSet } from '../../../src/addons/alerts/rules/rule.ts';
import { type AlertVerdicts, assessAlerts } from '../../../src/addons/alerts/verdicts.ts';
import { prepare } from '../../../src/load/prepare.ts';

export interface EvaluatedCollection {
  readonly name: string;
  readonly ruleSet: RuleSet;
  readonly verdicts: AlertVerdicts;
}

/** The fault duration that `sentinelsim alerts` uses for rules with `for: 5m`. */
const FAULT_SEC = 480;

/**
 * Evaluates each collection on `runs` runs per fault. Each entry of `specs` has the form
 * `name=path/to/rules.yml`.
 */
export function evaluateCollections(specs: readonly string[], runs: number): EvaluatedCollection[] {
  const prepared = prepare('examples/redis-ha');
  const { deployment } = prepared.scenario;
  const installation = defaultPrometheusSetup(deployment);
  const faults = listAlertFaults(deployment, FAULT_SEC * 1_000_000);
  const faultRuns = buildFaultRuns(prepared, faults, installation, FAULT_SEC);
  const ruleSets = specs.map((each) => loadAlertInputs([each.split('=')[1]!], []).ruleSet);
  const runTask = createRunSimulator(
    { runs: faultRuns, installation, seed: 1 },
    metricsUsedBy(ruleSets.flatMap(({ groups }) => groups)),
  );
  const observations = ruleSets.map(() => faults.map((): AlertRunResult[] => []));
  for (let task = 0; task < runs * faults.length; task++) {
    const scraped = runTask(task);
    for (const [index, { groups }] of ruleSets.entries()) {
      observations[index]![task % faults.length]!.push(
        evaluateRun(groups, scraped, installation.evaluateEveryMs),
      );
    }
  }
  return specs.map((each, index) => {
    const ruleSet = ruleSets[index]!;
    const observationsByFault = faults.map((fault, faultIndex): [AlertFault, AlertRunResult[]] => [
      fault,
      observations[index]![faultIndex]!,
    ]);
    return { name: each.split('=')[0]!, ruleSet, verdicts: assessAlerts(observationsByFault, ruleSet) };
  });
}
