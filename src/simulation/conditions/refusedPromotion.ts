/** Tells a promotion that cannot succeed, as with a renamed SLAVEOF, from one that is slow or disturbed. */
import { promotionsOf } from '../../domain/metrics/runMetrics.ts';
import { isFault } from '../../domain/runResult/actions/classifyActions.ts';
import { runningRedis } from '../run/nodeRoles.ts';
import { isResponsive, reaches } from './reachability.ts';
import type { WriteFacts } from './writeFacts.ts';

/** A promotion shows in the next INFO, which is polled every second. */
export const PROMOTION_MS = 2000;

/**
 * True if the last selected replica stays one, although it answers and has had the time, and the run promotes none
 * later. No value of failover-timeout helps then.
 */
export function isPromotionRefused({ cluster, document, masterName, nowMs }: WriteFacts): boolean {
  const attempt = document.failovers.findLast(
    ({ master, to, tryAt }) => master === masterName && to !== null && tryAt <= nowMs,
  );
  if (attempt === undefined) return false;
  const { leader, to, tryAt, abortedAt } = attempt;
  if (promotionsOf(document).some((each) => each.master === masterName && each.tryAt >= tryAt)) return false;
  if ((abortedAt ?? document.durationMs) - tryAt <= PROMOTION_MS) return false;
  if (document.actions.some((each) => isFault(each) && each.t > tryAt && each.t <= nowMs)) return false;
  const selected = runningRedis(cluster).find(({ name }) => name === to);
  if (selected === undefined || selected.state.load !== null || selected.state.config.replicaof === null)
    return false;
  return isResponsive(cluster, selected.name) && reaches(cluster, leader, selected.name);
}
