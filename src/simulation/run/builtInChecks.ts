/** The built-in checks of `sentinelsim test`. Each one is evaluated on a single run result. */

import { allowsDataLoss } from '../../domain/deployment/allowedRules.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { proxyNamed } from '../../domain/deployment/platforms/proxy.ts';
import { replicationRootsOf } from '../../domain/deployment/replicationRoots.ts';
import { hasLostEarlierWrites, STORED_AFTER_MS } from '../../domain/metrics/earlierWrites.ts';
import { countElections } from '../../domain/metrics/elections.ts';
import { missingKeysText } from '../../domain/metrics/lostDataset.ts';
import { FULL_RESYNC_REASONS, inSyncAtMs, resyncLoopOf } from '../../domain/metrics/resyncs.ts';
import { lostWritesOf } from '../../domain/metrics/runMetrics.ts';
import { splitBrainMs } from '../../domain/metrics/splitBrain.ts';
import { applicationClientsOf, isWriter, writeDowntimeOf } from '../../domain/metrics/writeOutage.ts';
import { isRepair } from '../../domain/runResult/actions/classifyActions.ts';
import { parseSwitch } from '../../domain/runResult/eventPayloads.ts';
import { gapResolutionUs } from '../../domain/runResult/measureClient.ts';
import type { RunAction, RunClient, RunDocument } from '../../domain/runResult/runDocument.ts';
import { actionRowOf, isEndedByStart } from '../../domain/scenario/actionTable.ts';
import { CHECK_STATEMENTS } from '../../domain/scenario/checkNames.ts';
import { isOperation } from '../../domain/scenario/operations.ts';
import { keysAtTimeZeroOf } from '../../domain/scenario/runConditions.ts';
import type { Scenario, TimelineEntry } from '../../domain/scenario/scenario.ts';
import { longFaultMs, toleratedOutageMs } from '../../domain/scenario/timeSpans.ts';
import type { PropertyVerdict } from '../../domain/verdict/propertyVerdict.ts';
import { clausesText } from '../../util/text/clauses.ts';
import { formatMs } from '../../util/text/format.ts';
import { hasExtraMaster, healthProblemsOf } from './clusterHealth.ts';
import { describeUnhealthyState } from './finalState.ts';
import { configuredMastersOf } from './masterGroups.ts';

export type UnevaluatedRun = Omit<RunDocument, 'expectations'>;

/** A run result with its scenario and the values that the checks share. Times are in ms after time zero. */
interface RunFacts {
  readonly run: UnevaluatedRun;
  readonly scenario: Scenario;
  /** When the first fault from time zero on begins. Earlier actions only prepare the cluster. */
  readonly faultAt: number;
  /** When the last fault ends. The end of the run if a fault is permanent. */
  readonly overAt: number;
  /** Whose outage is the cluster's failure. No failover helps a client that is partitioned with a node's host. */
  readonly writers: readonly RunClient[];
}

export interface ClientOutage {
  readonly client: RunClient;
  readonly from: number;
  readonly to: number;
}

export interface BuiltInCheck {
  readonly name: string;
  /** The expected behavior, in one phrase. */
  readonly statement: string;
  /** For a check that only measures, and so passes although its statement may be false. */
  readonly title?: string;
  /** True for a pass/fail check, false for a check that only measures a value. */
  readonly canFail: boolean;
  evaluate(facts: RunFacts): PropertyVerdict;
}

const NOT_APPLICABLE: PropertyVerdict = { violation: null, witnessed: false };
const HOLDS: PropertyVerdict = { violation: null, witnessed: true };

function violated(main: string, detail: string): PropertyVerdict {
  const clauses = { main, detail };
  return { violation: clausesText(clauses), clauses, witnessed: true };
}

export const ENDS_PROCESS = /^(SHUTDOWN|SENTINEL SIMULATE-FAILURE)\b/i;

/** True if the timeline ends the node and does not start it again. */
export function isLeftDown(node: string, { actions }: UnevaluatedRun, deployment: Deployment): boolean {
  const own = actions.filter(({ args }) => args.includes(node));
  // A replica exits if it cannot write to its disk, and only a pod's is restarted in the simulation.
  if (deployment.kubernetes === undefined && own.some((action) => action.do === 'disk')) return true;
  const end = own.findLast(
    ({ do: name, args }) =>
      isEndedByStart(name) || (name === 'command' && ENDS_PROCESS.test(args.slice(1).join(' '))),
  );
  if (end === undefined) return false;
  // The kubelet restarts a container that exits, and a pod's nodes all start with any one of them.
  if (deployment.kubernetes !== undefined)
    return end.do !== 'command' && !actions.some(({ t, do: name }) => name === 'start' && t >= end.t);
  // A start has no effect on a node that is still shutting down.
  const { stopGraceMs } = [...deployment.redis, ...deployment.sentinels].find(({ name }) => name === node)!;
  const exitedAt =
    actionRowOf(end.do).ends === 'shutdown' || end.do === 'command' ? end.t + stopGraceMs + 1 : end.t;
  return !own.some(({ t, do: name }) => name === 'start' && t >= exitedAt);
}

/** False for a start of nodes that an earlier start has already brought back. */
function isEffectiveStart(action: RunAction, index: number, actions: readonly RunAction[]): boolean {
  const previousOn = (node: RunAction['args'][number]) =>
    actions.slice(0, index).findLast(({ args }) => args.includes(node));
  return action.do === 'start' && action.args.some((node) => previousOn(node)?.do !== 'start');
}

/** An operation leaves no node down on purpose, and its own downtime is planned. */
const endsWithOperation = (timeline: readonly TimelineEntry[]): boolean =>
  isOperation(timeline.at(-1)?.verb.do ?? '');

function faultsEndMs(run: UnevaluatedRun, scenario: Scenario): number {
  const { timeline, deployment } = scenario;
  const durationUs = Math.max(scenario.durationUs, 1000 * run.durationMs);
  if (
    !endsWithOperation(timeline) &&
    run.final.some((view) => 'down' in view && isLeftDown(view.node, run, deployment))
  )
    return durationUs / 1000;
  const endOf = ({ atUs, verb }: TimelineEntry) =>
    atUs + ('forUs' in verb ? (verb.forUs ?? durationUs - atUs) : 0);
  const endsMs = [
    ...timeline.flatMap((entry) => (entry.verb.do === 'start' ? [] : endOf(entry) / 1000)),
    ...run.actions.filter(isEffectiveStart).map(({ t }) => t),
  ];
  return Math.min(durationUs / 1000, Math.max(0, ...endsMs));
}

function collectFacts(run: UnevaluatedRun, scenario: Scenario): RunFacts {
  const writers = applicationClientsOf(run).filter(isWriter);
  const standalone = writers.filter((client) => planOf(client, scenario).at === null);
  return {
    run,
    scenario,
    faultAt: (scenario.timeline.find(({ atUs }) => atUs >= 0)?.atUs ?? 0) / 1000,
    overAt: faultsEndMs(run, scenario),
    writers: standalone.length > 0 ? standalone : writers,
  };
}

const planOf = (client: RunClient, { clients }: Scenario) =>
  clients.find(({ name }) => name === client.name)!;

/** The outages that still go on at `atMs`, and by then have lasted longer than a failover takes. */
function outagesAt(atMs: number, { run, writers, faultAt, overAt, scenario }: RunFacts): ClientOutage[] {
  if (atMs < run.durationMs && endsWithOperation(scenario.timeline)) return [];
  // After a split vote, a scenario with a permanent fault may end before Sentinel tries again.
  if (overAt >= run.durationMs && countElections(run).split > 0) return [];
  const toleratedMs = toleratedOutageMs(scenario.deployment);
  return writers
    .flatMap((client) => client.gaps.map(([from, to]) => ({ client, from, to })))
    .filter(({ client, from, to }) => {
      const nextWriteAt = from + gapResolutionUs(planOf(client, scenario).writeUs ?? 0) / 1000;
      return to >= atMs && atMs - Math.max(nextWriteAt, faultAt) > toleratedMs;
    });
}

const findOutageAt = (atMs: number, facts: RunFacts): ClientOutage | undefined => outagesAt(atMs, facts)[0];

function outageText({ client, from, to }: ClientOutage, { run, overAt }: RunFacts): string {
  if (client.acked === 0) return 'no write succeeds, even before the fault';
  if (overAt >= run.durationMs) return `writes have not resumed after ${formatMs(to - from)}`;
  if (to < run.durationMs - 1000)
    return `writes resume only when the fault ends (${formatMs(to - from)} of write downtime)`;
  return `writes have not resumed ${formatMs(run.durationMs - overAt)} after the fault ended`;
}

/** The configured masters, or their successors if a failover happened before time zero. */
export function mastersAtZero({ startUp }: UnevaluatedRun, deployment: Deployment): string[] {
  const roots = replicationRootsOf(deployment);
  const successors = startUp.flatMap(({ event, message }) =>
    event === '+switch-master' ? parseSwitch(message).to : [],
  );
  return configuredMastersOf(deployment).map(
    (first) => successors.findLast((name) => roots.get(name) === first) ?? first,
  );
}

function isMasterHit({ run, scenario }: RunFacts): boolean {
  const targets = run.actions.flatMap((action) =>
    action.t < 0 || isRepair(action) ? [] : action.args.flat(),
  );
  return mastersAtZero(run, scenario.deployment).some((name) => targets.includes(name));
}

function checkFailover(facts: RunFacts): PropertyVerdict {
  const { run, overAt } = facts;
  const downtime = writeDowntimeOf(run);
  if (!downtime?.ms) return NOT_APPLICABLE;
  const outage = findOutageAt(overAt, facts);
  const isPromoted = run.failovers.some(({ promotedAt }) => promotedAt !== null && promotedAt < overAt);
  const isFailoverMissing = outage !== undefined && !isPromoted && isMasterHit(facts);
  return {
    ...(isFailoverMissing ? violated('no failover happens', outageText(outage, facts)) : HOLDS),
    value: downtime.ms,
    ...(downtime.isOpen && { isOpen: true }),
  };
}

/** An outage that lasts until the repair, or until the end of the run. */
const findLastingOutage = (facts: RunFacts) =>
  findOutageAt(facts.overAt, facts) ?? findOutageAt(facts.run.durationMs, facts);

/** The checks that such an outage fails. */
export const OUTAGE_CHECKS: readonly string[] = ['takes-over', 'writes-go-on'];

/** Those of all clients. Empty if even the repair does not end one of them. */
export function outagesUntilRepairOf(run: UnevaluatedRun, scenario: Scenario): ClientOutage[] {
  const facts = collectFacts(run, scenario);
  const outlastsRepair = facts.overAt < run.durationMs && findOutageAt(run.durationMs, facts) !== undefined;
  return outlastsRepair ? [] : outagesAt(facts.overAt, facts);
}

/** The clients, on any host, that still could not write at the end of a fault that was long enough for a failover. */
export function clientsAwaitingRepair(run: UnevaluatedRun, scenario: Scenario): RunClient[] {
  const facts = collectFacts(run, scenario);
  if (Math.round(facts.overAt - facts.faultAt) < longFaultMs(scenario.deployment, false)) return [];
  return outagesAt(facts.overAt, { ...facts, writers: run.clients.filter(isWriter) }).map(
    ({ client }) => client,
  );
}

/** A master refuses writes briefly after its promotion or its return, which does not explain an outage that goes on. */
function lacksReplicas({ client, from, to }: ClientOutage): boolean {
  const [firstAt, lastAt] = client.refusedAt.NOREPLICAS ?? [to, from];
  return lastAt > (from + to) / 2 && firstAt < to - (to - from) / 4;
}

function checkWritesContinue(facts: RunFacts): PropertyVerdict {
  const { scenario, writers } = facts;
  if (writers.length === 0) return NOT_APPLICABLE;
  const outage = findLastingOutage(facts);
  if (outage === undefined) return HOLDS;
  const proxy = proxyNamed(scenario.deployment, planOf(outage.client, scenario).connect);
  const path = proxy === undefined ? '' : ` through HAProxy (${proxy.name})`;
  const refusal = lacksReplicas(outage) ? 'min-replicas-to-write is not met (NOREPLICAS), and ' : '';
  return violated(`writes${path} stop`, refusal + outageText(outage, facts));
}

/** The step of a failover that did not succeed, or the setting that made the master refuse writes. */
export type OutageCause = 'quorum' | 'election' | 'min-replicas' | 'promotion';

/** Null if writes resume in time, or stop for another reason. */
export function outageCauseOf(run: UnevaluatedRun, scenario: Scenario): OutageCause | null {
  const facts = collectFacts(run, scenario);
  const outage = findLastingOutage(facts);
  if (outage === undefined) return null;
  if (checkFailover(facts).violation === null) return lacksReplicas(outage) ? 'min-replicas' : null;
  const hasHappened = (name: string) => run.events.some(({ t, event }) => t < facts.overAt && event === name);
  if (hasHappened('+elected-leader')) return 'promotion';
  return hasHappened('+odown') ? 'election' : 'quorum';
}

function measureLostWrites({ run }: RunFacts): PropertyVerdict {
  const value = lostWritesOf(run.clients);
  return value === null ? NOT_APPLICABLE : { violation: null, witnessed: true, value };
}

function checkRecovery(facts: RunFacts): PropertyVerdict {
  const { run, overAt: endMs } = facts;
  if (endMs >= run.durationMs) return NOT_APPLICABLE;
  const problem = describeUnhealthyState(run, facts.scenario.deployment);
  const loop = resyncLoopOf(run, endMs);
  if (loop.length > 0 && problem !== null) {
    const { replica, cause } = loop.at(-1)!;
    const detail = `${loop.length} full resyncs of ${replica}, because ${FULL_RESYNC_REASONS[cause]}`;
    return violated('a resync starts over for ever', detail);
  }
  if (problem !== null) {
    const detail = `even ${formatMs(run.durationMs - endMs)} after the fault ended, ${problem}`;
    return {
      ...violated('the cluster does not recover', detail),
      ...(hasExtraMaster(run, facts.scenario.deployment) && { outcome: 'two-masters' as const }),
    };
  }
  // Most of the time that a rolling update takes is no recovery.
  if (run.actions.some((action) => action.do === 'rollout')) return HOLDS;
  const value = inSyncAtMs(run) - endMs;
  return { violation: null, witnessed: true, ...(value > 0 && { value }) };
}

/** From the end of the last fault until all replicas are in sync, or else until the run ends. Null if a fault does not end. */
export function timeToSyncOf(
  run: UnevaluatedRun,
  scenario: Scenario,
): { ms: number; isOpen: boolean } | null {
  const fromMs = faultsEndMs(run, scenario);
  if (fromMs >= run.durationMs) return null;
  const isOpen = healthProblemsOf(run, scenario.deployment).length > 0;
  return { ms: Math.max(0, (isOpen ? run.durationMs : inSyncAtMs(run)) - fromMs), isOpen };
}

function checkDataKept({ run, scenario, faultAt }: RunFacts): PropertyVerdict {
  const missing = missingKeysText(run, keysAtTimeZeroOf(scenario));
  if (missing !== null) return violated('data is lost', missing);
  const hasEarlyWrites = run.clients.some(
    (client) => client.acked > 0 && planOf(client, scenario).fromUs / 1000 < faultAt - STORED_AFTER_MS,
  );
  if (!hasEarlyWrites || run.clients.every(({ lost }) => lost === null)) return NOT_APPLICABLE;
  if (!hasLostEarlierWrites(run.clients, faultAt)) return HOLDS;
  return violated('data is lost', 'the final master lacks keys that were written well before the fault');
}

export const BUILT_IN_CHECKS: readonly BuiltInCheck[] = [
  {
    name: 'keeps-data',
    statement: CHECK_STATEMENTS['keeps-data'],
    canFail: true,
    evaluate: checkDataKept,
  },
  {
    name: 'takes-over',
    statement: CHECK_STATEMENTS['takes-over'],
    canFail: true,
    evaluate: checkFailover,
  },
  {
    name: 'writes-go-on',
    statement: CHECK_STATEMENTS['writes-go-on'],
    canFail: true,
    evaluate: checkWritesContinue,
  },
  {
    name: 'comes-back',
    statement: CHECK_STATEMENTS['comes-back'],
    canFail: true,
    evaluate: checkRecovery,
  },
  {
    name: 'lost-writes',
    statement: 'no acknowledged write is lost',
    title: 'Lost writes are measured',
    canFail: false,
    evaluate: measureLostWrites,
  },
  {
    name: 'second-master',
    statement: 'there is no split brain',
    title: 'Split brain is measured',
    canFail: false,
    evaluate: ({ run }) => ({ violation: null, witnessed: true, value: splitBrainMs(run) }),
  },
];

export function builtInChecksFor(deployment: Deployment): BuiltInCheck[] {
  return BUILT_IN_CHECKS.filter(({ name }) => name !== 'keeps-data' || !allowsDataLoss(deployment));
}

/** False for a check whose violation is the same however long the run goes on. */
export const dependsOnDuration = (name: string) => name !== 'keeps-data';

/** Evaluates the named checks on one run. Verdicts are in the order of {@link BUILT_IN_CHECKS}. */
export function evaluateBuiltInChecks(
  run: UnevaluatedRun,
  scenario: Scenario,
  names: readonly string[],
): PropertyVerdict[] {
  const facts = collectFacts(run, scenario);
  return BUILT_IN_CHECKS.filter(({ name }) => names.includes(name)).map(({ evaluate }) => evaluate(facts));
}
