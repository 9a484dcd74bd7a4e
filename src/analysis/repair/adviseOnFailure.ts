/** The cause and the fix with which a failed `test` ends. */

import { NOT_CHECKED_RULE } from '../../domain/deployment/allowedRules.ts';
import { type SettingMove, saferAlternativeTo } from '../../domain/deployment/changes/tradeOffs.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { startFailuresOf } from '../../domain/verdict/notChecked.ts';
import { BLOCKER_RULES } from '../../input/lint/failoverBlockers.ts';
import type { LintContext } from '../../input/lint/lintContext.ts';
import type { Repair, RepairCandidate } from '../../input/lint/repairs/repair.ts';
import { contextOfDeployment, isUnsafeRepair } from '../../input/lint/repairs/repair.ts';
import { defectOf, type LintFinding, losesData } from '../../input/lint/runRules.ts';
import { type DowntimePart, largestPartOfRun } from '../../simulation/conditions/breakdown.ts';
import { conditionNamed } from '../../simulation/conditions/writeConditions.ts';
import { interruptibly } from '../../util/interruptibly.ts';
import { isSameLine } from '../../util/parsing/diagnostic.ts';
import { isPackageFile } from '../../util/parsing/examples.ts';
import { firstOfEach } from '../../util/sorted.ts';
import { simulateCost } from '../check/simulateCost.ts';
import { adviseOnRun, bestFixOf } from '../diagnosis/adviseOnRun.ts';
import type { RunCause } from '../diagnosis/cause.ts';
import type { FoundDefects } from '../diagnosis/defects/defect.ts';
import { cureOf } from '../diagnosis/defects/defect.ts';
import { decidingVersionOf } from '../diagnosis/defects/findDefects.ts';
import type { TriedFix } from '../explain/explanation.ts';
import { deploymentSource, Revision } from '../remedies/revision.ts';
import { RepairSelector } from '../remedies/selection.ts';
import type { RecordedSearch } from '../search/recordedSearch.ts';
import { filesOf } from '../verdict/filesOf.ts';
import type { DeploymentTest, TestSetup } from '../verdict/testDeployment.ts';
import type { TestCause } from './causeOfTest.ts';
import { causeOfTest } from './causeOfTest.ts';
import { findPlan, findRepairs } from './findRepairs.ts';
import { type RepairCost, repairCostsOf } from './repairCosts.ts';
import { startErrorsOf } from './startErrors.ts';
import { failedChecksOf, Trials } from './trials.ts';

interface AdvisedRepair extends Pick<Repair, 'text' | 'at' | 'move' | 'steps' | 'unsetDirective'> {
  /** True if it only moves a setting that the Cause of the run cites. */
  readonly isCited: boolean;
  /** The rule of `check` whose finding it answers. */
  readonly rule: string | undefined;
  /** What is wrong in the files as written. Null if only the other repairs make this one necessary. */
  readonly cause: string | null;
  /** The fix that `check` gives for the cause, if that has other words than this edit. */
  readonly generalFix?: string | undefined;
  /** What to try first, if the edit weakens a safety setting. Instructions in lower case. */
  readonly alternatives: readonly string[];
  /** Set if `--fix` writes the others, but cannot write this one. */
  readonly isByHand: boolean;
}

export interface FailureAdvice {
  /** Empty if no fix was found. */
  readonly repairs: readonly AdvisedRepair[];
  /** The test with the repairs. */
  readonly result: RecordedSearch | null;
  readonly costs: readonly RepairCost[];
  /** The rules with which `check` would advise undoing a repair, and what their outage costs in a run. */
  readonly objections: readonly { readonly rule: string; readonly simulated: string | null }[];
  /** The largest part of the outage, if only thresholds have failed, and one is on the downtime. */
  readonly downtimeCause: DowntimePart | null;
  readonly searchRuns: number;
  /** Null if `check` cannot write the repairs, or would not run this test. */
  readonly fixFlags: readonly string[] | null;
  /** The defects that remain with the repairs. Their fix has not passed the whole test. */
  readonly suspect: FoundDefects | null;
  /** Set if the whole test has rejected that fix. */
  readonly objection: string | undefined;
  /** Set if nothing else helps. */
  readonly timelineFix: TriedFix | undefined;
  /** True if the cause is known, and is not a lack of persistence. A cache would then fail too. */
  readonly hasOtherCause: boolean;
  /** True if a built-in check fails, for which replays can show a cause. */
  readonly seeksCause: boolean;
  /** Set if the version is assumed, and the failing runs pass on another. */
  readonly version: string | undefined;
  /** That of the worst failing run. */
  readonly cause: RunCause;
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
    .filter(
      ({ severity, rule, causedBy }) =>
        causedBy === undefined && severity !== 'note' && rule.id !== NOT_CHECKED_RULE,
    )
    .find(
      (finding) =>
        isGoneIn(repaired, finding) &&
        (finding.repairs.some(offers) || isGoneIn(base.with(candidate), finding)),
    );
}

function downtimeCauseIn({ summary }: RecordedSearch): DowntimePart | null {
  const failed = summary.findings.filter(({ verdict }) => verdict === 'falsified');
  const run = failed.find(({ check }) => check.requirement?.expectation.kind === 'downtime')?.counterexample;
  return run && failed.every(({ check }) => check.requirement !== null)
    ? (largestPartOfRun(run.prepared, run.seed) ?? null)
    : null;
}

/** What an operator could have done otherwise in the faults that the user has named. */
function timelineFixOf({ run, cause }: TestCause, { plan }: RecordedSearch): TriedFix | undefined {
  if (run === undefined || plan.space.kind !== 'around') return undefined;
  const fix = bestFixOf(adviseOnRun(run, cause, null), 'lasting');
  return fix?.endsFault ? undefined : fix;
}

const keepsData = ({ move, operations }: Repair): boolean =>
  move?.setting === 'appendonly' || operations.some((each) => each.do === 'keep-data');

function alternativesTo({ move }: Repair, cause: DowntimePart | null): string[] {
  const safer = saferAlternativeTo(move);
  if (safer === undefined) return [];
  return cause === null ? [safer] : [safer, 'raise the threshold'];
}

function objectionsTo(revision: Revision): FailureAdvice['objections'] {
  const undoes = ({ setting, direction }: SettingMove) =>
    revision.repairs.some(({ move }) => move?.setting === setting && move.direction !== direction);
  const opposed = revision.findings().filter(({ advice }) => advice.some(undoes));
  return firstOfEach(opposed, ({ rule }) => rule.id).map(({ rule, fault }) => ({
    rule: rule.id,
    simulated: (fault && revision.read(() => simulateCost(revision.context, fault))?.text) ?? null,
  }));
}

/** The deployment as it is. Its files are edited only for the default test of an input without `--change`. */
function revisionOf(prepared: PreparedRun, isDefaultTest: boolean) {
  const {
    path,
    reading = {},
    scenario: { deployment },
  } = prepared;
  const source = deploymentSource(path, reading);
  const loaded = filesOf(prepared);
  const context = loaded ?? contextOfDeployment(deployment);
  const isForFiles = isDefaultTest && loaded !== null && !reading.change?.length;
  const base = new Revision(
    { ...source, edits: isForFiles ? 'files' : 'memory', ...(loaded === null && { lint: () => [] }) },
    context,
    { loaded: () => (prepared.omitsFailedNodes ? null : prepared) },
  );
  return { base, context, isForFiles };
}

async function planRepairs(base: Revision, trials: Trials, hasFailedStart: boolean) {
  // While a node cannot start, every other failure may be a consequence.
  const { revision: started } = await findRepairs(
    base,
    { repairs: 'start-errors', allowsUnsafe: true, budgetShare: 1 },
    trials,
  );
  const canSearch = !hasFailedStart || (started.prepared() !== null && startErrorsOf(started).length === 0);
  const { revision, withheld } = canSearch ? await findPlan(base, trials) : { revision: base, withheld: [] };
  return { planned: revision, withheld, canSearch };
}

interface RepairSituation {
  readonly context: LintContext;
  readonly downtimeCause: FailureAdvice['downtimeCause'];
  /** True if a repair without a finding only concerns what happens once another defect is repaired. */
  readonly followsAnother: boolean;
}

/** The defect that a repair removes. Null if the repair does not apply to the files as they are written. */
function causeBehind(
  candidate: RepairCandidate,
  finding: LintFinding | undefined,
  { context, downtimeCause, followsAnother }: RepairSituation,
): Pick<AdvisedRepair, 'cause' | 'at' | 'unsetDirective' | 'generalFix'> | null {
  const plan = candidate.plan(context);
  if (plan === null) return null;
  // A safety setting is no cause merely because its removal hides another.
  const hidesCause =
    downtimeCause !== null &&
    !conditionNamed(downtimeCause.condition).settings?.includes('min-replicas-to-write') &&
    saferAlternativeTo(plan.move) !== undefined;
  if (finding === undefined) return followsAnother || hidesCause ? { cause: null, at: plan.at } : plan;
  const isOwnFix = finding.isFixedByRepairs && finding.repairs.some(({ key }) => key === candidate.key);
  return {
    cause: defectOf(finding),
    at: finding.at,
    generalFix:
      isOwnFix || saferAlternativeTo(plan.move) !== undefined ? undefined : finding.fixWithoutRemark,
  };
}

const concernsDataLoss = (
  repairs: readonly Repair[],
  findings: readonly (LintFinding | undefined)[],
): boolean => repairs.some(keepsData) || findings.some((each) => each && losesData(each));

const isOtherThanDataLoss = (found: FoundDefects): boolean =>
  cureOf(found) !== undefined && !found.defects.some((each) => each.losesData);

const blocksEveryFailover = (
  { severity, rule }: LintFinding,
  { figures }: RecordedSearch['summary'],
): boolean => figures.promotionMs === null && severity === 'error' && BLOCKER_RULES.includes(rule);

/** The cause alone, which takes a few replays where a search for repairs takes whole tests. */
export const diagnose = (prepared: PreparedRun, test: DeploymentTest): Promise<TestCause> =>
  interruptibly(() => causeOfTest(test, revisionOf(prepared, false).base));

/** `isDefaultTest` is false if options select the faults, clients or thresholds. */
export async function adviseOnFailure(
  prepared: PreparedRun,
  before: DeploymentTest,
  setup: TestSetup,
  isDefaultTest: boolean,
): Promise<FailureAdvice> {
  const { base, context, isForFiles } = revisionOf(prepared, isDefaultTest);
  const hasFailedStart = startFailuresOf(prepared.scenario.deployment).length > 0;
  const trials = new Trials(setup, base, hasFailedStart ? undefined : before);
  const { planned, withheld, canSearch } = await planRepairs(base, trials, hasFailedStart);
  const revision = isForFiles && canSearch ? await withRepairsByHand(planned, trials) : planned;
  const downtimeCause = downtimeCauseIn(before);
  const repairs = setup.stop.aborted ? [] : revision.repairs;
  const result = repairs.length === 0 ? null : await trials.test(revision);
  const isWritable = isForFiles && result !== null && planned !== base && !isPackageFile(context.draft.file);
  const findings = repairs.map(({ candidate }) => findingBehind(candidate, base, revision));
  // If a defect has blocked every failover, the repairs without a finding are for what follows its repair.
  const isBlocked = findings.some((each) => each && blocksEveryFailover(each, before.summary));
  const asWritten = repairs.map(({ candidate }, index) =>
    causeBehind(candidate, findings[index], {
      context,
      downtimeCause,
      followsAnother: isBlocked || hasFailedStart,
    }),
  );
  const first = await interruptibly(() => causeOfTest(before, base));
  const last = result === null ? first : await interruptibly(() => causeOfTest(result, revision));
  const suspect = last.cause.defects.length === 0 ? null : last.cause;
  // Repairs that clear no failed check are no cause of this failure, although their findings are errors.
  const isCure =
    result === null ||
    hasFailedStart ||
    failedChecksOf(before).some((name) => !failedChecksOf(result).includes(name));
  const cited = first.cause.reasons.map(({ setting }) => setting);
  return {
    repairs: repairs.map((repair, index) => ({
      ...repair,
      cause: isCure ? (asWritten[index]?.cause ?? null) : null,
      at: (asWritten[index] ?? asWritten.find(Boolean) ?? repair).at,
      unsetDirective: asWritten[index]?.unsetDirective,
      isCited: findings[index] === undefined && cited.includes(repair.move?.setting ?? ''),
      rule: findings[index]?.rule.id,
      generalFix: asWritten[index]?.generalFix,
      alternatives: alternativesTo(repair, downtimeCause),
      isByHand: isWritable && index >= planned.repairs.length,
    })),
    result,
    costs: result === null || hasFailedStart ? [] : repairCostsOf(before.summary, result.summary),
    objections: result === null ? [] : objectionsTo(revision),
    downtimeCause,
    searchRuns: trials.runs,
    fixFlags: isWritable
      ? ['--fix', '--errors-only', ...(planned.repairs.some(isUnsafeRepair) ? ['--unsafe-fixes'] : [])]
      : null,
    suspect,
    objection: withheld.find(({ repair }) =>
      suspect?.defects.some(({ at }) => at && isSameLine(at, repair.at)),
    )?.reason,
    version: first.run && (await interruptibly(() => decidingVersionOf(first.run!, first.cause.harm))),
    hasOtherCause:
      suspect === null
        ? result !== null && !concernsDataLoss(repairs, findings)
        : isOtherThanDataLoss(suspect),
    cause: first.cause,
    timelineFix:
      result === null && suspect === null
        ? await interruptibly(() => timelineFixOf(first, before))
        : undefined,
    seeksCause: failedChecksOf(before).some((name) => before.plan.questions.includes(name)),
  };
}
