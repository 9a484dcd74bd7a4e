/** What makes a layout a poor design, even if it survives every single failure. */
import { majority } from '../../../models/sentinel/quorum.ts';
import { MIN_SENTINELS } from '../../domain/deployment/placementAdvice.ts';
import { formatExactMs } from '../../util/text/format.ts';
import { type ClusterLayout, NODE_KINDS, nodesOf } from './clusterLayout.ts';

const DOWN_AFTER_MS = { min: 2000, max: 15_000 };
const FAILOVER_TIMEOUT_MS = { min: 10_000, max: 30_000 };

/** The first flaw, as a clause. Null if there is none. */
export function designFlawOf(layout: ClusterLayout): string | null {
  const { quorum, downAfterMs, failoverTimeoutMs } = layout.settings;
  const sentinels = nodesOf(layout, 'sentinel').length;
  if (sentinels < MIN_SENTINELS) return `with fewer than ${MIN_SENTINELS} Sentinels, none may fail`;
  if (nodesOf(layout, 'server').length < 2) return 'there is no replica to promote';
  for (const kind of ['sentinel', 'server'] as const) {
    const shared = layout.hosts.find((host) => nodesOf({ hosts: [host] }, kind).length > 1);
    if (shared !== undefined) return `the ${NODE_KINDS[kind].noun}s on ${shared.name} fail together`;
  }
  if (quorum < majority(sentinels)) return 'with this quorum, a minority can start a false failover';
  if (quorum > majority(sentinels)) return 'with this quorum, a majority is not enough for a failover';
  if (downAfterMs < DOWN_AFTER_MS.min)
    return `a pause of under ${formatExactMs(DOWN_AFTER_MS.min)} can cause a failover`;
  if (downAfterMs > DOWN_AFTER_MS.max) return `detection takes over ${formatExactMs(DOWN_AFTER_MS.max)}`;
  if (failoverTimeoutMs < FAILOVER_TIMEOUT_MS.min)
    return `a slow promotion is aborted after less than ${formatExactMs(FAILOVER_TIMEOUT_MS.min)}`;
  if (failoverTimeoutMs > FAILOVER_TIMEOUT_MS.max)
    return `a split vote costs over ${formatExactMs(2 * FAILOVER_TIMEOUT_MS.max)}`;
  return null;
}
