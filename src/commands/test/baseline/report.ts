/** The reports of `test --baseline`, and the row of `test --watch`. */

import { uniqBy } from 'es-toolkit';
import {
  type CauseAndFix,
  causeAndFixLines,
  causeAndFixRows,
  causeAndFixTexts,
} from '../../../cli/causeAndFix.ts';
import {
  assumptionItems,
  footerLines,
  LABEL_WIDTH,
  labelledRow,
  shortFooterLines,
} from '../../../cli/footer.ts';
import { type JunitCase, junitXml } from '../../../cli/junit.ts';
import { hangingLines } from '../../../cli/runScreen/screenLayout.ts';
import { clampLines, fitBlocks, headlineOf, labelledText, noteLines } from '../../../cli/screen.ts';
import type { Verdict } from '../../../domain/verdict/verdict.ts';
import type { Assumptions } from '../../../experiment/assumptions.ts';
import { alignColumns } from '../../../util/text/columns.ts';
import { escapeMarkdown, formatGitHubAnnotation, markdownCode } from '../../../util/text/escapes.ts';
import { formatList, joinSentences, pluralize } from '../../../util/text/format.ts';
import type { Paint } from '../../../util/text/terminalColours.ts';
import type { JudgedTest } from '../../../verdict/testDeployment.ts';
import { type Acceptance, acceptComment, howToAccept } from './acceptance.ts';
import type { ChangedLines } from './changedLines.ts';
import { changedText } from './changedLines.ts';
import { type BaselineDifference, differencesOf, isNew, isRegression } from './differences.ts';

export interface BaselineResult {
  readonly verdict: Verdict;
  /** The first sentence of the report. */
  readonly result: string;
  readonly differences: readonly BaselineDifference[];
  readonly changedLines: readonly ChangedLines[];
  /** Sentences about edits whose effect the figures do not show. */
  readonly unusedSettings: readonly string[];
  /** Sentences about the deployment of the change. */
  readonly rollout: readonly string[];
  /** Set if something new could stop a job. */
  readonly acceptance: Acceptance | null;
  readonly assumptions: Assumptions;
  readonly method: string;
  /** The command that shows the first regression, or else the whole test. */
  readonly next: string;
}

const STATUSES: Readonly<Record<BaselineDifference['status'], readonly [mark: string, text: string]>> = {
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
const MIN_DETAIL_LINES = 4;
const MAIN_FIGURES = ['Write downtime', 'Lost writes'];

const tableOf = ({ differences }: Pick<BaselineResult, 'differences'>): string[][] => [
  ['  Worst run', 'Baseline', 'Now', ''],
  ...differences.map(({ label, status, before, after, whoseLoss = '' }) => [
    `${STATUSES[status][0]} ${label}`,
    before,
    after + whoseLoss,
    STATUSES[status][1],
  ]),
];

const sentenceOf = ({ status, text }: BaselineDifference): string =>
  status === 'still-fails' ? `In both: ${text}` : text;

/** Each piece of advice once, after its finding. A fix that was tried replaces an untried one for the same defect. */
function adviceOf({ differences, result }: BaselineResult, isVerbose: boolean): CauseAndFix[] {
  const shown = differences
    .filter(({ status }, index) => isVerbose || index === 0 || status !== 'still-fails')
    .filter(({ advice }) => causeAndFixTexts(advice).length > 0);
  const tried = shown.flatMap(({ advice }) => advice ?? []).filter(({ isTried }) => isTried);
  const advised = shown.map(({ advice: own = {}, ...difference }) => {
    const same = tried.find(({ defect }) => defect && defect === (own.statedDefect ?? own.cause));
    return { ...difference, own, advice: same ?? own };
  });
  const distinct = uniqBy(advised, ({ advice }) => causeAndFixTexts(advice).join());
  return distinct.map(({ own, advice, ...difference }, index) => {
    const finding = result.includes(difference.text) ? undefined : sentenceOf(difference);
    // The screen has room for the account of one run.
    const hasRoom = index === 0 || isVerbose;
    if (own.statedDefect) {
      const cause = joinSentences([hasRoom ? advice.runCause : undefined, own.cause]);
      return { ...advice, finding, cause };
    }
    return { ...advice, finding, cause: hasRoom ? advice.cause : (advice.defect ?? advice.cause) };
  });
}

/** The sentences that neither the first line nor the advice has. */
function detailsOf({ differences, result }: BaselineResult, advice: readonly CauseAndFix[]): string[] {
  const sentences = new Set(differences.filter(({ text }) => !result.includes(text)).map(sentenceOf));
  return [...sentences].filter((text) => advice.every(({ finding }) => finding !== text));
}

function tableLines({ differences }: BaselineResult, paint: Paint, isVerbose: boolean): string[] {
  const shown = differences.filter(
    ({ status, label }) => isVerbose || status !== 'same' || MAIN_FIGURES.includes(label),
  );
  const [head, ...rows] = alignColumns(tableOf({ differences: shown }), 3).map((line) => line.trimEnd());
  const unchanged = differences.length - shown.length;
  if (unchanged > 0)
    rows.push(`  ${pluralize(unchanged, 'other result is', 'other results are')} unchanged (--verbose).`);
  return [paint.dim(head!), ...rows];
}

/** The advice on the first finding, and on as many more as fit. */
function adviceLines(advice: readonly CauseAndFix[], maxLines: number): string[] {
  const [first = [], ...others] = advice.map(causeAndFixLines);
  const omitted = (count: number): string =>
    `${' '.repeat(LABEL_WIDTH)}… (--verbose explains ${pluralize(count, 'more finding')})`;
  return [...first, ...fitBlocks(others, Math.max(0, maxLines - first.length), omitted)];
}

const joinSections = (...sections: (readonly string[])[]): string[] =>
  sections.flatMap((lines) => (lines.length === 0 ? [] : [...lines, '']));

const MORE_LINE = `${' '.repeat(LABEL_WIDTH)}… (--verbose shows the rest)`;

/** One block for each paragraph, so that none is cut. */
function labelledBlocks(label: string, texts: readonly string[]): string[][] {
  return texts.map((text, index) => hangingLines((index === 0 ? label : '').padEnd(LABEL_WIDTH), text));
}

type Blocks = readonly (readonly string[])[];

/** As many whole paragraphs as fit. Empty lines between the sections are given up first, and what changed last. */
function detailLines(
  [notes, changed, deploy]: readonly [Blocks, Blocks, Blocks],
  maxLines: number,
): string[] {
  const isVerbose = maxLines === Infinity;
  const named = fitBlocks(
    changed,
    isVerbose ? maxLines : Math.min(maxLines, MAX_CHANGED_LINES),
    () => MORE_LINE,
  );
  const spaced = joinSections(notes.flat(), named, deploy.flat());
  if (spaced.length <= maxLines) return spaced;
  const noteRoom = maxLines - named.length;
  if (named.length === 0 || notes.flat().length < noteRoom)
    return fitBlocks([...notes, named, ...deploy], Math.max(0, maxLines), () => MORE_LINE);
  return [...(noteRoom > 0 ? fitBlocks(notes, noteRoom, () => MORE_LINE) : []), ...named];
}

export function baselineText(comparison: BaselineResult, paint: Paint, maxLines: number): string {
  const { verdict, result, changedLines, unusedSettings, rollout, assumptions, method, next, acceptance } =
    comparison;
  const isVerbose = maxLines === Infinity;
  const advice = adviceOf(comparison, isVerbose);
  const [reason, ...notes] = detailsOf(comparison, advice);
  const { lines: headline, rest } = headlineOf({ verdict, result, reason, notes }, paint);
  const table = tableLines(comparison, paint, isVerbose);
  const footer = [
    ...(acceptance
      ? [...labelledText('Accept', howToAccept(acceptance)), ...labelledText('', acceptComment(acceptance))]
      : []),
    ...(isVerbose ? footerLines : shortFooterLines)({ assumptions, alsoAssumes: [method], next: [next] }),
  ];
  const changed = labelledBlocks('Changed', changedLines.map(changedText));
  const deploy = rollout.length === 0 ? [] : [labelledText('Deploy', rollout.join(' '))];
  const details = [labelledBlocks('Note', [...rest, ...unusedSettings]), changed, deploy] as const;
  const room = maxLines - footer.length;
  // The advice leaves an empty line after it, and room for the first details.
  const reserved = 1 + Math.min(detailLines(details, Infinity).length, MIN_DETAIL_LINES);
  const advised = adviceLines(advice, room - joinSections(headline, table).length - reserved);
  // The first change, and the line that says that there are more.
  const changedRoom = Math.min(changed.flat().length, (changed[0]?.length ?? 0) + 1);
  const main = clampLines(joinSections(headline, advised, table), room - changedRoom, LABEL_WIDTH);
  const body = [...main, ...detailLines(details, room - main.length)];
  return [...clampLines(body, room, LABEL_WIDTH), ...footer].join('\n');
}

export function unchangedText(result: string, isMarkdown: boolean, paint: Paint): string {
  if (isMarkdown) return `**PASS: ${escapeMarkdown(result)}**`;
  const { lines, rest } = headlineOf({ verdict: 'PASS', result }, paint);
  return [...lines, ...noteLines(rest)].join('\n');
}

/** For a WARN whose result names no finding: the first one. */
function warningReasonOf({ verdict, result, differences }: BaselineResult): string[] {
  const findings = differences.filter(({ text }) => text !== '');
  if (verdict !== 'WARN' || findings.some(({ text }) => result.includes(text))) return [];
  return findings.slice(0, 1).map(sentenceOf);
}

const markdownList = (texts: readonly string[]): string =>
  texts.map((text) => `- ${escapeMarkdown(text)}`).join('\n');

const titledList = (title: string, texts: readonly string[]): string[] =>
  texts.length === 0 ? [] : [title, markdownList(texts)];

/** The verdict, the changed lines and the table. The rest is folded. */
export function baselineMarkdown(comparison: BaselineResult): string {
  const { verdict, result, changedLines, unusedSettings, rollout, assumptions, method, next, acceptance } =
    comparison;
  const advice = adviceOf(comparison, true);
  const changed = changedLines.map(changedText);
  const foldedChanges = changed.slice(MAX_CHANGED_LINES);
  const more = foldedChanges.length === 0 ? [] : [`${foldedChanges.length} more in the details`];
  const [head, ...rows] = tableOf(comparison).map((row) => row.map((cell) => escapeMarkdown(cell.trim())));
  const topics = [advice.length > 0 ? 'advice' : [], 'assumptions', acceptance ? 'how to accept' : []].flat();
  return [
    [`**${verdict}: ${escapeMarkdown(result)}**`, ...warningReasonOf(comparison).map(escapeMarkdown)].join(
      ' ',
    ),
    ...titledList('Changed:', [...changed.slice(0, MAX_CHANGED_LINES), ...more]),
    [head!, head!.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n'),
    `<details>\n<summary>Details: ${formatList(topics)}</summary>`,
    ...advice.flatMap(causeAndFixRows).map(({ label, text }) => `${label}: ${escapeMarkdown(text)}`),
    markdownList([...detailsOf(comparison, advice), ...unusedSettings]),
    ...titledList('Also changed:', foldedChanges),
    ...titledList('Deploy:', rollout),
    acceptance ? `${escapeMarkdown(howToAccept(acceptance))} ${markdownCode(acceptComment(acceptance))}` : '',
    `Assumes: ${escapeMarkdown([...assumptionItems(assumptions), method].join(' · '))}`,
    `Next: ${markdownCode(next)}`,
    '</details>',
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
        details: [...causeAndFixTexts(each.advice), each.replay ?? next].join('\n'),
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
