/** Gives the known failures of `test` and `survive` their cause, fix and replay. */

import type { OperationAdvice } from '../diagnosis/repair/adviseOnOperations.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import type { BadOutcome } from '../domain/verdict/outcomes.ts';
import type { KnownFailure } from '../domain/verdict/verdict.ts';
import { interruptibly } from '../util/interruptibly.ts';
import { isResultBehind } from '../verdict/clientFailures.ts';
import { isNextCrashFailure } from '../verdict/followUpFailures.ts';
import { isOperationFailure } from '../verdict/operationFailures.ts';
import { generateRun } from '../verdict/search/generateRuns.ts';
import { type JudgedTest, type TestSetup, testDeployment } from '../verdict/testDeployment.ts';
import { operationAdviceTexts } from './operationText.ts';
import { causeTexts, diagnosisTexts } from './testAdvice.ts';

interface FailureSources {
  readonly operation?:
    | (OperationAdvice & { readonly state: string; readonly replay: string | null })
    | undefined;
  readonly libraries?: JudgedTest['ownLibraries'];
  /** The test that another command has seen fail. */
  readonly test?: { readonly base: PreparedRun; readonly setup: TestSetup };
  readonly splitVoteReplay?: string | null | undefined;
  readonly search?: Pick<JudgedTest, 'plan' | 'summary' | 'afterRun'>;
}

/** The advice of `run` on the seed that ends badly, without its search for fixes. */
async function adviceOnRun(
  prepared: PreparedRun,
  seed: number,
  outcome?: BadOutcome,
): Promise<Partial<KnownFailure>> {
  const { replay } = await import('../diagnosis/replay.ts');
  const { diagnoseCause, figureOfOutcome } = await import('../diagnosis/cause.ts');
  const missed = [outcome ? figureOfOutcome(outcome) : 'spoiltFailover'] as const;
  return causeTexts(await interruptibly(() => diagnoseCause(replay(prepared, seed), { missed })));
}

async function adviceOn(
  failure: KnownFailure,
  { operation, libraries, splitVoteReplay, search, test }: FailureSources,
): Promise<Partial<KnownFailure>> {
  const badEnd = search?.summary.figures.badEnds?.find(({ outcome }) => outcome === failure.code);
  if (search && badEnd) {
    const { seed, outcome } = badEnd;
    return adviceOnRun(generateRun(search.plan, seed - search.plan.seed).prepared, seed, outcome);
  }
  if (isNextCrashFailure(failure) && search?.plan.space.kind === 'around')
    return adviceOnRun(search.plan.space.base, search.afterRun().nextCrash!.seed!);
  if (failure.code === 'split-vote' && splitVoteReplay) return { replay: splitVoteReplay };
  if (isOperationFailure(failure) && operation) {
    const { state, replay, cause, defects } = operation;
    const at = (cause.defects[0] ?? defects[0])?.at;
    return {
      ...operationAdviceTexts(operation, state),
      ...(at && { at }),
      ...(replay && { replay }),
    };
  }
  if (failure.code === 'test-fails' && test) {
    const failed = await testDeployment(test.base, test.setup, { stopsAtFirstFailure: true });
    return failed.summary.interrupted ? {} : diagnosisTexts(test.base, failed);
  }
  if (failure.source !== 'library' || libraries === undefined) return {};
  const own = libraries.find((each) => isResultBehind(failure, each));
  return own ? diagnosisTexts(own.base, own.test) : {};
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
