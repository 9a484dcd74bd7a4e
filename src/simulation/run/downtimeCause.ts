/** Splits a write outage by what kept the client from writing, and names the largest part. */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import { ROLE_MISMATCH_DELAY_MS } from '../../domain/deployment/validation/outdatedRoles.ts';
import type { Gap } from '../../domain/metrics/writeOutage.ts';
import type { RunClient, RunDocument, RunFailover } from '../../domain/runResult/runDocument.ts';
import { isEndedByStart } from '../../domain/scenario/actionTable.ts';
import { masterGroupsOf } from './masterGroups.ts';

/** `text` is a noun phrase. `remedy` shortens that part without giving up a safety setting. */
const DOWNTIME_CAUSES = {
  detection: { text: 'detection', remedy: 'lower down-after-milliseconds, which risks false failovers' },
  tilt: {
    text: 'Sentinel waiting in TILT mode',
    remedy: 'keep pauses and slow DNS lookups away from the Sentinels',
  },
  'old-role': {
    text: 'the master restarting in its old role of replica',
    remedy: 'let each server save its role in its config file',
  },
  'late-start': { text: 'waiting for a Sentinel to start the failover', remedy: '' },
  retry: {
    text: 'a failed attempt, retried after 2 × failover-timeout',
    remedy: 'lower failover-timeout, which risks aborted failovers',
  },
  election: { text: 'the election and the promotion', remedy: '' },
  'no-failover': { text: 'no failover, so writes wait for the same master', remedy: '' },
  'stale-client': {
    text: 'the client staying on the replaced master',
    remedy: 'let the client subscribe to +switch-master, with a short timeout',
  },
  reconnect: {
    text: 'the client reaching the new master',
    remedy: 'shorten the timeouts and retry delays of the client',
  },
  'min-replicas': { text: 'min-replicas-to-write waiting for a replica', remedy: '' },
  loading: { text: 'the master loading its data', remedy: '' },
  wait: { text: 'WAIT lacking confirmations from replicas', remedy: 'add a replica' },
  maxmemory: { text: 'the master refusing writes at maxmemory', remedy: 'add memory, and raise maxmemory' },
  disk: { text: 'the master refusing writes after a failed save', remedy: 'free or enlarge its disk' },
} as const;

type CauseCode = keyof typeof DOWNTIME_CAUSES;
type Phase = readonly [code: CauseCode, fromMs: number, toMs: number];
type Run = Pick<RunDocument, 'events' | 'actions' | 'failovers'>;

export interface DowntimeCause {
  readonly code: CauseCode;
  readonly text: string;
  /** An instruction in lower case. Empty if none is known. */
  readonly remedy: string;
  readonly ms: number;
}

const REFUSALS: Readonly<Record<string, CauseCode>> = {
  LOADING: 'loading',
  NOREPLICAS: 'min-replicas',
  UNCONFIRMED: 'wait',
  OOM: 'maxmemory',
  MISCONF: 'disk',
};

/** A client that asks the Sentinels again has reached the new master after this time. */
const RECONNECT_MS = 2000;

const downAfterMsOf = ({ master }: RunFailover, deployment: Deployment): number =>
  masterGroupsOf(deployment).find(({ name }) => name === master)?.downAfterMs ?? 0;

function detectionCause(
  { events, actions }: Run,
  attempt: RunFailover,
  fromMs: number,
  deployment: Deployment,
): CauseCode {
  const { sdownAt, tryAt, from: node } = attempt;
  const downAfterMs = downAfterMsOf(attempt, deployment);
  const isMeanwhile = ({ t }: { t: number }) => t >= fromMs && t < tryAt;
  const extraMs = tryAt - fromMs - downAfterMs;
  if (events.filter(isMeanwhile).some(({ event }) => event === '-tilt')) return 'tilt';
  const hasRestarted = actions
    .filter(isMeanwhile)
    .some((action) => action.do === 'start' && !action.pods && action.args.includes(node));
  const startsAsReplica = deployment.redis.some(
    ({ name, config }) => name === node && config.replicaof !== null,
  );
  if (hasRestarted && startsAsReplica && extraMs > ROLE_MISMATCH_DELAY_MS) return 'old-role';
  return sdownAt !== null && extraMs < downAfterMs / 2 + 1000 ? 'detection' : 'late-start';
}

/** The periods from `fromMs` on in which a server had too few good replicas. */
function fencedPhases({ events }: Run, server: string | null, fromMs: number): Phase[] {
  const changes = events.filter(
    ({ node, event }) =>
      node === server && ['writes-refused', 'writes-accepted', 'ready', 'role-changed'].includes(event),
  );
  return changes.flatMap(({ t, event }, index): Phase[] => {
    const end = changes
      .slice(index + 1)
      .find((each) => each.event !== 'role-changed' || each.message !== 'master');
    return event === 'writes-refused' ? [['min-replicas', Math.max(t, fromMs), end?.t ?? Infinity]] : [];
  });
}

/** After a promotion, only the new master's own refusals count against min-replicas-to-write. */
function phasesAfter(run: Run, promotion: RunFailover, refusals: readonly Phase[], endMs: number): Phase[] {
  const promotedAt = promotion.promotedAt!;
  const isReleasedByDemotion = run.events.some(
    ({ t, node, event }) =>
      node === promotion.from && event === 'role-changed' && t <= endMs && endMs - t < RECONNECT_MS,
  );
  // A master that is down refuses nothing.
  const lastAction = run.actions.findLast(({ t, args }) => t <= endMs && args.includes(promotion.from));
  const isOldMasterDown = lastAction !== undefined && isEndedByStart(lastAction.do);
  const fenced = refusals.filter(([code]) => code === 'min-replicas' && !isOldMasterDown);
  const staleUntilMs = isReleasedByDemotion ? endMs : (fenced[0]?.[2] ?? promotedAt);
  return [
    ...fencedPhases(run, promotion.to, promotedAt),
    ['stale-client', promotedAt, staleUntilMs],
    ...refusals.filter((each) => !fenced.includes(each)),
    ['reconnect', promotedAt, endMs],
  ];
}

/** Each instant counts for the first phase that covers it. */
function longestOf(phases: readonly Phase[], [fromMs, toMs]: Gap): readonly [CauseCode, number] {
  const inner = phases.flatMap(([, ...times]) => times).filter((t) => t > fromMs && t < toMs);
  const edges = [fromMs, ...inner.sort((a, b) => a - b), toMs];
  const totals = new Map<CauseCode, number>();
  for (const [index, start] of edges.slice(0, -1).entries()) {
    const code = phases.find(([, from, to]) => from <= start && start < to)?.[0] ?? 'no-failover';
    totals.set(code, (totals.get(code) ?? 0) + edges[index + 1]! - start);
  }
  return [...totals].sort((a, b) => b[1] - a[1])[0]!;
}

/** The promotion that ends the outage, or an earlier one whose old master had not been demoted when it began. */
function promotionOf({ failovers, events }: Run, [from, to]: Gap): RunFailover | undefined {
  const promotions = failovers.filter(({ promotedAt, tryAt }) => promotedAt !== null && tryAt < to);
  const isPending = (each: RunFailover) =>
    !events.some(
      ({ t, node, event }) => node === each.from && event === 'role-changed' && t > each.tryAt && t < from,
    );
  return promotions.find(({ promotedAt }) => promotedAt! >= from) ?? promotions.slice(-1).find(isPending);
}

export function downtimeCauseOf(
  run: Run,
  { refusedAt }: RunClient,
  gap: Gap,
  deployment: Deployment,
): DowntimeCause {
  const [from, to] = gap;
  const refusals = Object.entries(REFUSALS).flatMap(([error, code]): Phase[] =>
    refusedAt[error] === undefined ? [] : [[code, ...refusedAt[error]]],
  );
  const promotion = promotionOf(run, gap);
  const first =
    run.failovers.find(
      ({ tryAt, master }) => master === promotion?.master && tryAt >= from && tryAt < promotion.tryAt,
    ) ?? promotion;
  let phases = refusals;
  if (promotion !== undefined && first !== undefined) {
    const detection = detectionCause(run, first, from, deployment);
    const after = phasesAfter(run, promotion, refusals, to).filter(
      ([code]) => code !== 'reconnect' || promotion.promotedAt! >= from,
    );
    // A master that refused writes long before any attempt was not yet the one that failed.
    const earlier = detection === 'late-start' ? refusals : [];
    phases = [
      ...earlier.map(([code, start, end]): Phase => [code, start, Math.min(end, first.tryAt)]),
      [detection, from, first.tryAt],
      ['retry', first.tryAt, promotion.tryAt],
      ['election', promotion.tryAt, promotion.promotedAt!],
      ...after,
    ];
  }
  const [code, ms] = longestOf(phases, gap);
  const { text, remedy } = DOWNTIME_CAUSES[code];
  const setting =
    code === 'detection' ? `, with down-after-milliseconds ${downAfterMsOf(first!, deployment)}` : '';
  return { code, ms, remedy, text: text + setting };
}
