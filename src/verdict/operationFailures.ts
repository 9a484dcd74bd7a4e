/** What the runs of the routine operations mean for a verdict. */

import { isAllowed, notCheckedId } from '../domain/deployment/allowedRules.ts';
import type { Deployment } from '../domain/deployment/deployment.ts';
import { RESTARTS_UNSEEN } from '../domain/liveState/snapshot.ts';
import { SURVIVES_RESTARTS } from '../domain/scenario/operations.ts';
import { notCheckedInRun } from '../domain/verdict/notChecked.ts';
import { outcomeRankOf } from '../domain/verdict/outcomes.ts';
import type { KnownFailure } from '../domain/verdict/verdict.ts';
import {
  isSetUpByJob,
  type OperationResult,
  type OperationResults,
  operationCaseText,
} from '../experiment/runner/operationRuns.ts';
import { capitalize } from '../util/text/format.ts';

const UNTRIED_ITEM = 'restarts';

/** The worst first, and among equals the one with the fewest steps. Those that the user allows come last. */
export function failedOperationsOf({ results }: OperationResults): OperationResult[] {
  return results
    .filter(({ failure }) => failure !== null)
    .sort(
      (a, b) =>
        Number(a.isAllowed) - Number(b.isAllowed) ||
        outcomeRankOf(a.failure!.outcome) - outcomeRankOf(b.failure!.outcome),
    );
}

export const isOperationFailure = ({ code }: KnownFailure): boolean => code === SURVIVES_RESTARTS;

/** The worst failure, or else what was not tried. A requirement overrides `allow`. */
export function operationFailures(
  operations: OperationResults | null,
  deployment: Deployment,
  isRequired = false,
): KnownFailure[] {
  const common = { source: 'run', code: SURVIVES_RESTARTS, allow: SURVIVES_RESTARTS } as const;
  if (operations === null || (!isRequired && isAllowed(deployment, SURVIVES_RESTARTS))) return [];
  const failed = failedOperationsOf(operations).filter((each) => isRequired || !each.isAllowed);
  const untried = operations.results.find(({ runs }) => runs === 0);
  const [worst] = failed;
  if (worst !== undefined) {
    const { outcome, text: effect } = worst.failure!;
    const text = `${capitalize(effect)} after ${operationCaseText(worst, deployment)}.`;
    if (isRequired) return [{ ...common, text, outcome, required: 'failed' }];
    const ids = new Set(failed.flatMap(({ openIds }) => openIds));
    if (untried !== undefined && !deployment.isSnapshot) ids.add(notCheckedId(UNTRIED_ITEM));
    return [{ ...common, text, outcome, allow: [...ids].join(',') }];
  }
  if (untried === undefined) return [];
  if (deployment.isSnapshot)
    return isRequired
      ? [{ ...common, text: `Not checked: ${RESTARTS_UNSEEN}.`, required: 'unexercised' }]
      : [];
  const why = isSetUpByJob(deployment)
    ? 'a job would send its settings again'
    : 'the cluster was not healthy before it';
  const text = `${operationCaseText(untried, deployment)}, because ${why}`;
  return isRequired
    ? [{ ...common, text: `Not checked: ${text}.`, required: 'unexercised' }]
    : notCheckedInRun(deployment, UNTRIED_ITEM, text);
}
