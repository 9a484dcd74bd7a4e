/**
 * Compares the write outages and lost writes of recorded applications with simulations of the same scenario.
 */

import { isDeepStrictEqual } from 'node:util';
import { median } from '../../src/domain/metrics/quantile.ts';
import { longestOutageMs } from '../../src/domain/metrics/writeOutage.ts';
import { meaningOf, toRecordedAction } from '../../src/domain/runResult/actions/classifyActions.ts';
import { actionDurationUs, type Scenario, type TimelineEntry } from '../../src/domain/scenario/scenario.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';
import type { RecordedRun } from './recordings.ts';

export interface Outage {
  /** The longest time without an acknowledged write. */
  readonly waitMs: number;
  readonly lost: number;
}

export interface ComparedOutage {
  readonly client: string;
  readonly recorded: readonly Outage[];
  /** One for each seed. The seeds take the fault durations of the recordings in turn. */
  readonly simulated: readonly Outage[];
  /** The recorded outages outside the range of all seeds, simulated with the same fault duration. */
  readonly outside: readonly Outage[];
}

/** The precision with which the start and end of a recorded fault are known. */
const RECORDING_PRECISION_MS = 5;

export type RunOutages = ReadonlyMap<string, Outage>;

/** `asWritten` are the outages of the unchanged scenario with these seeds, if they have been simulated already. */
export function compareOutages(
  scenario: Scenario,
  recordings: readonly RecordedRun[],
  seeds: number,
  asWritten?: readonly RunOutages[],
): ComparedOutage[] {
  const runsByTimeline = new Map<string, RunOutages[]>();
  const pairs = recordings.map((recording) => {
    const timeline = scenario.timeline.map((entry) => withRecordedDuration(recording, entry));
    const key = JSON.stringify(timeline);
    const known = isDeepStrictEqual(timeline, scenario.timeline) ? asWritten : undefined;
    const runs = runsByTimeline.get(key) ?? [...(known ?? [])];
    runsByTimeline.set(key, runs);
    // A few seeds cover most recordings, so each run is simulated only when it is needed.
    const runAt = (index: number) => (runs[index] ??= simulateOutages({ ...scenario, timeline }, index + 1));
    return { recorded: outagesOf(recording), runAt };
  });
  const indexes = Array.from({ length: seeds }, (_, index) => index);
  return scenario.clients.map(({ name }) => {
    const known = pairs.filter(({ recorded }) => recorded.has(name));
    const isOutside = ({ recorded, runAt }: (typeof pairs)[number]) => {
      const excessMs = (index: number) => runAt(index).get(name)!.waitMs - recorded.get(name)!.waitMs;
      return (
        indexes.every((index) => excessMs(index) < -RECORDING_PRECISION_MS) ||
        indexes.every((index) => excessMs(index) > RECORDING_PRECISION_MS)
      );
    };
    return {
      client: name,
      recorded: known.map(({ recorded }) => recorded.get(name)!),
      simulated: indexes.map((index) => pairs[index % pairs.length]!.runAt(index).get(name)!),
      get outside() {
        return known.filter(isOutside).map(({ recorded }) => recorded.get(name)!);
      },
    };
  });
}

/** Gives a timed fault the duration that it had in the recording, because the recorder wakes late. */
function withRecordedDuration({ actions = [] }: RecordedRun, { atUs, verb }: TimelineEntry): TimelineEntry {
  const begun = actions.find((action) => action.do === verb.do);
  const endedBy = meaningOf(toRecordedAction(verb))?.endedBy;
  const ended = actions.find((action) => action.do === endedBy && action.t > (begun?.t ?? 0));
  if (actionDurationUs(verb) === null || begun === undefined || ended === undefined) return { atUs, verb };
  const forMs = Math.round((ended.t - begun.t) / RECORDING_PRECISION_MS) * RECORDING_PRECISION_MS;
  return { atUs, verb: { ...verb, forUs: forMs * 1000 } as typeof verb };
}

/**
 * A gap that starts earlier than this, relative to the fault, is caused by the recording machine and is
 * ignored.
 */
const EARLIEST_GAP_START_MS = -200;

export function outagesOf({ clients }: RecordedRun): RunOutages {
  return new Map(
    clients.map(({ name, gaps, lost }) => {
      const faultGaps = gaps.filter(([from]) => from > EARLIEST_GAP_START_MS);
      return [name, { waitMs: longestOutageMs.wholeGap(faultGaps), lost: lost?.count ?? 0 }];
    }),
  );
}

function simulateOutages(scenario: Scenario, seed: number): RunOutages {
  return outagesOf(simulate({ scenario, isDeployment: false, path: scenario.name }, seed).document);
}

const MEDIAN_TOLERANCE = { share: 0.1, ms: 300 };

/** True if the median outages agree within 10 % or 0.3 s, and the median lost writes within 10 %. */
export function mediansAgree({ recorded, simulated }: ComparedOutage): boolean {
  const medianOf = (outages: readonly Outage[], key: keyof Outage) =>
    median(outages.map((each) => each[key]));
  const waitMs = medianOf(recorded, 'waitMs');
  const lost = medianOf(recorded, 'lost');
  return (
    Math.abs(medianOf(simulated, 'waitMs') - waitMs) <=
      Math.max(MEDIAN_TOLERANCE.ms, MEDIAN_TOLERANCE.share * waitMs) &&
    Math.abs(medianOf(simulated, 'lost') - lost) <= MEDIAN_TOLERANCE.share * lost
  );
}
