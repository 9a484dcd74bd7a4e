/** The cause and the fix of a failed test, as the record that reports print and as JSON. */

import type { Diagnosis, FailureAdvice } from '../analysis/repair/adviseOnFailure.ts';
import type { RepairCost } from '../analysis/repair/repairCosts.ts';
import { failedChecksOf } from '../analysis/repair/trials.ts';
import type { SearchSummary } from '../analysis/search/search.ts';
import { titleOf } from '../analysis/search/searchPlan.ts';
import { durationCell } from '../analysis/verdict/measuredValues.ts';
import type { DeploymentTest, TestSetup } from '../analysis/verdict/testDeployment.ts';
import { briefTradeOff, describeTradeOff } from '../domain/deployment/changes/tradeOffs.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import type { KnownFailure, Verdict } from '../domain/verdict/verdict.ts';
import { repairSentence } from '../input/lint/repairs/repair.ts';
import { asLowerBound, capitalize, formatList, joinSentences, pluralize } from '../util/text/format.ts';
import { asSentence, type CauseAndFix, causeAndFixLines } from './causeAndFix.ts';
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
    : `${capitalize(alternatives.join(', or '))} (not tried). Otherwise, as a trade-off: `;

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

/** What the replays have shown. Undefined if there were none. */
function evidenceText(suspect: FailureAdvice['suspect']): string | undefined {
  if (!suspect?.evidence || suspect.evidence === 'files') return undefined;
  const { parts, cured, replayed } = suspect.evidence;
  const conditions = parts.flatMap(({ ideal }) => ideal?.condition ?? []);
  const runs = `${cured} of ${replayed} failing runs pass`;
  return conditions.length === 0 ? `Tried: ${runs}.` : `Not tried, but ${runs} ${formatList(conditions)}.`;
}

function repairCauseText({ cause, at, unsetDirective }: FailureAdvice['repairs'][number]): string {
  if (unsetDirective && at.file !== '') return `${cause} (no ${unsetDirective} in ${fileText(at.file)})`;
  return cause + placeText(at);
}

const suspectTexts = ({ suspect }: Diagnosis): string[] =>
  (suspect?.defects ?? []).map(({ cause, at }) => cause + placeText(at));

/** The defects that the whole test has shown. What still fails it matters more than what was repaired. */
function defectsText(advice: Diagnosis & Partial<FailureAdvice>): string {
  const { repairs = [], suspect } = advice;
  const repaired = repairs.filter(({ cause, isCited }) => cause !== null && !isCited).map(repairCauseText);
  return [...new Set([...(suspect?.evidence ? suspectTexts(advice) : []), ...repaired])].join('; ');
}

/** The Cause of the worst failing run, and the defects. */
function causeText(advice: Diagnosis & Partial<FailureAdvice>): string | undefined {
  const { suspect, run, seeksCause } = advice;
  const isGuessed = suspect?.evidence === null && !run?.isComplete;
  const guess = isGuessed ? `Likely, but not confirmed by a replay: ${suspectTexts(advice).join('; ')}` : '';
  const text = joinSentences([run?.cause, defectsText(advice), guess]);
  if (text !== '') return text;
  return seeksCause ? 'None was found: no change that was tried makes the run pass.' : undefined;
}

function fixText(
  { repairs = [], result = null, searchRuns = 0, suspect, run }: Diagnosis & Partial<FailureAdvice>,
  placementFix?: string,
): string {
  if (result === null && run?.fixes.length) return joinSentences(run.fixes);
  const evidence = evidenceText(suspect);
  // Advice on the placement is a guess, so it is left out once replays have shown a cause.
  const texts = [
    ...(suspect?.defects ?? []).map(({ fix }) => fix.replace(/\.?$/, '.')),
    evidence ? undefined : placementFix,
  ];
  // The advice on the placement covers servers and Sentinels, and so may repeat the fix of one finding.
  const sentences = new Set(texts.flatMap((text) => text?.split(/(?<=\.) /) ?? []));
  if (result !== null) for (const { text } of repairs) sentences.delete(`${text}.`);
  const fix = [...sentences].join(' ') || undefined;
  const untried = fix === undefined ? '' : ` ${evidence ? `${fix} ${evidence}` : `Not tried: ${fix}`}`;
  if (result === null)
    return fix === undefined
      ? `None was found in ${pluralize(searchRuns, 'trial run')} with other settings. sentinelsim explain tries further changes.`
      : `${fix} ${evidence ?? '(Not tried.)'}`;
  const remaining = failedTitlesOf(result.summary);
  const moves = repairs.flatMap(({ move }) => move ?? []);
  const steps = repairs.flatMap((each) => each.steps ?? []);
  const editOf = ({ text, steps = [], isByHand, alternatives }: FailureAdvice['repairs'][number]) =>
    alternativesLead(alternatives) + repairSentence({ text: `${text}${isByHand ? ', by hand' : ''}`, steps });
  const general = new Set(repairs.flatMap(({ generalFix }) => generalFix?.replace(/\.?$/, '.') ?? []));
  for (const { text } of repairs) general.delete(`${text}.`);
  const firstWithGeneralFix = general.size > 0 && repairs.find(({ generalFix }) => generalFix !== undefined);
  const isForOthers = untried !== '' && remaining.length > 0 && repairs.every(({ cause }) => cause === null);
  return [
    ...(isForOthers ? [untried.trim(), 'For other errors:'] : []),
    // The edits keep their order: a higher quorum blocks every failover until the new Sentinels run.
    ...repairs.flatMap((each) =>
      each === firstWithGeneralFix ? [...general, 'The tested edit:', editOf(each)] : editOf(each),
    ),
    ...(moves.length === 0 ? [] : [briefTradeOff(...moves)]),
    ...(steps.some((each) => each === 'recreate' || each === 'review-durability')
      ? ['Back up the data first.']
      : []),
    remaining.length === 0
      ? `Tried: no check fails in ${pluralize(result.summary.runs, 'run')}.${suspect === null ? '' : untried}`
      : `Tried, but ${remaining.length === 1 ? 'this check still fails' : 'these checks still fail'}: ${formatList(remaining)}.${isForOthers ? '' : untried}`,
  ].join(' ');
}

function versionText({ parts: [part], cured, replayed }: NonNullable<FailureAdvice['version']>): string {
  return `${part!.cause}, and ${cured} of ${replayed} failing runs pass ${part!.ideal!.condition}. ${part!.text}.`;
}

/** The cause and the fix of a failed test that a command reports as a known failure. If brief, a defect stands alone. */
export async function diagnosisTexts(
  prepared: PreparedRun,
  test: DeploymentTest,
  setup: TestSetup,
  isBrief = false,
): Promise<Pick<KnownFailure, 'cause' | 'fix'>> {
  const diagnosis = await (await import('../analysis/repair/adviseOnFailure.ts')).diagnose(
    prepared,
    test,
    setup,
  );
  const cause = isBrief && diagnosis.suspect?.evidence ? defectsText(diagnosis) : causeText(diagnosis);
  return {
    ...(cause && { cause: asSentence(cause) }),
    ...((diagnosis.suspect || diagnosis.run?.fixes[0]) && { fix: asSentence(fixText(diagnosis)) }),
  };
}

/** The fix gives the line, unless the cause or the headline does. */
export function causeAndFixOfFailure({
  cause,
  fix = '',
  replay,
  at,
  application,
}: KnownFailure): CauseAndFix {
  const place = at && !cause && !application ? placeText(at) : '';
  return { cause, fixes: [{ text: fix && place ? fix.replace(/\.$/, '') + place : fix }], replay };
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

export function causeAndFixOfTest(advice: FailureAdvice | undefined, placementFix?: string): CauseAndFix {
  if (advice === undefined) return {};
  return {
    cause: causeText(advice),
    defect: defectsText(advice) || undefined,
    runCause: advice.run?.cause,
    isTried: advice.result !== null && failedChecksOf(advice.result).length === 0,
    fixes: [{ text: fixText(advice, placementFix) }],
    cost: costText(advice),
    version: advice.version ? versionText(advice.version) : undefined,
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
  version,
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
    untried: suspect && {
      cause: suspect.defects.map(({ cause }) => cause).join('; '),
      fix: suspect.defects.map(({ fix }) => fix).join(' '),
      file: fileText(suspect.defects[0]!.at.file),
      line: suspect.defects[0]!.at.line,
      isCauseShown: suspect.evidence !== null,
      ...(typeof suspect.evidence === 'object' &&
        suspect.evidence && {
          idealParts: suspect.evidence.parts.flatMap(({ ideal }) => ideal?.id ?? []),
          replayedRuns: suspect.evidence.replayed,
          curedRuns: suspect.evidence.cured,
        }),
    },
    ...(version && { assumedVersion: versionText(version) }),
    failedChecksAfter: result && failedChecksOf(result),
    searchRuns,
    fixFlags,
  };
}
