/** Finds the fewest changes with which a cluster survives the operations that it has failed. */

import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { hasUnknownRoles } from '../../domain/verdict/notChecked.ts';
import { searchChangesSync } from '../../experiment/changeSearch.ts';
import {
  type OperationResults,
  RACE_SEED_OFFSETS,
  runOperations,
} from '../../experiment/runner/operationRuns.ts';
import { memoize } from '../../util/memoize.ts';
import { failedOperationsOf } from '../../verdict/operationFailures.ts';
import { withDeployment } from '../../verdict/search/replayRun.ts';
import type { RunCause } from '../cause.ts';
import { diagnoseCause, figureOfOutcome } from '../cause.ts';
import type { Defect } from '../defects/defect.ts';
import type { Suspect } from '../defects/fileSuspects.ts';
import { type FileSuspects, suspectsIn } from '../defects/fileSuspects.ts';
import type { Revision } from '../remedies/revision.ts';
import { revisionOfRun } from '../remedies/revisionOfRun.ts';
import { replay } from '../replay.ts';

export interface OperationAdvice {
  /** That of the worst run. */
  readonly cause: RunCause;
  /** The cluster survives every operation without these. Empty if no such were found. */
  readonly defects: readonly Defect[];
}

function findSurvivingSet(
  prepared: PreparedRun,
  suspects: FileSuspects,
  operations: OperationResults,
  seed: number,
): readonly Suspect[] {
  const failed = failedOperationsOf(operations);
  const others = operations.results.filter(({ failure, runs }) => failure === null && runs > 0);
  const without = memoize((set: readonly Suspect[]): PreparedRun | null => {
    const deployment = suspects.deploymentWithout(set);
    return deployment && withDeployment(prepared, deployment);
  });
  const failsWithOtherSeeds = (set: readonly Suspect[]): boolean =>
    RACE_SEED_OFFSETS.slice(1).some(
      (offset) =>
        failedOperationsOf(runOperations(without(set)!, seed + offset, { cases: failed.slice(0, 1) }))
          .length > 0,
    );
  const survives = (set: readonly Suspect[], cases = failed): boolean => {
    const options = { cases, failovers: operations.failovers, stopsAtFirstFailure: true };
    const { results } = runOperations(without(set)!, seed, options);
    return results.every(({ failure, runs }) => failure === null && runs > 0);
  };
  const { found } = searchChangesSync<Suspect, boolean>(
    {
      *candidates() {
        yield* suspects.realEdits();
        yield* suspects.idealParts();
        yield* suspects.reverts();
      },
      judge: (set) => without(set) && survives(set),
      isGoal: (isSurvived) => isSurvived,
      confirm: (set) => survives(set, others) && !failsWithOtherSeeds(set),
    },
    { changes: [], outcome: false },
  );
  return found?.changes ?? [];
}

/** At least one operation must have failed. */
export function causeOfOperations(operations: OperationResults, revision: Revision): RunCause {
  const { run, outcome } = failedOperationsOf(operations)[0]!.failure!;
  return diagnoseCause(replay(run.prepared, run.seed), { missed: [figureOfOutcome(outcome)], revision });
}

/** At least one operation must have failed. */
export function adviseOnOperations(
  prepared: PreparedRun,
  operations: OperationResults,
  seed: number,
  revision = revisionOfRun(prepared),
  cause = causeOfOperations(operations, revision),
): OperationAdvice {
  if (hasUnknownRoles(prepared.scenario.deployment)) return { cause, defects: [] };
  const set = findSurvivingSet(prepared, suspectsIn(revision), operations, seed);
  return { cause, defects: set.map(({ defect }) => defect) };
}
