/** Evaluates a scenario's expectations against its run result. */

import { lookUp } from '../../../models/lookUp.ts';
import {
  countResyncs,
  fullResyncText,
  mainFullResyncOf,
  resyncLoopOf,
} from '../../domain/metrics/resyncs.ts';
import { failoverTimeMs, lostWritesOf, promotionsOf } from '../../domain/metrics/runMetrics.ts';
import { applicationClientsOf, isWriter, writeDowntimeOf } from '../../domain/metrics/writeOutage.ts';
import { SURVIVES_NEXT_CRASH } from '../../domain/runResult/nextCrash.ts';
import { crashFigureText } from '../../domain/runResult/nextCrashText.ts';
import type { RunClient, RunEvent, RunExpectation } from '../../domain/runResult/runDocument.ts';
import type { EventMatcher, Expectation, Scenario } from '../../domain/scenario/scenario.ts';
import type { PropertyVerdict } from '../../domain/verdict/propertyVerdict.ts';
import { nearestWord } from '../../util/parsing/typoSuggestion.ts';
import { groupBy } from '../../util/sorted.ts';
import { evaluateBuiltInChecks, timeToSyncOf, type UnevaluatedRun } from './builtInChecks.ts';
import { healthProblemsOf } from './clusterHealth.ts';
import { describeUnhealthyState } from './finalState.ts';
import { missedSelectionOf } from './missedTargets.ts';
import { canBreakLater, unfinishedPartOf } from './unfinishedTimeline.ts';

export interface ExpectationResult
  extends Omit<RunExpectation, 'expect'>,
    Pick<PropertyVerdict, 'value' | 'isOpen'> {
  /** No failover was due, or no single master is left to count lost writes on. */
  readonly isInapplicable?: boolean;
}

const NO_WRITER: ExpectationResult = {
  held: false,
  observed: 'no client writes',
  needs: 'a client that writes until the run ends, such as clients: [{ name: app, write: 100ms }]',
};
const NO_ACKNOWLEDGED_WRITE: ExpectationResult = {
  held: false,
  observed: 'no write was acknowledged',
  needs: 'a write that succeeds; sentinelsim explain shows why none does',
};
const CHECK_NOT_EXERCISED: ExpectationResult = {
  held: false,
  observed: 'not exercised',
  needs: 'a fault of the master that ends during the run, and a client that writes from 5 s before it',
};

const hasSentRequests = (client: RunClient): boolean =>
  isWriter(client) || client.received !== undefined || Object.keys(client.refused).length > 0;

export function evaluateExpectations(scenario: Scenario, run: UnevaluatedRun): RunExpectation[] {
  return scenario.expect.map((expectation) => {
    const { held, observed, needs, unmeasuredMaster } = judgeExpectation(expectation, run, scenario);
    return {
      expect: expectation.text,
      held,
      observed,
      ...(needs !== undefined && { needs }),
      ...(unmeasuredMaster && { unmeasuredMaster }),
    };
  });
}

/** Judges a run by a threshold or any other expectation, for all commands, the lab and the library. */
export function judgeExpectation(
  expectation: Expectation,
  run: UnevaluatedRun,
  scenario: Scenario,
): ExpectationResult {
  const evaluation = evaluate(expectation, run, scenario);
  const needs = evaluation.held ? missingEvidenceOf(expectation, run, scenario) : null;
  return needs === null ? evaluation : { ...evaluation, needs };
}

/** What an expectation needs if it holds only because the run missed what it is about. */
function missingEvidenceOf(expectation: Expectation, run: UnevaluatedRun, scenario: Scenario): string | null {
  const { timeline, durationUs, clients } = scenario;
  if (timeline.length > 0 && timeline.every(({ atUs }) => atUs > durationUs))
    return 'a longer duration, because the run ends before its first action';
  const missed = missedSelectionOf(run, scenario);
  if (missed !== null) return missed;
  const unfinished = canBreakLater(expectation) ? unfinishedPartOf(run, scenario) : null;
  if (unfinished !== null) return `a longer duration, because the run ends ${unfinished}`;
  if (expectation.kind === 'fullResyncs' && canBreakLater(expectation) && isResyncPending(run, scenario))
    return `a run that ends in sync, but ${describeUnhealthyState(run, scenario.deployment)}`;
  if (expectation.kind === 'refused') {
    const kinds = applicationClientsOf(run, expectation.client).flatMap(({ refused }) =>
      Object.keys(refused),
    );
    const meant = nearestWord(expectation.refusal, kinds);
    const isMisspelt = meant !== null && meant.toUpperCase() !== expectation.refusal.toUpperCase();
    return isMisspelt ? `the exact kind of error: clients got ${meant}, not ${expectation.refusal}` : null;
  }
  if (expectation.kind !== 'lostWrites' || expectation.client !== null || expectation.atMost === null)
    return null;
  // A client's record of its writes goes down with its host.
  const absent = clients.find(
    ({ name, writeUs, isAdded }) => writeUs !== null && !isAdded && clientsOf(run, name).length === 0,
  );
  return absent === undefined
    ? null
    : `${absent.name} to run at the end, or client: NAME to count the writes of another client`;
}

/** After a permanent fault the cluster is never healthy, so only a replica without a link counts. */
function isResyncPending(run: UnevaluatedRun, scenario: Scenario): boolean {
  return (
    timeToSyncOf(run, scenario)?.isOpen ??
    healthProblemsOf(run, scenario.deployment).some(({ code }) => code === 'out-of-sync')
  );
}

function evaluate(expectation: Expectation, run: UnevaluatedRun, scenario: Scenario): ExpectationResult {
  switch (expectation.kind) {
    case 'failover':
      return evaluateFailover(expectation.happens, expectation.withinUs, run);
    case 'failovers':
      return evaluateCount(promotionsOf(run).length, expectation);
    case 'fullResyncs': {
      const [{ full }, main] = [countResyncs(run), mainFullResyncOf(run.fullResyncs)];
      const observed = main === undefined ? String(full) : `${full} (${fullResyncText(main)})`;
      return { ...evaluateCount(full, expectation), observed };
    }
    case 'inSync':
      return evaluateInSync(expectation.withinUs, run, scenario);
    case 'lostWrites': {
      const clients = clientsOf(run, expectation.client);
      if (!clients.some(isWriter)) return NO_WRITER;
      const lost = lostWritesOf(clients);
      if (lost === null)
        return { held: false, observed: 'no single master at the end', isInapplicable: true };
      if (clients.every(({ acked }) => acked === 0)) return NO_ACKNOWLEDGED_WRITE;
      const count = evaluateCount(lost, expectation);
      const limitsAll = expectation.client === null && expectation.atMost !== null;
      const unmeasuredMaster = count.held && limitsAll && run.unmeasuredSplitBrain?.[0]?.node;
      return unmeasuredMaster ? { ...count, unmeasuredMaster } : count;
    }
    case 'downtime': {
      const downtime = writeDowntimeOf(run, expectation.client);
      return downtime === null ? NO_WRITER : evaluateDuration(downtime.ms, expectation, downtime.isOpen);
    }
    case 'refused':
      return evaluateRefused(expectation, run);
    case 'keys': {
      const view = run.final.find(({ node }) => node === expectation.node);
      if (view === undefined || !('keys' in view)) return { held: false, observed: 'not running' };
      return evaluateCount(view.keys, expectation);
    }
    case 'master':
      return evaluateMaster(expectation.node, run);
    case 'event': {
      const [firstMatch] = occurrences(expectation, run);
      const observed =
        firstMatch === undefined ? 'never' : `at ${seconds(firstMatch.t)} on ${firstMatch.node}`;
      return { held: (firstMatch !== undefined) === expectation.happens, observed };
    }
    case 'elapsed':
      return evaluateElapsed(expectation, run);
    case 'check': {
      if (expectation.name === SURVIVES_NEXT_CRASH) return evaluateNextCrash(run);
      const { violation, witnessed } = evaluateBuiltInChecks(run, scenario, [expectation.name])[0]!;
      return witnessed ? { held: violation === null, observed: violation ?? 'yes' } : CHECK_NOT_EXERCISED;
    }
  }
}

function evaluateNextCrash({ nextCrash }: UnevaluatedRun): ExpectationResult {
  if (nextCrash === undefined)
    return { held: false, observed: 'no crash was tried', needs: 'a simulation with Sentinels' };
  const evaluation = { held: nextCrash.survives, observed: crashFigureText(nextCrash) };
  if (nextCrash.noTrial === 'limit') return { ...evaluation, needs: 'a shorter run, or fewer writes' };
  if (nextCrash.noTrial === 'unfinished-timeline') return { ...evaluation, needs: 'a longer duration' };
  return evaluation;
}

function clientsOf(run: UnevaluatedRun, name: string | null): readonly RunClient[] {
  return name === null ? run.clients : run.clients.filter((client) => client.name === name);
}

function evaluateCount(
  value: number,
  { atLeast, atMost }: Record<'atLeast' | 'atMost', number | null>,
): ExpectationResult {
  return { held: isWithin(value, atLeast, atMost), observed: String(value), value };
}

interface SpanBounds {
  readonly atLeastUs: number | null;
  readonly atMostUs: number | null;
}

function evaluateDuration(
  ms: number,
  { atLeastUs, atMostUs }: SpanBounds,
  isOpen = false,
): ExpectationResult {
  const held = isWithin(ms * 1000, atLeastUs, atMostUs) && !(isOpen && atMostUs !== null);
  const observed = isOpen ? `over ${seconds(ms)}: writes have not resumed` : seconds(ms);
  return { held, observed, value: ms, ...(isOpen && { isOpen }) };
}

function evaluateInSync(withinUs: number, run: UnevaluatedRun, scenario: Scenario): ExpectationResult {
  const time = timeToSyncOf(run, scenario);
  if (time === null)
    return { held: false, observed: 'a fault does not end', needs: 'faults that end, as with for 30s' };
  const isInTime = 1000 * time.ms <= withinUs;
  if (!time.isOpen) return { held: isInTime, observed: seconds(time.ms), value: time.ms };
  const unmet = { held: false, value: time.ms, isOpen: true } as const;
  const observed = `over ${seconds(time.ms)}: ${describeUnhealthyState(run, scenario.deployment)}`;
  if (resyncLoopOf(run, run.durationMs - time.ms).length > 0)
    return { ...unmet, observed: `${observed}, and a resync starts over for ever` };
  return { ...unmet, observed, ...(isInTime && { needs: 'a longer duration' }) };
}

function evaluateRefused(
  expectation: Expectation & { kind: 'refused' },
  run: UnevaluatedRun,
): ExpectationResult {
  const clients = applicationClientsOf(run, expectation.client);
  if (!clients.some(hasSentRequests)) return NO_WRITER;
  const spans = clients.flatMap(({ refusedAt, hasOpenOutage: isDown, gaps }) => {
    const at = lookUp(refusedAt, expectation.refusal) ?? lookUp(refusedAt, expectation.refusal.toUpperCase());
    if (at === undefined) return [];
    const isLatest = Object.values(refusedAt).every(([, lastMs]) => lastMs <= at[1]);
    return { ms: at[1] - at[0], isOpen: isDown === true && isLatest && at[1] > gaps.at(-1)![0] };
  });
  // The expectation limits how long clients got this error. If they never got it, it passes only if it has an
  // upper bound and no lower bound.
  if (spans.length === 0)
    return { held: expectation.atMostUs !== null && expectation.atLeastUs === null, observed: 'never' };
  return evaluateDuration(
    Math.max(...spans.map(({ ms }) => ms)),
    expectation,
    spans.some(({ isOpen }) => isOpen),
  );
}

/** Returns, in order, the events with this name and, if given, this node and message prefix. */
function occurrences({ event, node, message }: EventMatcher, run: UnevaluatedRun): RunEvent[] {
  return run.events.filter(
    (candidate) =>
      candidate.event === event &&
      (node === null || matchesNode(candidate.node, node, run)) &&
      (message === null || candidate.message.startsWith(message)),
  );
}

function matchesNode(node: string, wanted: string, run: UnevaluatedRun): boolean {
  if (!wanted.startsWith('@')) return node === wanted;
  const leader = promotionsOf(run)[0]?.leader;
  return leader !== undefined && (node === leader) === (wanted === '@leader');
}

function evaluateElapsed(
  { from, to, ...bounds }: Expectation & { kind: 'elapsed' },
  run: UnevaluatedRun,
): ExpectationResult {
  const [first] = occurrences(from, run);
  if (first === undefined) return { held: false, observed: `never ${from.event}` };
  const after = run.events.indexOf(first);
  const next = occurrences(to, run).find((event) => event !== first && run.events.indexOf(event) > after);
  if (next === undefined) return { held: false, observed: `no ${to.event} after ${seconds(first.t)}` };
  return evaluateDuration(next.t - first.t, bounds);
}

function evaluateFailover(happens: boolean, withinUs: number | null, run: UnevaluatedRun): ExpectationResult {
  const [completed] = promotionsOf(run);
  if (completed === undefined) {
    const attempt = run.failovers[0];
    return {
      held: !happens,
      observed: attempt === undefined ? 'no failover' : `attempt ${attempt.outcome}`,
      value: Number.POSITIVE_INFINITY,
      isInapplicable: happens && attempt === undefined && !run.events.some(({ event }) => event === '+odown'),
    };
  }
  const tookMs = failoverTimeMs(completed, run);
  const inTime = withinUs === null || tookMs * 1000 <= withinUs;
  return { held: happens && inTime, observed: seconds(tookMs), value: tookMs };
}

/** For each monitored master, the nodes that most running Sentinels report: several in a tie. */
function mostReportedMasters({ final }: UnevaluatedRun): string[][] {
  const views = final.filter((view) => 'configEpoch' in view);
  return [...groupBy(views, ({ name }) => name).values()].map((ofMaster) => {
    const reports = [...groupBy(ofMaster, ({ master }) => master ?? 'none')];
    const most = Math.max(...reports.map(([, { length }]) => length));
    return reports.filter(([, { length }]) => length === most).map(([node]) => node);
  });
}

/** The node must also run as a master. Without a running Sentinel, it must be the only one that does. */
function evaluateMaster(node: string, run: UnevaluatedRun): ExpectationResult {
  const running = run.final.flatMap((view) => ('role' in view && view.role === 'master' ? view.node : []));
  const reported = mostReportedMasters(run);
  const groups = reported.length > 0 ? reported : [running];
  const candidates = groups.find((nodes) => nodes.includes(node));
  if (candidates === undefined) return { held: false, observed: groups.flat().join(', ') || 'none' };
  if (candidates.length > 1) return { held: false, observed: `no single master: ${candidates.join(', ')}` };
  const held = running.includes(node);
  return { held, observed: held ? node : `${node} is reported, but does not run as a master` };
}

function isWithin(value: number, atLeast: number | null, atMost: number | null): boolean {
  return (atLeast === null || value >= atLeast) && (atMost === null || value <= atMost);
}

function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(2)} s`;
}
