/** The writes that a failover cost. Logs show no writes, so a loss is a period in which the old master could accept them. */
import type { Cause } from '../../../../domain/causes/cause.ts';
import {
  forcedFailoverLoss,
  oldMasterKeptRunning,
  staleServerPromoted,
} from '../../../../domain/causes/lossCauses.ts';
import { formatBytes, formatMs } from '../../../../util/text/format.ts';
import { spansOf } from '../history/history.ts';
import { MIN_PERIOD_MS } from '../periods/periods.ts';
import type { LastSync, Promotion } from './lastSync.ts';
import type { Resync } from './resyncSteps.ts';

export interface Loss {
  readonly cause: Cause;
  /** A sentence without a full stop. */
  readonly text: string;
  /** Zero if the logs show only a size. */
  readonly ms: number;
}

/** A smaller part of the replication stream may consist of Sentinel's hello messages alone. */
const MIN_LOSS_BYTES = 65_536;

/** `resyncs` are those from the new master. Null if the logs show no more than any failover may lose. */
export function failoverLossOf(
  { from, to, downT, promotedT }: Promotion,
  lastSync: LastSync | null,
  resyncs: readonly Resync[],
  isForced: boolean,
): Loss | null {
  const missedMs = lastSync?.missedMs ?? 0;
  if (lastSync?.isEmpty)
    return {
      cause: staleServerPromoted,
      text: `${to.name} had no data, so all earlier writes are lost`,
      ms: missedMs,
    };
  const history = from.log?.history ?? [];
  const startT = downT ?? promotedT;
  // Clients also find an old master that restarts before the Sentinels have switched.
  const role = spansOf(history, 'role', 'master').findLast(({ line }) => line.t < promotedT + MIN_PERIOD_MS);
  const overlapMs =
    role && role.toT - promotedT >= MIN_PERIOD_MS ? role.toT - Math.max(startT, role.line.t) : 0;
  const link = spansOf(history, 'link').find(({ line }) => line.t > promotedT);
  // After a restart, a partial resync shows only that the old master's disk had no more writes.
  if (role?.endedBy && link?.line.text.includes('partial')) return null;
  const ms = missedMs + overlapMs;
  if (ms === 0) {
    const bytes = Math.max(
      0,
      ...resyncs.map(({ aheadBytes, doneT }) => (doneT === undefined ? 0 : aheadBytes)),
    );
    const text = `${formatBytes(bytes)} of writes to ${from.name} had not reached ${to.name}, and are lost`;
    return bytes < MIN_LOSS_BYTES
      ? null
      : { cause: isForced ? forcedFailoverLoss : staleServerPromoted, text, ms };
  }
  const isDiscarded = resyncs.some(({ replica, doneT }) => replica === from.name && doneT !== undefined);
  const fate = isDiscarded ? 'lost' : `missing on ${to.name}`;
  const isStale = missedMs > overlapMs;
  const doubt = isStale && !lastSync!.isCertain ? 'probably ' : '';
  return {
    cause: isStale ? staleServerPromoted : isForced ? forcedFailoverLoss : oldMasterKeptRunning,
    text: `Any writes that ${from.name} accepted during ${formatMs(ms)} are ${doubt}${fate}`,
    ms,
  };
}
