/** Says in one line where most of the worst write downtime goes. */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import { ROLE_MISMATCH_DELAY_MS } from '../../domain/deployment/outdatedRoles.ts';
import type { Gap } from '../../domain/metrics/writeOutage.ts';
import { gapsOfAll, longestGap } from '../../domain/metrics/writeOutage.ts';
import type { RunDocument, RunFailover } from '../../domain/runResult/runDocument.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { masterGroupsOf } from '../../simulation/run/masterGroups.ts';
import { simulate } from '../../simulation/run/simulate.ts';
import { formatDowntime } from '../../util/text/format.ts';
import type { SearchSummary } from '../search/search.ts';

type Phase = readonly [reason: string, fromMs: number, toMs: number];

function detectionReason(
  { events, actions }: RunDocument,
  attempt: RunFailover,
  fromMs: number,
  deployment: Deployment,
): string {
  const { sdownAt, tryAt, from: node, master } = attempt;
  const { downAfterMs } = masterGroupsOf(deployment).find(({ name }) => name === master)!;
  const isMeanwhile = ({ t }: { t: number }) => t >= fromMs && t < tryAt;
  const extraMs = tryAt - fromMs - downAfterMs;
  if (events.filter(isMeanwhile).some(({ event }) => event === '-tilt'))
    return 'Sentinel waiting in TILT mode';
  const hasRestarted = actions
    .filter(isMeanwhile)
    .some((action) => action.do === 'start' && !action.pods && action.args.includes(node));
  const startsAsReplica = deployment.redis.some(
    ({ name, config }) => name === node && config.replicaof !== null,
  );
  if (hasRestarted && startsAsReplica && extraMs > ROLE_MISMATCH_DELAY_MS)
    return 'the master restarting in its old role of replica';
  return sdownAt !== null && extraMs < downAfterMs / 2 + 1000
    ? `detection, with down-after-milliseconds ${downAfterMs}`
    : 'waiting for a Sentinel to start the failover';
}

function failoverPhases(document: RunDocument, [from, to]: Gap, deployment: Deployment): Phase[] {
  const { failovers } = document;
  const attempts = failovers.filter(({ tryAt, promotedAt }) => (promotedAt ?? tryAt) >= from && tryAt < to);
  const promotion = attempts.find(({ promotedAt }) => promotedAt !== null);
  if (promotion === undefined) return [['no failover, so writes wait for the same master', from, to]];
  const { tryAt } = attempts[0]!;
  return [
    [detectionReason(document, attempts[0]!, from, deployment), from, tryAt],
    ['a failed attempt, retried after 2 × failover-timeout', tryAt, promotion.tryAt],
    ['the election and the promotion', promotion.tryAt, promotion.promotedAt!],
    ['the client reaching the new master', promotion.promotedAt!, to],
  ];
}

const REFUSALS = {
  NOREPLICAS: 'min-replicas-to-write waiting for a replica',
  LOADING: 'the master loading its data',
};

/** Empty if no write was delayed, or if a check other than a threshold on the downtime has failed. */
export function downtimeReasonOf({ findings }: SearchSummary): string[] {
  const hasOtherFailure = findings.some(
    ({ verdict, check }) => verdict === 'falsified' && check.requirement?.expectation.kind !== 'downtime',
  );
  const worst = findings.find(({ check }) => check.name === 'takes-over')?.counterexample;
  return hasOtherFailure || !worst ? [] : downtimeReasonOfRun(worst.prepared, worst.seed);
}

/** Empty if no write was delayed. */
export function downtimeReasonOfRun(prepared: PreparedRun, seed: number): string[] {
  const { scenario } = prepared;
  const { document } = simulate(prepared, seed);
  const clients = document.clients.filter(({ name }) =>
    scenario.clients.some((each) => each.name === name && each.at === null),
  );
  const gap = longestGap(gapsOfAll(clients));
  if (gap === null) return [];
  const { refusedAt } = clients.find(({ gaps }) =>
    gaps.some(([from, to]) => from === gap[0] && to === gap[1]),
  )!;
  const refusals = Object.entries(REFUSALS).flatMap(([error, reason]): Phase[] => {
    const [first, last] = refusedAt[error] ?? [Infinity, Infinity];
    return first < gap[1] && last > gap[0] ? [[reason, Math.max(first, gap[0]), Math.min(last, gap[1])]] : [];
  });
  const refusedMs = (from: number, to: number) =>
    refusals.reduce(
      (sum, [, first, last]) => sum + Math.max(0, Math.min(to, last) - Math.max(from, first)),
      0,
    );
  const [longest] = [
    ...refusals.map(([reason, from, to]) => ({ reason, ms: to - from })),
    ...failoverPhases(document, gap, scenario.deployment).map(([reason, from, to]) => ({
      reason,
      ms: Math.min(to, gap[1]) - from - refusedMs(from, to),
    })),
  ].sort((a, b) => b.ms - a.ms);
  return [`Longest part of the downtime: ${longest!.reason} (${formatDowntime(longest!.ms)}).`];
}
