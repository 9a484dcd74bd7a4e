import { isNumeric } from '../../../models/network/address.ts';
import type { End } from '../../../models/network/connection.ts';
import { defineProperty } from '../../definition/defineProperty.ts';
import { REPLY_LIFETIME_MS, type Vote } from '../../records/masterRecord.ts';
import { observeSentinels, onSentinelMessage, type View } from '../../records/observeSentinels.ts';
import { sameClock, steadyNode, trackedSentinel } from '../../records/preconditions.ts';
import { NEVER } from '../../records/processRecord.ts';
import { parseDownReply } from '../../records/sentinelRecord.ts';
import { TICK_MS, TICK_TEXT } from '../../records/tickTolerance.ts';

/** How often a Sentinel asks its peers whether the master is down (S-ASK-4). */
export const ASK_PERIOD_MS = 1000;

/**
 * An upper bound on the down reports: the Sentinel's own, and those of peers that may still count. An expired
 * report is dropped only at the end of a tick.
 */
function possibleReports({ sentinel, master }: View, graceMs: number): number {
  const { nowMs } = sentinel;
  const mayBeValid = (repliedMs: number) =>
    !steadyNode.holds(sentinel) ||
    sameClock.sinceMs(sentinel) >= repliedMs ||
    nowMs - repliedMs <= REPLY_LIFETIME_MS + TICK_MS + graceMs;
  return (
    1 +
    master.countReports(({ down, repliedMs }) =>
      down.value ? mayBeValid(repliedMs) : graceMs > 0 && nowMs - down.sinceMs < graceMs,
    )
  );
}

/**
 * A lower bound on the down reports: the Sentinel's own, and those of peers that were valid from `fromMs`
 * until `untilMs`.
 */
function certainReports({ sentinel, master }: View, fromMs: number, untilMs: number): number {
  return (
    1 +
    master.countReports(
      ({ down, repliedMs }) =>
        down.value &&
        down.sinceMs <= fromMs &&
        sameClock.sinceMs(sentinel) < down.sinceMs &&
        untilMs - repliedMs < REPLY_LIFETIME_MS,
    )
  );
}

export const odownNeedsQuorum = defineProperty({
  name: 'odown-needs-quorum',
  statement:
    'ODOWN requires the Sentinel’s own SDOWN and recent reports from a quorum of Sentinels, itself included.',
  preconditions: [trackedSentinel, sameClock, steadyNode],
  parameters: ['quorum'],
  formula: `reports ≥ quorum; age of each report ≤ 5 × ask-period (1 s) + ${TICK_TEXT}`,
  exercisedWhen: 'a Sentinel logged +odown',
  rules: ['S-ODOWN-1', 'S-ODOWN-4', 'S-ASK-2'],
  check(scope) {
    const sentinels = observeSentinels(scope);
    sentinels.on('+odown', ({ node, subject, reports }, view) => {
      const { sdown, config } = view.master;
      const received = possibleReports(view, 0);
      scope.assert(sdown.value, `${node} marked ${subject} as ODOWN without its own SDOWN`);
      scope.assert(
        received >= Math.max(config.quorum, reports),
        `${node} counted ${reports} reports for a quorum of ${config.quorum}, but had ${received}`,
      );
    });
  },
});

export const odownFollowsReports = defineProperty({
  name: 'odown-follows-reports',
  statement: 'ODOWN begins when a quorum reports the master as down, and ends when it no longer does.',
  preconditions: [trackedSentinel, sameClock, steadyNode],
  parameters: ['quorum'],
  formula: `one ${TICK_TEXT}`,
  exercisedWhen: 'a Sentinel marked a master as down',
  rules: ['S-ODOWN-1', 'S-ODOWN-2', 'S-ODOWN-4', 'S-ASK-2', 'S-ASK-5'],
  check(scope) {
    const sentinels = observeSentinels(scope);
    sentinels.on('-odown', ({ node, atMs }, view) => {
      const { sdown, config } = view.master;
      scope.assert(
        !sdown.value || certainReports(view, atMs, atMs) < config.quorum,
        `${node} ended ODOWN although a quorum still reported the master as down`,
      );
    });
    sentinels.always((view) => {
      const { sdown, odown, config } = view.master;
      if (!sdown.value && !odown.value) return;
      const { node, nowMs } = view.sentinel;
      if (!steadyNode.holds(view.sentinel) || nowMs - sdown.sinceMs <= TICK_MS) return;
      if (odown.value)
        scope.assert(
          sdown.value && possibleReports(view, TICK_MS) >= config.quorum,
          `${node} kept ODOWN without a quorum`,
        );
      else if (sdown.value)
        scope.assert(
          certainReports(view, nowMs - TICK_MS, nowMs) < config.quorum,
          `${node} did not mark ${config.name} as ODOWN although it had a quorum`,
        );
    });
  },
});

export const asksWhileDown = defineProperty({
  name: 'asks-while-down',
  statement:
    'While it marks a master as down, a Sentinel asks its peers every second, and for their votes only during a failover.',
  preconditions: [trackedSentinel, sameClock, steadyNode],
  formula: `ask-period (1 s) after the last reply, and at most one ${TICK_TEXT} more`,
  exercisedWhen: 'a Sentinel asked a peer',
  rules: ['S-ASK-1', 'S-ASK-3', 'S-ASK-4'],
  check(scope) {
    const sentinels = observeSentinels(scope);
    onSentinelMessage(scope, 'sent', ['IS-MASTER-DOWN-BY-ADDR'], (request, sentinel, end, atMs) => {
      const { node, epoch, id } = sentinel;
      const master = sentinel.masterAt(request);
      if (!master?.sdown.value)
        return scope.fail(`${node} asked about a master that it does not mark as down`);
      const { step, reports } = master;
      scope.assert(request.epoch === epoch, `${node} asked in epoch ${request.epoch} instead of ${epoch}`);
      scope.assert(
        request.runId === (step.value === null ? '*' : id),
        `${node} must ask for votes during a failover, and only then`,
      );
      const repliedMs = [...reports.values()].find((report) => report.end === end)?.repliedMs ?? NEVER;
      const isStart = step.value === '+try-failover' && step.sinceMs === atMs;
      if (!isStart && sameClock.sinceMs(sentinel) < repliedMs)
        scope.assertAtLeast(atMs - repliedMs, ASK_PERIOD_MS, `${node} asked again too soon`);
    });
    sentinels.always(({ sentinel, master }) => {
      if (!master.sdown.value) return;
      for (const [peer, { role, knownSinceMs }] of master.nodes) {
        const link = sentinel.linkTo(peer);
        const { askedMs = NEVER, repliedMs = NEVER } = master.reports.get(peer) ?? {};
        const lastMs = Math.max(repliedMs, knownSinceMs);
        if (role !== 'sentinel' || !link.isConnected || sameClock.sinceMs(sentinel) >= lastMs) continue;
        const dueMs = Math.max(master.sdown.sinceMs, link.connectedMs, askedMs, lastMs + ASK_PERIOD_MS);
        sentinels.assertNotOverdue(sentinel, dueMs, 0, 'ask', peer);
      }
    });
  },
});

export const truthfulReplies = defineProperty({
  name: 'truthful-replies',
  statement:
    'A Sentinel reports a master as down exactly if it marks it so outside TILT mode, and votes for the first candidate of an epoch.',
  preconditions: [trackedSentinel],
  exercisedWhen: 'a Sentinel answered a peer',
  rules: ['S-ASK-6', 'S-ASK-7', 'S-VOTE-1', 'S-VOTE-2', 'S-VOTE-3'],
  check(scope) {
    observeSentinels(scope);
    /** By connection: the reply that the request being handled must get. */
    const expected = new Map<End, string>();
    const textOf = (isDown: boolean, { candidate, epoch }: Vote) =>
      `${isDown ? 'down' : 'up'} ${candidate} ${epoch}`;
    const noVote = { candidate: '*', epoch: 0 };
    onSentinelMessage(scope, 'read', ['IS-MASTER-DOWN-BY-ADDR'], (request, sentinel, end) => {
      const { ip: host, runId: candidate, epoch } = request;
      const master = sentinel.masterAt(request);
      if (master === undefined) {
        // Expect a reply for an unknown master only if all addresses are numeric. A hostname may be an alias
        // of a monitored master.
        const hosts = [host, ...[...sentinel.masters.values()].map(({ address }) => address.split(' ')[0]!)];
        if (hosts.every(isNumeric)) expected.set(end, textOf(false, noVote));
        return;
      }
      const mayVote = epoch >= sentinel.epoch && epoch > master.vote.epoch;
      const vote = candidate === '*' ? noVote : mayVote ? { candidate, epoch } : master.vote;
      expected.set(end, textOf(master.sdown.value && !sentinel.isInTilt, vote));
    });
    onSentinelMessage(scope, 'sent', ['array', 'error'], (message, { node }, end) => {
      const text = expected.get(end);
      if (!expected.delete(end)) return;
      const reply = parseDownReply(message);
      if (reply === null) return;
      const actual = textOf(reply.isDown, reply);
      scope.assert(actual === text, `${node} replied "${actual}" instead of "${text}"`);
    });
  },
});
