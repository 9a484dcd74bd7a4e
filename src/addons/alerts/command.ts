/**
 * `sentinelsim alerts`: simulates a scenario, or each fault of a deployment, and reports which alerts fire.
 */

import type { CommandHost } from '../../cli/command.ts';
import { EXIT_INTERRUPTED } from '../../cli/exitStatus.ts';
import { announceLongWork } from '../../cli/longWork.ts';
import { printDiagnostics, printToStderr, printWarnings, startProgress } from '../../cli/printing.ts';
import { MAX_WARNING_LINES } from '../../cli/reportLength.ts';
import { fitBlocks } from '../../cli/screen.ts';
import { UsageError } from '../../cli/usageError.ts';
import { FAULT_BY_WORD } from '../../domain/scenario/faultTable.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { exceededLimitOf } from '../../domain/scenario/scenarioLimits.ts';
import { totalCpuMsOf } from '../../domain/scenario/workload.ts';
import { inProcessMsFor, Workers } from '../../experiment/pool/workers.ts';
import { prepare } from '../../load/prepare.ts';
import { writeOutput } from '../../util/files/outputFiles.ts';
import { formatDiagnostic } from '../../util/parsing/diagnostic.ts';
import { reportIgnoredFlags } from '../../util/parsing/ignoredFlags.ts';
import { addError, type Problems, throwIfErrors } from '../../util/parsing/problems.ts';
import { typoSuggestion } from '../../util/parsing/typoSuggestion.ts';
import { pluralize } from '../../util/text/format.ts';
import { shownValue } from '../../util/text/shownWords.ts';
import { PAGE_WIDTH } from '../../util/text/wrap.ts';
import { wrapAnywhere } from '../../util/text/wrapAnywhere.ts';
import { gatherEvidence } from '../../verdict/evidence.ts';
import { warnOfAbsentSeries } from './absentSeries.ts';
import { type AlertJob, type AlertRun, type AlertRunResult, createAlertWorker } from './alertWorker.ts';
import type { AlertsRequest } from './arguments.ts';
import { metricsText } from './exposition.ts';
import { buildFaultRuns } from './faultRuns.ts';
import { type AlertFault, displayNameOf, faultsMeantBy, listAlertFaults } from './faults.ts';
import { loadAlertInputs } from './inputFiles.ts';
import { ALERT_TAIL_MS, withExporters } from './monitoredRun.ts';
import { resolvePrometheusSetup } from './prometheus/targets.ts';
import type { PrometheusSetup } from './prometheusSetup.ts';
import { type AlertsResult, reportAlerts } from './report/reportAlerts.ts';
import { alertNames } from './report/scenarioAlertsText.ts';
import type { RuleSet } from './rules/rule.ts';
import { sampleFaults } from './sampleFaults.ts';
import type { FaultResults } from './verdicts.ts';

/** Base duration of each fault. The longest `for` clause of the rules is added to it. */
const BASE_FAULT_SEC = 180;

/**
 * How many times the alert rules are evaluated over each run of a scenario, each time at a different random
 * phase, because alert times depend on when Prometheus evaluates.
 */
const EVALUATIONS_PER_RUN = 4;

/** Roughly the part of the runs that is left without `--runs`. */
const ADAPTIVE_SHARE = 0.6;

function singleTarget(others: readonly string[]): string {
  if (others.length === 1) return others[0]!;
  const found = others.length === 0 ? 'none' : `${others.length}: ${others.join(', ')}`;
  throw new UsageError(
    `error: expected one deployment or scenario besides the rule files, but found ${found}\nSee sentinelsim alerts --help.`,
  );
}

/** Returns a fault duration that is long enough for the rule with the longest `for` clause. */
function faultDurationSec({ groups }: RuleSet): number {
  const waits = groups.flatMap(({ rules }) => rules.map(({ forMs }) => forMs));
  return BASE_FAULT_SEC + Math.ceil(Math.max(0, ...waits) / 1000);
}

function faultsFor(request: AlertsRequest, prepared: PreparedRun, forSec: number): AlertFault[] {
  const faults = listAlertFaults(prepared.scenario.deployment, forSec * 1_000_000);
  const harmful = faults.filter(({ isHarmless }) => !isHarmless);
  const names = harmful.map(({ name }) => displayNameOf(name));
  const skipped = (request.except ?? []).flatMap((word) => {
    const meant = faultsMeantBy(word, harmful);
    if (meant.length > 0) return meant;
    if (!FAULT_BY_WORD.has(word)) {
      const hint = typoSuggestion(word, [...names, ...FAULT_BY_WORD.keys()]);
      throw new UsageError(
        `error: --except: unknown fault ${shownValue(word, [...names, ...FAULT_BY_WORD.keys()])}${hint === '' ? '' : `; ${hint}`}\nFaults: ${names.join(', ')}`,
      );
    }
    reportIgnoredFlags([`--except ${word}`], 'here', `alerts are expected for ${names.join(', ')}`);
    return [];
  });
  return faults.filter((fault) => !skipped.includes(fault));
}

/** Returns one run for a scenario, or one run per fault for a deployment. */
function runsFor(
  prepared: PreparedRun,
  faults: readonly AlertFault[],
  installation: PrometheusSetup,
  forSec: number,
): AlertRun[] {
  if (prepared.isDeployment) return buildFaultRuns(prepared, faults, installation, forSec);
  return [
    { prepared: withExporters(prepared, installation, ALERT_TAIL_MS), application: 0, isHealthy: false },
  ];
}

/** On a deployment, the rule with the longest `for` clause determines the duration of every run. */
function assertAlertRunsWithinLimits({ runs, groups }: AlertJob, isDeployment: boolean): void {
  const exceeded = isDeployment
    ? runs.map(({ prepared }) => exceededLimitOf(prepared.scenario)).find(Boolean)
    : null;
  if (!exceeded) return;
  const longest = groups.flatMap(({ rules }) => rules).reduce((a, b) => (b.forMs > a.forMs ? b : a));
  const problems: Problems = [];
  addError(problems, longest.at, `to outlast the for clause of ${longest.name}, ${exceeded.message}`, {
    expected: exceeded.expected,
    hint: 'shorten the for clause, or leave this rule out',
  });
  throwIfErrors(problems);
}

/** Keeps the found, expected and try rows, which locate the problem within a PromQL expression. */
function briefWarningLines(warnings: Problems): string[] {
  const blocks = warnings.map((warning) =>
    formatDiagnostic(warning)
      .split('\n')
      .flatMap((line) => (line.length <= PAGE_WIDTH ? line : wrapAnywhere(line, PAGE_WIDTH))),
  );
  return fitBlocks(
    blocks,
    MAX_WARNING_LINES,
    (count) => `--verbose shows ${pluralize(count, 'more warning')}.`,
  );
}

/** Runs the command and returns the exit status. */
export async function alertsCommand(request: AlertsRequest, host: CommandHost): Promise<number> {
  const result = await runAlerts(request, host);
  return result === null ? EXIT_INTERRUPTED : reportAlerts(result, request, host);
}

/** Null if it was interrupted. */
export async function runAlerts(
  request: AlertsRequest,
  { worker, output, interrupted }: CommandHost,
): Promise<AlertsResult | null> {
  const { runs, seed, metrics } = request;
  const warnings: Problems = [];
  const { ruleSet, config, others } = loadAlertInputs(request.files, warnings);
  const target = singleTarget(others);
  const prepared = prepare(target, request);
  const { isDeployment, scenario } = prepared;
  const installation = resolvePrometheusSetup(config, prepared, warnings);
  warnOfAbsentSeries(ruleSet, installation, scenario.deployment, warnings);
  const hasAlerts = alertNames(ruleSet).length > 0;
  const isComplete = request.verbose || request.json || !hasAlerts;
  if (isComplete) printDiagnostics(output, warnings);
  const warningLines = isComplete ? [] : printWarnings(output, briefWarningLines(warnings));
  if (!hasAlerts) {
    throw new UsageError('error: found no alert rule that can be evaluated. Pass a Prometheus rule file.');
  }
  const forSec = faultDurationSec(ruleSet);
  const faults = isDeployment ? faultsFor(request, prepared, forSec) : [];
  const job: AlertJob = {
    runs: runsFor(prepared, faults, installation, forSec),
    ...{ installation, groups: ruleSet.groups, seed, phaseCount: isDeployment ? 1 : EVALUATIONS_PER_RUN },
  };
  assertAlertRunsWithinLimits(job, isDeployment);
  const scenarios = job.runs.map((run) => run.prepared.scenario);
  const maxRuns = runs * job.runs.length;
  const isAdaptive = isDeployment && request.hasDefaultRuns === true;
  const bound = isAdaptive ? 'up to ' : '';
  announceLongWork(output, scenarios, maxRuns, null, bound);
  if (metrics !== undefined)
    for (const piece of metricsText(job.runs, faults, installation, seed)) writeOutput('--metrics', piece);
  const inProcessMs = inProcessMsFor(totalCpuMsOf(scenarios, maxRuns) * (isAdaptive ? ADAPTIVE_SHARE : 1));
  const workers = new Workers(
    createAlertWorker(job),
    { name: 'alerts', data: job },
    worker,
    null,
    inProcessMs,
  );
  const progress = startProgress(output, maxRuns, null, bound);
  const results: AlertRunResult[] = [];
  const runTasks = async (tasks: Iterable<number>): Promise<AlertRunResult[]> => {
    const { length } = results;
    for await (const result of workers.results(tasks, interrupted)) progress.update(results.push(result));
    return results.slice(length);
  };
  let byFault: FaultResults = [];
  try {
    if (isDeployment) byFault = await sampleFaults(faults, job, { runs, isAdaptive }, runTasks);
    else await runTasks(Array(runs).keys());
  } finally {
    progress.clear();
    workers.close();
  }
  if (interrupted.aborted) {
    printToStderr(output, `Interrupted after ${results.length} of ${bound}${maxRuns} runs.`);
    return null;
  }
  const scriptAssumptions = results.flatMap((each) => each.scriptAssumptions);
  const knownFailures = isDeployment ? gatherEvidence('alerts', { prepared, seed, scriptAssumptions }) : [];
  return { target, prepared, ruleSet, setup: installation, results, byFault, knownFailures, warningLines };
}
