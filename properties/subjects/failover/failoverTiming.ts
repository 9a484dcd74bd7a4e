/** Timing properties of a failover: how long each step may take, and how soon a step, a timeout or a retry may follow. */

import type { ClusterEvent } from '../../../src/simulation/view/clusterEvents.ts';
import { defineProperty } from '../../definition/defineProperty.ts';
import type { LinkRecord } from '../../records/linkRecord.ts';
import type { MasterRecord, NodeRecord } from '../../records/masterRecord.ts';
import { isOpen } from '../../records/messages.ts';
import { networkOf } from '../../records/networkRecord.ts';
import { observeSentinels, type View } from '../../records/observeSentinels.ts';
import {
  automaticFailover,
  oneEntry,
  sameClock,
  steadyNode,
  trackedSentinel,
  workingLink,
} from '../../records/preconditions.ts';
import { NEVER } from '../../records/processRecord.ts';
import { serverRecordsOf } from '../../records/serverRecord.ts';
import { MIN_TICK_MS, TICK_MS, TICK_TEXT } from '../../records/tickTolerance.ts';
import { noRival } from '../election/voting.ts';
import { FAST_INFO_PERIOD_MS } from '../quorum/sentinelPeriods.ts';

/** The longest random delay that an attempt or a vote adds to the timers (S-START-3). */
const MAX_DESYNC_MS = 1000;
/** How long a leader waits for a replica to obey REPLICAOF (S-RECONF-5). */
export const RECONFIGURATION_TIMEOUT_MS = 10_000;
/** How long a candidate waits to be elected (S-FSM-3). */
const electionTimeoutMs = ({ config }: MasterRecord): number => Math.min(10_000, config.failoverTimeoutMs);

export const failoverStarts = defineProperty({
  name: 'failover-starts',
  statement:
    'A Sentinel that marks a master as ODOWN starts a failover at once, or as soon as its retry delay is over.',
  preconditions: [trackedSentinel, sameClock, steadyNode],
  parameters: ['failover-timeout'],
  formula: `2 × failover-timeout + 1 s (random delay) + ${TICK_TEXT} after the last attempt or vote for another`,
  exercisedWhen: 'a Sentinel logged +odown',
  rules: ['S-START-1', 'S-START-2', 'S-SWITCH-3'],
  check(scope) {
    const sentinels = observeSentinels(scope);
    sentinels.always(({ sentinel, master: { odown, step, timersFromMs, config } }) => {
      if (
        !odown.value ||
        step.value !== null ||
        (timersFromMs !== NEVER && sameClock.sinceMs(sentinel) >= timersFromMs)
      )
        return;
      const retryMs = timersFromMs + 2 * config.failoverTimeoutMs + MAX_DESYNC_MS;
      sentinels.assertNotOverdue(
        sentinel,
        Math.max(odown.sinceMs, step.sinceMs, retryMs),
        0,
        'start a failover',
      );
    });
  },
});

export const retryDelay = defineProperty({
  name: 'retry-delay',
  statement:
    'A Sentinel starts no failover for 2 × failover-timeout after its last attempt or vote for another, unless the master changes or it restarts.',
  preconditions: [trackedSentinel, sameClock, automaticFailover],
  parameters: ['failover-timeout'],
  formula: 'at least 2 × failover-timeout',
  exercisedWhen: 'a Sentinel started a failover after an earlier attempt or vote',
  rules: ['S-START-2', 'S-START-3', 'S-VOTE-4'],
  check(scope) {
    const sentinels = observeSentinels(scope);
    sentinels.on('+try-failover', ({ node, atMs }, { sentinel, master }) => {
      const { timersFromMs, config } = master;
      if (automaticFailover.holds(master) && sameClock.sinceMs(sentinel) < timersFromMs)
        scope.assertAtLeast(
          atMs - timersFromMs,
          2 * config.failoverTimeoutMs,
          `${node} retried the failover too soon`,
        );
    });
  },
});

export const electionWithin = defineProperty({
  name: 'election-within',
  statement:
    'An election is won or aborted in time, counted from its start or from the last vote for another Sentinel.',
  preconditions: [trackedSentinel, sameClock, steadyNode],
  parameters: ['failover-timeout'],
  formula: `min(10 s, failover-timeout) + 1 s (random delay) + ${TICK_TEXT}`,
  exercisedWhen: 'an election took place',
  rules: ['S-FSM-3', 'S-START-3', 'S-VOTE-4'],
  check(scope) {
    const sentinels = observeSentinels(scope);
    sentinels.always(({ sentinel, master }) => {
      if (master.step.value === '+try-failover')
        sentinels.assertNotOverdue(
          sentinel,
          master.timersFromMs,
          electionTimeoutMs(master) + MAX_DESYNC_MS,
          'end its election',
        );
    });
  },
});

export const promotionWithin = defineProperty({
  name: 'promotion-within',
  statement:
    'The leader sends REPLICAOF NO ONE and confirms the promotion, each within failover-timeout, or aborts.',
  preconditions: [trackedSentinel, sameClock, steadyNode],
  parameters: ['failover-timeout'],
  formula: `failover-timeout + ${TICK_TEXT} for each of the two steps`,
  exercisedWhen: 'a leader was elected',
  rules: ['S-FSM-5', 'S-FSM-6'],
  check(scope) {
    const sentinels = observeSentinels(scope);
    sentinels.always(({ sentinel, master: { step, config } }) => {
      if (step.value === '+elected-leader')
        sentinels.assertNotOverdue(sentinel, step.sinceMs, 0, 'select a replica');
      if (step.value === '+selected-slave' || step.value === '+failover-state-wait-promotion')
        sentinels.assertNotOverdue(
          sentinel,
          step.sinceMs,
          config.failoverTimeoutMs,
          `go on after ${step.value}`,
        );
    });
  },
});

export const promotedSoon = defineProperty({
  name: 'promoted-soon',
  statement: 'The leader confirms the promotion of a reachable replica that obeys with its next INFO.',
  preconditions: [trackedSentinel, sameClock, steadyNode, workingLink, noRival],
  formula: `INFO period during a failover (1 s) + 2 × ${TICK_TEXT} + 2 × round-trip time, if failover-timeout is longer`,
  exercisedWhen: 'the leader sent REPLICAOF NO ONE to a reachable replica',
  rules: ['S-FSM-5', 'S-PERIOD-3', 'S-ROLE-4'],
  check(scope) {
    const sentinels = observeSentinels(scope);
    const [network, servers] = [networkOf(scope), serverRecordsOf(scope)];
    // Another leader, or an operator, may point the selected replica at a different one.
    let interruptedMs = NEVER;
    const demotedMs = new Map<string, number>();
    const delayedInfoMs = new Map<LinkRecord, number>();
    scope.on('role-changed', ({ node, role, atMs }) => role === 'replica' && demotedMs.set(node, atMs));
    sentinels.always(({ sentinel, master: { step, selected, config, request } }) => {
      if (step.value === null) return;
      if (sentinels.viewsOf(config.name).filter(({ master }) => master.step.value !== null).length > 1)
        interruptedMs = scope.nowMs();
      const link = sentinel.linkTo(selected);
      const replica = servers.find(({ node }) => node === selected);
      if (
        replica === undefined ||
        request === 'coordinated' ||
        workingLink.sinceMs(network, sentinel, replica) >= step.sinceMs ||
        !link.isConnected ||
        Math.max(link.connectedMs, link.errorReplyMs, demotedMs.get(selected) ?? NEVER) >= step.sinceMs ||
        !noRival.holds(interruptedMs + TICK_MS, step.sinceMs)
      )
        return;
      // A Sentinel sends nothing to a replica while it lacks one of its two connections.
      if (step.value === '+selected-slave' && isOpen(link.subscription) && link.subscribedMs < step.sinceMs)
        sentinels.assertNotOverdue(sentinel, step.sinceMs, 0, 'send REPLICAOF NO ONE');
      // After the clock jumps back, the next INFO waits until the clock is past the last one.
      if (sameClock.sinceMs(sentinel) >= link.infoMs) delayedInfoMs.set(link, scope.nowMs());
      const isDelayed = (delayedInfoMs.get(link) ?? NEVER) >= step.sinceMs;
      if (step.value !== '+failover-state-wait-promotion' || isDelayed) return;
      const limitMs =
        FAST_INFO_PERIOD_MS + TICK_MS + 2 * network.roundTripMs(sentinel.machine, replica.machine);
      sentinels.assertNotOverdue(sentinel, step.sinceMs, limitMs, `confirm the promotion of ${selected}`);
    });
  },
});

export const switchWithin = defineProperty({
  name: 'switch-within',
  statement:
    'After a promotion the leader logs +switch-master in time, unless the promoted replica goes down.',
  preconditions: [trackedSentinel, oneEntry, sameClock, steadyNode],
  parameters: ['failover-timeout'],
  formula: `failover-timeout + ${TICK_TEXT} per monitored master`,
  exercisedWhen: 'a leader confirmed a promotion',
  rules: ['S-RECONF-6', 'S-RECONF-8', 'S-SWITCH-2', 'S-TIMER-8'],
  check(scope) {
    const sentinels = observeSentinels(scope);
    /** When a leader last finished with each replica. */
    const reconfiguredMs = new Map<NodeRecord | undefined, number>();
    sentinels.on(['+slave-reconf-done', '-slave-reconf-sent-timeout'], ({ subject, atMs }, { master }) =>
      reconfiguredMs.set(master.nodes.get(subject), atMs),
    );
    sentinels.always(({ sentinel, master: { step, selected, nodes, config } }) => {
      if (step.value === null) return;
      if (step.value === '+failover-end')
        sentinels.assertNotOverdue(
          sentinel,
          step.sinceMs,
          (sentinel.masters.size - 1) * TICK_MS,
          'log +switch-master',
        );
      const sdown = nodes.get(selected)?.sdown;
      if (
        step.value !== '+promoted-slave' ||
        sdown?.value !== false ||
        scope.nowMs() - sdown.sinceMs <= TICK_MS
      )
        return;
      sentinels.assertNotOverdue(sentinel, step.sinceMs, config.failoverTimeoutMs, 'end the failover');
      if ([...nodes.keys()].some((node) => !oneEntry.holds(sentinel.linkTo(node)))) return;
      const finishedMs = [...nodes]
        .filter(([node, { role }]) => role === 'replica' && node !== selected)
        .map(
          ([, known]) =>
            reconfiguredMs.get(known) ?? (known.sdown.value ? known.sdown.sinceMs : scope.nowMs()),
        );
      sentinels.assertNotOverdue(
        sentinel,
        Math.max(step.sinceMs, ...finishedMs),
        0,
        'end a failover that had no replica left',
      );
    });
  },
});

export const noEarlyTimeout = defineProperty({
  name: 'no-early-timeout',
  statement: 'No step of a failover is given up before its timeout.',
  preconditions: [trackedSentinel, sameClock],
  parameters: ['failover-timeout'],
  formula:
    'election: min(10 s, failover-timeout); promotion and reconfiguration: failover-timeout; one replica: 10 s',
  exercisedWhen: 'a step timed out',
  rules: ['S-FSM-3', 'S-FSM-5', 'S-FSM-6', 'S-RECONF-5', 'S-RECONF-6'],
  check(scope) {
    const sentinels = observeSentinels(scope);
    const sentMs = new Map<string, number>();
    const assertWaited = (
      { node, event, atMs }: ClusterEvent,
      { sentinel }: View,
      sinceMs: number,
      timeoutMs: number,
    ) => {
      if (sameClock.sinceMs(sentinel) < sinceMs)
        scope.assertAtLeast(atMs - sinceMs, timeoutMs, `${node} logged ${event} too soon`);
    };
    sentinels.on('-failover-abort-not-elected', (event, view) =>
      assertWaited(event, view, view.master.timersFromMs, electionTimeoutMs(view.master)),
    );
    sentinels.on('-failover-abort-slave-timeout', (event, view) =>
      assertWaited(event, view, view.master.step.sinceMs, view.master.config.failoverTimeoutMs),
    );
    // Allow one tick: the timeout counts from the promotion, which is logged only after a disk write.
    sentinels.on('+failover-end-for-timeout', (event, view) =>
      assertWaited(event, view, view.master.step.sinceMs - TICK_MS, view.master.config.failoverTimeoutMs),
    );
    scope.on('+slave-reconf-sent', ({ node, subject, atMs }) => sentMs.set(`${node} ${subject}`, atMs));
    sentinels.on('-slave-reconf-sent-timeout', (event, view) =>
      assertWaited(
        event,
        view,
        sentMs.get(`${event.node} ${event.subject}`) ?? NEVER,
        RECONFIGURATION_TIMEOUT_MS,
      ),
    );
  },
});

export const oneStepATick = defineProperty({
  name: 'one-step-a-tick',
  statement: 'Election, replica selection and REPLICAOF NO ONE happen in separate timer ticks.',
  formula: 'at least 52 ms, the shortest timer tick',
  exercisedWhen: 'a failover took two steps',
  rules: ['S-FSM-1', 'S-TIMER-2'],
  check({ on, assertAtLeast }) {
    const lastStepMs = new Map<string, number>();
    on(
      ['+elected-leader', '+selected-slave', '+failover-state-wait-promotion'],
      ({ event, node, master, atMs }) => {
        const key = `${node} ${master}`;
        if (event !== '+elected-leader')
          assertAtLeast(
            atMs - (lastStepMs.get(key) ?? atMs),
            MIN_TICK_MS,
            `${node} took the next failover step too soon`,
          );
        lastStepMs.set(key, atMs);
      },
    );
  },
});
