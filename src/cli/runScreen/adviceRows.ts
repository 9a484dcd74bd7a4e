/** The parts of the downtime, the Cause and the Fix of one run. */

import { type DefectFix, type RunAdvice, unlessHarmful } from '../../diagnosis/adviseOnRun.ts';
import { causeText } from '../../diagnosis/causeText.ts';
import { defectOfFinding, defectText } from '../../diagnosis/defects/defect.ts';
import type { LossPart } from '../../diagnosis/lossParts.ts';
import { promotionsOf } from '../../domain/metrics/runMetrics.ts';
import { costText } from '../../domain/runResult/followUpText.ts';
import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import { type Step, stepSentence, type TriedFix } from '../../explain/explanation.ts';
import { LOSS_FIGURES } from '../../explain/figures.ts';
import { fixWithoutCostText, notSimulated } from '../../explain/fixText.ts';
import {
  type DowntimeBreakdown,
  type DowntimePart,
  mainPartOf,
  mainPartsOf,
  partText,
  partTimeText,
} from '../../simulation/conditions/breakdown.ts';
import {
  formatDowntime,
  formatNumber,
  formatRoughTime,
  joinSentences,
  pluralize,
} from '../../util/text/format.ts';
import { afterLines } from '../afterRow.ts';
import { type CauseAndFix, causeAndFixLines, type FixInstruction } from '../causeAndFix.ts';
import { LABEL_WIDTH } from '../footer.ts';
import { labelledText } from '../screen.ts';
import type { ReportContext } from './reportContext.ts';
import {
  fixedSection,
  hangingLines,
  RANK,
  type ScreenEntry,
  type ScreenSection,
  sectionLines,
} from './screenLayout.ts';

const MAX_STEPS_PER_PART = 3;

/** The step that ends a part can come this long after it. */
const STEP_DELAY_MS = 100;

const instructionOf = (fix: TriedFix): FixInstruction => ({
  text: fixWithoutCostText(fix),
  cost: fix.limit,
  // Options can add an action, but not replace one.
  options: fix.entry || fix.omittedEntries ? [] : fix.options,
});

/** True for a minor harm, and for one ordinary failover, whose rows say all that the Cause would. */
export function isCauseMinor(
  { harm, trigger, followUp, defects, reasons, losses, breakdown, isUndone }: RunAdvice,
  document: RunDocument,
): boolean {
  if (harm === undefined || harm.needsFix || isUndone || LOSS_FIGURES.includes(harm.figure)) return false;
  if (followUp || defects.length + losses.length > 0 || reasons.length > 1) return false;
  if (harm.figure !== 'downtimeMs') return true;
  if (trigger?.omissions.length) return false;
  return promotionsOf(document).length === 1 && mainPartOf(breakdown!).condition === 'detection';
}

/** A list of at most one. */
export const defectInstructionsOf = (fix: DefectFix | undefined): FixInstruction[] =>
  fix === undefined ? [] : [{ text: fix.text, cost: fix.cost && costText(fix.cost) }];

function untriedText({ untried: [first, ...others] = [] }: RunAdvice): string | undefined {
  if (first === undefined) return undefined;
  const count = pluralize(others.length + 1, 'finding');
  return `${count} of sentinelsim check could not be replayed${others.length > 0 ? ', first' : ''}: ${defectText(defectOfFinding(first))}`;
}

function bestInstructionsOf(advice: RunAdvice, kind: 'lasting' | 'immediate'): FixInstruction[] {
  const best = advice.bestFix(kind);
  return best === undefined || best.endsFault ? [] : [instructionOf(best)];
}

/** What else `check` advises, where a replay has made an edit. */
function otherAdviceOf({ defects }: RunAdvice): FixInstruction[] {
  return defects.flatMap(({ edit, fix, remark }) => {
    const text = edit === undefined ? '' : joinSentences([fix === edit ? undefined : fix, remark]);
    return text === '' ? [] : { text: notSimulated(text) };
  });
}

/** Unless verbose, at most one Fix and one Now. */
export function causeAndFixOfRun(advice: RunAdvice, isVerbose: boolean): CauseAndFix {
  const cause = causeText(advice);
  if (!isVerbose) {
    const own = defectInstructionsOf(unlessHarmful(advice.defectFix()));
    const fixes = own.length > 0 ? own : bestInstructionsOf(advice, 'lasting');
    return { cause, fixes, now: bestInstructionsOf(advice, 'immediate') };
  }
  const all = advice.fixes();
  const lasting = all.filter(({ isImmediate }) => !isImmediate).map(instructionOf);
  return {
    cause,
    untried: untriedText(advice),
    fixes: [...defectInstructionsOf(advice.defectFix()), ...lasting, ...otherAdviceOf(advice)],
    now: all.filter(({ isImmediate }) => isImmediate).map(instructionOf),
  };
}

const MAX_LOSS_ROWS = 4;

function lossLines(losses: readonly LossPart[], maxRows: number): string[] {
  const shown = losses.length > maxRows ? losses.slice(0, maxRows - 1) : losses;
  const restCount = losses.slice(shown.length).reduce((sum, { count }) => sum + count, 0);
  const rows = [...shown, ...(restCount === 0 ? [] : [{ count: restCount, text: 'smaller parts' }])];
  const width = Math.max(...rows.map(({ count }) => formatNumber(count).length));
  return rows.flatMap((row, index) =>
    hangingLines(
      `${(index === 0 ? 'Lost' : '').padEnd(LABEL_WIDTH)}${formatNumber(row.count).padStart(width)}  `,
      partText(row),
    ),
  );
}

export const doesLossLead = ({ harm, losses }: RunAdvice): boolean =>
  losses.length > 0 && LOSS_FIGURES.includes(harm!.figure);

/** The rows of the harm that leads. `hasOrigins` if no Cause follows to say where their settings come from. */
export function partsSection(advice: RunAdvice, steps: readonly Step[], hasOrigins: boolean): ScreenSection {
  if (doesLossLead(advice))
    return {
      entries: [
        ...fixedSection(lossLines(advice.losses, MAX_LOSS_ROWS)).entries,
        ...stepEntries(steps, LABEL_WIDTH),
      ],
    };
  if (advice.breakdown === null) return { entries: stepEntries(steps, 2) };
  return breakdownSection(advice.breakdown, false, steps, hasOrigins);
}

function stepEntries(steps: readonly Step[], indent: number): ScreenEntry[] {
  return steps.slice(0, MAX_STEPS_PER_PART).map((each, index) => {
    const time = each.at === null ? '' : `at ${formatRoughTime(each.at)}, `;
    const lines = hangingLines(`${' '.repeat(indent)}- `, `${time}${stepSentence(each)}: ${each.because}`);
    return { lines, rank: index === 0 ? RANK.high : RANK.medium };
  });
}

/** `steps` of the protocol go under the part in which they happen, or which they end. */
function breakdownSection(
  breakdown: DowntimeBreakdown | null,
  isVerbose: boolean,
  steps: readonly Step[] = [],
  hasOrigins = false,
): ScreenSection {
  if (breakdown === null) return { entries: [] };
  const { parts, ms } = breakdown;
  const shown = isVerbose ? parts : mainPartsOf(breakdown);
  const restMs = parts.slice(shown.length).reduce((sum, part) => sum + part.ms, 0);
  const timeOf = (part: DowntimePart): string => partTimeText(part, breakdown);
  const width = Math.max(formatDowntime(restMs).length, ...shown.map((part) => timeOf(part).length));
  const row = (label: string, time: string, text: string): string[] =>
    hangingLines(`${label.padEnd(LABEL_WIDTH)}${time.padStart(width)}  `, text);
  const ownerOf = ({ at }: Step): DowntimePart | undefined =>
    shown.find(
      ({ spans }) => at === null || spans.some(([from, to]) => from < at && at <= to + STEP_DELAY_MS),
    );
  const entries = shown.flatMap((part, index) => [
    {
      lines: row(index === 0 ? 'Downtime' : '', timeOf(part), partText(part, hasOrigins)),
      rank: RANK.always,
    },
    ...stepEntries(
      steps.filter((each) => ownerOf(each) === part),
      LABEL_WIDTH + width + 2,
    ),
  ]);
  if (restMs >= Math.max(50, ms / 100))
    entries.push({ lines: row('', formatDowntime(restMs), 'shorter parts'), rank: RANK.always });
  return { entries };
}

/** All parts and all fixes, for `--verbose`. */
export function fullAdviceParagraphs(advice: RunAdvice): string[][] {
  return [
    lossLines(advice.losses, Infinity),
    sectionLines(breakdownSection(advice.breakdown, true)),
    causeAndFixLines(causeAndFixOfRun(advice, true)),
  ];
}

export function afterRowOf(context: ReportContext): string[] {
  const { deployment, tests } = context;
  // A `--fault` would replace the built-in failover test.
  return deployment === undefined ? [] : afterLines(context, deployment, tests.length === 0);
}

export function otherSeedsLines({ otherEndings }: Pick<ReportContext, 'otherEndings'>): string[] {
  const endings = otherEndings?.();
  if (!endings) return [];
  const { count, tried, seed, text } = endings;
  return labelledText(
    'Seeds',
    `${count} of ${pluralize(tried, 'other seed')} ${count === 1 ? 'has' : 'have'} a different outcome. With --seed ${seed}: ${text}.`,
  );
}
