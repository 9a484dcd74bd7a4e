/** Finds the fewest changes with which a cluster survives the operations that it has failed. */

import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { hasUnknownRoles } from '../../domain/verdict/notChecked.ts';
import { searchChangesSync } from '../../experiment/changeSearch.ts';
import {
  type OperationResults,
  RACE_SEED_OFFSETS,
  runOperations,
} from '../../experiment/runner/operationRuns.ts';
import { outcomeOfFinding } from '../../input/lint/findingOutcome.ts';
import type { LintContext } from '../../input/lint/lintContext.ts';
import { contextOfDeployment } from '../../input/lint/repairs/repair.ts';
import { defectOf, fixOutsideCheck } from '../../input/lint/runRules.ts';
import { lintDeployment } from '../check/findings.ts';
import { limitPartsOf, networkPartsOf, separatePartsOf } from '../remedies/idealParts.ts';
import { plainRemediesOf, type Remedy, revertRemediesOf } from '../remedies/remedies.ts';
import { filesOf } from '../verdict/filesOf.ts';
import { failedOperationsOf } from '../verdict/operationFailures.ts';

export interface OperationAdvice {
  readonly remedies: readonly Omit<Remedy, 'apply'>[];
  /** True if every operation was survived with them, or in their ideal world. */
  readonly isTried: boolean;
}

const MAX_REVERTS = 12;

/** Empty if none was found. */
function findRemedies(
  prepared: PreparedRun,
  context: LintContext,
  operations: OperationResults,
  seed: number,
): readonly Remedy[] {
  const { scenario } = prepared;
  const failed = failedOperationsOf(operations);
  if (failed.length === 0) return [];
  const others = operations.results.filter(({ failure, runs }) => failure === null && runs > 0);
  const withRemedies = (remedies: readonly Remedy[]): PreparedRun => {
    const deployment = remedies.reduce((each, { apply }) => apply(each), scenario.deployment);
    return { ...prepared, scenario: { ...scenario, deployment } };
  };
  const failsWithOtherSeeds = (remedies: readonly Remedy[]): boolean =>
    RACE_SEED_OFFSETS.slice(1).some(
      (offset) =>
        failedOperationsOf(
          runOperations(withRemedies(remedies), seed + offset, { cases: failed.slice(0, 1) }),
        ).length > 0,
    );
  const survives = (remedies: readonly Remedy[], cases = failed): boolean => {
    const options = { cases, failovers: operations.failovers, stopsAtFirstFailure: true };
    const { results } = runOperations(withRemedies(remedies), seed, options);
    return results.every(({ failure, runs }) => failure === null && runs > 0);
  };
  const { deployment } = scenario;
  const plain = plainRemediesOf(context, deployment);
  const singles = [
    ...(plain.length > 1 ? plain : []),
    ...limitPartsOf(deployment),
    ...separatePartsOf(deployment),
    ...networkPartsOf(deployment),
    ...revertRemediesOf(context, deployment).slice(0, MAX_REVERTS),
  ];
  const { found } = searchChangesSync<Remedy, boolean>(
    {
      candidates: () => [plain.length > 0 ? plain : null, ...singles.map((each) => [each])],
      judge: (remedies) => survives(remedies),
      isGoal: (isSurvived) => isSurvived,
      confirm: (remedies) => survives(remedies, others) && !failsWithOtherSeeds(remedies),
    },
    { changes: [], outcome: false },
  );
  return found?.changes ?? [];
}

/** A finding of `check` with the same outcome, if there is one. */
function suspectsOf(context: LintContext, operations: OperationResults): Omit<Remedy, 'apply'>[] {
  const outcome = failedOperationsOf(operations)[0]?.failure?.outcome;
  return lintDeployment(context)
    .findings.filter((each) => outcome && outcomeOfFinding(each) === outcome)
    .slice(0, 1)
    .map((finding) => ({
      cause: defectOf(finding),
      text: fixOutsideCheck(finding).replace(/\.$/, ''),
      at: finding.at,
      repairs: [],
    }));
}

export function adviseOnOperations(
  prepared: PreparedRun,
  operations: OperationResults,
  seed: number,
  context = filesOf(prepared) ?? contextOfDeployment(prepared.scenario.deployment),
): OperationAdvice {
  if (hasUnknownRoles(prepared.scenario.deployment)) return { remedies: [], isTried: false };
  const remedies = findRemedies(prepared, context, operations, seed);
  return remedies.length > 0
    ? { remedies, isTried: true }
    : { remedies: suspectsOf(context, operations), isTried: false };
}
