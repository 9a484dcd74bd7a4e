/** Counts the resyncs of a run, and says why one was full. */

import { groupBy } from '../../util/sorted.ts';
import { formatBytes, formatDowntime, pluralize } from '../../util/text/format.ts';
import type { Deployment } from '../deployment/deployment.ts';
import {
  eventsWithStartUp,
  type FullResync,
  type RunDocument,
  type RunEvent,
} from '../runResult/runDocument.ts';

type ResyncCause = FullResync['cause'];
type ResyncRun = Pick<RunDocument, 'events' | 'fullResyncs'>;

/** Those that a setting can prevent come first. */
export const FULL_RESYNC_REASONS: Readonly<Record<ResyncCause, string>> = {
  'hard-limit': 'its output buffer exceeded client-output-buffer-limit',
  'soft-limit': 'its output buffer stayed above the soft client-output-buffer-limit',
  'outside-backlog': 'it missed more than repl-backlog-size holds',
  timeout: 'its last sync exceeded repl-timeout',
  'second-id-too-far': 'it was ahead of the new master',
  'id-mismatch': 'it had another replication ID',
  'no-history': 'it started without a replication offset',
};

/** `events` are `replica-dropped` and `full-resync-needed`, each with a replica and a cause. */
export function fullResyncsOf(events: readonly RunEvent[]): FullResync[] {
  const drops = new Map<string, string>();
  const synced = new Set<string>();
  return events.flatMap(({ t, node, event, message }) => {
    const [address = '', verdict = ''] = message.split(' ');
    const link = `${node} ${address}`;
    if (event === 'replica-dropped') {
      drops.set(link, verdict);
      return [];
    }
    const drop = drops.get(link) ?? '';
    const isRetry = synced.has(link);
    const isDropAtFault = drop.endsWith('-limit')
      ? isRetry || verdict === 'outside-backlog'
      : drop === 'timeout' && isRetry && verdict !== 'outside-backlog';
    drops.delete(link);
    synced.add(link);
    return {
      t,
      replica: address.replace(/:\d+$/, ''),
      cause: (isDropAtFault ? drop : verdict) as ResyncCause,
    };
  });
}

export function countResyncs({ events, fullResyncs }: ResyncRun): { partial: number; full: number } {
  const count = (name: string) => events.filter(({ t, event }) => t >= 0 && event === name).length;
  return { partial: count('partial-resync'), full: fullResyncs?.length ?? count('full-resync-started') };
}

export function resyncCountText(partial: number, full: number): string {
  const fullText = full === 0 ? 'no full resync' : pluralize(full, 'full resync');
  return partial === 0 ? fullText : `${pluralize(partial, 'partial resync')} and ${fullText}`;
}

/** The one whose cause is most worth knowing. */
export function mainFullResyncOf(resyncs: readonly FullResync[] = []): FullResync | undefined {
  return Object.keys(FULL_RESYNC_REASONS).flatMap(
    (name) => resyncs.find(({ cause }) => cause === name) ?? [],
  )[0];
}

export const AOF_WITHOUT_OFFSET = 'it restarted with its AOF on, which keeps no replication offset';

/** The master's reason, or the restart that is behind it. */
export function fullResyncReasonOf(
  { t, replica, cause }: FullResync,
  document: Pick<RunDocument, 'events' | 'startUp'>,
  deployment?: Deployment,
): string {
  const earlier = document.events.filter((each) => each.t <= t);
  const syncedAt = earlier.findLast(
    ({ node, event }) => node === replica && ['partial-resync', 'full-resync-done'].includes(event),
  )?.t;
  const hasRestartedFromAof = (name: string | undefined): boolean => {
    const node = deployment?.redis.find((each) => each.name === name);
    const has = (event: string): boolean =>
      earlier.some((each) => each.node === name && each.event === event && each.t > (syncedAt ?? -Infinity));
    const hasLastingVolume = deployment?.containerSetup?.volumes.some(({ kind }) => kind === 'persistent');
    if (node?.dataFolder === 'tmpfs' || (has('pod-started') && !hasLastingVolume)) return false;
    const starts = eventsWithStartUp(document).filter((each) => each.node === name && each.event === 'ready');
    return (
      node?.config.appendonly === true && has('ready') && starts.filter((each) => each.t <= t).length > 1
    );
  };
  if (cause !== 'no-history' && cause !== 'id-mismatch') return FULL_RESYNC_REASONS[cause];
  if (hasRestartedFromAof(replica)) return AOF_WITHOUT_OFFSET;
  const master = earlier.findLast(({ event }) => event === 'partial-resync-refused')?.node;
  if (cause === 'id-mismatch' && hasRestartedFromAof(master))
    return `${master} restarted with its AOF on, which keeps no replication ID`;
  return FULL_RESYNC_REASONS[cause];
}

export const fullResyncText = ({ replica, cause }: FullResync): string =>
  `${replica}: ${FULL_RESYNC_REASONS[cause]}`;

/** So many full resyncs of one replica, without a fault between them, count as a loop. */
export const RESYNC_LOOP_LENGTH = 3;

/** The full resyncs of a replica that needs one after another from `fromMs` on. Empty if none does. */
export function resyncLoopOf({ fullResyncs = [] }: ResyncRun, fromMs: number): FullResync[] {
  const byReplica = groupBy(
    fullResyncs.filter(({ t }) => t >= fromMs),
    ({ replica }) => replica,
  );
  return [...byReplica.values()].find(({ length }) => length >= RESYNC_LOOP_LENGTH) ?? [];
}

const RECOVERY_EVENTS: ReadonlySet<string> = new Set([
  'role-changed',
  'full-resync-done',
  'partial-resync',
  '+switch-master',
]);

/** When the last replica had its role and had caught up, in a run that ends healthy. */
export function inSyncAtMs({ events, load = [] }: Pick<RunDocument, 'events' | 'load'>): number {
  const last = events.findLast(({ event }) => RECOVERY_EVENTS.has(event));
  return Math.max(last?.t ?? 0, ...load.map(({ laggedUntilMs = 0 }) => laggedUntilMs));
}

export interface LostLoad {
  readonly bytes: number;
  readonly seconds: number;
}

/** The largest loss of any master. Null without a load, or if no master is left to count it on. */
export function lostLoadOf({ load = [] }: Pick<RunDocument, 'load'>): LostLoad | null {
  const [worst] = load.toSorted((a, b) => b.lostBytes! - a.lostBytes!);
  return worst === undefined || load.some(({ lostBytes }) => lostBytes === null)
    ? null
    : { bytes: worst.lostBytes!, seconds: worst.lostSeconds! };
}

export function lostLoadText({ bytes, seconds }: LostLoad): string {
  return bytes === 0 ? 'none' : `${formatBytes(bytes)}, the writes of ${formatDowntime(1000 * seconds)}`;
}
