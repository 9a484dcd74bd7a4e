/**
 * Run report notes for less common situations. Each exported function returns its note, or null if it does
 * not apply.
 */

import { commandsText, FORCE_FAILOVER } from '../../domain/causes/manualRepairs.ts';
import { clientsWithCountedLoss } from '../../domain/metrics/countedLoss.ts';
import { findFinalReplicationCycle } from '../../domain/metrics/replicationCycle.ts';
import { findSentinelDisagreement } from '../../domain/metrics/sentinelDisagreement.ts';
import type { RunDocument, RunFailover } from '../../domain/runResult/runDocument.ts';
import { type EventContext, eventsOf, findMonitoredMaster } from '../../explain/eventContext.ts';
import { formatDowntime, formatList, pluralize } from '../../util/text/format.ts';
import { defectNote, type RunNote, remark, warning } from './runNote.ts';

export function splitViewsNote(context: EventContext): RunNote | null {
  const { document } = context;
  const split = findSentinelDisagreement(document);
  if (split === null) return null;
  const sides = split.sides.map(
    ({ master, sentinels }) =>
      `${formatList(sentinels)} ${sentinels.length === 1 ? 'reports' : 'report'} ${master ?? 'no master'}`,
  );
  // Every failover raises the configuration epoch, so 0 means that none has happened.
  const newPod = eventsOf(context, 'pod-started').findLast(({ node }) =>
    split.sides.some(({ master }) => master === node),
  );
  if (split.configEpoch === 0 && newPod !== undefined)
    return defectNote(
      `The Sentinels disagree at the end: ${sides.join('; ')}. The pod ${newPod.node} was replaced, and they now monitor different servers under one name, so they never converge.`,
      "Make the start script wait for a Sentinel's answer instead of choosing a master itself",
    );
  if (split.configEpoch === 0)
    return defectNote(
      `The Sentinels disagree at the end: ${sides.join('; ')}. Their sentinel monitor lines use one name for different servers, so they never converge.`,
      'Use the same address in all of them',
    );
  return defectNote(
    `The Sentinels disagree at the end: ${sides.join('; ')}. Both views have configuration epoch ${split.configEpoch}, so they never converge.`,
    `While no failover is in progress, run ${commandsText(FORCE_FAILOVER)} on a Sentinel that reports the right master`,
    'S-HELLO-10',
  );
}

export function replicationCycleNote({ document }: EventContext): RunNote | null {
  const cycle = findFinalReplicationCycle(document);
  if (cycle === null) return null;
  const [first, second = first] = cycle;
  const cycleText =
    cycle.length === 1
      ? `${first} replicates from itself`
      : formatList(
          cycle.map((name, index) => `${name} replicates from ${cycle[(index + 1) % cycle.length]}`),
        );
  return warning(
    `The run ends in a replication loop: ${cycleText}. No node in it can sync, and its link has been down too long for Sentinel to promote it. ${first} has ${keyCountText(document, first!)}${second === first ? '' : `, and ${second} has ${keyCountText(document, second!)}`}.`,
    'R-RSM-5',
    'S-SELECT-2',
  );
}

function keyCountText({ final }: RunDocument, node: string): string {
  const view = final.find((each) => each.node === node);
  return view !== undefined && 'keys' in view ? pluralize(view.keys, 'key') : 'an unknown number of keys';
}

export function quickSecondFailoverNote(context: EventContext): RunNote | null {
  const [first, second] = context.document.failovers.filter(({ outcome }) => outcome === 'completed');
  if (first === undefined || second === undefined || second.from !== first.to) return null;
  const timeoutMs = findMonitoredMaster(context, first.master)?.failoverTimeoutMs ?? 0;
  const apartMs = second.tryAt - first.tryAt;
  if (second.odownAt === null || apartMs >= 2 * timeoutMs) return null;
  return remark(
    `The second failover started ${formatDowntime(apartMs)} after the first, sooner than 2 × failover-timeout. That delay applies only to retries, and a successful failover resets it.`,
    'S-START-2',
    'S-SWITCH-3',
  );
}

export function leaderCrashNote(context: EventContext): RunNote | null {
  const crash = eventsOf(context, 'simulated-crash')[0];
  const abandoned = context.document.failovers.find(
    ({ leader, promotedAt, switchAt }) => leader === crash?.node && promotedAt !== null && switchAt === null,
  );
  const next = context.document.failovers.find(
    ({ tryAt, switchAt }) => switchAt !== null && tryAt > (crash?.t ?? 0),
  );
  if (crash === undefined || abandoned === undefined || next === undefined) return null;
  return warning(
    `${crash.node} crashed after it promoted ${abandoned.to} and before it told the other Sentinels. The next failover started ${formatDowntime(next.tryAt - crash.t)} later, because Sentinels wait 2 × failover-timeout after they vote.`,
    'S-VOTE-4',
    'S-FSM-9',
  );
}

function isPromotionTimeout(failover: RunFailover): boolean {
  return failover.outcome === 'replica-timeout' && failover.to !== null;
}

export function latePromotionNote(context: EventContext): RunNote | null {
  const aborted = context.document.failovers.find(isPromotionTimeout);
  if (aborted?.abortedAt == null) return null;
  const { abortedAt } = aborted;
  const roleChanges = eventsOf(context, 'role-changed').filter(
    ({ node, t }) => node === aborted.to && t > abortedAt,
  );
  const [master, replica] = roleChanges;
  if (master?.message !== 'master' || replica === undefined) return null;
  return warning(
    `${aborted.to} was selected while it was unresponsive, and executed the promotion ${formatDowntime(master.t - abortedAt)} after the failover was aborted. It was a second master for ${formatDowntime(replica.t - master.t)}.`,
    'S-FSM-6',
    'S-ROLE-5',
  );
}

export function laggingReplicaPromotedNote(context: EventContext): RunNote | null {
  const failover = context.document.failovers.find(({ outcome }) => outcome === 'completed');
  if (failover === undefined) return null;
  const behind = eventsOf(context, 'partial-resync-refused').find(
    ({ message, node, t }) =>
      node === failover.to && t >= failover.tryAt && message.startsWith('Requested offset for second ID'),
  );
  const lost = clientsWithCountedLoss(context.document.clients).reduce(
    (sum, { lost }) => sum + (lost?.reasons['not-replicated'] ?? 0),
    0,
  );
  if (behind === undefined || lost === 0) return null;
  return warning(
    `${failover.to} was promoted although another replica had more data, and ${pluralize(lost, 'write')} ${lost === 1 ? 'was' : 'were'} lost. Sentinel compares replication offsets only between replicas of equal priority.`,
    'R-LOSS-2',
    'S-SELECT-3',
  );
}

export function misconfPingNote(context: EventContext): RunNote | null {
  const error = eventsOf(context, 'disk-error')[0];
  const failover = context.document.failovers.find(({ from }) => from === error?.node);
  if (error === undefined || failover?.sdownAt == null || failover.sdownAt < error.t) return null;
  return warning(
    `After a failed save, ${error.node} replied -MISCONF to PING. Sentinel does not accept that reply, so it marked the master as down.`,
    'S-PING-4',
  );
}
