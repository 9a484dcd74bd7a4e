/** Finds when the timeline entries that wait for an event have acted in a recording. */

import type { RunDocument } from '../../src/domain/runResult/runDocument.ts';
import type { Scenario } from '../../src/domain/scenario/scenario.ts';
import { timeEntries } from '../../src/simulation/run/awaitedEvents.ts';

type Recording = Pick<RunDocument, 'startUp' | 'events'>;

/** What `withEventTimes` is for a simulation. */
export function withRecordedTimes(scenario: Scenario, { startUp, events }: Recording): Scenario {
  // The recorder adds `exited` afterwards, so no entry can have followed it.
  const logged = [...startUp, ...events].filter(({ event }) => event !== 'exited');
  const nextEventUs = (name: string, fromUs: number) =>
    logged
      .flatMap(({ event, t }) => (event === name ? Math.round(1000 * t) : []))
      .find((atUs) => atUs > fromUs && atUs < scenario.durationUs) ?? null;
  return {
    ...scenario,
    timeline: timeEntries(scenario.timeline, { endUs: scenario.durationUs }, nextEventUs),
  };
}

/** Null if each awaited event came. */
export function missingEventText(scenario: Scenario, recording: Recording): string | null {
  const waiting = withRecordedTimes(scenario, recording).timeline.find(({ after }) => after !== undefined);
  return waiting === undefined
    ? null
    : `no node logged ${waiting.after!.event}, so the ${waiting.verb.do} that waits for it did not happen`;
}
