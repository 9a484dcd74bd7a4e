/** Tries each fault of `test` once, so that `survive` does not pass what `test` fails. */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { notCheckedInRun } from '../../domain/verdict/notChecked.ts';
import type { KnownFailure } from '../../domain/verdict/verdict.ts';
import { withTestClients } from '../../experiment/faults/testClients.ts';
import type { Application } from '../../experiment/runner/applications.ts';
import { withClientLibraries } from '../../experiment/runner/applications.ts';
import type { SingleFaultCase } from '../../experiment/runner/singleFaults.ts';
import { type SingleFaultPlan, singleFaultCases } from '../../experiment/runner/singleFaults.ts';
import { formatList } from '../../util/text/format.ts';
import { judgeSingleFault } from '../search/judgeRun.ts';

export interface TriedFaults extends Pick<SingleFaultPlan, 'untriedMasters'> {
  /** A sentence. */
  readonly failure?: string;
  readonly scriptAssumptions?: readonly string[];
}

function failureOf({ kind, nodes, master, isAfterFailover }: SingleFaultCase, violation: string): string {
  const fault = `${kind === 'host-down' ? 'loss of the host' : kind} of ${formatList(nodes)}${isAfterFailover ? `, after a failover to ${master}` : ''}`;
  return `sentinelsim test fails (${fault}), because ${violation}.`;
}

/** These are the first runs of `test` with the same seed. They end at the first failure. */
export function trySingleFaults(
  prepared: PreparedRun,
  seed: number,
  applications: readonly Application[],
): TriedFaults {
  const base = withClientLibraries(withTestClients(prepared), applications);
  const { cases, untriedMasters } = singleFaultCases(base, seed, { turnsUnder: [] });
  const scriptAssumptions: string[] = [];
  for (const faultCase of cases.filter(({ round }) => round === 0)) {
    const result = judgeSingleFault(base, faultCase);
    scriptAssumptions.push(...result.scriptAssumptions);
    if (result.violation !== null)
      return { failure: failureOf(faultCase, result.violation), untriedMasters: [], scriptAssumptions };
  }
  return { untriedMasters, scriptAssumptions };
}

/** A replica that could not be made the master leaves its faults untried. */
export function untriedMasterFailures(
  deployment: Deployment,
  untriedMasters: readonly string[],
): KnownFailure[] {
  if (untriedMasters.length === 0) return [];
  const text = `${formatList(untriedMasters)} as the master, because no simulated failover ended there`;
  return notCheckedInRun(deployment, 'untried-master', text);
}
