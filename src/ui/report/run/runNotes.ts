/**
 * Notes at the end of a run report that point out behaviour the reader may not expect. Each rule returns its
 * note, or null if it does not apply.
 */

import {
  actionMentions,
  demotedAfter,
  type EventContext,
  eventsOf,
  findRedisNode,
  findReplacingFailover,
  promotedAfter,
} from '../../../analysis/explain/eventContext.ts';
import { phasesOf } from '../../../domain/metrics/failoverPhases.ts';
import { gapsOfAll, longestGap } from '../../../domain/metrics/writeOutage.ts';
import { endsProcess, isPartition } from '../../../domain/runResult/actions/classifyActions.ts';
import { parseInstance, parseSwitch } from '../../../domain/runResult/eventPayloads.ts';
import type { RunClient, RunFailover } from '../../../domain/runResult/runDocument.ts';
import { formatExactMs, formatMs, formatTimeRange, pluralize } from '../../../util/text/format.ts';
import {
  failoverWithoutSentinelNote,
  laggingReplicaPromotedNote,
  latePromotionNote,
  leaderCrashNote,
  misconfPingNote,
  quickSecondFailoverNote,
  replicasWipedNote,
  replicationCycleNote,
  retryDelayNote,
  splitViewsNote,
  staleReplicasNote,
  tiltDelayNote,
} from './rareRunNotes.ts';

type NoteRule = (context: EventContext) => string | null;

const MAX_NOTES = 3;

/** The notes that apply to the run: at most three, most important first. */
export function runNotesOf(context: EventContext): string[] {
  const notes: string[] = [];
  for (const rule of NOTE_RULES) {
    const sentence = rule(context);
    if (sentence !== null) notes.push(sentence);
    if (notes.length === MAX_NOTES) break;
  }
  return notes;
}

function findCompletedFailover(context: EventContext): RunFailover | undefined {
  return context.document.failovers.find((failover) => failover.outcome === 'completed');
}

function totalLostWrites(clients: readonly RunClient[]): number {
  return clients.reduce((sum, client) => sum + (client.lost?.count ?? 0), 0);
}

function plannedFailoverLossNote(context: EventContext): string | null {
  const failover = findCompletedFailover(context);
  const lost = totalLostWrites(context.document.clients);
  if (failover === undefined || failover.odownAt !== null || lost === 0) return null;
  return `A planned failover is not free: ${failover.from} went on acknowledging writes after ${failover.to} was promoted, and ${pluralize(lost, 'write')} ${lost === 1 ? 'is' : 'are'} gone. Stop the writers first (R-LOSS-15).`;
}

function lossDespiteMinReplicasNote(context: EventContext): string | null {
  const failover = findCompletedFailover(context);
  const lost = totalLostWrites(context.document.clients);
  if (failover === undefined || failover.odownAt === null || lost === 0) return null;
  const config = findRedisNode(context, failover.from)?.config;
  if (config === undefined || config.minReplicasToWrite === 0) return null;
  return `${pluralize(lost, 'acknowledged write')} ${lost === 1 ? 'was' : 'were'} lost although ${failover.from} has min-replicas-to-write ${config.minReplicasToWrite}: it looks at how old the replicas’ last word is (min-replicas-max-lag ${config.minReplicasMaxLagSec} s), not at whether a write has reached them (R-MINREP-5).`;
}

function isolatedMasterNote(context: EventContext): string | null {
  const failover = findCompletedFailover(context);
  if (failover === undefined) return null;
  const wasIsolated = context.document.actions.some(
    (action) => isPartition(action) && actionMentions(action, failover.from),
  );
  const clientsWithLoss = context.document.clients.filter((client) => (client.lost?.count ?? 0) > 0);
  const lost = clientsWithLoss[0]?.lost;
  if (!wasIsolated || !lost || lost.first === null || lost.last === null) return null;
  const died = context.document.actions.some(
    (action) => endsProcess(action) && actionMentions(action, failover.from),
  );
  return `${failover.from} was cut off${died ? ' before it died' : ', not dead'}: it acknowledged writes from ${formatTimeRange(lost.first, lost.last)} that nobody else ever got (R-LOSS-3).`;
}

function splitBrainNote(context: EventContext): string | null {
  for (const action of context.document.actions) {
    if (action.do !== 'start') continue;
    for (const node of action.args.flat()) {
      const name = String(node);
      const demotedAt = demotedAfter(context, name, action.t);
      if (findReplacingFailover(context, name, action.t) === undefined || demotedAt === null) continue;
      if ((promotedAfter(context, name, action.t) ?? Infinity) < demotedAt) continue;
      if (demotedAt - action.t >= 1000) return splitBrainText(context, name, demotedAt - action.t);
    }
  }
  return null;
}

function splitBrainText(context: EventContext, node: string, ms: number): string {
  const minimum = findRedisNode(context, node)?.config.minReplicasToWrite;
  const risk =
    minimum === undefined || minimum === 0
      ? 'a client that knows its address may write to it, and such writes are lost'
      : `only min-replicas-to-write ${minimum} kept it from taking writes`;
  return `${node} came back as a second master for ${formatMs(ms)}, until a Sentinel demoted it (S-ROLE-5): ${risk}.`;
}

function quickRestartNote(context: EventContext): string | null {
  const { actions, clients, failovers } = context.document;
  if (failovers.length > 0) return null;
  const kill = actions.find(
    (action) => endsProcess(action) && [...context.nodeLabels.masters].some((m) => actionMentions(action, m)),
  );
  if (kill === undefined) return null;
  const start = actions.find(
    (action) => action.do === 'start' && action.t > kill.t && actionMentions(action, String(kill.args[0])),
  );
  if (start === undefined || wasMasterMarkedDown(context) || loadingMasterNote(context) !== null) return null;
  const gap = longestGap(gapsOfAll(clients));
  if (gap === null || gap[1] - gap[0] < start.t - kill.t + 1000) return null;
  const refused = clients.some((client) => client.refused.NOREPLICAS !== undefined);
  const why = refused
    ? ': it restarts with a new replication id, so its replicas need a full resync before they count for min-replicas-to-write'
    : '';
  return `${kill.args[0]} was back after ${formatMs(start.t - kill.t)}, before a Sentinel took it for down, yet no write was acknowledged for ${formatMs(gap[1] - gap[0])}${why}.`;
}

function wasMasterMarkedDown(context: EventContext): boolean {
  return eventsOf(context, '+sdown').some((event) => parseInstance(event.message).type === 'master');
}

function minReplicasOnlyOnMasterNote(context: EventContext): string | null {
  const failover = findCompletedFailover(context);
  if (failover?.to == null) return null;
  const oldMinimum = findRedisNode(context, failover.from)?.config.minReplicasToWrite ?? 0;
  const newMinimum = findRedisNode(context, failover.to)?.config.minReplicasToWrite ?? 0;
  if (oldMinimum === 0 || newMinimum > 0) return null;
  return `After the failover nothing enforces min-replicas-to-write: ${failover.from} sets it, ${failover.to} does not (R-MINREP-9).`;
}

function noReplicasNote(context: EventContext): string | null {
  if (quickRestartNote(context) !== null) return null;
  for (const client of context.document.clients) {
    const refused = client.refused.NOREPLICAS ?? 0;
    const when = client.refusedAt.NOREPLICAS;
    if (refused === 0 || when === undefined) continue;
    return `min-replicas-to-write refused ${pluralize(refused, 'write')} of ${client.name} from ${formatTimeRange(when[0], when[1])}: too few replicas had been heard of lately (R-MINREP-3).`;
  }
  return null;
}

function loadingMasterNote(context: EventContext): string | null {
  const loading = eventsOf(context, 'loading').find(
    (event) => event.t >= 0 && context.nodeLabels.masters.has(event.node),
  );
  if (loading === undefined || context.document.failovers.length > 0) return null;
  const loaded = eventsOf(context, 'loaded').find(
    (event) => event.node === loading.node && event.t >= loading.t,
  );
  const loadMs = (loaded?.t ?? context.document.durationMs) - loading.t;
  if (loadMs < 1000) return null;
  return `${loading.node} loaded its data for ${formatMs(loadMs)} and was never failed over: -LOADING is a valid answer to PING, so a loading master counts as alive (S-PING-3).`;
}

function lateLeaderSwitchNote(context: EventContext): string | null {
  const failover = findCompletedFailover(context);
  if (failover === undefined || failover.switchAt === null) return null;
  const first = eventsOf(context, '+switch-master').find((event) => {
    const payload = parseSwitch(event.message);
    return event.t >= failover.tryAt && payload.master === failover.master && payload.to === failover.to;
  });
  if (first === undefined || failover.switchAt - first.t < 500) return null;
  return `The leader ${failover.leader} announced +switch-master ${formatMs(failover.switchAt - first.t)} after ${first.node}: whoever listens to one Sentinel alone may hear of the new master late (S-RECONF-6).`;
}

function slowDetectionNote(context: EventContext): string | null {
  const failover = findCompletedFailover(context);
  const sentinel = context.deployment?.sentinels[0]?.config.masters.find((m) => m.name === failover?.master);
  if (failover?.odownAt == null || sentinel === undefined || sentinel.downAfterMs < 10_000) return null;
  const { startAt, switchAt } = phasesOf(failover, context.document.events, context.document.actions);
  if (switchAt === null) return null;
  return `Of the ${formatMs(switchAt - startAt)} until clients can find ${failover.to}, most is down-after-milliseconds ${formatExactMs(sentinel.downAfterMs)}: nothing else in the configuration makes a failover faster.`;
}

const NOTE_RULES: readonly NoteRule[] = [
  splitViewsNote,
  replicationCycleNote,
  plannedFailoverLossNote,
  isolatedMasterNote,
  lossDespiteMinReplicasNote,
  replicasWipedNote,
  quickRestartNote,
  loadingMasterNote,
  staleReplicasNote,
  leaderCrashNote,
  retryDelayNote,
  quickSecondFailoverNote,
  latePromotionNote,
  tiltDelayNote,
  failoverWithoutSentinelNote,
  laggingReplicaPromotedNote,
  misconfPingNote,
  minReplicasOnlyOnMasterNote,
  noReplicasNote,
  splitBrainNote,
  slowDetectionNote,
  lateLeaderSwitchNote,
];
