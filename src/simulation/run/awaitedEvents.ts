/**
 * Finds the times of the timeline entries that wait for an event. An action changes nothing before it, so a trial
 * simulation gives a plain timeline that meets the same events.
 */

import type { TimelineEntry } from '../../domain/scenario/scenario.ts';
import type { SimulationEvent } from '../../engine/world.ts';
import type { SimulationContext } from './simulationContext.ts';

interface AwaitContext extends SimulationContext {
  readonly nowUs: number;
  readonly endUs: number;
  runTo(atUs: number): void;
  add(entry: TimelineEntry): void;
  extendForTimeline(): void;
  extendForOutage(): boolean;
}

/** The first instant at which an action can follow the next such event. Null if the run ends first. */
function runToEvent(trial: AwaitContext, name: string, fromUs: number): number | null {
  const { world } = trial.cluster;
  if (fromUs >= trial.endUs) return null;
  if (fromUs > trial.nowUs) trial.runTo(fromUs);
  let eventUs = null as number | null;
  const listen = ({ event, atUs }: SimulationEvent) => {
    if (event === name) eventUs ??= atUs - trial.zeroUs;
  };
  world.bus.on('announce', listen);
  while (eventUs === null) {
    const nextUs = world.nextUs - trial.zeroUs;
    if (nextUs < trial.endUs) trial.runTo(nextUs);
    else if (!trial.extendForOutage()) break;
  }
  world.bus.off('announce', listen);
  return eventUs === null ? null : Math.max(eventUs, trial.nowUs) + 1;
}

/** `heal: all` after a `partition` is read, and saved, as a `heal` and a `rejoin`. */
const isRestOfHeal = (entry: TimelineEntry, previous: TimelineEntry): boolean =>
  previous.verb.do === 'heal' &&
  previous.verb.groups === null &&
  entry.verb.do === 'rejoin' &&
  entry.atUs === previous.atUs &&
  entry.after?.event === previous.after?.event &&
  entry.after?.delayUs === previous.after?.delayUs;

/** The entries that wait for an event, in order. Those of a group share one wait. */
export function waitingGroupsOf(timeline: readonly TimelineEntry[]): TimelineEntry[][] {
  const groups: TimelineEntry[][] = [];
  for (const entry of timeline.filter(({ after }) => after !== undefined)) {
    const last = groups.at(-1);
    if (last !== undefined && isRestOfHeal(entry, last.at(-1)!)) last.push(entry);
    else groups.push([entry]);
  }
  return groups;
}

/** The entries wait one after the other. One whose event does not come keeps its `after`, and so do the later ones. */
export function timeEntries(
  timeline: readonly TimelineEntry[],
  run: { readonly endUs: number },
  nextEventUs: (name: string, fromUs: number) => number | null,
  onTimed?: (entry: TimelineEntry) => void,
): TimelineEntry[] {
  let actedUs = -Infinity;
  const timed = new Map<TimelineEntry, TimelineEntry>();
  for (const group of waitingGroupsOf(timeline)) {
    const { atUs, after } = group[0]!;
    const eventUs = nextEventUs(after!.event, Math.max(atUs, actedUs));
    const { endUs } = run;
    actedUs = eventUs === null ? endUs : eventUs + after!.delayUs;
    for (const entry of group) {
      const { verb } = entry;
      timed.set(
        entry,
        eventUs === null ? { ...entry, atUs: Math.max(atUs, endUs) } : { atUs: actedUs, verb },
      );
      if (eventUs !== null) onTimed?.({ atUs: actedUs, verb });
    }
  }
  return timeline.map((entry) => timed.get(entry) ?? entry).sort((a, b) => a.atUs - b.atUs);
}

/** @param trial a new simulation of the entries that do not wait */
export function timeAwaitedEntries(timeline: readonly TimelineEntry[], trial: AwaitContext): TimelineEntry[] {
  return timeEntries(
    timeline,
    trial,
    (name, fromUs) => runToEvent(trial, name, fromUs),
    (entry) => {
      trial.add(entry);
      trial.extendForTimeline();
    },
  );
}
