/** The parts of the downtime, the Cause and the Fix of one run. */

import { bestFixOf, type RunAdvice } from '../../analysis/diagnosis/adviseOnRun.ts';
import { type Step, stepSentence, type TriedFix } from '../../analysis/explain/explanation.ts';
import { triedFixText } from '../../analysis/explain/fixText.ts';
import {
  type DowntimeBreakdown,
  type DowntimePart,
  mainPartsOf,
  partText,
  partTimeText,
} from '../../simulation/conditions/breakdown.ts';
import { formatDowntime, formatRoughTime, pluralize } from '../../util/text/format.ts';
import { type CauseAndFix, causeAndFixLines, type Instruction } from '../causeAndFix.ts';
import { LABEL_WIDTH } from '../footer.ts';
import { labelledText } from '../screen.ts';
import type { ReportContext } from './reportContext.ts';
import { type Entry, hangingLines, RANK, type Section, sectionLines } from './screenLayout.ts';

const MAX_STEPS_PER_PART = 3;

/** The step that ends a part can come this long after it. */
const STEP_DELAY_MS = 100;

const instructionOf = (fix: TriedFix): Instruction => ({ text: triedFixText(fix), options: fix.options });

/** Unless verbose, one Fix and at most one Now, both against the harm of the headline. */
export function causeAndFixOfRun(advice: RunAdvice, isVerbose: boolean): CauseAndFix {
  const { cause, also, version, fixes, failedTries } = advice;
  const shown = isVerbose
    ? fixes
    : [bestFixOf(advice, 'lasting') ?? [], bestFixOf(advice, 'immediate') ?? []].flat();
  const lasting = shown.filter(({ isImmediate }) => !isImmediate).map(instructionOf);
  if (cause?.fix !== undefined) lasting.unshift({ text: cause.fix });
  if (failedTries > 0)
    lasting.push({
      text: `None was found in ${pluralize(failedTries, 'replay')} with other settings or actions`,
    });
  return {
    cause: cause?.text,
    also,
    version,
    fixes: isVerbose ? lasting : lasting.slice(0, 1),
    now: shown.filter(({ isImmediate }) => isImmediate).map(instructionOf),
  };
}

export function stepEntries(steps: readonly Step[], indent: number): Entry[] {
  return steps.slice(0, MAX_STEPS_PER_PART).map((each, index) => {
    const time = each.at === null ? '' : `at ${formatRoughTime(each.at)}, `;
    const lines = hangingLines(`${' '.repeat(indent)}- `, `${time}${stepSentence(each)}: ${each.because}`);
    return { lines, rank: index === 0 ? RANK.high : RANK.medium };
  });
}

/** `steps` of the protocol go under the part in which they happen, or which they end. */
export function breakdownSection(
  breakdown: DowntimeBreakdown | null,
  isVerbose: boolean,
  steps: readonly Step[] = [],
): Section {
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
    { lines: row(index === 0 ? 'Downtime' : '', timeOf(part), partText(part)), rank: RANK.always },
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
    sectionLines(breakdownSection(advice.breakdown, true)),
    causeAndFixLines(causeAndFixOfRun(advice, true)),
  ];
}

export function otherSeedsLines({ otherEndings }: Pick<ReportContext, 'otherEndings'>): string[] {
  const endings = otherEndings?.();
  if (!endings) return [];
  const { count, tried, seed, text } = endings;
  return labelledText(
    'Seeds',
    `${count} of ${pluralize(tried, 'other seed')} ${count === 1 ? 'ends' : 'end'} otherwise. With --seed ${seed}: ${text}.`,
  );
}
