/**
 * The downtime and lost writes of real applications on real clusters, for the configurations that were
 * recorded.
 */
import { isDeepStrictEqual } from 'node:util';
import { downtimeMs } from '../../src/domain/metrics/writeOutage.ts';
import { readRuns, scenarioOf } from '../../test/conformance/recordings.ts';
import type { Configuration } from './configurations.ts';
import { FAULTS, type Fault, type FaultName } from './faults.ts';
import { medianOutcome, type Outcome } from './measure.ts';

/** Returns the median recorded outcome. Null if the configuration was not recorded under this fault. */
export function recordedOutcome(fault: FaultName, configuration: Configuration): Outcome | null {
  const { recordings = [] }: Fault = FAULTS[fault];
  const outcomes = recordings.flatMap((recording) => outcomesIn(recording, configuration));
  return outcomes.length === 0 ? null : medianOutcome(outcomes);
}

/** Returns the configuration's outcome in each run of a recording. Runs that lack its client are skipped. */
function outcomesIn(recording: string, { library, options }: Configuration): Outcome[] {
  const recorded = scenarioOf(recording).clients.find(
    (client) => client.library?.like === library && isDeepStrictEqual(client.library.options, options),
  );
  if (recorded === undefined) return [];
  const runs = readRuns(recording).flatMap(({ clients }) =>
    clients.filter(({ name }) => name === recorded.name),
  );
  return runs.map((client) => ({ waitMs: downtimeMs([client]), lost: client.lost!.count }));
}
