/**
 * Types for the defects that cause the harm of a run and for their evidence, and their formatting as text.
 */

import { briefTradeOff, unmeasuredTradeOff } from '../../domain/deployment/changes/tradeOffs.ts';
import { effectsText } from '../../explain/figures.ts';
import { LAST_RESORT, notSimulated } from '../../explain/fixText.ts';
import type { RepairCandidate } from '../../lint/repairs/repair.ts';
import type { LintFinding } from '../../lint/runRules.ts';
import { defectOf, losesData, remarkOutsideCheck } from '../../lint/runRules.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { lineText } from '../../util/parsing/diagnostic.ts';
import { formatList, joinSentences, withoutFullStop } from '../../util/text/format.ts';
import type { Cure } from '../cure.ts';
import type { Remedy } from '../remedies/remedies.ts';

/** What causes a harm: a line of the files, an option or a login of a client, or an avoidable action. */
export interface Defect {
  /** What is wrong, as a clause. Absent if the trigger or a reason of the run already says it. */
  readonly cause?: string | undefined;
  readonly at?: Position;
  /** The time of the action, if the defect is an action of the timeline. */
  readonly atMs?: number;
  /** The instruction that removes the defect, without a full stop. Empty if there is none. */
  readonly fix: string;
  /** True if `fix` is a lint finding's general advice, which does not describe the edits in `repairs`. */
  readonly isFixGeneral?: boolean;
  /** What `check` adds to the fix, such as an alternative. No replay has tried it. */
  readonly remark?: string | undefined;
  readonly hasAlternative?: boolean | undefined;
  /** Whether `fix` itself was simulated. Default: true if the evidence comes from replays. */
  readonly isFixTried?: boolean;
  /** The instruction that was replayed, if `fix` is more general. */
  readonly testedEdit?: string | undefined;
  /** What a replay changes in place of `fix`, as in "with unlimited disk space". */
  readonly condition?: string | undefined;
  /** The id of the lint rule that reports the defect. */
  readonly rule?: string | undefined;
  readonly losesData?: boolean;
  /**
   * Set if the defect is a user's choice that a reason of the run may also name: the setting, or `client`.
   */
  readonly choice?: string | undefined;
  /** The edits with which `--fix` removes the defect. */
  readonly repairs?: readonly RepairCandidate[];
  /** `ideal`, `move`, `steps` and `setting` are copied from the defect's remedy or repair, if it has one. */
  readonly ideal?: Remedy['ideal'];
  readonly move?: Remedy['move'];
  readonly steps?: Remedy['steps'];
  readonly setting?: Remedy['setting'] | undefined;
}

export interface FoundDefects {
  /** Several only if the cure needs all their fixes. */
  readonly defects: readonly Defect[];
  /**
   * How certain the defects are:
   * - a `Cure`: replays without them have ended the harm;
   * - `proven`: the state of the run or the files show them;
   * - `insufficient`: proven, but replays have not confirmed that the repair ends the harm.
   */
  readonly evidence?: Cure | 'proven' | 'insufficient';
  /** If no defect was found: the findings of `check` for which no change can be replayed. */
  readonly untried?: readonly LintFinding[];
}

export const NO_DEFECTS: FoundDefects = { defects: [] };

export const cureOf = ({ evidence }: FoundDefects): Cure | undefined =>
  typeof evidence === 'object' ? evidence : undefined;

export function defectOfFinding(finding: LintFinding): Defect {
  const remark = remarkOutsideCheck(finding);
  return {
    cause: defectOf(finding),
    at: finding.at,
    fix: withoutFullStop(finding.fixWithoutRemark),
    isFixGeneral: !finding.isFixedByRepairs,
    remark: remark && withoutFullStop(remark),
    hasAlternative: finding.hasAlternative,
    rule: finding.rule.id,
    losesData: losesData(finding),
    repairs: finding.repairs,
  };
}

export const isAboutSetting = ({ setting, move, ideal }: Defect, name: string): boolean =>
  name === setting || name === move?.setting || ideal?.settings?.test(name) === true;

/** The defect's cause, followed by its file and line if known. Undefined if it has no `cause`. */
export function defectText({ cause, at }: Pick<Defect, 'cause' | 'at'>): string | undefined {
  if (cause === undefined || at === undefined || at.file === '') return cause;
  return `${cause} (${lineText(at)})`;
}

function replayedText({ defects }: FoundDefects, { effects, isLastResort }: Cure): string {
  const conditions = defects.flatMap(({ condition }) => condition ?? []);
  const lead = conditions.length === 0 ? 'Replayed' : `Replayed ${formatList(conditions)}`;
  return joinSentences([`${lead}: ${effectsText(effects)}`, isLastResort && LAST_RESORT]);
}

/**
 * The defects as text, without a final full stop. Includes the result of the replays only if no defect has a
 * fix, since `defectsFixText` reports it otherwise.
 */
export function defectsText(found: FoundDefects): string {
  const text = found.defects.flatMap((each) => defectText(each) ?? []).join('; ');
  const cure = cureOf(found);
  const hasFix = found.defects.some(({ fix }) => fix !== '');
  return joinSentences([text, cure && !hasFix ? replayedText(found, cure) : undefined]);
}

/**
 * The fixes of the defects as text, without a final full stop. Empty if they have none.
 * @param isCostMeasured Leaves out the trade-offs that the follow-up faults show, and alternatives, whose cost is unknown.
 */
export function defectsFixText(found: FoundDefects, isCostMeasured = false): string {
  const { defects, evidence } = found;
  const cure = cureOf(found);
  const isReplayed = cure !== undefined || evidence === 'insufficient';
  const own = defects.filter(({ fix }) => fix !== '');
  if (own.length === 0) return '';
  const isTried = ({ isFixTried = isReplayed }: Defect): boolean => isFixTried;
  const untried = joinSentences(own.filter((each) => !isTried(each)).map(({ fix }) => fix));
  const tried = own
    .filter(isTried)
    .flatMap(({ fix, testedEdit }) => [fix, testedEdit && `The tested edit: ${testedEdit}`]);
  const fixes = [...tried, untried && notSimulated(untried)];
  const remarks = own
    .filter(({ hasAlternative }) => !(isCostMeasured && hasAlternative))
    .map(({ remark }) => remark);
  if (evidence === 'insufficient')
    return joinSentences([...fixes, 'Replays do not show that this alone is enough', ...remarks]);
  const moves = defects.flatMap(({ move }) => move ?? []);
  const stock = moves.length === 0 ? undefined : withoutFullStop(briefTradeOff(...moves));
  const tradeOff = isCostMeasured ? unmeasuredTradeOff(moves) : stock;
  return joinSentences([...fixes, cure && replayedText(found, cure), tradeOff, ...remarks]);
}
