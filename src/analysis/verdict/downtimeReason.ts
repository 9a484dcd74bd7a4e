/** Says in one line where most of the worst write downtime goes. */

import { writeDowntimeOf } from '../../domain/metrics/writeOutage.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { type DowntimeCause, downtimeCauseOf } from '../../simulation/run/downtimeCause.ts';
import { simulate } from '../../simulation/run/simulate.ts';
import { formatDowntime } from '../../util/text/format.ts';
import type { SearchSummary } from '../search/search.ts';

/** Empty if no write was delayed, or if a check other than a threshold on the downtime has failed. */
export function downtimeReasonOf({ findings }: SearchSummary): string[] {
  const hasOtherFailure = findings.some(
    ({ verdict, check }) => verdict === 'falsified' && check.requirement?.expectation.kind !== 'downtime',
  );
  const worst = findings.find(({ check }) => check.name === 'takes-over')?.counterexample;
  return hasOtherFailure || !worst ? [] : downtimeReasonOfRun(worst.prepared, worst.seed);
}

/** Null if no write was delayed. */
export function downtimeCauseOfRun(
  prepared: PreparedRun,
  seed: number,
  client: string | null = null,
): DowntimeCause | null {
  const { document } = simulate(prepared, seed);
  const downtime = writeDowntimeOf(document, client);
  return downtime?.gap
    ? downtimeCauseOf(document, downtime.client, downtime.gap, prepared.scenario.deployment)
    : null;
}

export function downtimeReasonOfRun(
  prepared: PreparedRun,
  seed: number,
  client: string | null = null,
): string[] {
  const cause = downtimeCauseOfRun(prepared, seed, client);
  return cause === null ? [] : [`Longest part of the downtime: ${cause.text} (${formatDowntime(cause.ms)}).`];
}
