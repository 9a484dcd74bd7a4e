/** The cause and the fix of a failed test, as the record that reports print and as JSON. */

import type { RunCause } from '../diagnosis/cause.ts';
import { causeText, reasonsText } from '../diagnosis/causeText.ts';
import type { Defect, FoundDefects } from '../diagnosis/defects/defect.ts';
import { cureOf, defectsFixText, defectsText, defectText } from '../diagnosis/defects/defect.ts';
import type { FailureAdvice } from '../diagnosis/repair/adviseOnFailure.ts';
import type { FirstDiagnosis } from '../diagnosis/repair/causeOfTest.ts';
import type { RepairCost } from '../diagnosis/repair/repairCosts.ts';
import { failedChecksOf } from '../diagnosis/repair/trials.ts';
import { briefTradeOff, describeTradeOff } from '../domain/deployment/changes/tradeOffs.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import type { KnownFailure, Verdict } from '../domain/verdict/verdict.ts';
import { notSimulated, triedFixText } from '../explain/fixText.ts';
import { repairSentence } from '../lint/repairs/repair.ts';
import { fixPlaceLead, isSameLine } from '../util/parsing/diagnostic.ts';
import { fileStart } from '../util/parsing/problems.ts';
import {
  asLowerBound,
  capitalize,
  formatList,
  joinSentences,
  pluralize,
  withoutFullStop,
} from '../util/text/format.ts';
import { durationCell } from '../verdict/measuredValues.ts';
import type { RecordedSearch } from '../verdict/search/recordedSearch.ts';
import type { SearchSummary } from '../verdict/search/search.ts';
import { titleOf } from '../verdict/search/searchPlan.ts';
import type { DeploymentTest } from '../verdict/testDeployment.ts';
import { asSentence, type CauseAndFix, causeAndFixLines, type FixInstruction } from './causeAndFix.ts';
import { fileText, placeText } from './positionText.ts';

/** The worst write downtime and lost writes. */
export function worstCostsOf({ findings }: Pick<SearchSummary, 'findings'>): string[] {
  const worst = (name: string) => findings.find(({ check }) => check.name === name)?.worst;
  const [downtime, lost] = [worst('takes-over'), worst('lost-writes')];
  return [
    ...(downtime == null
      ? []
      : [`${asLowerBound(durationCell(downtime.value), downtime.isOpen)} of write downtime`]),
    ...(lost == null ? [] : [pluralize(lost.value, 'lost write')]),
  ];
}

export const failedTitlesOf = ({ findings }: SearchSummary): string[] =>
  findings.flatMap(({ check, verdict }) => (verdict === 'falsified' ? `"${titleOf(check)}"` : []));

/** Precedes an edit that weakens a safety setting. */
export const alternativesLead = (alternatives: readonly string[]): string =>
  alternatives.length === 0
    ? ''
    : `${capitalize(alternatives.join(', or '))} (not simulated). Otherwise, as a trade-off: `;

export const costSentences = (costs: readonly RepairCost[]): string[] =>
  costs.length === 0 ? [] : [`In the worst runs, this raises ${formatList(costs.map(({ text }) => text))}.`];

/** The runs of the test may lack the fault against which a setting protects. The outage of `check` then gives the figure. */
function costText({ costs, objections }: FailureAdvice): string {
  const hasLoss = costs.some(({ figure }) => figure === 'lostWrites');
  const warnings = objections.map(
    ({ rule, simulated }) =>
      `sentinelsim check will warn about this edit unless you pass --set allow=${rule}${hasLoss || simulated === null ? '' : ` (simulated: ${simulated})`}.`,
  );
  return [...costSentences(costs), ...warnings].join(' ');
}

const isSameDefect = (a: Defect, b: Defect): boolean =>
  (a.rule !== undefined && a.rule === b.rule) ||
  (a.at !== undefined && b.at !== undefined && isSameLine(a.at, b.at)) ||
  (a.atMs !== undefined && a.atMs === b.atMs) ||
  a.fix === b.fix;

/** Each of the defects once, unless it is one of `told`. */
function untoldOf(defects: readonly Defect[], told: readonly Defect[]): Defect[] {
  return defects.filter(
    (defect, index) => ![...told, ...defects.slice(0, index)].some((each) => isSameDefect(each, defect)),
  );
}

const otherDefectsText = ({ cause, otherDefects }: FirstDiagnosis): string =>
  untoldOf(otherDefects, cause.defects)
    .flatMap((each) => defectText(each) ?? [])
    .join('; ');

/** The defects that show only once the repairs are made, and those of the repairs if the Cause has none of them. */
function revealedDefectsText({ cause, otherDefects, suspect, repairs }: FailureAdvice): string {
  const told = [...cause.defects, ...otherDefects];
  const isUnrelated = told.length > 0 && repairs.every(({ defect }) => defect === undefined);
  const repaired = isUnrelated
    ? repairs.map(({ cause, at, text }) => ({ cause: cause ?? undefined, at, fix: text }))
    : [];
  return defectsText({ defects: untoldOf([...repaired, ...(suspect?.defects ?? [])], told) });
}

/** For what the repairs have left. Advice on the placement is a guess, so it is left out once a defect is known. */
function remainingFixText({ suspect, objection, timelineFix }: FailureAdvice, placementFix?: string): string {
  const own = suspect ? defectsFixText(suspect) : '';
  if (own !== '') return asSentence(joinSentences([own, objection && `But in the whole test, ${objection}`]));
  if (timelineFix !== undefined) return asSentence(triedFixText(timelineFix));
  return placementFix === undefined ? '' : asSentence(notSimulated(withoutFullStop(placementFix)));
}

/** The edits with which the whole test has run again, in their order, and its result. */
function triedText({ repairs }: FailureAdvice, { summary }: RecordedSearch): string {
  const edits = repairs.map(({ text, steps = [], isByHand }) =>
    repairSentence({ text: `${text}${isByHand ? ', by hand' : ''}`, steps }),
  );
  const moves = repairs.flatMap(({ move }) => move ?? []);
  if (moves.length > 0) edits.push(briefTradeOff(...moves));
  const steps = repairs.flatMap((each) => each.steps ?? []);
  if (steps.includes('recreate') || steps.includes('review-durability'))
    edits.push('Back up the data first.');
  const failed = failedTitlesOf(summary);
  if (failed.length === 0)
    return `${edits.join(' ')} Tried: no check fails in ${pluralize(summary.runs, 'run')}.`;
  const checks = failed.length === 1 ? 'this check still fails' : 'these checks still fail';
  return `${edits.join(' ')} Tried, but ${checks}: ${formatList(failed)}.`;
}

/** What the whole test has not tried has a row of its own. */
function fixesOf(advice: FailureAdvice, placementFix?: string): FixInstruction[] {
  const { result, repairs, searchRuns, suspect, isForOtherErrors } = advice;
  const rest = { text: remainingFixText(advice, placementFix) };
  if (result === null) {
    const none = `None was found in ${pluralize(searchRuns, 'trial run')} with other settings. sentinelsim explain tries further changes.`;
    return [{ text: rest.text || none }];
  }
  const alternatives = [...new Set(repairs.flatMap((each) => each.alternatives))].join(', or ');
  const safer = alternatives === '' ? [] : [{ text: notSimulated(alternatives) }];
  const text = `${safer.length > 0 ? 'Otherwise, as a trade-off: ' : ''}${triedText(advice, result)}`;
  const tried = { text, cost: costText(advice) };
  if (rest.text === '' || (suspect === null && failedChecksOf(result).length === 0)) return [...safer, tried];
  return isForOtherErrors
    ? [rest, ...safer, { ...tried, text: `For other errors: ${text}` }]
    : [...safer, tried, rest];
}

/** The Cause of a run and the fix of its defects, as whole sentences. If brief, a defect stands alone. */
export function causeTexts(cause: RunCause, isBrief = false): Pick<KnownFailure, 'cause' | 'fix'> {
  const text = (isBrief && defectsText(cause)) || causeText(cause);
  const fix = defectsFixText(cause);
  return { ...(text && { cause: asSentence(text) }), ...(fix && { fix: asSentence(fix) }) };
}

/** The cause and the fix of a failed test that a command reports as a known failure. */
export async function diagnosisTexts(
  prepared: PreparedRun,
  test: DeploymentTest,
  isBrief = false,
): Promise<Pick<KnownFailure, 'cause' | 'fix'>> {
  const { diagnoseWorstRun } = await import('../diagnosis/repair/causeOfTest.ts');
  return causeTexts((await diagnoseWorstRun(prepared, test)).cause, isBrief);
}

/** The fix gives the line, unless the cause or the headline does. */
export function causeAndFixOfFailure({
  cause,
  fix = '',
  replay,
  at,
  application,
}: KnownFailure): CauseAndFix {
  const place = at && !cause && !application ? placeText(at, fixPlaceLead(at)) : '';
  return { cause, fixes: [{ text: fix && place ? withoutFullStop(fix) + place : fix }], replay };
}

/** The advice on the known failure of the headline. Advice on any other begins with that failure. */
export function knownAdviceLines(
  {
    verdict,
    knownFailures = [],
  }: { readonly verdict?: Verdict | null; readonly knownFailures?: readonly KnownFailure[] },
  isVerbose = false,
): string[] {
  const blocks = knownFailures.map((each, index): CauseAndFix => {
    const advice = causeAndFixOfFailure(each);
    if (index === 0 && (verdict === 'WARN' || each.required)) return advice;
    return each.cause || each.replay || (isVerbose && each.fix) ? { finding: each.text, ...advice } : {};
  });
  return blocks
    .map(causeAndFixLines)
    .filter(({ length }) => length > 0)
    .slice(0, isVerbose ? undefined : 1)
    .flat();
}

/** The Cause, which is printed before the search for a Fix. */
export function causeRowOf(diagnosis: FirstDiagnosis | undefined): Pick<CauseAndFix, 'cause'> {
  if (diagnosis === undefined) return {};
  const unknown = diagnosis.seeksCause ? 'None was found in replays of the failing runs.' : undefined;
  return { cause: causeText(diagnosis.cause) ?? (otherDefectsText(diagnosis) || unknown) };
}

export function causeAndFixOfTest(advice: FailureAdvice | undefined): CauseAndFix {
  const rows = fixRowsOf(advice);
  const causes = [causeRowOf(advice).cause, rows.cause].flatMap((each) => (each ? asSentence(each) : []));
  return { ...rows, cause: rows.cause ? causes.join(' ') : causeRowOf(advice).cause };
}

/** All that follows the first Cause. `cause` has the defects that were found after that was printed. */
export function fixRowsOf(advice: FailureAdvice | undefined, placementFix?: string): CauseAndFix {
  if (advice === undefined) return {};
  const { cause } = advice;
  const others = otherDefectsText(advice);
  const further = [revealedDefectsText(advice), causeText(cause) === undefined ? '' : others];
  return {
    cause: further.filter(Boolean).join('; '),
    defect: defectsText(cause) || others || undefined,
    runCause: reasonsText(cause) || undefined,
    isTried: advice.result !== null && failedChecksOf(advice.result).length === 0,
    fixes: fixesOf(advice, placementFix),
  };
}

function untriedJson(found: FoundDefects): object {
  const { defects } = found;
  const { file, line } = defects[0]!.at ?? fileStart('');
  const cure = cureOf(found);
  return {
    cause: defects.map(({ cause, condition }) => cause ?? `the run passes ${condition}`).join('; '),
    fix: defects
      .flatMap(({ fix, remark }) => (fix === '' ? [] : asSentence(joinSentences([fix, remark]))))
      .join(' '),
    file: fileText(file),
    line,
    isCauseShown: true,
    ...(cure && {
      idealParts: defects.flatMap(({ ideal }) => ideal?.id ?? []),
      replayedRuns: cure.replayed,
      curedRuns: cure.cured,
    }),
  };
}

export function adviceJson({
  repairs,
  result,
  searchRuns,
  fixFlags,
  costs,
  objections,
  downtimeCause,
  suspect,
}: FailureAdvice): object {
  return {
    repairs: repairs.map(({ text, cause, at, steps = [], move, alternatives }) => ({
      fix: text,
      cause: cause ?? downtimeCause?.text ?? 'the other repairs need it',
      file: fileText(at.file),
      line: at.line,
      isUnsafe: steps.length > 0,
      tradeOff: move === undefined ? null : describeTradeOff(move),
      alternatives,
    })),
    costs: costs.map(({ figure, before, after }) => ({ figure, before, after })),
    objections,
    untried: suspect && untriedJson(suspect),
    failedChecksAfter: result && failedChecksOf(result),
    searchRuns,
    fixFlags,
  };
}
