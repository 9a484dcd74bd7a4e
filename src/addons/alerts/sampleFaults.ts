/** Gives fewer runs to a fault whose alert depends neither on the phases of Prometheus nor on an election. */
import { outcomesDiffer, type PlannedRun, sampleRuns } from '../../experiment/runner/sampleRuns.ts';
import type { AlertJob, AlertRunResult } from './alertWorker.ts';
import { type AlertFault, affectedNodesOf, HEALTHY_BASELINE } from './faults.ts';
import { lookbackMs } from './firings.ts';
import { shownInstance } from './shownLabels.ts';
import { type FaultResults, STILL_FIRING_MARGIN_MS } from './verdicts.ts';

const PILOT_SEEDS = 5;

/** The alerts that fire only while their cause lasts. Any other can outlast a sample that was scraped by chance. */
function alertsWithoutLookback({ groups }: AlertJob): ReadonlySet<string> {
  const rules = groups.flatMap((group) => group.rules);
  const lookingBack = rules.filter((rule) => lookbackMs(rule) + rule.keepFiringForMs > 0);
  if (lookingBack.some(({ kind }) => kind === 'record')) return new Set();
  return new Set(rules.flatMap(({ name }) => (lookingBack.some((rule) => rule.name === name) ? [] : name)));
}

/** True if one of `alerts` names a node that the fault hits, and fires from early in the run to its end. */
function hasLastingAlert(
  { fired, endMs }: AlertRunResult,
  fault: AlertFault,
  alerts: ReadonlySet<string>,
  { installation }: AlertJob,
): boolean {
  const nodes = affectedNodesOf(fault);
  const hit = installation.targets.filter(({ node }) => node !== null && nodes.includes(node));
  return fired.some(
    ({ alert, node, firstMs, lastMs }) =>
      alerts.has(alert) &&
      hit.some(({ labels }) => shownInstance(labels.instance ?? '', installation) === node) &&
      lastMs - firstMs >= 2 * STILL_FIRING_MARGIN_MS &&
      endMs - lastMs <= STILL_FIRING_MARGIN_MS,
  );
}

const kindOf = ({ fired, isOpen }: AlertRunResult): string =>
  JSON.stringify([isOpen, [...new Set(fired.map(({ alert }) => alert))].sort()]);

/** @param runTasks runs tasks of `createAlertWorker` */
export async function sampleFaults(
  faults: readonly AlertFault[],
  job: AlertJob,
  { runs, isAdaptive }: { readonly runs: number; readonly isAdaptive: boolean },
  runTasks: (tasks: readonly number[]) => Promise<readonly AlertRunResult[]>,
): Promise<FaultResults> {
  const trusted = new Set(alertsWithoutLookback(job));
  const simulate = async (planned: readonly PlannedRun<AlertFault>[]) => {
    const tasks = planned.map(({ fault, seedIndex }) => seedIndex * faults.length + faults.indexOf(fault));
    const results = await runTasks(tasks);
    // An alert that also fires on a healthy cluster detects nothing.
    for (const { fired } of results.filter((_, index) => planned[index]!.fault === HEALTHY_BASELINE))
      for (const { alert } of fired) trusted.delete(alert);
    return results;
  };
  const samples = await sampleRuns(
    faults.map((fault) => [fault]),
    {
      seeds: runs,
      pilotSeeds: PILOT_SEEDS,
      simulate,
      sizeFor(results, fault) {
        // The first fault shows how much the phases can delay an alert.
        const isFirst = fault === faults.find(({ isHarmless }) => !isHarmless);
        if (!isAdaptive || isFirst || fault.isHarmless || fault.mayEndEarly) return 'full';
        const isCertain = results.every((result) => hasLastingAlert(result, fault, trusted, job));
        return isCertain && !outcomesDiffer(results, kindOf) ? 'pilot' : 'full';
      },
    },
  );
  return [...samples];
}
