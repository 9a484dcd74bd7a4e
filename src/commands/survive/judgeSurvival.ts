/** The part of `survive` that decides its verdict. Double failures and improvements do not change it. */

import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { startFailuresOf } from '../../domain/verdict/notChecked.ts';
import type { KnownFailure } from '../../domain/verdict/verdict.ts';
import type { ApplicationUnderTest } from '../../experiment/runner/applications.ts';
import { type OperationResults, runOperations } from '../../experiment/runner/operationRuns.ts';
import { interruptibly } from '../../util/interruptibly.ts';
import { gatherEvidence, LEADING_ROWS } from '../../verdict/evidence.ts';
import type { SurviveOptions } from './failureRunner.ts';
import { type SingleFailureStage, survivalVerdictOf, surviveSingleFailures } from './survive.ts';

interface JudgedSurvival {
  readonly stages: readonly SingleFailureStage[];
  readonly knownFailures: readonly KnownFailure[];
  readonly operations: OperationResults;
}

/** The result is incomplete once `options.stop` is aborted. */
export async function judgeSurvival(
  prepared: PreparedRun,
  namedLibraries: readonly ApplicationUnderTest[],
  options: SurviveOptions,
): Promise<JudgedSurvival> {
  const { seed, stop } = options;
  const clients = namedLibraries.length === 0 ? [{}] : namedLibraries.map(({ library }) => ({ library }));
  const stages: SingleFailureStage[] = [];
  for (const client of clients)
    stages.push(...(await surviveSingleFailures(prepared, { ...options, ...client })));
  const startFailures = startFailuresOf(prepared.scenario.deployment);
  const operations: OperationResults =
    stop.aborted || startFailures.length > 0
      ? { results: [], failovers: [], scriptAssumptions: [] }
      : await interruptibly(() => runOperations(prepared, seed));
  if (stop.aborted || survivalVerdictOf(stages, []) !== 'PASS')
    return { stages, operations, knownFailures: gatherEvidence('survive', { prepared, seed }, LEADING_ROWS) };
  const scriptAssumptions = stages.flatMap((each) => each.scriptAssumptions);
  const hasFatalZone = stages.some(({ fatalAssumedZones }) => fatalAssumedZones);
  const facts = { prepared, seed, operations, scriptAssumptions, namedLibraries, hasFatalZone };
  return { stages, operations, knownFailures: await interruptibly(() => gatherEvidence('survive', facts)) };
}
