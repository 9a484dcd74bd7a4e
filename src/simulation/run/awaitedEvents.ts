/**
 * Finds the times of the timeline entries that wait for an event. An action changes nothing before it, so a trial
 * simulation gives a plain timeline that meets the same events.
 */

import type { TimelineEntry } from '../../domain/scenario/scenario.ts';
import type { SimulationEvent } from '../../engine/world.ts';
import type { SimulationContext } from './simulationContext.ts';

interface Trial extends SimulationContext {
  readonly nowUs: number;
  readonly endUs: number;
  runTo(atUs: number): void;
  add(entry: TimelineEntry): void;
}

/** The first instant at which an action can follow the next such event. Null if the run ends first. */
function runToEvent(trial: Trial, name: string, fromUs: number): number | null {
  const { world } = trial.cluster;
  if (fromUs >= trial.endUs) return null;
  if (fromUs > trial.nowUs) trial.runTo(fromUs);
  let eventUs = null as number | null;
  const listen = ({ event, atUs }: SimulationEvent) => {
    if (event === name) eventUs ??= atUs - trial.zeroUs;
  };
  world.bus.on('announce', listen);
  while (eventUs === null && world.nextUs - trial.zeroUs < trial.endUs)
    trial.runTo(world.nextUs - trial.zeroUs);
  world.bus.off('announce', listen);
  return eventUs === null ? null : Math.max(eventUs, trial.nowUs) + 1;
}

/**
 * The entries wait one after the other. One whose event does not come keeps its `after`, and so do the later ones.
 * @param trial a new simulation of the other entries
 */
export function timeAwaitedEntries(timeline: readonly TimelineEntry[], trial: Trial): TimelineEntry[] {
  let actedUs = -Infinity;
  const timed = timeline.map((entry) => {
    const { atUs, verb, after } = entry;
    if (after === undefined) return entry;
    const eventUs = runToEvent(trial, after.event, Math.max(atUs, actedUs));
    if (eventUs === null) {
      actedUs = trial.endUs;
      return { ...entry, atUs: Math.max(atUs, actedUs) };
    }
    actedUs = eventUs + after.delayUs;
    trial.add({ atUs: actedUs, verb });
    return { atUs: actedUs, verb };
  });
  return timed.sort((a, b) => a.atUs - b.atUs);
}
