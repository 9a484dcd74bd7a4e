/** Tells each full resync once, from the logs of both servers: why it was full, and what it discarded. */
import { AOF_WITHOUT_OFFSET, FULL_RESYNC_REASONS } from '../../../../domain/metrics/resyncs.ts';
import { type Step, step } from '../../../../explain/explanation.ts';
import { formatBytes, formatMs } from '../../../../util/text/format.ts';
import { hasGap, type NodeLog } from '../causes/nodeLogs.ts';
import { spansOf } from '../history/history.ts';
import type { LoggedResync } from '../history/resyncs.ts';
import type { LogView } from '../logs/logView.ts';
import { MIN_PERIOD_MS } from '../periods/periods.ts';

export interface Resync extends Pick<LoggedResync, 'cause' | 'aheadBytes' | 'isAfterAofLoad'> {
  readonly replica: string;
  readonly master: string;
  readonly t: number;
  /** Absent if no log shows that it finished. */
  readonly doneT: number | undefined;
  /** Whether the replica has been a master since it was last in sync. */
  readonly wasMaster: boolean;
  /** Whether nothing shows that the replica was part of a cluster before. */
  readonly isFirst: boolean;
}

/** The last resyncs of a loop stand for the rest. */
const MAX_RESYNCS_PER_LOG = 200;

function resyncOf(view: LogView, log?: NodeLog, received?: LoggedResync, served?: LoggedResync): Resync {
  const nameOf = (address = 'another server') =>
    view.logs.nodes.find(({ addresses }) => addresses.includes(address))?.name ?? address;
  const { t } = (received ?? served!).request;
  const before = log?.history.filter(({ line }) => line.t < t) ?? [];
  const last = before.findLast(({ aspect, value }) => aspect === 'link' || value === 'master');
  const cause = served?.cause ?? received?.cause;
  const lacksHistory = cause === undefined || cause === 'no-history' || cause === 'id-mismatch';
  const wasLinked = spansOf(before, 'link').length > 0 || (log?.served[0]?.line.t ?? t) < t;
  return {
    replica: log?.node ?? nameOf(served!.peer),
    master: served?.line.node ?? nameOf(received!.peer),
    t,
    doneT: (received?.done ?? served?.done)?.t,
    cause,
    isAfterAofLoad: lacksHistory && received?.isAfterAofLoad === true,
    // Offsets of unrelated histories cannot be compared, and only the master knows whether they are related.
    aheadBytes: served?.aheadBytes ?? 0,
    wasMaster: last?.aspect === 'role' && !hasGap(log!, last.toT, t),
    isFirst: !wasLinked && lacksHistory,
  };
}

/** In order of time. */
export function resyncsOf(view: LogView, logs: readonly NodeLog[]): Resync[] {
  const unpaired = new Map(
    logs.flatMap((log) => log.served.slice(-MAX_RESYNCS_PER_LOG).map((each) => [each, log])),
  );
  const mayBe = ({ addresses }: NodeLog, address: string | undefined) =>
    address === undefined || addresses.length === 0 || addresses.includes(address);
  const paired = logs.flatMap((log) =>
    log.received.slice(-MAX_RESYNCS_PER_LOG).map((received) => {
      const distanceMs = ({ request }: LoggedResync) => Math.abs(request.t - received.request.t);
      const [served] = [...unpaired]
        .filter(([each, master]) => master !== log && mayBe(log, each.peer) && mayBe(master, received.peer))
        .flatMap(([each]) => (distanceMs(each) < MIN_PERIOD_MS ? each : []))
        .sort((a, b) => distanceMs(a) - distanceMs(b));
      if (served) unpaired.delete(served);
      return resyncOf(view, log, received, served);
    }),
  );
  const others = [...unpaired.keys()].map((served) => resyncOf(view, undefined, undefined, served));
  return [...paired, ...others].sort((a, b) => a.t - b.t);
}

export function resyncReason({ cause, aheadBytes, master, isAfterAofLoad }: Resync): string {
  if (isAfterAofLoad) return AOF_WITHOUT_OFFSET;
  if (cause === undefined) return `only the log of ${master} says why`;
  if (cause === 'id-mismatch') return `${master} does not know its replication ID`;
  return `${FULL_RESYNC_REASONS[cause]}${aheadBytes > 0 ? ` by ${formatBytes(aheadBytes)}` : ''}`;
}

/** `oldMaster` is the server that a failover has just replaced. */
export function resyncStep(resync: Resync, oldMaster?: string): Step {
  const { replica, master, t, doneT, wasMaster, aheadBytes } = resync;
  const discarded =
    wasMaster || replica === oldMaster
      ? `, and discards any writes that only ${replica} had accepted`
      : aheadBytes > 0
        ? `, and discards what it alone had from ${oldMaster ?? 'its old master'}`
        : '';
  const end =
    doneT === undefined ? 'No log shows that it finished' : `That takes ${formatMs(doneT - t)}${discarded}`;
  return step(t, replica, `needs a full resync from ${master}`, {
    because: `${resyncReason(resync)}. ${end}`,
    rule: 'R-PSYNC-1',
    numbers: { ...(aheadBytes > 0 && { aheadBytes }), ...(doneT !== undefined && { tookMs: doneT - t }) },
    importance: 'high',
  });
}
