/** Gives the known failures of `test` and `survive` their cause, fix and replay. */

import type { FigureName } from '../analysis/explain/figures.ts';
import type { OperationAdvice } from '../analysis/repair/adviseOnOperations.ts';
import type { BadEnd } from '../analysis/search/badEnds.ts';
import { generateRun } from '../analysis/search/generateRuns.ts';
import type { SearchPlan } from '../analysis/search/searchPlan.ts';
import { isResultBehind } from '../analysis/verdict/clientFailures.ts';
import { isOperationFailure } from '../analysis/verdict/operationFailures.ts';
import { type JudgedTest, type TestSetup, testDeployment } from '../analysis/verdict/testDeployment.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import type { BadOutcome } from '../domain/verdict/outcomes.ts';
import type { KnownFailure } from '../domain/verdict/verdict.ts';
import { asSentence } from './causeAndFix.ts';
import { operationAdviceTexts } from './operationText.ts';
import { diagnosisTexts } from './testAdvice.ts';

interface FailureSources {
  readonly operation?:
    | (OperationAdvice & { readonly state: string; readonly replay: string | null })
    | undefined;
  readonly libraries?: { readonly tests: JudgedTest['ownLibraries']; readonly setup: TestSetup };
  /** The test that another command has seen fail. */
  readonly test?: { readonly base: PreparedRun; readonly setup: TestSetup };
  readonly splitVoteReplay?: string | null | undefined;
  readonly search?: Pick<JudgedTest, 'plan' | 'summary'>;
}

const FIGURE_BY_OUTCOME: Partial<Record<BadOutcome, FigureName>> = {
  'data-lost': 'lostWrites',
  'writes-stop': 'downtimeMs',
};

/** The advice of `run` on the seed that ends badly, without its search for fixes. */
async function adviceOnBadEnd({ seed, outcome }: BadEnd, plan: SearchPlan): Promise<Partial<KnownFailure>> {
  const { replay } = await import('../analysis/diagnosis/replay.ts');
  const { harmReasonOf, harmRemedyOf } = await import('../analysis/diagnosis/harmReasons.ts');
  const run = replay(generateRun(plan, seed - plan.seed).prepared, seed);
  const figure = FIGURE_BY_OUTCOME[outcome] ?? 'unsyncedReplicas';
  const [cause, remedy] = [harmReasonOf(figure, run), harmRemedyOf(figure, run)];
  return {
    ...(cause && { cause: asSentence(cause) }),
    ...(remedy && { fix: `${asSentence(remedy)} (Not tried.)` }),
  };
}

async function adviceOn(
  failure: KnownFailure,
  { operation, libraries, splitVoteReplay, search, test }: FailureSources,
): Promise<Partial<KnownFailure>> {
  const badEnd = search?.summary.figures.badEnds?.find(({ outcome }) => outcome === failure.code);
  if (search && badEnd) return adviceOnBadEnd(badEnd, search.plan);
  if (failure.code === 'split-vote' && splitVoteReplay) return { replay: splitVoteReplay };
  if (isOperationFailure(failure) && operation) {
    const { state, replay, remedies } = operation;
    const { cause, fix } = operationAdviceTexts(operation);
    const at = remedies[0]?.at;
    return { cause: `${cause} In the end, ${state}.`, fix, ...(at && { at }), ...(replay && { replay }) };
  }
  if (failure.code === 'test-fails' && test) {
    const failed = await testDeployment(test.base, test.setup, { stopsAtFirstFailure: true });
    return failed.summary.interrupted ? {} : diagnosisTexts(test.base, failed, test.setup);
  }
  if (failure.source !== 'library' || libraries === undefined) return {};
  const own = libraries.tests.find((each) => isResultBehind(failure, each));
  return own ? diagnosisTexts(own.base, own.test, libraries.setup) : {};
}

/** A finding of `check` is its own cause, and has its fix already. */
export async function explainFailures(
  failures: readonly KnownFailure[],
  sources: FailureSources,
): Promise<KnownFailure[]> {
  const explained: KnownFailure[] = [];
  for (const failure of failures) explained.push({ ...failure, ...(await adviceOn(failure, sources)) });
  return explained;
}
