/** Describes the faults of a run in a few words, for the table and the verdict of `sentinelsim test`. */

import { placementOf, siteNounOf } from '../domain/deployment/placement.ts';
import { isRepair, toRecordedAction } from '../domain/runResult/actions/classifyActions.ts';
import {
  partitionedHostText,
  podActionText,
  podRepairText,
} from '../domain/runResult/actions/podActionText.ts';
import { plainFaultText } from '../domain/runResult/actions/timelineEntryText.ts';
import { isEndedByStart } from '../domain/scenario/actionTable.ts';
import { actionDurationUs, type Scenario, type TimelineEntry } from '../domain/scenario/scenario.ts';
import { type Clauses, clausesText } from '../util/text/clauses.ts';
import { formatExactMs, pluralize } from '../util/text/format.ts';
import { brokenClusterClauses } from './brokenCluster.ts';
import { percentileText } from './measuredValues.ts';
import { failureRankOf } from './search/checkAdvice.ts';
import { isNamedFaultRun } from './search/namedFaultRuns.ts';
import type { SearchFinding } from './search/search.ts';
import type { SearchPlan } from './search/searchPlan.ts';
import type { Counterexample } from './search/searchTasks.ts';

const HOST_STATES: Readonly<Record<string, string>> = { 'power-off': 'is down', isolate: 'is partitioned' };

/** Null unless pods give the entry another meaning. */
export function podEntryText(entry: TimelineEntry, { deployment, timeline }: Scenario): string | null {
  const { verb } = entry;
  if (deployment.kubernetes === undefined || !('target' in verb)) return null;
  if (verb.do !== 'start') return podActionText(verb.do, verb.target, deployment);
  const fault = timeline
    .slice(0, timeline.indexOf(entry))
    .findLast(
      (each) =>
        'target' in each.verb &&
        isEndedByStart(each.verb.do) &&
        each.verb.target.join() === verb.target.join(),
    );
  return fault === undefined ? null : podRepairText(fault.verb.do, verb.target, deployment);
}

/** Names a fault that hits all nodes of a host by that host. */
function entryText(entry: TimelineEntry, { deployment }: Scenario): string {
  const { verb } = entry;
  if (verb.do === 'command') return `${plainFaultText(entry)} is sent`;
  const site =
    'target' in verb && placementOf(deployment).sites.find(({ name }) => name === verb.target.join());
  const state = HOST_STATES[verb.do];
  const forUs = actionDurationUs(verb);
  const duration = forUs === null ? '' : ` for ${formatExactMs(forUs / 1000)}`;
  const noun = siteNounOf(deployment);
  if (site && state !== undefined)
    return `${site.name.startsWith(noun) ? '' : `the ${noun} `}${site.name} ${state}${duration}`;
  const onPods = 'target' in verb ? podActionText(verb.do, verb.target, deployment) : null;
  if (onPods !== null) return onPods;
  if (verb.do === 'isolate' && deployment.kubernetes !== undefined && deployment.boxes.has(verb.target[0]!)) {
    return partitionedHostText(verb.target, deployment) + duration;
  }
  if (state === undefined || !('target' in verb)) return plainFaultText(entry);
  if ('wholeHost' in verb) return `the host of ${verb.target.join(', ')} ${state}${duration}`;
  if (deployment.boxes.has(verb.target.join())) return `${verb.target[0]} ${state}${duration}`;
  const isHost = placementOf(deployment).hosts.some(({ nodes }) => nodes.join() === verb.target.join());
  if (!isHost) return plainFaultText(entry);
  return `the host of ${verb.target[0]} ${state}${duration}`;
}

export function countFaults({ timeline }: Scenario): number {
  return timeline.filter(({ verb }) => !isRepair(toRecordedAction(verb))).length;
}

/** A clause that can follow "when": `redis-master is shut down for 30 s`. */
export function faultSummary(scenario: Scenario): string {
  const [first, second] = scenario.timeline;
  if (first === undefined) return 'no fault is injected';
  const faults = countFaults(scenario);
  if (faults > 1) return `${pluralize(faults, 'fault')} are injected`;
  const text = entryText(first, scenario);
  if (second?.verb.do !== 'start') return text;
  const duration = formatExactMs((second.atUs - first.atUs) / 1000);
  if (scenario.deployment.kubernetes !== undefined && (first.verb.do === 'kill' || first.verb.do === 'stop'))
    return `${text} and replaced after ${duration}`;
  return first.verb.do === 'kill' ? `${text} and restarts after ${duration}` : `${text} for ${duration}`;
}

/** The failover before time zero that a counterexample starts from, if any. */
export function earlierFailoverOf({ index }: Counterexample, { space }: SearchPlan) {
  const faultCase =
    space.kind === 'single' && !isNamedFaultRun(index) ? space.cases[index % space.cases.length]! : null;
  return faultCase?.isAfterFailover ? faultCase.failover : null;
}

/** The scenario without the actions by which `test` chose the master. */
export function withoutPreparation(
  { prepared: { scenario } }: Counterexample,
  { space }: SearchPlan,
): Scenario {
  return space.kind === 'single'
    ? { ...scenario, timeline: scenario.timeline.filter(({ atUs }) => atUs >= 0) }
    : scenario;
}

/** Like {@link faultSummary}, and names the master if an earlier failover has changed it. */
export function counterexampleSummary(counterexample: Counterexample, plan: SearchPlan): string {
  const failover = earlierFailoverOf(counterexample, plan);
  const fault = faultSummary(withoutPreparation(counterexample, plan));
  return failover === null ? fault : `${fault} (after a failover to ${failover.promoted})`;
}

/** The first is that of the headline, the cause and the replay. */
export function failedWorstFirst(findings: readonly SearchFinding[]): SearchFinding[] {
  const rankOf = ({ check, tally }: SearchFinding) => failureRankOf(check, tally.smallest?.isPlainCrash);
  return findings.filter(({ verdict }) => verdict === 'falsified').sort((a, b) => rankOf(a) - rankOf(b));
}

/** What went wrong and under which fault, without a capital. `what` is the main clause without the fault. */
export function failureClauses(
  finding: SearchFinding,
  plan: SearchPlan,
): Clauses & { readonly what: string } {
  const { check, counterexample, atPercentile } = finding;
  const when = ` when ${counterexampleSummary(counterexample!, plan)}`;
  const violation = counterexample!.violation!;
  const unmet = `"${check.name}" is not met`;
  if (atPercentile !== null) return { what: unmet, main: unmet, detail: percentileText(finding) };
  if (check.requirement?.faults) return { what: unmet, main: unmet, detail: violation };
  if (check.requirement !== null || check.property !== null)
    return { what: unmet, main: unmet + when, detail: violation };
  const broken = check.name === 'keeps-data' ? null : brokenClusterClauses(plan);
  if (broken !== null) return { what: broken.main, ...broken };
  const { main, detail } = counterexample!.clauses ?? { main: violation };
  return { what: main, main: main + when, detail };
}

export const failureText = (finding: SearchFinding, plan: SearchPlan): string =>
  clausesText(failureClauses(finding, plan));
