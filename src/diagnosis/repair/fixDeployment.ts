/** Chooses what `check --fix` writes: the plan that `test` advises, and then the repairs of the warnings. */

import { uniqBy } from 'es-toolkit';
import { fixFlagFor } from '../../lint/edit/writeOperation.ts';
import { isUnsafeRepair, type Repair, type RepairCandidate } from '../../lint/repairs/repair.ts';
import type { LintFinding } from '../../lint/runRules.ts';
import { memoize } from '../../util/memoize.ts';
import { isOperationFailure } from '../../verdict/operationFailures.ts';
import type { Revision } from '../remedies/revision.ts';
import type { WithheldRepair } from '../remedies/selection.ts';
import { adviseOnOperations, type OperationAdvice } from './adviseOnOperations.ts';
import { type FoundRepairs, findPlan, findRepairs, type RepairGoal } from './findRepairs.ts';
import { startErrorsOf } from './startErrors.ts';
import { failedChecksOf, type Trials } from './trials.ts';

export interface FixOptions {
  readonly unsafeFixes?: true;
  readonly errorsOnly?: true;
  /** Set if nobody reviews the diff before it is written. */
  readonly yes?: true;
}

interface UnsurvivedOperation extends OperationAdvice {
  /** A sentence. */
  readonly text: string;
}

export interface FixOutcome extends FoundRepairs {
  /** The files before the repairs of warnings. */
  readonly planned: Revision;
  readonly hasMoreIfUnsafe: boolean;
  /** Set if the repaired files do not survive an operation. */
  readonly unsurvived: UnsurvivedOperation | null;
}

/** The repairs that the findings name, but that cannot be written to these files. */
function unwritableIn(revision: Revision, findings: readonly LintFinding[]): WithheldRepair[] {
  const { context } = revision;
  // Without what it needs, a repair can be bad advice, such as a quorum of 1.
  const nextRepairOf = ({ needs, plan }: RepairCandidate): Repair | null =>
    needs.map(nextRepairOf).find((each) => each !== null) ?? plan(context);
  return findings.flatMap(({ repairs, severity }) =>
    repairs.flatMap((candidate) => {
      const isExpected =
        severity === 'error' || revision.read(() => fixFlagFor(context, [candidate])) !== null;
      const repair = isExpected ? revision.read(() => nextRepairOf(candidate)) : null;
      return repair !== null && revision.with(candidate) === null
        ? { repair, reason: 'these files need an edit by hand' }
        : [];
    }),
  );
}

/** No rule reports some of the defects that only an operation shows. */
async function unsurvivedOperationOf(
  revision: Revision,
  trials: Trials,
): Promise<UnsurvivedOperation | null> {
  const test = await trials.judged(revision);
  const failure = test?.knownFailures.find(isOperationFailure);
  if (!test || !failure) return null;
  const advice = revision.read(() =>
    adviseOnOperations(revision.prepared()!, test.operations!, test.plan.seed, revision),
  );
  return { ...advice, text: failure.text };
}

export async function fixDeployment(
  base: Revision,
  options: FixOptions,
  trials: Trials,
): Promise<FixOutcome> {
  const allowsUnsafe = options.unsafeFixes === true;
  const plan = await findPlan(base, trials);
  const result = await trials.test(plan.revision, true);
  const isComplete =
    result !== null &&
    failedChecksOf(result).length === 0 &&
    plan.revision.findings().every(({ severity }) => severity !== 'error');
  // Once other repairs have done the job, a rejected one is of no interest.
  const withheld = isComplete ? [] : [...plan.withheld];
  async function step(from: Revision, repairs: RepairGoal['repairs']): Promise<Revision> {
    const found = await findRepairs(from, { repairs, allowsUnsafe, budgetShare: 0.8 }, trials);
    withheld.push(...found.withheld);
    return found.revision;
  }
  const { repairs } = plan.revision;
  const needsFlag = !allowsUnsafe && repairs.some(isUnsafeRepair);
  let planned = plan.revision;
  if (needsFlag) {
    // A part of the plan can do harm without the rest, so it is tested again.
    planned = await step(
      base,
      repairs.map(({ candidate }) => candidate),
    );
    withheld.push(...repairs.map((repair) => ({ repair, reason: 'it needs --unsafe-fixes' })));
  }
  let revision = options.errorsOnly ? planned : await step(planned, 'findings');
  const unsurvivedIn = memoize(async (each: Revision) =>
    options.errorsOnly ? null : unsurvivedOperationOf(each, trials),
  );
  const forOperations =
    (await unsurvivedIn(revision))?.defects.flatMap(({ repairs = [], ideal }) => (ideal ? [] : repairs)) ??
    [];
  if (forOperations.length > 0) revision = await step(revision, forOperations);
  if (options.yes && startErrorsOf(revision).length > 0) {
    withheld.unshift(...revision.repairs.map((repair) => ({ repair, reason: 'it removes no start error' })));
    planned = revision = await step(base, 'start-errors');
  }
  const open = revision
    .findings()
    .filter(({ severity }) => (options.errorsOnly ? severity === 'error' : severity !== 'note'));
  const isUnsafe = (finding: Pick<LintFinding, 'repairs'>) =>
    revision.read(() => fixFlagFor(revision.context, finding.repairs)) === '--unsafe-fixes';
  return {
    planned,
    revision,
    unsurvived: await unsurvivedIn(revision),
    withheld: uniqBy([...withheld, ...unwritableIn(revision, open)], ({ repair }) => repair.text).filter(
      ({ repair }) => !revision.repairs.some(({ text }) => text === repair.text),
    ),
    hasMoreIfUnsafe: needsFlag || (!allowsUnsafe && [...open, { repairs: forOperations }].some(isUnsafe)),
  };
}
