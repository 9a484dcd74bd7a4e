/**
 * The healing phase of a random run: it undoes all remaining faults, so that the cluster can then recover
 * undisturbed.
 */

import { actionRowOf, isEndedByStart } from '../../domain/scenario/actionTable.ts';
import type { Action, TimelineEntry } from '../../domain/scenario/scenario.ts';
import { entryEndUs } from '../../domain/scenario/timeSpans.ts';
import { entryAt, US_PER_MS } from './faultTargets.ts';

/**
 * Delay before stopped nodes are started again. A server that refuses SIGTERM runs until it is killed after
 * the grace period, so an earlier start could have no effect.
 */
const GRACE_MS = 11_000;
/** Maximum duration of the healing phase after the last fault. */
export const HEALING_MS = 40_000;

/** The targets that this entry may leave down. */
function targetsLeftDown({ verb }: TimelineEntry): readonly string[] {
  const isCommand = verb.do === 'command';
  const isFatalCommand = isCommand && (verb.words[0] === 'SHUTDOWN' || verb.words[1] === 'SIMULATE-FAILURE');
  // A replica exits if it cannot write to its disk.
  return 'target' in verb && (isFatalCommand || verb.do === 'disk' || isEndedByStart(verb.do))
    ? verb.target
    : [];
}

function mayStopLate({ do: actionName }: Action): boolean {
  return actionRowOf(actionName).ends === 'shutdown' || actionName === 'command' || actionName === 'disk';
}

/** Starts the nodes that the faults may have left down, once all of those are over. */
export function healingEntries(timeline: readonly TimelineEntry[]): TimelineEntry[] {
  const lastStartUs = new Map<string, number>();
  for (const { atUs, verb } of timeline) {
    if (verb.do === 'start') for (const name of verb.target) lastStartUs.set(name, atUs);
  }
  const lateStops = timeline.filter((each) => mayStopLate(each.verb)).flatMap(targetsLeftDown);
  const notRestarted = timeline.flatMap((each) =>
    targetsLeftDown(each).filter((name) => (lastStartUs.get(name) ?? Number.NEGATIVE_INFINITY) < each.atUs),
  );
  const down = [...new Set([...notRestarted, ...lateStops])].filter((name) => !name.startsWith('@'));
  if (down.length === 0) return [];
  const healMs = Math.ceil(Math.max(...timeline.map(entryEndUs)) / US_PER_MS);
  return [entryAt(lateStops.length > 0 ? healMs + GRACE_MS : healMs, { do: 'start', target: down })];
}

/** A network change restores what it found. One that outlasted an earlier change would bring that back for good. */
export function withNestedNetworkChanges(sorted: readonly TimelineEntry[]): TimelineEntry[] {
  const endsUs: number[] = [];
  return sorted.map((entry) => {
    const { atUs, verb } = entry;
    if (verb.do !== 'network' || verb.forUs === null) return entry;
    const endUs = Math.min(atUs + verb.forUs, ...endsUs.filter((us) => us > atUs + 1).map((us) => us - 1));
    endsUs.push(endUs);
    return { atUs, verb: { ...verb, forUs: endUs - atUs } };
  });
}
