/** The cause and the fix with which a failed `test` ends. */

import { clientFixedAddress } from '../../domain/causes/clientCauses.ts';
import { NOT_CHECKED_RULE } from '../../domain/deployment/allowedRules.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { BLOCKER_RULES } from '../../input/lint/failoverBlockers.ts';
import type { Repair, RepairCandidate } from '../../input/lint/repairs/repair.ts';
import { contextOfDeployment, isUnsafeRepair } from '../../input/lint/repairs/repair.ts';
import type { LintFinding } from '../../input/lint/runRules.ts';
import {
  breaksLinks,
  defectOf,
  fixOutsideCheck,
  fixWithoutRemark,
  losesData,
} from '../../input/lint/runRules.ts';
import { type Position, unlessInputError } from '../../util/parsing/diagnostic.ts';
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
  /** The fix that `check` gives for the cause, if that has other words than this edit. */
  readonly generalFix?: string | undefined;
  /** The way out that `check` offers without the trade-off of this edit. */
  readonly alternative?: string | undefined;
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
  /** A cause that remains, and whose fix has not been tried. */
  readonly suspect: { readonly cause: string; readonly at: Position; readonly fix: string } | null;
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

/** The finding of `check` that a repair answers, so that both commands name the same defect and line. */
function findingBehind(
  candidate: RepairCandidate,
  base: Revision,
  repaired: Revision,
): LintFinding | undefined {
  const isGoneIn = (revision: Revision | null, { rule, cause }: LintFinding) =>
    revision
      ?.findings()
      .every((each) => each.rule !== rule || each.cause !== cause || each.severity === 'note');
  const offers = ({ key, needs }: RepairCandidate): boolean => key === candidate.key || needs.some(offers);
  return base
    .findings()
    .filter(({ severity, rule }) => severity !== 'note' && rule.id !== NOT_CHECKED_RULE)
    .find(
      (finding) =>
        isGoneIn(repaired, finding) &&
        (finding.repairs.some(offers) || isGoneIn(base.with(candidate), finding)),
    );
}

/** A broken link is only a warning while writes go on, but it keeps a node from rejoining. */
const LINK_CHECKS: readonly (string | undefined)[] = ['takes-over', 'writes-go-on', 'comes-back'];

/** `check` is the name of the check of `test` that has failed. */
function findingBehindCheck(
  check: string | undefined,
  findings: readonly LintFinding[],
): LintFinding | undefined {
  const errors = findings.filter(({ severity }) => severity === 'error');
  const fitting = errors.filter(
    // The clients of a test always ask the Sentinels or the proxy.
    (each) => each.rule.cause !== clientFixedAddress && losesData(each) === (check === 'keeps-data'),
  );
  return (
    errors.find(({ rule }) => ROOT_CAUSE_RULES.includes(rule.id)) ??
    fitting.find(({ cause }) => check === 'takes-over' && cause !== undefined) ??
    fitting[0] ??
    (LINK_CHECKS.includes(check) ? findings.find(breaksLinks) : undefined)
  );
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
  const remaining = base
    .findings()
    .filter(({ rule, severity }) =>
      revision.findings().some((each) => each.rule === rule && each.severity === severity),
    );
  const failed = failedChecksOf(result ?? before);
  const findings = repairs.map(({ candidate }) => findingBehind(candidate, base, revision));
  // If a defect has blocked every failover, the repairs without a finding are for what follows its repair.
  const isBlocked =
    before.summary.figures.promotionMs === null &&
    findings.some((each) => each?.severity === 'error' && BLOCKER_RULES.includes(each.rule));
  const asWritten = repairs.map(
    (
      { candidate, text },
      index,
    ): Pick<AdvisedRepair, 'cause' | 'at' | 'generalFix' | 'alternative'> | null => {
      const [plan, finding] = [candidate.plan(context), findings[index]];
      if (plan === null) return null;
      if (finding === undefined) return isBlocked ? { cause: null, at: plan.at } : plan;
      const fixes = [finding, ...finding.repeats].map(({ fix }) => fix.toLowerCase()).join();
      const isSameFix = [plan.text, text].some((each) => fixes.includes(each.toLowerCase()));
      return {
        cause: defectOf(finding),
        at: finding.at,
        alternative: plan.move && finding.remark?.startsWith('Or ') ? finding.remark : undefined,
        generalFix: isSameFix ? undefined : fixWithoutRemark(finding),
      };
    },
  );
  const error = findingBehindCheck(failed[0], remaining);
  return {
    repairs: repairs.map((repair, index) => ({
      ...repair,
      cause: asWritten[index]?.cause ?? null,
      at: (asWritten[index] ?? asWritten.find(Boolean) ?? repair).at,
      generalFix: asWritten[index]?.generalFix,
      alternative: asWritten[index]?.alternative,
      isByHand: isWritable && index >= planned.repairs.length,
    })),
    result,
    searchRuns: trials.runs,
    fixFlags: isWritable
      ? ['--fix', '--errors-only', ...(planned.repairs.some(isUnsafeRepair) ? ['--unsafe-fixes'] : [])]
      : null,
    suspect:
      error === undefined ? null : { cause: defectOf(error), at: error.at, fix: fixOutsideCheck(error) },
  };
}
