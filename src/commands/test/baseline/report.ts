/** The reports of `test --baseline`, and the row of `test --watch`. */

import type { JudgedTest } from '../../../analysis/verdict/testDeployment.ts';
import { assumptionItems, footerLines, LABEL_WIDTH, labelledRow } from '../../../cli/footer.ts';
import { type JunitCase, junitXml } from '../../../cli/junit.ts';
import { clampLines, headlineOf, labelledText, noteLines } from '../../../cli/screen.ts';
import type { Verdict } from '../../../domain/verdict/verdict.ts';
import type { Assumptions } from '../../../experiment/assumptions.ts';
import { alignColumns } from '../../../util/text/columns.ts';
import { escapeMarkdown, formatGitHubAnnotation, markdownCode } from '../../../util/text/escapes.ts';
import { pluralize } from '../../../util/text/format.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import { type Acceptance, acceptComment, howToAccept } from './acceptance.ts';
import type { ChangedLines } from './changedLines.ts';
import { changedText } from './changedLines.ts';
import { type AdviceRow, type Difference, differencesOf, isNew, isRegression } from './differences.ts';

export interface BaselineResult {
  readonly verdict: Verdict;
  /** The first sentence of the report. */
  readonly result: string;
  readonly differences: readonly Difference[];
  readonly changedLines: readonly ChangedLines[];
  /** Sentences about the deployment of the change. */
  readonly rollout: readonly string[];
  /** Set if something new could stop a job. */
  readonly acceptance: Acceptance | null;
  readonly assumptions: Assumptions;
  readonly method: string;
  /** The command that shows the first regression, or else the whole test. */
  readonly next: string;
}

const STATUSES: Readonly<Record<Difference['status'], readonly [mark: string, text: string]>> = {
  'newly-fails': ['✗', 'newly fails'],
  worse: ['✗', 'worse'],
  'new-warning': ['!', 'new warning'],
  accepted: ['!', 'accepted'],
  'still-fails': ['!', 'also in the baseline'],
  fixed: ['✓', 'fixed'],
  better: ['✓', 'better'],
  same: [' ', ''],
};
const MAX_CHANGED_LINES = 6;
const MAIN_FIGURES = ['Write downtime', 'Lost writes'];

const tableOf = ({ differences }: Pick<BaselineResult, 'differences'>): string[][] => [
  ['  Worst run', 'Baseline', 'Now', ''],
  ...differences.map(({ label, status, before, after }) => [
    `${STATUSES[status][0]} ${label}`,
    before,
    after,
    STATUSES[status][1],
  ]),
];

/** The sentences that the first line does not have. */
const detailsOf = ({ differences, result }: BaselineResult): string[] => [
  ...new Set(
    differences.flatMap(({ status, text, advice }, index) =>
      result.includes(text) || (index > 0 && advice?.length)
        ? []
        : `${status === 'still-fails' ? 'In both: ' : ''}${text}`,
    ),
  ),
];

/** A cause and its fix follow the sentence that they explain, which for the first is the headline. */
const adviceRowsOf = ({ differences }: BaselineResult): AdviceRow[] =>
  differences.flatMap(({ text, advice = [] }, index) =>
    index > 0 && advice.length > 0 ? [['Also', text] as const, ...advice] : advice,
  );

export function baselineText(comparison: BaselineResult, paint: Paint, maxLines: number): string {
  const { verdict, result, changedLines, rollout, assumptions, method, next, acceptance } = comparison;
  const [reason, ...notes] = detailsOf(comparison);
  const { lines, rest } = headlineOf({ verdict, result, reason, notes }, paint);
  const changed = changedLines.flatMap((each, index) =>
    labelledText(index === 0 ? 'Changed' : '', changedText(each)),
  );
  const isVerbose = maxLines === Infinity;
  const differences = comparison.differences.filter(
    ({ status, label }) => isVerbose || status !== 'same' || MAIN_FIGURES.includes(label),
  );
  const unchanged = comparison.differences.length - differences.length;
  const [head, ...rows] = alignColumns(tableOf({ differences }), 3).map((line) => line.trimEnd());
  const isBrief = !isVerbose && verdict === 'PASS';
  const footer = [
    ...(acceptance
      ? [...labelledText('Accept', howToAccept(acceptance)), ...labelledText('', acceptComment(acceptance))]
      : []),
    ...footerLines({ assumptions, isBrief, alsoAssumes: [method], next: [next] }),
  ];
  const advice = adviceRowsOf(comparison).flatMap(([label, text]) => labelledText(label, text));
  const body = [
    ...lines,
    '',
    ...(advice.length === 0 ? [] : [...advice, '']),
    ...(changed.length === 0
      ? []
      : [...clampLines(changed, isVerbose ? maxLines : MAX_CHANGED_LINES, LABEL_WIDTH), '']),
    ...(rollout.length === 0 ? [] : [...labelledText('Deploy', rollout.join(' ')), '']),
    paint.dim(head!),
    ...rows,
    ...(unchanged === 0
      ? []
      : [`  ${pluralize(unchanged, 'other result is', 'other results are')} unchanged (--verbose).`]),
    '',
    ...noteLines(rest),
  ];
  return [...clampLines(body, maxLines - footer.length, LABEL_WIDTH), ...footer].join('\n');
}

export function unchangedText(result: string, isMarkdown: boolean, paint: Paint): string {
  if (isMarkdown) return `**PASS: ${escapeMarkdown(result)}**`;
  const { lines, rest } = headlineOf({ verdict: 'PASS', result }, paint);
  return [...lines, ...noteLines(rest)].join('\n');
}

export function baselineMarkdown(comparison: BaselineResult): string {
  const { verdict, result, changedLines, rollout, assumptions, method, next, acceptance } = comparison;
  const listOf = (texts: readonly string[]) => texts.map((text) => `- ${escapeMarkdown(text)}`).join('\n');
  const [head, ...rows] = tableOf(comparison).map((row) => row.map((cell) => escapeMarkdown(cell.trim())));
  return [
    `**${verdict}: ${escapeMarkdown(result)}**`,
    ...adviceRowsOf(comparison).map(([label, text]) => `${label}: ${escapeMarkdown(text)}`),
    listOf(detailsOf(comparison)),
    ...(changedLines.length === 0 ? [] : ['Changed:', listOf(changedLines.map(changedText))]),
    ...(rollout.length === 0 ? [] : ['Deploy:', listOf(rollout)]),
    [head!, head!.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n'),
    acceptance ? `${escapeMarkdown(howToAccept(acceptance))} ${markdownCode(acceptComment(acceptance))}` : '',
    `Assumes: ${escapeMarkdown([...assumptionItems(assumptions), method].join(' · '))}`,
    `Next: ${markdownCode(next)}`,
  ]
    .filter((text) => text !== '')
    .join('\n\n');
}

/** A failure that both have is a skipped case. */
export function baselineJunit(
  { verdict, result, differences, next }: BaselineResult,
  target: string,
  failsOnWarning: boolean,
): string {
  const cases = differences.map((each): JunitCase => {
    const { label: name, text: message, status } = each;
    if (isRegression(each) || (failsOnWarning && status === 'new-warning'))
      return {
        name,
        status: 'failed',
        message,
        details: [...(each.advice ?? []).map((row) => row.join(': ')), each.replay ?? next].join('\n'),
      };
    return message === '' ? { name, status: 'passed' } : { name, status: 'skipped', message };
  });
  if (verdict === 'INCONCLUSIVE')
    cases.push({ name: 'the test is conclusive', status: 'failed', message: result, details: '' });
  return junitXml('sentinelsim test', target, cases);
}

export function baselineAnnotations({ differences, changedLines }: BaselineResult): string[] {
  const [first] = changedLines.flatMap((each) => each.at);
  return differences
    .filter(isNew)
    .map(({ at = first, ...each }) =>
      formatGitHubAnnotation(
        isRegression(each) ? 'error' : 'warning',
        { ...(at && { file: at.file, line: at.line }), title: `sentinelsim test: ${each.label}` },
        each.text,
      ),
    );
}

export function changedRow(previous: JudgedTest, latest: JudgedTest): string[] {
  const differences = differencesOf(previous, latest);
  const moved = [
    { label: 'Verdict', before: previous.verdict, after: latest.verdict },
    ...differences.filter(({ status }) => status !== 'same'),
  ].flatMap((each) => (each.before === each.after ? [] : `${each.label}: ${each.before} → ${each.after}`));
  return labelledRow(
    'Changed',
    moved.length > 0
      ? moved
      : ['Nothing: the verdict and the worst figures are the same, within their variation.'],
  );
}
