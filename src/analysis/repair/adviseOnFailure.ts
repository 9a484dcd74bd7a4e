/** The cause and the fix with which a failed `test` ends. */

import { DATA_LOSS_RULE } from '../../domain/deployment/allowedRules.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { Repair } from '../../input/lint/repairs/repair.ts';
import { contextOfDeployment, isUnsafeRepair } from '../../input/lint/repairs/repair.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { unlessInputError } from '../../util/parsing/diagnostic.ts';
import { isPackageFile } from '../../util/parsing/examples.ts';
import { ROOT_CAUSE_RULES } from '../verdict/knownFailures.ts';
import { findPlan, findRepairs } from './findRepairs.ts';
import { deploymentSource, Revision } from './revision.ts';
import { RepairSelector } from './selection.ts';
import type { TestResult, TestSetup } from './trials.ts';
import { failedChecksOf, Trials } from './trials.ts';

interface AdvisedRepair extends Pick<Repair, 'text' | 'at' | 'move' | 'steps'> {
  /** What is wrong in the files as written. Null if only the other repairs make this one necessary. */
  readonly cause: string | null;
  /** Set if `--fix` writes the others, but cannot write this one. */
  readonly isByHand: boolean;
}

export interface FailureAdvice {
  /** Empty if no fix was found. */
  readonly repairs: readonly AdvisedRepair[];
  /** The test with the repairs. */
  readonly result: TestResult | null;
  readonly searchRuns: number;
  /** Null if `check` cannot write the repairs, or would not run this test. */
  readonly fixFlags: readonly string[] | null;
  /** An error of `check` that remains, and whose fix has not been tried. */
  readonly suspect: { readonly at: Position; readonly message: string; readonly fix: string } | null;
  /** The built-in example of this kind of deployment. */
  readonly example: string;
}

/** Goes on with repairs that cannot be written to these files, if a check still fails. */
async function withRepairsByHand(planned: Revision, trials: Trials): Promise<Revision> {
  const result = await trials.test(planned);
  if (result === null || failedChecksOf(result).length === 0) return planned;
  if (!new RepairSelector(planned, true).hasUnwritable) return planned;
  const base = planned.withEditsInMemory();
  trials.remember(base, result);
  return (await findRepairs(base, { repairs: 'failures', allowsUnsafe: true, budgetShare: 0.8 }, trials))
    .revision;
}

/** `isDefaultTest` is false if options select the faults, clients or thresholds. */
export async function adviseOnFailure(
  prepared: PreparedRun,
  before: TestResult,
  setup: TestSetup,
  isDefaultTest: boolean,
): Promise<FailureAdvice> {
  const {
    path,
    reading = {},
    scenario: { deployment },
  } = prepared;
  const source = deploymentSource(path, reading);
  const loaded = unlessInputError(source.loadContext);
  const context = loaded ?? contextOfDeployment(deployment);
  const isForFiles = isDefaultTest && loaded !== null && !reading.change?.length;
  const base = new Revision(
    { ...source, edits: isForFiles ? 'files' : 'memory', ...(loaded === null && { lint: () => [] }) },
    context,
    { loaded: () => prepared },
  );
  const trials = new Trials(setup, base, before);
  const { revision: planned } = await findPlan(base, trials);
  const revision = isForFiles ? await withRepairsByHand(planned, trials) : planned;
  const repairs = setup.stop.aborted ? [] : revision.repairs;
  const result = repairs.length === 0 ? null : await trials.test(revision);
  const isWritable = isForFiles && result !== null && planned !== base && !isPackageFile(context.draft.file);
  const errorsOf = (each: Revision) => each.findings().filter(({ severity }) => severity === 'error');
  const errors = errorsOf(base).filter(({ rule }) => errorsOf(revision).some((each) => each.rule === rule));
  const losesData = failedChecksOf(result ?? before)[0] === 'keeps-data';
  const asWritten = repairs.map(({ candidate }) => candidate.plan(context));
  return {
    repairs: repairs.map((repair, index) => ({
      ...repair,
      cause: asWritten[index]?.cause ?? null,
      at: (asWritten[index] ?? asWritten.find(Boolean) ?? repair).at,
      isByHand: isWritable && index >= planned.repairs.length,
    })),
    result,
    searchRuns: trials.runs,
    fixFlags: isWritable
      ? ['--fix', '--errors-only', ...(planned.repairs.some(isUnsafeRepair) ? ['--unsafe-fixes'] : [])]
      : null,
    suspect:
      errors.find(({ rule }) => ROOT_CAUSE_RULES.includes(rule.id)) ??
      errors.find(({ rule }) => (rule.id === DATA_LOSS_RULE) === losesData) ??
      null,
    example: deployment.kubernetes === undefined ? 'recommended' : 'kubernetes',
  };
}
