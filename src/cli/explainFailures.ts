/** Gives the known failures of `test` and `survive` their cause, fix and replay. */

import type { OperationAdvice } from '../analysis/repair/adviseOnOperations.ts';
import { isResultBehind } from '../analysis/verdict/clientFailures.ts';
import { isOperationFailure } from '../analysis/verdict/operationFailures.ts';
import type { JudgedTest, TestSetup } from '../analysis/verdict/testDeployment.ts';
import type { KnownFailure } from '../domain/verdict/verdict.ts';
import { operationAdviceTexts } from './operationText.ts';
import { diagnosisTexts } from './testAdvice.ts';

interface FailureSources {
  readonly operation?:
    | (OperationAdvice & { readonly state: string; readonly replay: string | null })
    | undefined;
  readonly libraries?: { readonly tests: JudgedTest['ownLibraries']; readonly setup: TestSetup };
  readonly splitVoteReplay?: string | null | undefined;
}

async function adviceOn(
  failure: KnownFailure,
  { operation, libraries, splitVoteReplay }: FailureSources,
): Promise<Partial<KnownFailure>> {
  if (failure.code === 'split-vote' && splitVoteReplay) return { replay: splitVoteReplay };
  if (isOperationFailure(failure) && operation) {
    const { state, replay, remedies } = operation;
    const { cause, fix } = operationAdviceTexts(operation);
    const at = remedies[0]?.at;
    return { cause: `${cause} In the end, ${state}.`, fix, ...(at && { at }), ...(replay && { replay }) };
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
