/** The downtime and lost writes of real applications, for the configurations that were recorded. */
import { longestOutageMs } from '../../../src/domain/metrics/writeOutage.ts';
import { actionDurationUs, type TimelineEntry } from '../../../src/domain/scenario/scenario.ts';
import { SECOND_US } from '../../../src/util/time.ts';
import { recordingsOf } from '../../../test/conformance/libraryRecordings.ts';
import { readRuns } from '../../../test/conformance/recordings.ts';
import type { Configuration } from './configurations.ts';
import { CLUSTER, FAULTS, type Fault, type FaultName } from './faults.ts';
import { medianOutcome, type Outcome } from './measure.ts';

export interface RecordedOutcome extends Outcome {
  /** True if the client was still waiting when a recording ended. */
  readonly isOpen: boolean;
}

const lengthSecOf = ([fault]: readonly TimelineEntry[]) =>
  Math.round((actionDurationUs(fault!.verb) ?? 0) / SECOND_US);

/**
 * Returns the median recorded outcome, with lost writes scaled to the page's write rate. Null if the
 * configuration was not recorded under a fault of this kind and length.
 */
export function recordedOutcome(name: FaultName, { library }: Configuration): RecordedOutcome | null {
  const { recordedAs, timeline, writeMs = CLUSTER.writeMs }: Fault = FAULTS[name];
  const outcomes = (recordedAs === undefined ? [] : recordingsOf(recordedAs, library))
    .filter(({ scenario }) => lengthSecOf(scenario.timeline) === lengthSecOf(timeline))
    .flatMap(({ fixture, scenario, client }) =>
      readRuns(fixture)
        .flatMap(({ clients }) => clients.filter((each) => each.name === client.name))
        .map(({ gaps, lost }) => ({
          waitMs: longestOutageMs.wholeGap(gaps),
          lost: Math.round(((lost?.count ?? 0) * client.writeUs!) / (1000 * writeMs)),
          isOpen: gaps.some(([, until]) => 1000 * until >= scenario.durationUs),
        })),
    );
  if (outcomes.length === 0) return null;
  const { waitMs, lost, ...range } = medianOutcome(outcomes);
  return {
    waitMs,
    ...range,
    lost: Math.round(lost),
    isOpen: outcomes.some((each) => each.isOpen && each.waitMs <= waitMs + 1000),
  };
}
