/** Causes of a failed test that lie in the stated workload, which no rule reads and no repair changes. */

import type { Scenario } from '../../domain/scenario/scenario.ts';
import { effectiveWorkloadOf } from '../../domain/scenario/snapshotCosts.ts';
import { masterGroupsOf } from '../../simulation/run/masterGroups.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { formatBytes, pluralize } from '../../util/text/format.ts';

export interface Suspect {
  /** What is wrong, as a clause. */
  readonly cause: string;
  readonly at?: Position;
  readonly fix: string;
}

/** `hasError` says that an error of `check` fits the first failure. */
export function overloadOf(
  scenario: Scenario,
  failedChecks: readonly string[],
  hasError: boolean,
): Suspect | null {
  // The workload does not explain these failures, and would displace their cause.
  if (['keeps-data', 'takes-over'].includes(failedChecks[0]!) && hasError) return null;
  const { loadBytesPerSecond: load, bandwidthBytesPerSecond: bandwidth } = effectiveWorkloadOf(scenario);
  if (load >= bandwidth && failedChecks.length > 0)
    return {
      cause: `the load is ${formatBytes(load)}/s, but the link to a replica carries only ${formatBytes(bandwidth)}/s, so no replica catches up`,
      fix: 'Raise the bandwidth well above the load, or write less. No buffer size helps.',
    };
  const awaited = scenario.workload?.waitReplicas ?? 0;
  const left = Math.min(...masterGroupsOf(scenario.deployment).map(({ servers }) => servers.length - 2));
  if (left < 0 || awaited <= left || !failedChecks.includes('writes-go-on')) return null;
  return {
    cause: `WAIT ${awaited} needs ${pluralize(awaited, 'replica')}, but the loss of a server leaves ${left}`,
    fix: `Add ${pluralize(awaited - left, 'replica')}, or lower wait to ${left}, which can lose more writes.`,
  };
}
