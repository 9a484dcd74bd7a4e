/**
 * Notes at the end of a run report that point out behaviour the reader may not expect. Each rule returns its
 * note, or null if it does not apply.
 */

import { POD_ADDRESS_ADVICE } from '../../domain/deployment/addressAdvice.ts';
import { clientsWithCountedLoss } from '../../domain/metrics/countedLoss.ts';
import { parseSwitch } from '../../domain/runResult/eventPayloads.ts';
import type { RunClient, RunFailover } from '../../domain/runResult/runDocument.ts';
import {
  demotedAfter,
  type EventContext,
  eventsOf,
  findRedisNode,
  findReplacingFailover,
  promotedAfter,
  startsAsReplica,
} from '../../explain/eventContext.ts';
import { deniedRightsOf } from '../../explain/handoverSteps.ts';
import { addRightsText, missingFailoverRights } from '../../lint/failoverRights.ts';
import { formatDowntime, formatList, pluralize, withoutFullStop } from '../../util/text/format.ts';
import {
  laggingReplicaPromotedNote,
  latePromotionNote,
  leaderCrashNote,
  misconfPingNote,
  quickSecondFailoverNote,
  replicationCycleNote,
  splitViewsNote,
} from './rareRunNotes.ts';
import { defectNote, type RunNote, remark, warning } from './runNote.ts';
import { MIN_REPLICAS_TRADE_OFF } from './tradeOffs.ts';

type NoteRule = (context: EventContext) => RunNote | null;

/** The notes that apply to the run, most important first. */
export function runNotesOf(context: EventContext): RunNote[] {
  return NOTE_RULES.flatMap((rule) => rule(context) ?? []);
}

function findCompletedFailover(context: EventContext): RunFailover | undefined {
  return context.document.failovers.find((failover) => failover.outcome === 'completed');
}

/** The writes that were lost because replication is asynchronous, and not by a restart or an eviction. */
function unreplicatedWrites(clients: readonly RunClient[]): number {
  const reasons = ['not-replicated', 'isolated-master', 'old-master-still-writable', 'demoted'];
  return clientsWithCountedLoss(clients)
    .flatMap(({ lost }) => reasons.map((reason) => lost?.reasons[reason] ?? 0))
    .reduce((sum, count) => sum + count, 0);
}

/** The rights of a plain failover are checked when the deployment loads; those of a coordinated one are not. */
function coordinatedRightsNote(context: EventContext): RunNote | null {
  const attempt = context.document.failovers.find(({ coordinated }) => coordinated);
  const sentinel = context.deployment?.sentinels.find(({ name }) => name === attempt?.leader);
  if (attempt === undefined || sentinel === undefined) return null;
  const servers = context.deployment!.redis.filter(
    ({ name }) => name === attempt.from || name === attempt.to,
  );
  const missing = missingFailoverRights(sentinel, attempt.master, servers, true);
  if (missing === null) return null;
  if (deniedRightsOf(context, attempt) !== null)
    return defectNote(
      `${attempt.from} discarded the commands of the coordinated failover.`,
      addRightsText(missing),
      'S-COORD-3',
    );
  if (attempt.promotedAt === null) return null;
  return defectNote(
    `The leader lacks the rights to clean up after the handover, so clients stay connected and the new roles may not be saved.`,
    addRightsText(missing),
    'S-COORD-4',
  );
}

function lossDespiteMinReplicasNote(context: EventContext): RunNote | null {
  const failover = findCompletedFailover(context);
  const lost = unreplicatedWrites(context.document.clients);
  if (failover === undefined || failover.odownAt === null || lost === 0) return null;
  const config = findRedisNode(context, failover.from)?.config;
  if (config === undefined || config.minReplicasToWrite === 0) return null;
  return warning(
    `min-replicas-to-write ${config.minReplicasToWrite} on ${failover.from} did not prevent ${pluralize(lost, 'lost write')}. It only checks that replicas have replied within min-replicas-max-lag (${config.minReplicasMaxLagSec} s), and does not wait for replication.`,
    'R-MINREP-5',
  );
}

function splitBrainNote(context: EventContext): RunNote | null {
  for (const action of context.document.actions) {
    // A pod starts some time after `start`, and its script chooses the role.
    if (action.do !== 'start' || action.pods !== undefined) continue;
    for (const node of action.args.flat()) {
      const name = String(node);
      const demotedAt = demotedAfter(context, name, action.t);
      if (findReplacingFailover(context, name, action.t) === undefined || demotedAt === null) continue;
      if (startsAsReplica(context, name, action.t)) continue;
      if ((promotedAfter(context, name, action.t) ?? Infinity) < demotedAt) continue;
      if (demotedAt - action.t >= 1000) return splitBrainText(context, name, demotedAt - action.t);
    }
  }
  return null;
}

function splitBrainText(context: EventContext, node: string, ms: number): RunNote {
  const minimum = findRedisNode(context, node)?.config.minReplicasToWrite;
  const risk =
    minimum === undefined || minimum === 0
      ? 'Any writes that it accepted in that time are lost'
      : `Only min-replicas-to-write ${minimum} stopped it from accepting writes`;
  return remark(
    `${node} restarted as a second master for ${formatDowntime(ms)}, until a Sentinel demoted it. ${risk}.`,
    'S-ROLE-5',
  );
}

function minReplicasOnlyOnMasterNote(context: EventContext): RunNote | null {
  const failover = findCompletedFailover(context);
  const isLinted = context.deployment?.notes.some(({ rule }) => rule === 'min-replicas-master-only');
  if (failover?.to == null || isLinted) return null;
  const oldMinimum = findRedisNode(context, failover.from)?.config.minReplicasToWrite ?? 0;
  const newMinimum = findRedisNode(context, failover.to)?.config.minReplicasToWrite ?? 0;
  if (oldMinimum === 0 || newMinimum > 0) return null;
  return warning(
    `min-replicas-to-write no longer applies after the failover: ${failover.from} sets it, but ${failover.to} does not. ${MIN_REPLICAS_TRADE_OFF}`,
    'R-MINREP-9',
  );
}

function lateLeaderSwitchNote(context: EventContext): RunNote | null {
  const failover = findCompletedFailover(context);
  if (failover === undefined || failover.switchAt === null) return null;
  const first = eventsOf(context, '+switch-master').find((event) => {
    const payload = parseSwitch(event.message);
    return event.t >= failover.tryAt && payload.master === failover.master && payload.to === failover.to;
  });
  if (first === undefined || failover.switchAt - first.t < 500) return null;
  return remark(
    `The leader, ${failover.leader}, published +switch-master ${formatDowntime(failover.switchAt - first.t)} after ${first.node}. A client that subscribes only to the leader learns of the new master that much later.`,
    'S-RECONF-6',
  );
}

/** Reports the replicas and Sentinels whose master, at the end, is an address that a replaced pod once had. */
function formerAddressNote(context: EventContext): RunNote | null {
  const { final } = context.document;
  for (const { node: pod, message: address } of eventsOf(context, 'pod-removed')) {
    const users = final.filter((view) => 'master' in view && view.master === address).map(({ node }) => node);
    if (users.length === 0) continue;
    return defectNote(
      `At the end, the master of ${formatList(users)} is ${address}, the former address of ${pod}. Nothing answers there.`,
      withoutFullStop(POD_ADDRESS_ADVICE),
    );
  }
  return null;
}

const NOTE_RULES: readonly NoteRule[] = [
  formerAddressNote,
  splitViewsNote,
  replicationCycleNote,
  coordinatedRightsNote,
  lossDespiteMinReplicasNote,

  leaderCrashNote,
  quickSecondFailoverNote,
  latePromotionNote,
  laggingReplicaPromotedNote,
  misconfPingNote,
  minReplicasOnlyOnMasterNote,

  splitBrainNote,

  lateLeaderSwitchNote,
];
