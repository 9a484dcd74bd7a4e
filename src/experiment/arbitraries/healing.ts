/**
 * The healing phase of a random run: it undoes all remaining faults, so that the cluster can then recover
 * undisturbed.
 */

import { isEndedByStart } from '../../domain/scenario/actionMeaning.ts';
import { DEFAULT_CONDITIONS } from '../../domain/scenario/defaults.ts';
import type { Action, TimelineEntry } from '../../domain/scenario/scenario.ts';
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
  return 'target' in verb && (isFatalCommand || isEndedByStart(verb.do)) ? verb.target : [];
}

function mayStopLate({ do: actionName }: Action): boolean {
  return actionName === 'stop' || actionName === 'command';
}

/**
 * The fewest entries that undo everything the timeline's faults may leave behind, given that all faults are
 * over at `atMs`.
 */
export function healingEntries(timeline: readonly TimelineEntry[], atMs: number): TimelineEntry[] {
  const lastStartUs = new Map<string, number>();
  for (const { atUs, verb } of timeline) {
    if (verb.do === 'start') for (const name of verb.target) lastStartUs.set(name, atUs);
  }
  const lateStops = timeline.filter((each) => mayStopLate(each.verb)).flatMap(targetsLeftDown);
  const notRestarted = timeline.flatMap((each) =>
    targetsLeftDown(each).filter((name) => (lastStartUs.get(name) ?? Number.NEGATIVE_INFINITY) < each.atUs),
  );
  const down = [...new Set([...notRestarted, ...lateStops])].filter((name) => !name.startsWith('@'));
  const lastUs = timeline.reduce((latest, { atUs }) => Math.max(latest, atUs), atMs * US_PER_MS);
  const healMs = Math.ceil(lastUs / US_PER_MS);
  const networkChanges = timeline.filter(({ verb }) => verb.do === 'network').length;
  return [
    ...(down.length === 0
      ? []
      : [entryAt(lateStops.length > 0 ? healMs + GRACE_MS : healMs, { do: 'start', target: down })]),
    // If network change B begins during change A and outlasts it, the end of B restores A's conditions for
    // good. So reset the network.
    ...(networkChanges < 2
      ? []
      : [entryAt(healMs, { do: 'network', conditions: DEFAULT_CONDITIONS, between: null, forUs: null })]),
  ];
}
