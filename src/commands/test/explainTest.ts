/** Finds the cause and the fix of a judged test, and saves its runs. */

import type { FailureAdvice } from '../../analysis/repair/adviseOnFailure.ts';
import {
  originOfTarget,
  type SavedCounterexample,
  type SavedSplitVote,
  saveCounterexamples,
  saveRun,
  saveSplitVote,
} from '../../analysis/search/saveCounterexamples.ts';
import { verdictOfSearch } from '../../analysis/search/search.ts';
import { failedOperationsOf, isOperationFailure } from '../../analysis/verdict/operationFailures.ts';
import type { JudgedTest, TestSetup } from '../../analysis/verdict/testDeployment.ts';
import { explainFailures } from '../../cli/explainFailures.ts';
import type { TestSettings } from '../../cli/testPlan.ts';
import { SURVIVES_RESTARTS } from '../../domain/scenario/operations.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { isStartFailure } from '../../domain/verdict/verdict.ts';
import { operationCaseText } from '../../experiment/runner/operationRuns.ts';
import { InterruptedError } from '../../util/environmentError.ts';
import { interruptibly } from '../../util/interruptibly.ts';
import type { OperationReport } from './report/operationReport.ts';

export interface ExplainedTest extends JudgedTest {
  readonly operations: OperationReport | null;
  readonly saved: readonly SavedCounterexample[];
  readonly splitVote: SavedSplitVote | null;
  readonly advice?: FailureAdvice | undefined;
}

async function withFailedOperation(
  base: PreparedRun,
  { operations, plan }: JudgedTest,
  folder: string | null,
): Promise<OperationReport | null> {
  const [worst] = operations ? failedOperationsOf(operations) : [];
  if (!operations || !worst) return operations;
  const { run, check, text, state } = worst.failure!;
  const { adviseOnOperations } = await import('../../analysis/repair/adviseOnOperations.ts');
  const advice = await interruptibly(() => adviseOnOperations(base, operations, plan.seed));
  const texts = {
    name: `counterexample-${SURVIVES_RESTARTS}`,
    about: `${text} after ${operationCaseText(worst, base.scenario.deployment)}`,
    expect: [`{ check: ${check} }`],
  };
  const replay = folder === null ? null : saveRun(run, originOfTarget(base), folder, texts);
  return { ...operations, failure: { ...advice, state, replay } };
}

async function adviceOn(
  base: PreparedRun,
  test: JudgedTest,
  setup: TestSetup,
  isDefaultTest: boolean,
): Promise<FailureAdvice> {
  const { diagnoseTest } = await import('../../analysis/repair/causeOfTest.ts');
  const diagnosis = await diagnoseTest(base, test);
  const { adviseOnFailure } = await import('../../analysis/repair/adviseOnFailure.ts');
  return adviseOnFailure(base, test, diagnosis, setup, isDefaultTest);
}

/** `folder` is null if no run can be saved. */
export async function explainTest(
  base: PreparedRun,
  test: JudgedTest,
  setup: TestSetup,
  { require, client }: TestSettings,
  folder: string | null,
): Promise<ExplainedTest> {
  const { plan, summary, knownFailures, splitVote } = test;
  const hasFailedCheck =
    verdictOfSearch(
      summary,
      knownFailures.filter((each) => isStartFailure(each) || each.mayRefute),
    ) === 'FAIL';
  const operations: OperationReport | null = knownFailures.some(
    (each) => isOperationFailure(each) && (!hasFailedCheck || each.required),
  )
    ? await withFailedOperation(base, test, folder)
    : test.operations;
  const isDefaultTest = plan.space.kind === 'single' && require.length === 0 && !client?.length;
  const advice =
    summary.interrupted || !hasFailedCheck
      ? undefined
      : await adviceOn(base, test, setup, isDefaultTest).catch((error) =>
          error instanceof InterruptedError ? undefined : Promise.reject(error),
        );
  const vote = splitVote && saveSplitVote(splitVote, plan, folder);
  return {
    ...test,
    operations,
    advice,
    knownFailures: await explainFailures(knownFailures, {
      operation: operations?.failure,
      libraries: test.ownLibraries,
      splitVoteReplay: vote?.replay,
      search: test,
    }),
    saved: folder === null ? [] : saveCounterexamples(summary.findings, plan, folder),
    splitVote: vote,
  };
}
