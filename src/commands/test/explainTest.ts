/** Saves the runs of a judged test, finds its Cause, and then searches for its Fix. */

import { explainFailures } from '../../cli/explainFailures.ts';
import type { TestSettings } from '../../cli/testPlan.ts';
import type { FailureAdvice } from '../../diagnosis/repair/adviseOnFailure.ts';
import type { OperationAdvice } from '../../diagnosis/repair/adviseOnOperations.ts';
import type { FirstDiagnosis } from '../../diagnosis/repair/causeOfTest.ts';
import { SURVIVES_RESTARTS } from '../../domain/scenario/operations.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { isStartFailure } from '../../domain/verdict/verdict.ts';
import { operationCaseText } from '../../experiment/runner/operationRuns.ts';
import { originOfRun } from '../../input/scenarioWriter/savedSource.ts';
import { InterruptedError } from '../../util/environmentError.ts';
import { interruptibly } from '../../util/interruptibly.ts';
import { failedOperationsOf, isOperationFailure } from '../../verdict/operationFailures.ts';
import {
  type SavedCounterexample,
  type SavedSplitVote,
  saveCounterexamples,
  saveRun,
  saveSplitVote,
} from '../../verdict/search/saveCounterexamples.ts';
import { verdictOfSearch } from '../../verdict/search/search.ts';
import type { JudgedTest, TestSetup } from '../../verdict/testDeployment.ts';
import type { OperationReport } from './report/operationReport.ts';

export interface ExplainedTest extends JudgedTest {
  readonly operations: OperationReport | null;
  readonly saved: readonly SavedCounterexample[];
  readonly splitVote: SavedSplitVote | null;
  /** Set if a check has failed, unless Ctrl-C came before its Cause was known. */
  readonly diagnosis?: FirstDiagnosis | undefined;
  /** Set once the search for the Fix of those checks has ended. */
  readonly advice?: FailureAdvice | undefined;
  /** Set if Ctrl-C has come after the runs, but before the Fix. */
  readonly isAdviceInterrupted?: true;
}

export interface ExplainOptions {
  /** Null if no run can be saved. */
  readonly folder: string | null;
  /** Called once the runs are saved and the Cause is known, if a search for a Fix follows. */
  readonly onCause?: ((test: ExplainedTest) => void) | undefined;
}

interface DiagnosedOperations {
  readonly report: OperationReport | null;
  /** Set if the search for the Fix of an operation is still to come. It completes the report. */
  readonly findFix?: () => Promise<OperationReport>;
}

async function diagnoseOperations(
  base: PreparedRun,
  { operations, plan }: JudgedTest,
  folder: string | null,
): Promise<DiagnosedOperations> {
  const [worst] = operations ? failedOperationsOf(operations) : [];
  if (!operations || !worst) return { report: operations };
  const { run, check, text, state } = worst.failure!;
  const texts = {
    name: `counterexample-${SURVIVES_RESTARTS}`,
    about: `${text} after ${operationCaseText(worst, base.scenario.deployment)}`,
    expect: [`{ check: ${check} }`],
  };
  const replay = folder === null ? null : saveRun(run, originOfRun(base), folder, texts);
  const { adviseOnOperations, causeOfOperations } = await import(
    '../../diagnosis/repair/adviseOnOperations.ts'
  );
  const { revisionOfRun } = await import('../../diagnosis/remedies/revisionOfRun.ts');
  const revision = revisionOfRun(base);
  const cause = await interruptibly(() => causeOfOperations(operations, revision));
  const reportWith = (advice: OperationAdvice) => ({ ...operations, failure: { ...advice, state, replay } });
  const findFix = async () =>
    reportWith(await interruptibly(() => adviseOnOperations(base, operations, plan.seed, revision, cause)));
  // A rare race can escape the replays of one run. Only the search then gives the Cause its defect.
  if (cause.defects.length === 0) return { report: await findFix() };
  return { report: reportWith({ cause, defects: [] }), findFix };
}

const hasFailedCheck = ({ summary, knownFailures }: JudgedTest): boolean =>
  verdictOfSearch(
    summary,
    knownFailures.filter((each) => isStartFailure(each) || each.mayRefute),
  ) === 'FAIL';

/** True if the command exits with 130. A failed check keeps its status 1 when only its Fix is missing. */
export const endsAsInterrupted = (test: ExplainedTest): boolean =>
  test.summary.interrupted || (test.isAdviceInterrupted === true && !hasFailedCheck(test));

/** Everything but the Cause of the failed checks, and the searches for a Fix. */
async function saveAndExplain(
  base: PreparedRun,
  test: JudgedTest,
  folder: string | null,
): Promise<[test: ExplainedTest, findOperationFix: DiagnosedOperations['findFix']]> {
  const { plan, summary } = test;
  const saved = folder === null ? [] : saveCounterexamples(summary.findings, plan, folder);
  const splitVote = test.splitVote && saveSplitVote(test.splitVote, plan, folder);
  const reportsOperation = test.knownFailures.some(
    (each) => isOperationFailure(each) && (!hasFailedCheck(test) || each.required),
  );
  const { report: operations, findFix }: DiagnosedOperations = reportsOperation
    ? await diagnoseOperations(base, test, folder)
    : { report: test.operations };
  const knownFailures = await explainFailures(test.knownFailures, {
    operation: operations?.failure,
    libraries: test.ownLibraries,
    splitVoteReplay: splitVote?.replay,
    search: test,
  });
  return [{ ...test, saved, splitVote, operations, knownFailures }, findFix];
}

async function withOperations(test: ExplainedTest, operations: OperationReport): Promise<ExplainedTest> {
  const knownFailures = await explainFailures(test.knownFailures, { operation: operations.failure });
  return { ...test, operations, knownFailures };
}

function stopIfAborted({ stop }: TestSetup): void {
  if (stop.aborted) throw new InterruptedError('Interrupted.');
}

export async function explainTest(
  base: PreparedRun,
  judged: JudgedTest,
  setup: TestSetup,
  { require, client }: TestSettings,
  { folder, onCause }: ExplainOptions,
): Promise<ExplainedTest> {
  let [test, findOperationFix] = await saveAndExplain(base, judged, folder);
  const tellCause = (diagnosis?: FirstDiagnosis): void => {
    test = { ...test, diagnosis };
    onCause?.(test);
    stopIfAborted(setup);
    setup.progress(0);
  };
  try {
    if (!judged.summary.interrupted && hasFailedCheck(judged)) {
      const { diagnoseTest } = await import('../../diagnosis/repair/causeOfTest.ts');
      const diagnosis = await diagnoseTest(base, judged, tellCause);
      const { adviseOnFailure } = await import('../../diagnosis/repair/adviseOnFailure.ts');
      const isDefaultTest = judged.plan.space.kind === 'single' && require.length === 0 && !client?.length;
      const advice = await adviseOnFailure(base, judged, diagnosis, setup, isDefaultTest);
      // A search that was cut short shows nothing, not even that there is no fix.
      stopIfAborted(setup);
      test = { ...test, advice };
    } else if (findOperationFix) tellCause();
    return findOperationFix ? await withOperations(test, await findOperationFix()) : test;
  } catch (error) {
    if (error instanceof InterruptedError) return { ...test, isAdviceInterrupted: true };
    throw error;
  }
}
