/** Tables of what Sentinels know: the nodes that each has discovered, and the replicas that a leader compares. */
import { compareCandidates, type Ineligibility } from '../../models/sentinel/selection.ts';
import type { ReplicaView } from '../explain/masterView.ts';
import type { Trace } from '../explain/trace/recordTrace.ts';
import { formatNumber, formatRoughTime } from '../util/text/format.ts';
import { focusedMasterAt } from './nodeViewModels.ts';

export interface SentinelTable {
  readonly caption: string;
  readonly columns: readonly string[];
  /** Each begins with the name of a node. */
  readonly rows: readonly (readonly string[])[];
}

function historiesAt(trace: Trace, t: number) {
  const master = focusedMasterAt(trace, t);
  return Object.entries(trace.sentinels).map(([name, histories]) => ({
    name,
    past: (histories[master]?.track ?? []).filter((entry) => entry.t <= t),
  }));
}

export function discoveryTableAt(trace: Trace, t: number): SentinelTable {
  const rows = historiesAt(trace, t).map(({ name, past }) => {
    const snapshot = past.at(-1)?.snapshot;
    if (snapshot?.discovered === undefined) return [name];
    const { replicas, peers, configEpoch } = snapshot.discovered;
    const lists = [replicas, peers].map((names) => names.join(', ') || 'none');
    return [name, snapshot.reportedHost, ...lists, String(configEpoch)];
  });
  const columns = ['Sentinel', 'Master', 'Replicas', 'Other Sentinels', 'Configuration epoch'];
  return { caption: 'What each Sentinel knows', columns, rows };
}

const INELIGIBILITY_TEXTS: Readonly<Record<Ineligibility['test'], string>> = {
  down: 'down',
  disconnected: 'disconnected',
  silent: 'no reply',
  'priority-0': 'priority 0',
  'old-info': 'no INFO',
  'link-down': 'link down',
  'never-linked': 'no link yet',
};
const SHOWN_RUN_ID_LENGTH = 6;

function ineligibilityText({ test, forMs, limitMs }: Ineligibility): string {
  const times = limitMs === 0 ? '' : ` for ${formatRoughTime(forMs)}, limit ${formatRoughTime(limitMs)}`;
  return `ruled out: ${INELIGIBILITY_TEXTS[test]}${times}`;
}

function resultOf(replica: ReplicaView, candidates: readonly ReplicaView[]): string {
  if (replica.ineligibility !== null) return ineligibilityText(replica.ineligibility);
  const best = candidates.filter(({ ineligibility }) => ineligibility === null).sort(compareCandidates)[0]!;
  if (replica === best) return '✓ selected';
  if (replica.slavePriority !== best.slavePriority) return 'loses on priority';
  return replica.slaveReplOffset === best.slaveReplOffset ? 'loses on run ID' : 'loses on offset';
}

/** The latest selection, with its result once the leader has decided. Null before the first. */
export function selectionTableAt(trace: Trace, t: number): SentinelTable | null {
  const latest = historiesAt(trace, t)
    .flatMap(({ name, past }) => past.map((entry) => ({ name, ...entry })))
    .sort((a, b) => a.t - b.t)
    .findLast(({ snapshot }) => snapshot?.candidates !== undefined);
  if (latest === undefined) return null;
  const { candidates = [], state } = latest.snapshot!;
  return {
    caption: `What ${latest.name} knows when it selects a replica`,
    columns: ['Replica', 'Priority', 'Offset', 'Run ID', 'Result'],
    rows: candidates.map((replica) => [
      replica.name,
      String(replica.slavePriority),
      formatNumber(replica.slaveReplOffset),
      replica.runId.slice(0, SHOWN_RUN_ID_LENGTH),
      state === 'select_slave' ? '?' : resultOf(replica, candidates),
    ]),
  };
}
