/**
 * Run report notes for less common situations. Each exported function returns its note, or null if it does
 * not apply.
 */
import { FIT_FOR_DOWN_AFTERS, TILT_PERIOD_MS } from '../../../../models/sentinel/periods.ts';
import {
  actionMentions,
  type EventContext,
  eventsOf,
  findMonitoredMaster,
} from '../../../analysis/explain/eventContext.ts';
import { findFinalReplicationCycle } from '../../../domain/metrics/replicationCycle.ts';
import { findSentinelDisagreement } from '../../../domain/metrics/sentinelDisagreement.ts';
import { endsProcess } from '../../../domain/runResult/actions/classifyActions.ts';
import { parseInstance } from '../../../domain/runResult/eventPayloads.ts';
import type { RunAction, RunDocument, RunFailover } from '../../../domain/runResult/runDocument.ts';
import {
  formatExactMs,
  formatList,
  formatMs,
  formatRoughTime,
  pluralize,
} from '../../../util/text/format.ts';

/** True if the master's quick restart was the only reason why the Sentinels did not fail over. */
function wasBackTooSoon(context: EventContext): boolean {
  const { deployment, document } = context;
  if (deployment === undefined || eventsOf(context, '+sdown').length > 0) return false;
  const hasPromotableReplica = deployment.redis.some(
    ({ config }) =>
      config.replicaof !== null && config.replicaPriority > 0 && config.renamedCommands.length === 0,
  );
  return (
    hasPromotableReplica &&
    document.final.some((view) => {
      if (!('configEpoch' in view) || view.replicas === 0) return false;
      const quorum = findMonitoredMaster(context, view.name)?.quorum ?? Infinity;
      return view.sentinels + 1 >= quorum;
    })
  );
}

export function replicasWipedNote(context: EventContext): string | null {
  const { clients, failovers, actions } = context.document;
  const lost = clients.reduce((sum, { lost }) => sum + (lost?.reasons['restarted-with-older-data'] ?? 0), 0);
  const start = actions.find(({ do: verb, t }) => verb === 'start' && t >= 0);
  if (lost === 0 || failovers.length > 0 || start === undefined) return null;
  const wiped = eventsOf(context, 'full-resync-done').filter(({ t }) => t > start.t);
  const last = wiped.at(-1);
  if (last === undefined) return null;
  const replicas = formatList([...new Set(wiped.map(({ node }) => node))].sort());
  const fix = wasBackTooSoon(context)
    ? 'It must stay down for longer than down-after, or save what it acknowledges.'
    : 'It must save what it acknowledges.';
  return `${replicas} had the ${pluralize(lost, 'write')} that ${start.args[0]} had not saved, and threw them away ${formatMs(last.t - start.t)} after its restart, to follow it (R-LOSS-7). ${fix}`;
}

function findLastStop(context: EventContext, node: string, before: number): RunAction | undefined {
  return context.document.actions.findLast(
    (action) => action.t <= before && endsProcess(action) && actionMentions(action, node),
  );
}

export function staleReplicasNote(context: EventContext): string | null {
  const attempt = context.document.failovers.find(({ outcome }) => outcome === 'no-good-replica');
  const downAfterMs =
    attempt === undefined ? undefined : findMonitoredMaster(context, attempt.master)?.downAfterMs;
  if (
    attempt === undefined ||
    downAfterMs === undefined ||
    findFinalReplicationCycle(context.document) !== null
  )
    return null;
  const fault = findLastStop(context, attempt.from, attempt.tryAt);
  const disconnectedMs = attempt.tryAt - (fault?.t ?? attempt.tryAt);
  if (disconnectedMs <= FIT_FOR_DOWN_AFTERS * downAfterMs) return null;
  return `At the first attempt the replicas had been without ${attempt.from} for ${formatMs(disconnectedMs)}; one is fit for about ${FIT_FOR_DOWN_AFTERS} × down-after = ${formatExactMs(FIT_FOR_DOWN_AFTERS * downAfterMs)} (S-SELECT-1). Waiting does not help: only SENTINEL SET down-after-milliseconds, REPLICAOF NO ONE by hand or ${attempt.from} itself does.`;
}

export function splitViewsNote({ document }: EventContext): string | null {
  const split = findSentinelDisagreement(document);
  if (split === null) return null;
  const sides = split.sides.map(
    ({ master, sentinels }) =>
      `${formatList(sentinels)} ${sentinels.length === 1 ? 'names' : 'name'} ${master ?? 'nobody'}`,
  );
  // Every failover raises the configuration epoch, so 0 means that none has happened.
  if (split.configEpoch === 0)
    return `At the end ${sides.join(', ')}: their monitor lines have different servers under one name, and they never agree by themselves. Write the same address into all of them.`;
  return `At the end ${sides.join(', ')}, under one configuration epoch, ${split.configEpoch}. Only a greater epoch is followed (S-HELLO-10), so they never agree by themselves: SENTINEL FAILOVER at one that is right makes one, while no attempt is under way.`;
}

export function replicationCycleNote({ document }: EventContext): string | null {
  const cycle = findFinalReplicationCycle(document);
  if (cycle === null) return null;
  const [first, second = first] = cycle;
  const cycleText =
    cycle.length === 1
      ? `${first} follows itself`
      : formatList(cycle.map((name, index) => `${name} follows ${cycle[(index + 1) % cycle.length]}`));
  return `At the end ${cycleText}: each is asked for data that it waits for itself, and refuses (R-RSM-5). Sentinel promotes none of them, as their links have been down for too long (S-SELECT-2): REPLICAOF NO ONE at the one with the best data ends it; ${first} has ${keyCountText(document, first!)}${second === first ? '' : `, ${second} ${keyCountText(document, second!)}`}.`;
}

function keyCountText({ final }: RunDocument, node: string): string {
  const view = final.find((each) => each.node === node);
  return view !== undefined && 'keys' in view ? pluralize(view.keys, 'key') : 'no keys that are known';
}

export function retryDelayNote(context: EventContext): string | null {
  const { failovers } = context.document;
  const first = failovers.find(({ abortedAt }) => abortedAt !== null);
  const next = failovers.find(({ tryAt, promotedAt }) => promotedAt !== null && tryAt > (first?.tryAt ?? 0));
  if (next === undefined || next.odownAt === null) return null;
  const aborted = failovers.findLast(({ abortedAt, tryAt }) => abortedAt !== null && tryAt < next.tryAt);
  if (aborted?.abortedAt == null) return null;
  const timeoutMs = findMonitoredMaster(context, aborted.master)?.failoverTimeoutMs;
  if (timeoutMs === undefined || next.tryAt - aborted.tryAt < 2 * timeoutMs) return null;
  return `The attempt of ${formatRoughTime(aborted.tryAt)} was given up at ${formatRoughTime(aborted.abortedAt)}, the next began at ${formatRoughTime(next.tryAt)}: Sentinels wait 2 × failover-timeout (${formatExactMs(timeoutMs)}) and up to a second more between attempts (S-START-2).`;
}

export function quickSecondFailoverNote(context: EventContext): string | null {
  const [first, second] = context.document.failovers.filter(({ outcome }) => outcome === 'completed');
  if (first === undefined || second === undefined || second.from !== first.to) return null;
  const timeoutMs = findMonitoredMaster(context, first.master)?.failoverTimeoutMs ?? 0;
  const apartMs = second.tryAt - first.tryAt;
  if (second.odownAt === null || apartMs >= 2 * timeoutMs) return null;
  return `The failover of ${formatRoughTime(second.tryAt)} began ${formatMs(apartMs)} after that of ${formatRoughTime(first.tryAt)}, within 2 × failover-timeout: that delay is between attempts for the same master, and a switch forgets it (S-START-2, S-SWITCH-3).`;
}

export function leaderCrashNote(context: EventContext): string | null {
  const crash = eventsOf(context, 'simulated-crash')[0];
  const abandoned = context.document.failovers.find(
    ({ leader, promotedAt, switchAt }) => leader === crash?.node && promotedAt !== null && switchAt === null,
  );
  const next = context.document.failovers.find(
    ({ tryAt, switchAt }) => switchAt !== null && tryAt > (crash?.t ?? 0),
  );
  if (crash === undefined || abandoned === undefined || next === undefined) return null;
  return `${crash.node} died between the promotion of ${abandoned.to} and its first hello: for ${formatMs(next.tryAt - crash.t)} ${abandoned.to} was a master that nobody named, as the others wait 2 × failover-timeout after their vote (S-VOTE-4, S-FSM-9).`;
}

export function tiltDelayNote(context: EventContext): string | null {
  const tilt = eventsOf(context, '+tilt')[0];
  const failover = context.document.failovers.find(({ promotedAt }) => promotedAt !== null);
  if (tilt === undefined || failover?.sdownAt == null || failover.sdownAt < tilt.t) return null;
  if (failover.sdownAt - tilt.t > TILT_PERIOD_MS + 1000) return null;
  const jump = context.document.actions.findLast(({ do: verb, t }) => verb === 'clock' && t <= tilt.t);
  const why = jump === undefined ? 'a jump of time' : 'the clock’s jump';
  return `No Sentinel may call anybody down for 30 s after ${why} at ${formatRoughTime(tilt.t)} (TILT): ${failover.from} was held for down at ${formatRoughTime(failover.sdownAt)} and not before (S-TILT-3).`;
}

function isPromotionTimeout(failover: RunFailover): boolean {
  return failover.outcome === 'replica-timeout' && failover.to !== null;
}

export function latePromotionNote(context: EventContext): string | null {
  const aborted = context.document.failovers.find(isPromotionTimeout);
  if (aborted?.abortedAt == null) return null;
  const { abortedAt } = aborted;
  const roleChanges = eventsOf(context, 'role-changed').filter(
    ({ node, t }) => node === aborted.to && t > abortedAt,
  );
  const [master, replica] = roleChanges;
  if (master?.message !== 'master' || replica === undefined) return null;
  return `${aborted.to} was chosen while it hung, and obeyed when it woke up, ${formatMs(master.t - abortedAt)} after the failover had been given up: a second master for ${formatMs(replica.t - master.t)} (S-FSM-6, S-ROLE-5).`;
}

export function failoverWithoutSentinelNote(context: EventContext): string | null {
  const command = context.document.actions.find(
    ({ do: verb, args }) => verb === 'command' && args[1] === 'FAILOVER',
  );
  const node = command?.args[0];
  const demotion = eventsOf(context, 'role-changed').find(
    (event) => event.node === node && event.t > (command?.t ?? 0) && event.message.startsWith('replica'),
  );
  const sdown = eventsOf(context, '+sdown').find(
    ({ message, t }) => t > (demotion?.t ?? 0) && parseInstance(message).host === node,
  );
  if (demotion === undefined || sdown === undefined) return null;
  return `${node} became a replica at ${formatRoughTime(demotion.t)} and no Sentinel was told: a master that calls itself a replica counts as down only after down-after and 20 s more, at ${formatRoughTime(sdown.t)} (S-SDOWN-5, R-FO-3). SENTINEL FAILOVER tells everybody.`;
}

export function laggingReplicaPromotedNote(context: EventContext): string | null {
  const failover = context.document.failovers.find(({ outcome }) => outcome === 'completed');
  if (failover === undefined) return null;
  const behind = eventsOf(context, 'partial-resync-refused').find(
    ({ message, node, t }) =>
      node === failover.to && t >= failover.tryAt && message.startsWith('Requested offset for second ID'),
  );
  const lost = context.document.clients.reduce(
    (sum, { lost }) => sum + (lost?.reasons['not-replicated'] ?? 0),
    0,
  );
  if (behind === undefined || lost === 0) return null;
  return `${failover.to} was promoted although another replica had more data: ${pluralize(lost, 'write')} ${lost === 1 ? 'is' : 'are'} gone that the other replica had (R-LOSS-2). The offset only decides between equal priorities (S-SELECT-3).`;
}

export function misconfPingNote(context: EventContext): string | null {
  const error = eventsOf(context, 'disk-error')[0];
  const failover = context.document.failovers.find(({ from }) => from === error?.node);
  if (error === undefined || failover?.sdownAt == null || failover.sdownAt < error.t) return null;
  return `${error.node} never stopped answering: after a save that failed it says -MISCONF to PING too, which is no valid answer, so it counts as down (S-PING-4).`;
}
