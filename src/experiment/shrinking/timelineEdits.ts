/** Queries and edits of single timeline entries, for shrinking. */

import { isRepair, meaningOf, toRecordedAction } from '../../domain/runResult/actions/classifyActions.ts';
import type { Action, Target, TimelineEntry } from '../../domain/scenario/scenario.ts';
import { targetsOf } from '../../simulation/run/timeline.ts';
import { SECOND_US } from '../../util/time.ts';

export type TimelineEntries = readonly TimelineEntry[];

export const isRepairEntry = ({ verb }: TimelineEntry): boolean => isRepair(toRecordedAction(verb));

/** The action that ends a fault. Null for any other entry. */
export const endingActionOf = ({ verb }: TimelineEntry): Action['do'] | null =>
  meaningOf(toRecordedAction(verb))?.endedBy ?? null;

export const namesOf = ({ verb }: TimelineEntry): readonly string[] => targetsOf(verb).flat();

/** False only if it is certain that `repair` does not end `fault`. A role or a host may stand for any node. */
export function mayEnd(repair: TimelineEntry, fault: TimelineEntry, nodes: readonly string[]): boolean {
  const names = namesOf(repair);
  const isVague = names.length === 0 || [...names, ...namesOf(fault)].some((name) => !nodes.includes(name));
  const canEnd =
    fault.verb.do === 'command' || fault.verb.do === 'disk' || endingActionOf(fault) === repair.verb.do;
  return canEnd && (isVague || namesOf(fault).some((name) => names.includes(name)));
}

export function withTargets(
  entry: TimelineEntry,
  change: (target: Target, side: number) => Target,
): TimelineEntry {
  const { verb } = entry;
  const [first, second] = targetsOf(verb).map(change);
  if (first === undefined) return entry;
  const key = 'target' in verb ? 'target' : 'groups' in verb ? 'groups' : 'between';
  return { ...entry, verb: { ...verb, [key]: second === undefined ? first : [first, second] } };
}

export const withLength = (entry: TimelineEntry, forUs: number | null): TimelineEntry => ({
  ...entry,
  verb: { ...entry.verb, forUs } as Action,
});

/** Moves the entry at `index` and all later ones. */
export const shiftedFrom = (timeline: TimelineEntries, index: number, byUs: number): TimelineEntries =>
  timeline.map((entry, position) => (position < index ? entry : { ...entry, atUs: entry.atUs + byUs }));

/** The timeline without the whole seconds before its first entry, if there are any. */
export function withEarlierStart(timeline: TimelineEntries): TimelineEntries[] {
  const idleUs = Math.floor((timeline[0]?.atUs ?? 0) / SECOND_US) * SECOND_US;
  return idleUs > 0 ? [shiftedFrom(timeline, 0, -idleUs)] : [];
}
