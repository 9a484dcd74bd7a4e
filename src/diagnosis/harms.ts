/** The harms of a run: those that decide its verdict, then the gravest. The Cause and the Fix concern the first. */

import { uniqBy } from 'es-toolkit';
import { majority } from '../../models/sentinel/quorum.ts';
import { type Deployment, maxMasterSetting } from '../domain/deployment/deployment.ts';
import { mainFullResyncOf } from '../domain/metrics/resyncs.ts';
import { countFalseFailovers, promotionsOf } from '../domain/metrics/runMetrics.ts';
import { writeDowntimeOf } from '../domain/metrics/writeOutage.ts';
import { endsProcess } from '../domain/runResult/actions/classifyActions.ts';
import type { RunDocument, RunFailover } from '../domain/runResult/runDocument.ts';
import { MINOR_LOSS_WRITES } from '../domain/runResult/runDocument.ts';
import { promptFailoverMs } from '../domain/scenario/timeSpans.ts';
import { type FigureName, figuresOf, LOSS_FIGURES, sizeOf, unitOf } from '../explain/figures.ts';
import { mainPartOf } from '../simulation/conditions/breakdown.ts';
import { conditionNamed } from '../simulation/conditions/writeConditions.ts';
import { masterGroupOf, masterGroupsOf, replicationRootOf } from '../simulation/run/masterGroups.ts';
import { worstOutcomeOf } from '../simulation/run/runOutcome.ts';
import { lostMsOf } from '../verdict/search/runEnding.ts';
import { separateFailoverPartOf } from './failoverPart.ts';
import type { ReplayedRun } from './replay.ts';

export interface Harm {
  readonly figure: FigureName;
  /** False for a harm that is to be expected from the fault itself, or from an ordinary failover. */
  readonly needsFix: boolean;
}

/** Downtime outside the routine steps of a failover counts as avoidable once it exceeds this. */
const MAX_EXTRA_DOWNTIME_MS = 3000;
/** A longer outage needs a fix, even if it is ordinary for the settings. */
const LONG_DOWNTIME_MS = 15_000;

/** True for more than an ordinary failover costs. */
export function isSerious(name: FigureName, run: ReplayedRun): boolean {
  const size = sizeOf(figuresOf(run)[name]);
  if (unitOf(name) === 'ms') return size > promptFailoverMs(run.prepared.scenario.deployment);
  return size > (LOSS_FIGURES.includes(name) ? MINOR_LOSS_WRITES : 0);
}

export const hasLoss = (run: ReplayedRun): boolean => LOSS_FIGURES.some((name) => isSerious(name, run));

/** The condition behind the main part of the downtime. Empty without downtime. */
export function mainConditionOf(run: ReplayedRun): string {
  const breakdown = run.breakdown();
  return breakdown === null ? '' : mainPartOf(breakdown).condition;
}

function hasAvoidableDowntime(run: ReplayedRun): boolean {
  const extra = run.breakdown()?.parts.filter(({ condition }) => !conditionNamed(condition).isRoutine) ?? [];
  return extra.reduce((sum, { ms }) => sum + ms, 0) > MAX_EXTRA_DOWNTIME_MS;
}

/** The failovers of a master that was serving the application. */
export function failoversWhileServing(document: RunDocument): RunFailover[] {
  const gaps = writeDowntimeOf(document)?.client.gaps;
  if (gaps === undefined) return [];
  return promotionsOf(document).filter(
    ({ odownAt }) => odownAt !== null && !gaps.some(([from, to]) => from < odownAt && odownAt < to),
  );
}

/** A failover of a running master that only a minority of the Sentinels had marked as down. */
export function minorityFailoverOf({ document, prepared }: ReplayedRun): RunFailover | undefined {
  return failoversWhileServing(document).find(({ master, from, tryAt, lastOkAt = {} }) => {
    const hasStopped = document.actions.some(
      (each) => each.t < tryAt && endsProcess(each) && each.args.includes(from),
    );
    const sentinels = masterGroupOf(prepared.scenario.deployment, master)?.sentinels ?? [];
    return !hasStopped && Object.keys(lastOkAt).length < majority(sentinels.length);
  });
}

/** The failover of a master that had no problem of its own, or only a pause that ended soon after. */
export function falseFailoverOf({ document, prepared }: ReplayedRun): RunFailover | undefined {
  const { actions, events, failovers } = document;
  const soonMs = 2 * maxMasterSetting(prepared.scenario.deployment, 'downAfterMs');
  return failovers.find((failover) => {
    const { from, tryAt } = failover;
    if (countFalseFailovers({ failovers: [failover], actions, events }) === 0) return false;
    const last = events.findLast(
      ({ t, node, event }) => node === from && t < tryAt && SERVER_CHANGES.includes(event),
    );
    if (last !== undefined && last.message !== 'master') return false;
    return actions.findLast(({ t, args }) => t <= tryAt + soonMs && args.includes(from))?.do !== 'pause';
  });
}

const SERVER_CHANGES: readonly string[] = ['exited', 'oom-killed', 'disk-error', 'role-changed'];

function hasAvoidableResync({ document }: ReplayedRun): boolean {
  return ['hard-limit', 'soft-limit', 'outside-backlog', 'timeout'].includes(
    mainFullResyncOf(document.fullResyncs)?.cause ?? '',
  );
}

/**
 * The harm behind a missed threshold. A missing or slow failover counts as downtime, unless most of the
 * downtime has another reason.
 */
export function harmOfMissed(name: FigureName, run: ReplayedRun): FigureName {
  if (name === 'failedNextCrash' && run.nextCrash()?.isSpoilt) return 'spoiltFailover';
  return name === 'failoverMs' && separateFailoverPartOf(run) === undefined ? 'downtimeMs' : name;
}

/** The harms of the run, the leading one first. `missed` has the figures whose thresholds the run misses. */
export function harmsOf(run: ReplayedRun, missed: readonly FigureName[] = []): Harm[] {
  const { document, prepared, datasetKeys } = run;
  const figures = figuresOf(run);
  const has = (name: FigureName): boolean => sizeOf(figures[name]) > 0;
  const outcome = worstOutcomeOf(document, prepared.scenario.deployment, datasetKeys)?.outcome;
  const loss = LOSS_FIGURES.find((name) => isSerious(name, run)) ?? LOSS_FIGURES.find(has) ?? 'lostWrites';
  const isDataLost = outcome === 'data-lost' || has('lostKeys');
  const isLossGraver = hasLoss(run) && lostMsOf(run) >= sizeOf(figures.downtimeMs);
  const unsynced = run.unsynced();
  const isUnsynced = outcome !== undefined && unsynced.some(({ stage }) => stage !== 'cut-off');
  // The downtime includes the failover.
  const missedHarms = missed
    .filter((name) => name !== 'failoverMs' || !missed.includes('downtimeMs'))
    .map((name) => harmOfMissed(name, run));
  const grave: (readonly [FigureName, boolean])[] = [
    [loss, isDataLost && (missed.length === 0 || missed.some((name) => LOSS_FIGURES.includes(name)))],
    ['downtimeMs', outcome === 'writes-stop' && (missed.length === 0 || missedHarms.includes('downtimeMs'))],
    ...missedHarms.map((name) => [name, has(name === 'unsyncedReplicas' ? 'unhealthyNodes' : name)] as const),
    [loss, isDataLost],
    ['downtimeMs', outcome === 'writes-stop'],
    [
      'unsyncedReplicas',
      isUnsynced && (outcome === 'two-masters' || has('spoiltFailover') || has('failedSteps')),
    ],
    [isLossGraver ? loss : 'downtimeMs', has('spoiltFailover') && isSerious('downtimeMs', run)],
    ['spoiltFailover', has('spoiltFailover')],
    [loss, isLossGraver],
    ['downtimeMs', isSerious('downtimeMs', run) || sizeOf(figures.downtimeMs) > LONG_DOWNTIME_MS],
    [loss, hasLoss(run)],
    ['unsyncedReplicas', isUnsynced],
    ['downtimeMs', hasAvoidableDowntime(run)],
    ['failedSteps', has('failedSteps')],
    ['readDowntimeMs', isSerious('readDowntimeMs', run)],
    ['falseFailovers', (falseFailoverOf(run) ?? minorityFailoverOf(run)) !== undefined],
    ['fullResyncs', hasAvoidableResync(run)],
  ];
  const ordinary: (readonly [FigureName, boolean])[] = [
    ['downtimeMs', has('downtimeMs')],
    [loss, has(loss)],
    ['unsyncedReplicas', unsynced.length > 0],
    ['fullResyncs', has('fullResyncs')],
  ];
  const harms = [...grave, ...ordinary].flatMap(([figure, applies], index) =>
    applies ? { figure, needsFix: index < grave.length } : [],
  );
  return uniqBy(harms, ({ figure }) => figure);
}

/** The deployment with only the master, replicas and Sentinels of the client that has the longest outage. */
export function harmedGroupOf({ document, prepared: { scenario } }: ReplayedRun): Deployment {
  const { deployment, clients } = scenario;
  const groups = masterGroupsOf(deployment);
  const downtime = writeDowntimeOf(document);
  const client = clients.find(({ name }) => downtime?.gap && name === downtime.client.name);
  const server = client ? replicationRootOf(scenario, client) : promotionsOf(document)[0]?.from;
  const group = groups.find(({ servers }) => servers.includes(server ?? ''));
  if (group === undefined || groups.length === 1) return deployment;
  return {
    ...deployment,
    redis: deployment.redis.filter(({ name }) => group.servers.includes(name)),
    sentinels: deployment.sentinels
      .filter(({ name }) => group.sentinels.includes(name))
      .map((node) => ({
        ...node,
        config: { ...node.config, masters: node.config.masters.filter(({ name }) => name === group.name) },
      })),
  };
}
