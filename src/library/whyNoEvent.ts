/** Says in one sentence why the event of a `waitFor` did not come. */

import type { RunDocument, RunEvent } from '../domain/runResult/runDocument.ts';
import type { Finding } from '../explain/explanation.ts';
import { formatMs, pluralize } from '../util/text/format.ts';

interface FailedWait {
  readonly names: readonly string[];
  readonly node: string | null;
  readonly message: string | null;
  readonly calledMs: number;
}

/** The events of every failover that succeeds. */
const FAILOVER_STEP =
  /^(?:\+(?:[so]down|new-epoch|try-failover|vote-for-leader|elected-leader|(?:selected|promoted)-slave|failover-state-.*|slave-reconf-.*|failover-end|switch-master|config-update-from)|role-changed)$/;
const RESYNC_RESULT = /^(?:partial-resync|full-resync-done)$/;

/** `explain` is called only for the events that it has reasons for. Null if the run shows no reason. */
export function whyNoEvent(
  { names, node, message, calledMs }: FailedWait,
  { events, actions }: Pick<RunDocument, 'events' | 'actions'>,
  explain: () => readonly Finding[],
): string | null {
  const named = events.filter(({ t, event }) => t >= 0 && names.includes(event));
  const others = named.filter(({ t }) => t > calledMs);
  if (others.length > 0)
    return `It happened ${pluralize(others.length, 'time')}, first on ${others[0]!.node} as "${others[0]!.message}", but the options of waitFor did not match.`;
  const fits = (each: RunEvent): boolean =>
    each.node === (node ?? each.node) && each.message.startsWith(message ?? '');
  const earlier = named.findLast(fits);
  const needsFailover = names.some((name) => FAILOVER_STEP.test(name));
  const needsResync = names.some((name) => RESYNC_RESULT.test(name));
  const findings = needsFailover || needsResync ? explain() : [];
  // What began before the event last happened has not prevented it.
  const recent = findings.filter(({ at }) => at >= (named.at(-1)?.t ?? -Infinity));
  const missed =
    recent.findLast(({ kind }) => kind === 'no-failover') ??
    recent.findLast(({ kind }) => kind === 'failover' || kind === 'attempt');
  if (needsFailover && missed !== undefined && missed.kind !== 'failover') {
    const { subject, obstacle, title, ahead } = missed;
    const reason = obstacle === undefined ? title : `No failover of ${subject}: ${obstacle}`;
    return `${reason}${ahead === null ? '' : ` (${ahead.text})`}.`;
  }
  const resync = recent.findLast(
    ({ kind, subject, outcome }) =>
      kind === 'replication' && outcome !== 'two-masters' && subject === (node ?? subject),
  );
  if (needsResync && resync !== undefined) return `${resync.title}.`;
  if (earlier !== undefined) return `It last happened at ${formatMs(earlier.t)}, before the call.`;
  if (actions.length === 0) return 'No fault has begun.';
  // Replicas and Sentinels are marked as down too.
  const concernsMaster = needsFailover && !names.includes('+sdown') && named.length === 0;
  return concernsMaster && missed === undefined ? 'No failover: the master was never down.' : null;
}
