/** Separates the time of a failover from the rest of the downtime. */

import { promotionsOf } from '../domain/metrics/runMetrics.ts';
import {
  allBreakdownsOf,
  type DowntimeBreakdown,
  type DowntimePart,
  mainPartOf,
} from '../simulation/conditions/breakdown.ts';
import { FAILOVER_CONDITIONS } from '../simulation/conditions/failoverConditions.ts';
import { memoize } from '../util/memoize.ts';
import type { ReplayedRun } from './replay.ts';

/** The longest step of the first failover. Undefined if there is none, or it is the main part of the downtime anyway. */
export const separateFailoverPartOf = memoize(
  ({ prepared, document, breakdown }: ReplayedRun): DowntimePart | undefined => {
    const [failover] = promotionsOf(document);
    const main = breakdown();
    if (failover === undefined || main === null) return undefined;
    const hasFailover = ({ fromMs, ms }: DowntimeBreakdown): boolean =>
      fromMs <= failover.tryAt && failover.tryAt <= fromMs + ms;
    const outage = hasFailover(main) ? main : allBreakdownsOf(prepared, document).find(hasFailover);
    const part = outage?.parts.find(
      ({ condition, spans }) =>
        spans[0]![0] < failover.promotedAt! && FAILOVER_CONDITIONS.some(({ name }) => name === condition),
    );
    return part === mainPartOf(main) ? undefined : part;
  },
);
