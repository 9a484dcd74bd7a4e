/** Liveness properties: a candidate with enough votes is elected, and the other Sentinels learn of its promotion. */

import { defineProperty } from '../../definition/defineProperty.ts';
import { REPLY_LIFETIME_MS } from '../../records/masterRecord.ts';
import { networkOf } from '../../records/networkRecord.ts';
import { observeSentinels, type SentinelObserver, type View } from '../../records/observeSentinels.ts';
import {
  automaticFailover,
  sameClock,
  steadyNode,
  trackedSentinel,
  workingLink,
} from '../../records/preconditions.ts';
import { NEVER } from '../../records/processRecord.ts';
import { TICK_MS, TICK_TEXT } from '../../records/tickTolerance.ts';
import { countVotes, noRival } from './voting.ts';

export const majorityElects = defineProperty({
  name: 'majority-elects',
  statement: 'A candidate votes, and is elected as soon as it has received enough votes.',
  preconditions: [trackedSentinel, sameClock, steadyNode],
  parameters: ['quorum'],
  formula: `one ${TICK_TEXT}`,
  exercisedWhen: 'an election took place',
  rules: ['S-ELECT-1', 'S-ELECT-2', 'S-ELECT-3'],
  check(scope) {
    const sentinels = observeSentinels(scope);
    sentinels.on('+elected-leader', scope.markExercised);
    sentinels.always((view) => {
      const { sentinel, master } = view;
      if (master.step.value !== '+try-failover') return;
      const { node, nowMs } = sentinel;
      if (!steadyNode.holds(sentinel) || nowMs - master.step.sinceMs <= TICK_MS) return;
      const votes = countVotes(
        view,
        ({ sinceMs, repliedMs }) =>
          sameClock.sinceMs(sentinel) < sinceMs &&
          nowMs - sinceMs > TICK_MS &&
          nowMs - repliedMs < REPLY_LIFETIME_MS,
      );
      scope.assert(master.vote.epoch >= master.attemptEpoch, `${node} did not vote in its own election`);
      scope.assert(
        votes < master.votesNeeded && master.request !== 'forced',
        `${node} was not elected with ${votes} of ${master.votesNeeded} needed votes`,
      );
    });
  },
});

function connectedPeers(sentinels: SentinelObserver, { sentinel, master }: View): View[] {
  return sentinels
    .viewsOf(master.config.name)
    .filter(({ sentinel: peer }) => master.nodes.has(peer.node) && sentinel.linkTo(peer.node).isConnected);
}

/** Two attempts that start within this interval count as rivals: each may miss the other's vote request. */
const RIVAL_WINDOW_MS = 1000;

export const loneCandidate = defineProperty({
  name: 'lone-candidate-elected',
  statement:
    'An unopposed candidate is elected promptly if it reaches enough Sentinels that have not yet voted.',
  preconditions: [trackedSentinel, workingLink, automaticFailover, noRival],
  parameters: ['quorum'],
  formula: `2 × ${TICK_TEXT} + 2 × round-trip time`,
  exercisedWhen: 'an unopposed candidate could reach enough voters',
  rules: ['S-START-5', 'S-ASK-3', 'S-VOTE-1', 'S-VOTE-3', 'S-ELECT-1', 'S-ELECT-2'],
  check(scope) {
    const sentinels = observeSentinels(scope);
    const network = networkOf(scope);
    let lastAttemptMs = NEVER;
    /** The attempt that is being timed. Null once it has ended, or something has interfered. */
    let attempt: { node: string; epoch: number; judge(atMs: number): void } | null = null;
    const cancel = () => {
      attempt = null;
    };
    sentinels.on('+try-failover', ({ node, epoch, atMs }, view) => {
      const isUndisturbed = ({ sentinel }: View) =>
        workingLink.sinceMs(network, view.sentinel, sentinel) < atMs;
      const voters = connectedPeers(sentinels, view)
        .filter(isUndisturbed)
        .filter(
          ({ sentinel, master }) =>
            master.vote.epoch < epoch && sentinel.epoch <= epoch && master.address === view.master.address,
        );
      const { votesNeeded, config } = view.master;
      if (
        !automaticFailover.holds(view.master) ||
        !noRival.holds(lastAttemptMs, atMs - RIVAL_WINDOW_MS) ||
        voters.length + 1 < votesNeeded
      )
        return;
      const tripMs = Math.max(
        0,
        ...voters.map(({ sentinel }) => network.roundTripMs(view.sentinel.machine, sentinel.machine)),
      );
      const limitMs = 2 * TICK_MS + 2 * tripMs;
      // A Sentinel closes a connection whose reply takes half of down-after-milliseconds (S-SDOWN-3).
      if (limitMs >= config.failoverTimeoutMs || 2 * tripMs >= config.downAfterMs) return;
      const judge = (nowMs: number) => {
        // A request is lost with its connection.
        const isReachable = ({ sentinel }: View): boolean => {
          const { isConnected, connectedMs } = view.sentinel.linkTo(sentinel.node);
          return isConnected && connectedMs < atMs && trackedSentinel.holds(sentinel);
        };
        if ([view, ...voters].every(isUndisturbed) && voters.every(isReachable))
          scope.assertAtMost(
            nowMs - atMs,
            limitMs,
            `${node} was not elected in time, although ${voters.length} of its peers could vote for it`,
          );
      };
      attempt = { node, epoch, judge };
      scope.at(atMs + limitMs + 1, () => attempt?.judge === judge && judge(scope.nowMs()));
    });
    scope.on('+try-failover', ({ node, atMs }) => {
      if (attempt?.node !== node) cancel();
      lastAttemptMs = atMs;
    });
    scope.on('+elected-leader', ({ node, atMs }) => attempt?.node === node && attempt.judge(atMs));
    scope.on('+new-epoch', ({ epoch }) => attempt !== null && epoch > attempt.epoch && cancel());
    scope.on('+vote-for-leader', ({ candidate }) => candidate !== attempt?.node && cancel());
    scope.on(['+sentinel', '+elected-leader', '+switch-master'], cancel);
  },
});

export const switchFollowed = defineProperty({
  name: 'switch-followed',
  statement:
    'Once the leader confirms a promotion, every Sentinel that it reaches promptly switches to the new master.',
  preconditions: [trackedSentinel, sameClock, workingLink, noRival],
  formula: `2 × ${TICK_TEXT} + round-trip time`,
  exercisedWhen: 'the leader could reach another Sentinel after a promotion',
  rules: ['S-PERIOD-7', 'S-HELLO-2', 'S-HELLO-10', 'S-SWITCH-1'],
  check(scope) {
    const sentinels = observeSentinels(scope);
    let promotedMs = NEVER;
    const highestEpochs = new Map<string, number>();
    const network = networkOf(scope);
    sentinels.on('+promoted-slave', ({ node, master: name, subject, epoch, atMs }, view) => {
      promotedMs = atMs;
      if (epoch <= (highestEpochs.get(name) ?? 0)) return;
      highestEpochs.set(name, epoch);
      for (const { sentinel: peer, master } of connectedPeers(sentinels, view)) {
        // A Sentinel sends no hello until the last one has its reply (S-PERIOD-6).
        if (master.step.value !== null || view.sentinel.awaitsReplyFrom(peer.node)) continue;
        // After its clock jumps back, a Sentinel sends no hello until the clock is past the last one.
        if (sameClock.sinceMs(view.sentinel) >= view.master.nodes.get(peer.node)!.helloMs) continue;
        scope.at(atMs + 2 * TICK_MS + network.roundTripMs(view.sentinel.machine, peer.machine), () => {
          const { isConnected, connectedMs } = view.sentinel.linkTo(peer.node);
          const sinceMs = Math.max(connectedMs, workingLink.sinceMs(network, view.sentinel, peer));
          if (noRival.holds(promotedMs, atMs) && isConnected && sinceMs < atMs && trackedSentinel.holds(peer))
            scope.assert(
              master.node === subject,
              `${peer.node} did not learn in time that ${node} promoted ${subject}`,
            );
        });
      }
    });
  },
});
