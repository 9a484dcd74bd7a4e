/** Tells from a run result alone whether a client stayed on a replaced master. */

import type { Gap } from '../domain/metrics/writeOutage.ts';
import type { RunDocument } from '../domain/runResult/runDocument.ts';

/** A client that asks the Sentinels again has reached the new master after this time. */
const RECONNECT_MS = 2000;

type StaleClientRun = Pick<RunDocument, 'events' | 'failovers'>;

/** The part of the gap in which the new master accepted writes, if the demotion of the old one ends the gap. Otherwise 0. */
export function staleClientMs({ events, failovers }: StaleClientRun, [from, to]: Gap): number {
  const promotion = failovers.findLast(({ promotedAt }) => promotedAt !== null && promotedAt < to);
  if (promotion === undefined) return 0;
  const demotion = events.find(
    ({ t, node, event }) => node === promotion.from && event === 'role-changed' && t > promotion.tryAt,
  );
  if (demotion === undefined || demotion.t < from || to - demotion.t > RECONNECT_MS) return 0;
  const fence = events.findLast(
    ({ t, node, event }) =>
      node === promotion.to && t <= to && ['writes-refused', 'writes-accepted'].includes(event),
  );
  if (fence?.event === 'writes-refused') return 0;
  return to - Math.max(from, promotion.promotedAt!, fence?.t ?? from);
}
