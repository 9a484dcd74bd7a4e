/** The goals of an exercise, in which the user repairs a layout. */

import { isAccepted } from '../../domain/verdict/verdict.ts';
import { formatExactMs, pluralize } from '../../util/text/format.ts';
import type { RichText } from '../richText.ts';
import { type ClusterLayout, usedHostsOf, usedSitesOf } from './clusterLayout.ts';
import { designFlawOf } from './designFlaw.ts';
import type { LayoutReport } from './testLayout.ts';

/** Every repair must pass `test`. The limits rule out repairs that avoid the question. */
export interface Exercise {
  readonly minSites: number | null;
  readonly maxHosts: number | null;
  readonly minReplicasToWrite: number | null;
  readonly maxDowntimeMs: number | null;
  /** The layout must have no design flaw. */
  readonly isRecommended?: boolean;
  /** Writes must also resume after a split vote, within `maxDowntimeMs`. */
  readonly hasSplitVote?: boolean;
  /** Shown once the exercise is solved, or on request. */
  readonly solution: RichText;
}

interface Goal {
  readonly text: string;
  /** Null until the simulation has settled it. */
  readonly isMet: boolean | null;
}

export const survivesSplitVote = ({ maxDowntimeMs }: Exercise, run: LayoutReport['splitVote']): boolean =>
  run?.downtimeMs != null && run.downtimeMs <= (maxDowntimeMs ?? Infinity);

export function goalsOf(exercise: Exercise, layout: ClusterLayout, report: LayoutReport | null): Goal[] {
  const { minSites, maxHosts, minReplicasToWrite, maxDowntimeMs } = exercise;
  const { verdict = null, rows = [] } = report ?? {};
  const isPassed = verdict === null ? null : isAccepted(verdict);
  const goals: Goal[] = [{ text: 'Survive every single failure', isMet: isPassed }];
  if (maxDowntimeMs !== null) {
    const isExceeded = rows.some(({ downtimeMs }) => downtimeMs > maxDowntimeMs);
    goals.push({
      text: `Resume writes within ${formatExactMs(maxDowntimeMs)}`,
      isMet: !isExceeded && (isPassed || null),
    });
  }
  if (exercise.hasSplitVote) {
    const limit = maxDowntimeMs === null ? '' : ` within ${formatExactMs(maxDowntimeMs)}`;
    goals.push({
      text: `Resume writes${limit} after a split vote`,
      isMet: isPassed ? survivesSplitVote(exercise, report!.splitVote) : null,
    });
  }
  if (minSites !== null)
    goals.push({
      text: `Use at least ${pluralize(minSites, 'site')}`,
      isMet: usedSitesOf(layout).length >= minSites,
    });
  if (maxHosts !== null)
    goals.push({
      text: `Use at most ${pluralize(maxHosts, 'host')}`,
      isMet: usedHostsOf(layout).length <= maxHosts,
    });
  if (minReplicasToWrite !== null)
    goals.push({
      text: `Keep min-replicas-to-write at ${minReplicasToWrite} or more`,
      isMet: layout.settings.minReplicasToWrite >= minReplicasToWrite,
    });
  if (exercise.isRecommended) {
    const flaw = designFlawOf(layout);
    goals.push({ text: `Leave no weak point${flaw === null ? '' : `: ${flaw}`}`, isMet: flaw === null });
  }
  return goals;
}
