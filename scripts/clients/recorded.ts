/** What real applications saw on real clusters, where a configuration was recorded. */
import { isDeepStrictEqual } from 'node:util';
import { downtimeMs } from '../../src/domain/metrics/outage.ts';
import { readRuns, scenarioOf } from '../../test/conformance/recordings.ts';
import type { Configuration } from './configurations.ts';
import { FAULTS, type Fault, type FaultName } from './faults.ts';
import { medianOutcome, type Outcome } from './measure.ts';

/** Null: never recorded. */
export function recordedOutcome(fault: FaultName, configuration: Configuration): Outcome | null {
  const { recordings = [] }: Fault = FAULTS[fault];
  const seen = recordings.flatMap((recording) => seenIn(recording, configuration));
  return seen.length === 0 ? null : medianOutcome(seen);
}

/** Of each run; one of them lacks a client. */
function seenIn(recording: string, { library, options }: Configuration): Outcome[] {
  const recorded = scenarioOf(recording).clients.find(
    (client) => client.library?.like === library && isDeepStrictEqual(client.library.options, options),
  );
  if (recorded === undefined) return [];
  const seen = readRuns(recording).flatMap(({ clients }) =>
    clients.filter(({ name }) => name === recorded.name),
  );
  return seen.map((client) => ({ waitMs: downtimeMs([client]), lost: client.lost!.count }));
}
