/** Turns faults of the catalogue into timeline entries. */
import type { Action, TimelineEntry } from '../../domain/scenario/scenario.ts';
import type { Fault } from './catalogue.ts';

const entriesAt = (atUs: number, actions: readonly Action[]): TimelineEntry[] =>
  actions.map((verb) => ({ atUs, verb }));

/** The fault begins and is not ended. */
export function beginAt(fault: Fault, atUs: number): TimelineEntry[] {
  return entriesAt(atUs, fault.begin);
}

export function endAt(fault: Fault, atUs: number): TimelineEntry[] {
  return entriesAt(atUs, fault.end);
}

/**
 * The entries for a fault that lasts `forUs`. If its actions accept a duration, they get one instead of a
 * separate ending action, so that a saved scenario reads `for: 40s`.
 */
export function during(fault: Fault, atUs: number, forUs: number): TimelineEntry[] {
  if (!fault.begin.every((action) => 'forUs' in action)) {
    return [...beginAt(fault, atUs), ...endAt(fault, atUs + forUs)];
  }
  return fault.begin.map((action) => ({ atUs, verb: { ...action, forUs } }));
}
