/** What the shortcuts of `test`, `survive` and `alerts` change on a deployment. Each difference is a line of text. */

import { type AlertRunResult, createAlertWorker } from '../../../src/addons/alerts/alertWorker.ts';
import { buildFaultRuns } from '../../../src/addons/alerts/faultRuns.ts';
import { listAlertFaults } from '../../../src/addons/alerts/faults.ts';
import { loadAlertInputs } from '../../../src/addons/alerts/inputFiles.ts';
import { defaultPrometheusSetup } from '../../../src/addons/alerts/prometheusSetup.ts';
import { sampleFaults } from '../../../src/addons/alerts/sampleFaults.ts';
import { assessAlerts } from '../../../src/addons/alerts/verdicts.ts';
import { DEFAULT_POD_RUNS } from '../../../src/commands/survive/arguments.ts';
import { FailureRunner } from '../../../src/commands/survive/failureRunner.ts';
import {
  enumerateFailures,
  failureInjectionOf,
  topologiesOf,
} from '../../../src/commands/survive/failures.ts';
import {
  createSurviveTaskHandler,
  type FailureTask,
  survivalScenarioOf,
} from '../../../src/commands/survive/failureTask.ts';
import {
  isRunSurvived,
  isSurvived,
  WRITE_INTERVAL_MS,
} from '../../../src/commands/survive/survivalSummary.ts';
import { type PreparedRun, prepareScenario } from '../../../src/domain/scenario/preparedRun.ts';
import { withTestClients } from '../../../src/experiment/faults/testClients.ts';
import { Workers } from '../../../src/experiment/pool/workers.ts';
import { CaseSampler } from '../../../src/experiment/runner/caseSampler.ts';
import { DAY_US, FaultMeasurement } from '../../../src/experiment/runner/faultMeasurement.ts';
import { type SingleFaultCase, singleFaultCases } from '../../../src/experiment/runner/singleFaults.ts';
import { evaluateProperties, subjectProperties } from '../../../src/library/properties/evaluateProperties.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { Experiment } from '../../../src/simulation/faults/experiment.ts';
import { builtInChecksFor } from '../../../src/simulation/run/builtInChecks.ts';
import { distFile } from '../../../src/util/distFile.ts';
import { SECOND_US } from '../../../src/util/time.ts';
import { judgeCase, judgeRun, judgeSingleFault } from '../../../src/verdict/search/judgeRun.ts';
import { checksOf } from '../../../src/verdict/search/searchPlan.ts';

export interface Comparison {
  readonly differences: readonly string[];
  /** The part of the work that the shortcuts leave. */
  readonly share: number;
}

const RUNS = 20;
const ALERT_FAULT_SEC = 240;

/** Both sides have many runs in common. */
function cached<Input, Result>(compute: (input: Input) => Result): (input: Input) => Result {
  const results = new Map<Input, Result>();
  return (input) => results.get(input) ?? results.set(input, compute(input)).get(input)!;
}

/**
 * Judges every `step`th case as `test` does, and again from its start to its end. With all cases, it also looks for a
 * check that fails only in repetitions that `test` leaves out.
 */
export function compareTest(prepared: PreparedRun, step = 1): Comparison {
  const base = withTestClients(prepared);
  const { deployment } = base.scenario;
  const questions = builtInChecksFor(deployment).map(({ name }) => name);
  const checks = {
    questions,
    properties: subjectProperties(deployment),
    requirements: [],
    evaluateProperties,
  };
  const sampler = new CaseSampler(deployment);
  const failed = new Set<string>();
  const simulatedMs = { short: 0, whole: 0 };
  const differences = singleFaultCases(base, 1).cases.flatMap((faultCase, index) => {
    if (index % step !== 0) return [];
    const short = judgeCase(base, faultCase, checks);
    const isNeeded = step > 1 || sampler.isNeeded(faultCase);
    if (isNeeded) {
      sampler.add(faultCase, short.outcome);
      simulatedMs.short += short.document.durationMs;
    }
    const whole = judgeRun(short.run, checks);
    simulatedMs.whole += whole.simulatedMs;
    return checksOf(checks).flatMap(({ name, property }, at) => {
      const label = `case ${index}, ${faultCase.kind} of ${faultCase.nodes}, ${name}`;
      const [one, other] = [short, whole].map(({ verdicts }) =>
        JSON.stringify(property ? verdicts[at]!.violation : verdicts[at]),
      );
      if (one !== other) return `${label}: ${one}, but ${other}`;
      if (short.verdicts[at]!.violation === null) return [];
      if (isNeeded) failed.add(name);
      return failed.has(name) ? [] : `${label}: fails in a run that is left out`;
    });
  });
  return { differences, share: simulatedMs.short / simulatedMs.whole };
}

/** If `test` passes while identical nodes take turns, tries every other fault and repetition on every node. */
export function compareTurns(prepared: PreparedRun): Comparison {
  const base = withTestClients(prepared);
  const { cases, untriedMasters } = singleFaultCases(base, 1, { turnsUnder: [] });
  if (cases.every(({ turn }) => turn === undefined)) return { differences: [], share: 1 };
  const sampler = new CaseSampler(base.scenario.deployment);
  const labelOf = ({ kind, name, master, shortMs, seed, atUs }: SingleFaultCase) =>
    `${kind} of ${name} at ${atUs} us for ${shortMs} ms, master ${master}, seed ${seed}`;
  const passed = new Set<string>();
  for (const each of cases) {
    if (!sampler.isNeeded(each)) continue;
    const { violation, outcome } = judgeSingleFault(base, each);
    if (violation !== null) return { differences: [], share: 0 };
    sampler.add(each, outcome);
    passed.add(labelOf(each));
  }
  const full = singleFaultCases(base, 1);
  const differences = full.cases.flatMap((each) => {
    const violation = passed.has(labelOf(each)) ? null : judgeSingleFault(base, each).violation;
    return violation === null ? [] : `${labelOf(each)}: ${violation}`;
  });
  if (full.untriedMasters.length > 0 !== untriedMasters.length > 0)
    differences.push('the untried masters differ');
  return { differences, share: passed.size / full.cases.length };
}

/** Detection, the election and a client's retry each have a period of a second, whose phase a skip changes. */
const PHASES_MS = 3000;

/** Measures every `step`th failure of `survive` with a long down-after, with and without skipping the wait. */
export function compareWaits({ path, scenario: own }: PreparedRun, step = 1): Comparison {
  // With containers, a skip begins only after their longest back-off.
  const value = own.deployment.containerSetup === undefined ? '5m' : '10m';
  const { scenario } = prepare(path, { change: [{ name: 'down-after-milliseconds', value }] });
  const topology = topologiesOf(scenario.deployment)[0]!;
  const prepared = prepareScenario({ ...survivalScenarioOf(topology, scenario), durationUs: DAY_US });
  const simulatedUs = [0, 0];
  const differences = enumerateFailures(topology).flatMap((failure, index) => {
    if (index % step !== 0) return [];
    const figuresOf = (simulatesWaits: boolean, seed: number): number[] => {
      const experiment = new Experiment(prepared, seed);
      const outcome = new FaultMeasurement(experiment, { simulatesWaits }).outcome([
        failureInjectionOf(failure, topology.deployment),
      ]);
      if (seed === 1) simulatedUs[Number(simulatesWaits)]! += experiment.simulation.nowUs;
      const { withoutWrites, lost, failover } = outcome;
      return isRunSurvived(outcome, topology.deployment)
        ? [withoutWrites, lost * WRITE_INTERVAL_MS, failover ?? 0]
        : [];
    };
    const agree = (one: number[], other: number[]) =>
      one.length === other.length && one.every((ms, at) => Math.abs(ms - other[at]!) <= PHASES_MS);
    // The phase also decides who leads, so an outcome that depends on that need only occur with some seed of `survive`.
    const occurs = (figures: number[], simulatesWaits: boolean) =>
      Array.from({ length: RUNS - 1 }).some((_, at) => agree(figures, figuresOf(simulatesWaits, at + 2)));
    const [short, whole] = [figuresOf(false, 1), figuresOf(true, 1)];
    if (agree(short, whole) || (occurs(short, true) && occurs(whole, false))) return [];
    const name = `${failure.parts.map((part) => part.name).join(' + ')} (${failure.form})`;
    return `${name}: downtime, loss and failover in ms are ${short.join() || 'fatal'}, but ${whole.join() || 'fatal'}`;
  });
  return { differences, share: simulatedUs[0]! / simulatedUs[1]! };
}

/** For the first master. */
export async function compareSurvive({ scenario }: PreparedRun): Promise<Comparison> {
  const topology = topologiesOf(scenario.deployment)[0]!;
  const runs = scenario.deployment.kubernetes === undefined ? RUNS : DEFAULT_POD_RUNS;
  const handler = createSurviveTaskHandler();
  const runnerOf = cached((cluster: string) =>
    cached((task: string) => handler({ cluster, ...JSON.parse(task) })),
  );
  const handle = ({ cluster, injections, seed }: FailureTask) =>
    injections.flatMap((each) => runnerOf(cluster)(JSON.stringify({ injections: [each], seed })));
  const workers = new Workers(handle, { name: 'survive', data: null }, distFile('worker.js'), 1);
  const options = { seed: 1, runs, workers, stop: new AbortController().signal, progress: () => {} };
  const resultsOf = (isAdaptive: boolean) =>
    new FailureRunner(scenario, { ...options, isAdaptive }).run(topology, enumerateFailures(topology), {
      runs,
    });
  const [full, sampled] = [await resultsOf(false), await resultsOf(true)];
  const differences = full.flatMap(({ failure, summary }, index) => {
    if (isSurvived(summary) === isSurvived(sampled[index]!.summary)) return [];
    const { stopped, stuck, emptied, rolledBack = 0, splitBrainRuns } = summary;
    const fatal = Math.max(stopped, stuck, emptied + rolledBack, splitBrainRuns);
    const name = failure.parts.map((part) => part.name).join(' + ');
    return `${name} (${failure.form}) is fatal in ${fatal} of ${runs} runs, but not in its ${sampled[index]!.summary.runs}`;
  });
  const sampledRuns = sampled.reduce((sum, { summary }) => sum + summary.runs, 0);
  return { differences, share: sampledRuns / (runs * full.length) };
}

/** With the example's rules, and without the routine operations, which always get all runs. */
export async function compareAlerts(prepared: PreparedRun): Promise<Comparison> {
  const { deployment } = prepared.scenario;
  const { ruleSet } = loadAlertInputs(['examples/alerts/redis-sentinel.yml'], []);
  const installation = defaultPrometheusSetup(deployment);
  const faults = listAlertFaults(deployment, ALERT_FAULT_SEC * SECOND_US).filter(
    ({ isHarmless, timeline }) => !isHarmless || timeline.length === 0,
  );
  const runs = buildFaultRuns(prepared, faults, installation, ALERT_FAULT_SEC);
  const job = { runs, installation, groups: ruleSet.groups, seed: 1, phaseCount: 1 };
  const perform = cached<number, AlertRunResult>(createAlertWorker(job));
  const verdictsOf = async (isAdaptive: boolean) =>
    assessAlerts(
      await sampleFaults(faults, job, { runs: RUNS, isAdaptive }, async (tasks) => tasks.map(perform)),
      ruleSet,
    ).faults;
  const [full, sampled] = [await verdictsOf(false), await verdictsOf(true)];
  const differences = full.flatMap(({ fault, told }, index) =>
    told === sampled[index]!.told ? [] : `${fault.name} raises an alert in only ${told} of ${RUNS} runs`,
  );
  const sampledRuns = sampled.reduce((sum, { simulatedRuns }) => sum + simulatedRuns, 0);
  return { differences, share: sampledRuns / (RUNS * full.length) };
}
