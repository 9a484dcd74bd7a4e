/** Finds the fix for a failed operation, and saves its run. */

import { adviseOnOperations } from '../../analysis/repair/adviseOnOperations.ts';
import { originOfTarget, saveRun } from '../../analysis/search/saveCounterexamples.ts';
import type { SearchPlan } from '../../analysis/search/searchPlan.ts';
import { failedOperationsOf } from '../../analysis/verdict/operationFailures.ts';
import { SURVIVES_RESTARTS } from '../../domain/scenario/operations.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { type OperationResults, operationCaseText } from '../../experiment/runner/operationRuns.ts';
import { interruptibly } from '../../util/interruptibly.ts';
import type { OperationReport } from './report/operationReport.ts';

export async function withFailedOperation(
  operations: OperationResults,
  base: PreparedRun,
  { seed }: SearchPlan,
  folder: string | null,
): Promise<OperationReport> {
  const [worst] = failedOperationsOf(operations);
  if (worst === undefined) return operations;
  const { run, check, text, state } = worst.failure!;
  const advice = await interruptibly(() => adviseOnOperations(base, operations, seed));
  const texts = {
    name: `counterexample-${SURVIVES_RESTARTS}`,
    about: `${text} after ${operationCaseText(worst, base.scenario.deployment)}`,
    expect: [`{ check: ${check} }`],
  };
  const replay = folder === null ? null : saveRun(run, originOfTarget(base), folder, texts);
  return { ...operations, failure: { ...advice, state, replay } };
}
