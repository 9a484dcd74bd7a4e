/** Gives the known failures of `test` and `survive` their cause, fix and replay. */

import type { OperationAdvice } from '../analysis/repair/adviseOnOperations.ts';
import { generateRun } from '../analysis/search/generateRuns.ts';
import { isResultBehind } from '../analysis/verdict/clientFailures.ts';
import { isNextCrashFailure } from '../analysis/verdict/nextCrashFailures.ts';
import { isOperationFailure } from '../analysis/verdict/operationFailures.ts';
import { type JudgedTest, type TestSetup, testDeployment } from '../analysis/verdict/testDeployment.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import type { BadOutcome } from '../domain/verdict/outcomes.ts';
import type { KnownFailure } from '../domain/verdict/verdict.ts';
import type { OperationResult } from '../experiment/runner/operationRuns.ts';
import { joinSentences } from '../util/text/format.ts';
import { asSentence } from './causeAndFix.ts';
import { operationAdviceTexts } from './operationText.ts';
import { diagnosisTexts } from './testAdvice.ts';

interface FailureSources {
  readonly operation?:
    | (OperationAdvice & { readonly state: string; readonly replay: string | null })
    | undefined;
  /** The run of that operation. */
  readonly operationRun?: OperationResult['failure'] | undefined;
  readonly libraries?: { readonly tests: JudgedTest['ownLibraries']; readonly setup: TestSetup };
  /** The test that another command has seen fail. */
  readonly test?: { readonly base: PreparedRun; readonly setup: TestSetup };
  readonly splitVoteReplay?: string | null | undefined;
  readonly search?: Pick<JudgedTest, 'plan' | 'summary' | 'nextCrash'>;
}

/** The advice of `run` on the seed that ends badly, without its search for fixes. */
async function adviceOnRun(
  prepared: PreparedRun,
  seed: number,
  outcome?: BadOutcome,
): Promise<Partial<KnownFailure>> {
  const { replay } = await import('../analysis/diagnosis/replay.ts');
  const { causeOf, causeText, figureOfOutcome } = await import('../analysis/diagnosis/cause.ts');
  const { defectFixesOf } = await import('../analysis/diagnosis/adviseOnRun.ts');
  const cause = causeOf(replay(prepared, seed), {
    missed: [outcome ? figureOfOutcome(outcome) : 'spoiltFailover'],
  });
  const [text, fix] = [causeText(cause), defectFixesOf(cause)[0]];
  return { ...(text && { cause: asSentence(text) }), ...(fix && { fix: asSentence(fix) }) };
}

async function causeOfOperation({
  run,
  outcome,
}: NonNullable<OperationResult['failure']>): Promise<string | undefined> {
  const { replay } = await import('../analysis/diagnosis/replay.ts');
  const { observedCauseOf, causeText, figureOfOutcome } = await import('../analysis/diagnosis/cause.ts');
  const cause = observedCauseOf(replay(run.prepared, run.seed), [figureOfOutcome(outcome)]);
  return cause.harm?.needsFix && cause.reasons.length > 0 ? causeText(cause) : undefined;
}

async function adviceOn(
  failure: KnownFailure,
  { operation, operationRun, libraries, splitVoteReplay, search, test }: FailureSources,
): Promise<Partial<KnownFailure>> {
  const badEnd = search?.summary.figures.badEnds?.find(({ outcome }) => outcome === failure.code);
  if (search && badEnd) {
    const { seed, outcome } = badEnd;
    return adviceOnRun(generateRun(search.plan, seed - search.plan.seed).prepared, seed, outcome);
  }
  if (isNextCrashFailure(failure) && search?.plan.space.kind === 'around')
    return adviceOnRun(search.plan.space.base, search.nextCrash()!.seed!);
  if (failure.code === 'split-vote' && splitVoteReplay) return { replay: splitVoteReplay };
  if (isOperationFailure(failure) && operation) {
    const { state, replay, remedies } = operation;
    const { cause, fix } = operationAdviceTexts(operation);
    const at = remedies[0]?.at;
    const observed = (await causeOfOperation(operationRun!)) ?? `in the end, ${state}`;
    return {
      cause: asSentence(joinSentences([observed, remedies.length === 0 ? '' : cause])),
      fix,
      ...(at && { at }),
      ...(replay && { replay }),
    };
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
