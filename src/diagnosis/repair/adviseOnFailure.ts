/** The Fix of a failed `test`: the repairs with which the whole test has run again. */

import { uniqBy } from 'es-toolkit';
import { hasChangedSettings } from '../../domain/deployment/changes/serverChange.ts';
import { type SettingMove, saferAlternativeTo } from '../../domain/deployment/changes/tradeOffs.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { startFailuresOf } from '../../domain/verdict/notChecked.ts';
import type { TriedFix } from '../../explain/explanation.ts';
import type { Repair, RepairCandidate } from '../../lint/repairs/repair.ts';
import { isUnsafeRepair } from '../../lint/repairs/repair.ts';
import type { DowntimePart } from '../../simulation/conditions/breakdown.ts';
import { interruptibly } from '../../util/interruptibly.ts';
import { isSameLine } from '../../util/parsing/diagnostic.ts';
import { isPackageFile } from '../../util/parsing/examples.ts';
import { simulateCost } from '../../verdict/check/simulateCost.ts';
import { filesOf } from '../../verdict/filesOf.ts';
import type { RecordedSearch } from '../../verdict/search/recordedSearch.ts';
import type { DeploymentTest, TestSetup } from '../../verdict/testDeployment.ts';
import { adviseOnRun } from '../adviseOnRun.ts';
import type { Defect, FoundDefects } from '../defects/defect.ts';
import { cureOf } from '../defects/defect.ts';
import type { AppliedRepair, Revision } from '../remedies/revision.ts';
import { RepairSelector } from '../remedies/selection.ts';
import { concernsDefect } from './additions.ts';
import type { TestCause, TestDiagnosis } from './causeOfTest.ts';
import { causeOfTest } from './causeOfTest.ts';
import { findPlan, findRepairs } from './findRepairs.ts';
import { type RepairCost, repairCostsOf } from './repairCosts.ts';
import { revisionOfTest } from './revisionOfTest.ts';
import { startErrorsOf } from './startErrors.ts';
import { failedChecksOf, Trials } from './trials.ts';

interface AdvisedRepair extends Pick<AppliedRepair, 'text' | 'at' | 'move' | 'steps' | 'candidate'> {
  /** The defect of the diagnosis that it removes. */
  readonly defect: Defect | undefined;
  /** What is wrong in the files as written. Null if only the other repairs make this one necessary. */
  readonly cause: string | null;
  /** What to try first, if the edit weakens a safety setting. Instructions in lower case. */
  readonly alternatives: readonly string[];
  /** Set if `--fix` writes the others, but cannot write this one. */
  readonly isByHand: boolean;
}

export interface FailureAdvice extends TestDiagnosis {
  /** Empty if no fix was found. */
  readonly repairs: readonly AdvisedRepair[];
  /** The test with the repairs. */
  readonly result: RecordedSearch | null;
  /** True if the repairs clear no failed check, and only remove errors of `check`. */
  readonly isForOtherErrors: boolean;
  readonly costs: readonly RepairCost[];
  /** The rules with which `check` would advise undoing a repair, and what their outage costs in a run. */
  readonly objections: readonly { readonly rule: string; readonly simulated: string | null }[];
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

/** What an operator could have done otherwise in the faults that the user has named. */
function timelineFixOf({ run, cause }: TestCause, { plan }: RecordedSearch): TriedFix | undefined {
  if (run === undefined || plan.space.kind !== 'around') return undefined;
  const fix = adviseOnRun(run, cause, null).bestFix('lasting');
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
  return uniqBy(opposed, ({ rule }) => rule.id).map(({ rule, fault }) => ({
    rule: rule.id,
    simulated: (fault && revision.read(() => simulateCost(revision.context, fault))?.text) ?? null,
  }));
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

const isNeededBy = ({ key, needs }: RepairCandidate, other: RepairCandidate): boolean =>
  key === other.key || needs.some((each) => isNeededBy(each, other));

/** `base` has the files as written. */
function advisedRepairOf(
  repair: AppliedRepair,
  base: Revision,
  { cause, otherDefects, downtimeCause }: TestDiagnosis,
): Omit<AdvisedRepair, 'isByHand'> {
  const { candidate } = repair;
  const defect = [...cause.defects, ...otherDefects].find(
    (each) =>
      concernsDefect(candidate, repair, each) || each.repairs?.some((own) => isNeededBy(own, candidate)),
  );
  const asWritten = candidate.plan(base.context);
  const alternatives = alternativesTo(repair, downtimeCause);
  // A safety setting is no cause merely because its removal hides another.
  const own = alternatives.length > 0 && downtimeCause !== null ? downtimeCause.text : asWritten?.cause;
  const at = defect?.at ?? (asWritten ?? repair).at;
  return { ...repair, defect, cause: defect?.cause ?? own ?? null, at, alternatives };
}

const isOtherThanDataLoss = (found: FoundDefects): boolean =>
  cureOf(found) !== undefined && !found.defects.some((each) => each.losesData);

/** `isDefaultTest` is false if options select the faults, clients or thresholds. */
export async function adviseOnFailure(
  prepared: PreparedRun,
  before: DeploymentTest,
  diagnosis: TestDiagnosis,
  setup: TestSetup,
  isDefaultTest: boolean,
): Promise<FailureAdvice> {
  const isForFiles =
    isDefaultTest && filesOf(prepared) !== null && !hasChangedSettings(prepared.reading ?? {});
  const base = revisionOfTest(prepared, isForFiles ? 'files' : 'memory');
  const hasFailedStart = startFailuresOf(prepared.scenario.deployment).length > 0;
  const trials = new Trials(setup, base, hasFailedStart ? undefined : before);
  const { planned, withheld, canSearch } = await planRepairs(base, trials, hasFailedStart);
  const revision = isForFiles && canSearch ? await withRepairsByHand(planned, trials) : planned;
  const applied = setup.stop.aborted ? [] : revision.repairs;
  const result = applied.length === 0 ? null : await trials.test(revision);
  const isWritable =
    isForFiles && result !== null && planned !== base && !isPackageFile(base.context.draft.file);
  const repairs = applied.map((repair, index) => ({
    ...advisedRepairOf(repair, base, diagnosis),
    isByHand: isWritable && index >= planned.repairs.length,
  }));
  const last = result === null ? diagnosis : await interruptibly(() => causeOfTest(result, revision));
  const suspect = last.cause.defects.length === 0 ? null : last.cause;
  const concernsDataLoss = applied.some(keepsData) || repairs.some(({ defect }) => defect?.losesData);
  const isCompared = result !== null && !hasFailedStart;
  return {
    ...diagnosis,
    repairs,
    result,
    isForOtherErrors:
      isCompared && failedChecksOf(before).every((name) => failedChecksOf(result).includes(name)),
    costs: isCompared ? repairCostsOf(before.summary, result.summary) : [],
    objections: result === null ? [] : objectionsTo(revision),
    searchRuns: trials.runs,
    fixFlags: isWritable
      ? ['--fix', '--errors-only', ...(planned.repairs.some(isUnsafeRepair) ? ['--unsafe-fixes'] : [])]
      : null,
    suspect,
    objection: withheld.find(({ repair }) =>
      suspect?.defects.some(({ at }) => at && isSameLine(at, repair.at)),
    )?.reason,
    hasOtherCause: suspect === null ? result !== null && !concernsDataLoss : isOtherThanDataLoss(suspect),
    timelineFix:
      result === null && suspect === null
        ? await interruptibly(() => timelineFixOf(diagnosis, before))
        : undefined,
  };
}
