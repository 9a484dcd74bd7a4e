/** A defect behind the harm of a run, the evidence for it, and the words for both. */

import { briefTradeOff } from '../../../domain/deployment/changes/tradeOffs.ts';
import type { RepairCandidate } from '../../../input/lint/repairs/repair.ts';
import type { LintFinding } from '../../../input/lint/runRules.ts';
import { defectOf, losesData, remarkOutsideCheck } from '../../../input/lint/runRules.ts';
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { lineText } from '../../../util/parsing/diagnostic.ts';
import { formatList, joinSentences } from '../../../util/text/format.ts';
import type { Effect } from '../../explain/figures.ts';
import { effectsText } from '../../explain/figures.ts';
import { notSimulated } from '../../explain/fixText.ts';
import type { Remedy } from '../../remedies/remedies.ts';

/** A line of the files, an option or a login of a client, or an avoidable action. */
export interface Defect {
  /** A clause. Absent if the trigger or a reason of the run says as much. */
  readonly cause?: string | undefined;
  readonly at?: Position;
  /** Set for an action of the timeline. */
  readonly atMs?: number;
  /** The instruction that undoes it, without a full stop. Empty if there is none. */
  readonly fix: string;
  /** True if `fix` is that of a finding, and has other words than its repairs. */
  readonly isFixGeneral?: boolean;
  /** What `check` adds to it, such as an alternative, which no replay has tried. */
  readonly remark?: string | undefined;
  /** True if `fix` has the result of a trial of its own, and false if a replay changes something else. */
  readonly isFixTried?: boolean;
  /** The instruction that was replayed, if `fix` is more general. */
  readonly testedEdit?: string | undefined;
  /** What a replay changes in place of `fix`, as in "with unlimited disk space". */
  readonly condition?: string | undefined;
  /** The rule of `check` that reports it. */
  readonly rule?: string | undefined;
  readonly losesData?: boolean;
  /** Set if it is a choice of the user, of which a reason of the run may tell: a setting, or `client`. */
  readonly choice?: string | undefined;
  /** With these, `--fix` writes its fix. */
  readonly repairs?: readonly RepairCandidate[];
  /** These are those of its remedy, if it has one. */
  readonly ideal?: Remedy['ideal'];
  readonly move?: Remedy['move'];
  readonly steps?: Remedy['steps'];
  readonly setting?: Remedy['setting'] | undefined;
}

/** What the replays without the defects have shown. */
export interface Cure {
  readonly effects: readonly Effect[];
  /** The seeds that show the harm, and those of them that are cured. */
  readonly replayed: number;
  readonly cured: number;
  /** Set if the cluster is then weaker against the next crash. */
  readonly limit?: string;
}

export interface FoundDefects {
  /** Several only if the cure needs all their fixes. */
  readonly defects: readonly Defect[];
  /**
   * `proven` by the state of the run or by the files, and `insufficient` if replays have not confirmed its repair.
   * A `likely` defect fits the symptoms, and has no repair that can be replayed.
   */
  readonly evidence?: Cure | 'proven' | 'insufficient' | 'likely';
}

export const NO_DEFECTS: FoundDefects = { defects: [] };

export const cureOf = ({ evidence }: FoundDefects): Cure | undefined =>
  typeof evidence === 'object' ? evidence : undefined;

export function defectOfFinding(finding: LintFinding): Defect {
  return {
    cause: defectOf(finding),
    at: finding.at,
    fix: finding.fixWithoutRemark.replace(/\.$/, ''),
    isFixGeneral: !finding.isFixedByRepairs,
    remark: remarkOutsideCheck(finding)?.replace(/\.$/, ''),
    rule: finding.rule.id,
    losesData: losesData(finding),
    repairs: finding.repairs,
  };
}

export const isAboutSetting = ({ setting, move, ideal }: Defect, name: string): boolean =>
  name === setting || name === move?.setting || ideal?.settings?.test(name) === true;

/** The cause with its line. Undefined if it has no cause of its own. */
export function defectText({ cause, at }: Pick<Defect, 'cause' | 'at'>): string | undefined {
  if (cause === undefined || at === undefined || at.file === '') return cause;
  return `${cause} (${lineText(at)})`;
}

function replayedText({ defects }: FoundDefects, { effects, limit }: Cure): string {
  const conditions = defects.flatMap(({ condition }) => condition ?? []);
  const lead = conditions.length === 0 ? 'Replayed' : `Replayed ${formatList(conditions)}`;
  return joinSentences([`${lead}: ${effectsText(effects)}`, limit && `But ${limit}`]);
}

/** Clauses without a final full stop. The replays stand here only if no fix follows. */
export function defectsText(found: FoundDefects): string {
  const text = found.defects.flatMap((each) => defectText(each) ?? []).join('; ');
  if (found.evidence === 'likely') return `likely, but not confirmed by a replay: ${text}`;
  const cure = cureOf(found);
  const hasFix = found.defects.some(({ fix }) => fix !== '');
  return joinSentences([text, cure && !hasFix ? replayedText(found, cure) : undefined]);
}

/** Clauses without a final full stop. Empty if the defects have no fix. */
export function defectsFixText(found: FoundDefects): string {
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
  const remarks = own.map(({ remark }) => remark);
  if (evidence === 'insufficient')
    return joinSentences([...fixes, 'Replays do not show that this alone is enough', ...remarks]);
  const moves = defects.flatMap(({ move }) => move ?? []);
  const tradeOff = moves.length === 0 ? undefined : briefTradeOff(...moves).slice(0, -1);
  return joinSentences([...fixes, cure && replayedText(found, cure), tradeOff, ...remarks]);
}
