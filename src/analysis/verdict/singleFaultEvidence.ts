/** Tries each fault of `test` once, so that `survive` and `explore` do not pass what `test` fails. */

import { setImmediate } from 'node:timers/promises';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { KnownFailure } from '../../domain/verdict/verdict.ts';
import { withTestClients } from '../../experiment/faults/testClients.ts';
import type { Application } from '../../experiment/runner/applications.ts';
import { withClientLibraries } from '../../experiment/runner/applications.ts';
import type { SingleFaultCase } from '../../experiment/runner/singleFaults.ts';
import { singleFaultCases } from '../../experiment/runner/singleFaults.ts';
import { interruptibly } from '../../util/interruptibly.ts';
import { formatList } from '../../util/text/format.ts';
import { judgeSingleFault } from '../search/judgeRun.ts';
import type { RunEvidence } from './knownFailures.ts';
import { untriedMasterFailures } from './knownFailures.ts';

function failureOf(
  { kind, nodes, master, isAfterFailover }: SingleFaultCase,
  violation: string,
): KnownFailure {
  const fault = `${kind === 'host-down' ? 'loss of the host' : kind} of ${formatList(nodes)}${isAfterFailover ? `, after a failover to ${master}` : ''}`;
  return {
    source: 'run',
    code: 'test-fails',
    text: `sentinelsim test fails (${fault}), because ${violation}.`,
  };
}

/** These are the first runs of `test` with the same seed. They end at the first failure, or when `stop` is aborted. */
export async function trySingleFaults(
  prepared: PreparedRun,
  seed: number,
  stop: AbortSignal,
  applications: readonly Application[] = [],
): Promise<Required<RunEvidence>> {
  if (stop.aborted) return { failures: [], scriptAssumptions: [] };
  const base = withClientLibraries(withTestClients(prepared), applications);
  const { cases, untriedMasters } = await interruptibly(() =>
    singleFaultCases(base, seed, { turnsUnder: [] }),
  );
  const scriptAssumptions: string[] = [];
  for (const faultCase of cases) {
    // Lets the handler of Ctrl-C run.
    await setImmediate();
    if (faultCase.round > 0 || stop.aborted) break;
    const result = judgeSingleFault(base, faultCase);
    scriptAssumptions.push(...result.scriptAssumptions);
    if (result.violation !== null)
      return { failures: [failureOf(faultCase, result.violation)], scriptAssumptions };
  }
  return { failures: untriedMasterFailures(base.scenario.deployment, untriedMasters), scriptAssumptions };
}
