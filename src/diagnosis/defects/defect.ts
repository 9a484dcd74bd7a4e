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
  /** What `check` adds to the fix, such as an alternative. No replay has tried it. */
  readonly remark?: string | undefined;
  /** The edit that a replay makes, as an instruction. Absent if no edit of the files or the timeline does that. */
  readonly edit?: string | undefined;
  /** What a replay changes if there is no `edit`, as in "with unlimited disk space". */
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
    remark: remark && withoutFullStop(remark),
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

function replayedText(lead: string, { effects, isLastResort }: Cure): string {
  return joinSentences([`${lead}: ${effectsText(effects)}`, isLastResort && LAST_RESORT]);
}

/** The defects as text, without a final full stop. */
export const defectsText = ({ defects }: FoundDefects): string =>
  defects.flatMap((each) => defectText(each) ?? []).join('; ');

/** True if a replay has made exactly the edits of the defects, and they have ended the harm. */
export const isEditReplayed = (found: FoundDefects): boolean =>
  cureOf(found) !== undefined && found.defects.every(({ edit }) => edit !== undefined);

/** The figures of a replay that no edit can repeat. They show where the defect is, and promise nothing of a Fix. */
export function evidenceText(found: FoundDefects): string | undefined {
  const cure = cureOf(found);
  // The trigger has the figures of an action that it names.
  const defects = found.defects.filter(({ atMs, cause }) => atMs === undefined || cause !== undefined);
  if (cure === undefined || isEditReplayed(found) || defects.length === 0) return undefined;
  const conditions = new Set(defects.map(({ condition = 'with the edit of the Fix' }) => condition));
  return replayedText(`Replayed ${formatList([...conditions])}`, cure);
}

/** The edits that replays have made, and then the fixes that none has tried. */
export function instructionsOf(defects: readonly Defect[]): string {
  const edits = defects.flatMap(({ edit }) => edit ?? []);
  const untried = defects.filter(({ edit, fix }) => fix !== '' && edit === undefined);
  if (untried.length === 0) return joinSentences(edits);
  const advice = notSimulated(joinSentences(untried.map(({ fix }) => fix)));
  return joinSentences([...edits, advice, ...untried.map(({ remark }) => remark)]);
}

/**
 * The fixes of the defects as text, without a final full stop. Empty if they have none.
 * @param isCostMeasured Leaves out the trade-offs that the follow-up faults show.
 */
export function defectsFixText(found: FoundDefects, isCostMeasured = false): string {
  const { defects, evidence } = found;
  const cure = cureOf(found);
  const text = instructionsOf(defects);
  if (text === '') return '';
  if (evidence === 'insufficient')
    return joinSentences([text, 'Replays do not show that this alone is enough']);
  const moves = defects.flatMap(({ move }) => move ?? []);
  const stock = moves.length === 0 ? undefined : withoutFullStop(briefTradeOff(...moves));
  const tradeOff = isCostMeasured ? unmeasuredTradeOff(moves) : stock;
  return joinSentences([text, isEditReplayed(found) ? replayedText('Replayed', cure!) : undefined, tradeOff]);
}
