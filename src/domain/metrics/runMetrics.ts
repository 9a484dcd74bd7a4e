/** The metrics of a run: the label and unit of each, and how it is computed from a run result. */

import { sum } from 'es-toolkit';
import { isPodEvent } from '../../../models/events.ts';
import { meaningOf } from '../runResult/actions/classifyActions.ts';
import type { RunAction, RunClient, RunDocument, RunFailover } from '../runResult/runDocument.ts';
import { isPowerLoss } from '../scenario/actionTable.ts';
import { countedLossOf } from './countedLoss.ts';
import { firstSdownAt, lastFaultAt, outageStartAt, type PhaseName, phasesOf } from './failoverPhases.ts';
import { splitBrainMs } from './splitBrain.ts';
import { applicationClientsOf, isWriter, totalOutageMs, writeDowntimeOf } from './writeOutage.ts';

interface MetricDefinition {
  readonly label: string;
  readonly unit: 'ms' | 'count';
  readonly meaning: string;
}

export const RUN_METRICS = {
  downtime: {
    label: 'write downtime',
    unit: 'ms',
    meaning: 'the longest time that a client of the application went without an acknowledged write',
  },
  withoutWrites: {
    label: 'total downtime',
    unit: 'ms',
    meaning: 'the sum of all write outages over 0.3 s, for the worst-affected client',
  },
  switch: {
    label: 'time to switch',
    unit: 'ms',
    meaning: 'from the fault until the first Sentinel reports the new master',
  },
  detect: { label: 'detect', unit: 'ms', meaning: 'from the fault to the first SDOWN' },
  agree: { label: 'agree', unit: 'ms', meaning: 'from the first SDOWN to the start of the failover' },
  elect: {
    label: 'elect',
    unit: 'ms',
    meaning: 'from the start of the failover to the election of the leader',
  },
  promote: { label: 'promote', unit: 'ms', meaning: 'from the election to the promotion' },
  notice: { label: 'notice', unit: 'ms', meaning: 'from the promotion until the leader confirms it' },
  spread: {
    label: 'spread',
    unit: 'ms',
    meaning: 'from the confirmation until the first Sentinel switches to the new master',
  },
  failovers: { label: 'failovers', unit: 'count', meaning: 'failover attempts that promoted a replica' },
  needless: {
    label: 'false failovers',
    unit: 'count',
    meaning: 'failovers that replaced a master that was healthy or only paused',
  },
  twoMasters: {
    label: 'split brain',
    unit: 'ms',
    meaning: 'how long two masters of one group accepted writes at the same time',
  },
  lost: {
    label: 'lost writes',
    unit: 'count',
    meaning: 'acknowledged writes that the final master does not have',
  },
  refused: { label: 'refused writes', unit: 'count', meaning: 'client requests that failed' },
} as const satisfies Record<string, MetricDefinition> & Record<PhaseName, MetricDefinition>;

export type MetricName = keyof typeof RUN_METRICS;

/** The value of each metric. Null if the run provides no data for it. */
export type RunMetrics = Readonly<Record<MetricName, number | null>>;

export function runMetricsOf(run: RunDocument): RunMetrics {
  const { clients, events, actions } = run;
  const promotions = promotionsOf(run);
  const first = promotions[0];
  const measured = first === undefined ? null : phasesOf(first, events, actions);
  const phase = (name: PhaseName) => measured?.phases.find((each) => each.name === name)?.ms ?? null;
  const spans = applicationClientsOf(run)
    .filter(isWriter)
    .map(({ gaps }) => totalOutageMs.wholeGap(gaps));
  const refusals = applicationClientsOf(run).flatMap(({ refused }) => Object.values(refused));
  return {
    downtime: writeDowntimeOf(run)?.ms ?? null,
    withoutWrites: spans.length === 0 ? null : Math.max(...spans),
    switch: measured?.switchAt == null ? null : measured.switchAt - measured.startAt,
    detect: phase('detect'),
    agree: phase('agree'),
    elect: phase('elect'),
    promote: phase('promote'),
    notice: phase('notice'),
    spread: phase('spread'),
    failovers: promotions.length,
    needless: countFalseFailovers(run),
    twoMasters: splitBrainMs(run),
    lost: lostWritesOf(clients),
    refused: clients.length === 0 ? null : sum(refusals),
  };
}

/** Returns the number of false failovers: those that replaced a master that was healthy or only paused. */
export function countFalseFailovers(run: Pick<RunDocument, 'failovers' | 'actions' | 'events'>): number {
  return promotionsOf(run).filter(
    (failover) => isFalseFailover(failover, run.actions) && !wasRestartedByKubelet(failover, run),
  ).length;
}

/** Returns the attempts that promoted a replica. */
export function promotionsOf({ failovers }: Pick<RunDocument, 'failovers'>): RunFailover[] {
  return failovers.filter(({ promotedAt }) => promotedAt !== null);
}

/** For a run without promotions. A selected replica can be the master before the leader has confirmed it. */
export function noPromotionText({ failovers }: Pick<RunDocument, 'failovers'>): string {
  const isPending = failovers.some(({ selectedAt, abortedAt }) => selectedAt !== null && abortedAt === null);
  return isPending ? 'No failover has finished' : 'No failover';
}

/** The lost writes of `clientsWithCountedLoss`. Null if the writes of any client cannot be counted. */
export function lostWritesOf(clients: readonly RunClient[]): number | null {
  // Pub/sub messages are not stored, so they cannot be lost.
  if (clients.some(({ lost, acked, sends }) => lost === null && acked > 0 && sends !== 'message'))
    return null;
  if (clients.every(({ lost }) => lost === null)) return null;
  return countedLossOf(clients);
}

/** Sums counts by name over clients or runs, such as refusals by kind or lost writes by reason. */
export function sumByName(counts: readonly Readonly<Record<string, number>>[]): Map<string, number> {
  const sums = new Map<string, number>();
  for (const [name, count] of counts.flatMap(Object.entries<number>))
    sums.set(name, (sums.get(name) ?? 0) + count);
  return sums;
}

type ActionsAndEvents = Pick<RunDocument, 'actions' | 'events'>;

/** The start of the outage that a failover ends, or the command that forces it. */
export function failoverStartAt(failover: RunFailover, run: ActionsAndEvents): number {
  const { tryAt } = failover;
  return outageStartAt(failover, run, tryAt) ?? firstSdownAt(failover, run.events) ?? tryAt;
}

/** Returns the duration of a failover, up to the moment when clients can learn of the new master. */
export function failoverTimeMs(failover: RunFailover, run: ActionsAndEvents): number {
  return (failover.promotedAt ?? failover.tryAt) - failoverStartAt(failover, run);
}

/** True if the failover was not forced and the old master had no active fault other than a pause. */
function isFalseFailover({ from, odownAt, tryAt }: RunFailover, actions: readonly RunAction[]): boolean {
  let pendingRepair: string | undefined;
  for (const action of actions) {
    const { t, do: actionName, args } = action;
    if (t > tryAt) break;
    if (args.length > 0 && !args.flat().includes(from)) continue;
    const { effect, endedBy } = meaningOf(action) ?? {};
    if (effect === 'repair' && actionName === pendingRepair) pendingRepair = undefined;
    else if (effect === 'fault' && endedBy !== 'resume') pendingRepair = endedBy ?? pendingRepair;
  }
  return odownAt !== null && pendingRepair === undefined;
}

/** True if Kubernetes ended or restarted the old master after its last fault, which no repair action shows. */
function wasRestartedByKubelet(failover: RunFailover, run: Pick<RunDocument, 'actions' | 'events'>): boolean {
  const { from, tryAt } = failover;
  const faultAt = lastFaultAt(failover, run.actions, tryAt) ?? Number.NEGATIVE_INFINITY;
  const own = run.events.filter(({ node, t }) => node === from && t >= faultAt && t <= tryAt);
  return (
    own.some(({ event }) => event === 'pod-started') ||
    (own.some(({ event }) => event === 'exited') && run.events.some(({ event }) => isPodEvent(event))) ||
    run.actions.some((action) => action.t === faultAt && action.pods !== undefined && isPowerLoss(action.do))
  );
}
