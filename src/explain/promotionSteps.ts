/**
 * Explanation steps from the election to the new master: replica selection, promotion, and each Sentinel's
 * switch.
 */

import { uniqBy } from 'es-toolkit';
import { parseInstance, parseSwitch } from '../domain/runResult/eventPayloads.ts';
import type { RunEvent, RunFailover } from '../domain/runResult/runDocument.ts';
import { failedSwitchesOf } from '../domain/runResult/stateSpans.ts';
import { formatExactMs, formatList, formatMs, formatTime } from '../util/text/format.ts';
import { nextAttemptText } from './electionSteps.ts';
import { eventsIn, type RunEvidence, viewAt } from './evidence.ts';
import { type Step, step } from './explanation.ts';
import { handoverSteps } from './handoverSteps.ts';
import type { MasterView } from './masterView.ts';
import { whyChosen, whyRejected } from './replicaSelectionReasons.ts';

/** Returns steps for the selected replica and for each rejected replica, with the reason. */
export function selectionSteps(evidence: RunEvidence, failover: RunFailover): Step[] {
  const { leader, master, selectedAt, to } = failover;
  if (selectedAt === null || to === null) return [];
  const view = viewAt(evidence, leader, master, '+selected-slave', selectedAt);
  const chosen = view?.replicas.find(({ name }) => name === to);
  const selected = step(selectedAt, leader, `selects ${to} for promotion`, {
    rule: 'S-SELECT-3',
    importance: 'high',
  });
  if (view === undefined || chosen === undefined) return [selected];
  const because = whyChosen(chosen, view.replicas);
  const numbers = {
    priority: chosen.slavePriority,
    offset: chosen.slaveReplOffset,
    replicas: view.replicas.length,
  };
  return [{ ...selected, because, numbers }, ...rejectedReplicaSteps(view, to, selectedAt)];
}

function rejectedReplicaSteps(view: MasterView, to: string | null, selectedAt: number): Step[] {
  const chosen = view.replicas.find(({ name }) => name === to);
  return view.replicas.flatMap((replica) => {
    if (replica === chosen) return [];
    const why = whyRejected(replica, chosen);
    if (why === null) return [];
    return [
      step(selectedAt, replica.name, chosen === undefined ? 'is not eligible' : 'is not selected', why),
    ];
  });
}

/** Returns steps for an attempt without an eligible replica, with the check that each replica failed. */
export function noGoodReplicaSteps(evidence: RunEvidence, failover: RunFailover): Step[] {
  const { leader, master, abortedAt } = failover;
  const view = viewAt(evidence, leader, master, '-failover-abort-no-good-slave', abortedAt!);
  const what = 'finds no eligible replica and aborts the failover';
  if (view === undefined) return [step(abortedAt, leader, what, { rule: 'S-SELECT-2' })];
  const because =
    view.replicas.length === 0
      ? 'it has discovered no replica since monitoring started or was reset'
      : `${view.replicas.length === 1 ? 'the only replica' : 'every replica'} fails an eligibility check${nextAttemptText(view)}`;
  const numbers = { replicas: view.replicas.length, notBeforeMs: view.nextAttemptAt! };
  return [
    step(abortedAt, leader, what, { because, rule: 'S-FSM-4', numbers }),
    ...rejectedReplicaSteps(view, null, abortedAt!),
  ];
}

/** Returns steps for SLAVEOF NO ONE or the handover, and for the INFO reply in which the leader sees the promotion. */
export function promotionSteps(evidence: RunEvidence, failover: RunFailover): Step[] {
  const { leader, master, to, selectedAt, promotedAt } = failover;
  if (selectedAt === null || to === null) return [];
  const until = promotedAt ?? failover.abortedAt ?? evidence.document.durationMs;
  const within = (names: readonly string[]) => eventsIn(evidence, new Set(names), selectedAt, until + 1);
  const sent = within(['+failover-state-wait-promotion']).find(({ node }) => node === leader);
  const became = within(['role-changed']).find(({ node, message }) => node === to && message === 'master');
  const steps: Step[] = [];
  if (failover.coordinated) {
    steps.push(...handoverSteps(evidence, failover, until));
  } else if (became !== undefined) {
    steps.push(
      step(became.t, to, 'is promoted to master', {
        because: 'the leader sent SLAVEOF NO ONE',
        rule: 'S-FSM-5',
      }),
    );
  } else if (sent !== undefined) {
    steps.push(step(sent.t, leader, `sends SLAVEOF NO ONE to ${to}`, { rule: 'S-FSM-5' }));
  }
  if (promotedAt === null) return steps;
  const view = sent && viewAt(evidence, leader, master, '+failover-state-wait-promotion', sent.t);
  return [...steps, { ...promotionSeenStep(failover, view, became?.t ?? null), importance: 'high' }];
}

function promotionSeenStep(
  failover: RunFailover,
  view: MasterView | undefined,
  becameAt: number | null,
): Step {
  const { leader, to, promotedAt } = failover;
  const waited = becameAt === null ? null : promotedAt! - becameAt;
  const what = `confirms the promotion of ${to}${waited === null ? '' : ` after ${formatMs(waited)}`} and starts reporting it as master`;
  const replica = view?.replicas.find(({ name }) => name === to);
  const lastInfoAt = replica?.lastInfoAt ?? null;
  if (replica === undefined || lastInfoAt === null) {
    return step(promotedAt, leader, what, {
      because: 'the leader learns of it from INFO, which it polls every second during a failover',
      rule: 'S-PERIOD-3',
      numbers: { ...(waited === null ? {} : { waitedMs: waited }) },
    });
  }
  const dueAt = lastInfoAt + replica.infoPeriodMs;
  return step(promotedAt, leader, what, {
    because: `it polls INFO every ${formatExactMs(replica.infoPeriodMs)}, and the next poll was due at ${formatTime(dueAt)}`,
    rule: 'S-PERIOD-3',
    numbers: { ...(waited === null ? {} : { waitedMs: waited }), lastInfoAtMs: lastInfoAt, dueAtMs: dueAt },
  });
}

/**
 * Returns steps for each Sentinel's switch to the new master: the others through a hello message, the leader
 * last.
 */
export function switchSteps(evidence: RunEvidence, failover: RunFailover): Step[] {
  const { promotedAt, leader, master, to, switchAt } = failover;
  if (promotedAt === null) return [];
  const others = (evidence.context.byEvent.get('+switch-master') ?? []).filter((event) => {
    const change = parseSwitch(event.message);
    return event.t >= promotedAt && event.node !== leader && change.master === master && change.to === to;
  });
  const failed = failedSwitchesOf(evidence.document.events);
  const attempts = uniqBy(others, ({ node }) => node);
  const first = attempts.filter((event) => !failed.has(event));
  const groups = groupByTime(first, 50);
  return [
    ...groups.map((events) => {
      const names = events.map(({ node }) => node);
      return step(
        events[0]!.t,
        names.length === 1 ? names[0]! : null,
        `${names.length === 1 ? '' : `${formatList(names)} `}${names.length === 1 ? 'reports' : 'report'} ${to} as master (+switch-master)`,
        {
          because: `a hello message from ${helloSenderOf(evidence, events[0]!) ?? leader} announced it with a higher configuration epoch`,
          rule: 'S-HELLO-10',
          importance: 'medium',
          numbers: { epoch: failover.epoch },
        },
      );
    }),
    ...attempts.filter((event) => failed.has(event)).map(failedSwitchStep),
    ...replicaSteps(evidence, failover),
    ...(switchAt === null ? [] : [leaderSwitchStep(evidence, failover, first)]),
  ].sort((a, b) => (a.at ?? 0) - (b.at ?? 0));
}

function failedSwitchStep({ t, node, message }: RunEvent): Step {
  const { from, to } = parseSwitch(message);
  return step(t, node, `logs +switch-master, but keeps ${from} as master`, {
    because: `the hostname of ${to} does not resolve`,
    rule: 'S-SWITCH-2',
    importance: 'high',
  });
}

function groupByTime(events: readonly RunEvent[], windowMs: number): RunEvent[][] {
  const groups: RunEvent[][] = [];
  for (const event of events) {
    const last = groups.at(-1);
    if (last !== undefined && event.t - last[0]!.t <= windowMs) last.push(event);
    else groups.push([event]);
  }
  return groups;
}

function helloSenderOf({ context }: RunEvidence, event: RunEvent): string | undefined {
  const update = (context.byEvent.get('+config-update-from') ?? []).findLast(
    ({ node, t }) => node === event.node && t <= event.t && event.t - t < 50,
  );
  return update === undefined ? undefined : parseInstance(update.message).host;
}

const RECONF_EVENTS = new Set(['+slave-reconf-sent', '+slave-reconf-done', '-slave-reconf-sent-timeout']);

/** Returns steps for the reconfiguration of the remaining replicas, with the time each took. */
function replicaSteps(evidence: RunEvidence, failover: RunFailover): Step[] {
  const { promotedAt, leader, switchAt, to } = failover;
  const events = eventsIn(
    evidence,
    RECONF_EVENTS,
    promotedAt!,
    switchAt ?? evidence.document.durationMs,
  ).filter(({ node, message }) => node === leader && parseInstance(message).master === failover.master);
  return events.flatMap((event) => {
    const { host } = parseInstance(event.message);
    if (event.event === '+slave-reconf-sent') {
      return [step(event.t, leader, `reconfigures ${host} to replicate from ${to}`, { rule: 'S-RECONF-3' })];
    }
    const sent = events.findLast(
      (other) =>
        other.event === '+slave-reconf-sent' &&
        other.t <= event.t &&
        parseInstance(other.message).host === host,
    );
    const resync = evidence.document.events.find(
      ({ t, node, event: name }) =>
        node === host && t >= promotedAt! && t <= event.t && name === 'full-resync-done',
    );
    const because =
      resync === undefined ? '' : `${host} needed a full resync, which finished at ${formatTime(resync.t)}`;
    const took = sent === undefined ? '' : `, ${formatMs(event.t - sent.t)} after reconfiguring it`;
    const numbers: Record<string, number> = sent === undefined ? {} : { tookMs: event.t - sent.t };
    return event.event === '+slave-reconf-done'
      ? [
          step(event.t, leader, `confirms that ${host} replicates from ${to}${took}`, {
            because,
            rule: 'S-ROLE-7',
            numbers,
          }),
        ]
      : [step(event.t, leader, `stops waiting for ${host}${took}`, { because, rule: 'S-RECONF-5', numbers })];
  });
}

function leaderSwitchStep(evidence: RunEvidence, failover: RunFailover, others: readonly RunEvent[]): Step {
  const { leader, to, switchAt, promotedAt } = failover;
  const timedOut = (evidence.context.byEvent.get('+failover-end-for-timeout') ?? []).some(
    ({ node, t }) => node === leader && t >= promotedAt! && t <= switchAt!,
  );
  const earlier = others.filter(({ t }) => t < switchAt!).length;
  const because = timedOut
    ? 'failover-timeout expired before all replicas were reconfigured'
    : earlier > 0
      ? 'the leader switches only after every reachable replica is reconfigured'
      : 'no reachable replica is left to reconfigure';
  return step(switchAt, leader, `completes the failover to ${to} (+switch-master)`, {
    because,
    rule: 'S-RECONF-6',
    numbers: { afterPromotionMs: switchAt! - promotedAt! },
  });
}
