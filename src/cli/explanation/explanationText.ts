/** Formats an explanation as text: in full, or as a summary that fits a given number of lines. */
import { type Explanation, type Finding, type Step, stepSentence } from '../../explain/explanation.ts';
import { decisiveSteps, rankFindings } from '../../explain/ranking.ts';
import { formatList, pluralize } from '../../util/text/format.ts';
import type { Paint } from '../../util/text/terminalColours.ts';
import { PAGE_WIDTH, wrap } from '../../util/text/wrap.ts';
import { bodyLines, type Note, notesOf, titleLines } from './findingText.ts';
import { clockOf, type TimeFormatter } from './logCoverageText.ts';

function nothingFound({ logs, replies }: Explanation): string {
  if (logs === undefined && replies !== undefined)
    return 'No known symptom was found in this input. It was searched for logs, replies, errors of applications\nand defects in config lines. Add the logs of the Sentinels and servers from the time of the problem.';
  return logs === undefined
    ? 'This run shows no failover, master outage, failed write or lost write.'
    : 'These lines show no event and no known cause. Add the Sentinel logs from the time of the problem.';
}

/** All steps of all findings, most important finding first, without a trailing newline. */
export function explanationText(explanation: Explanation, paint: Paint): string {
  const { findings, durationMs } = explanation;
  if (findings.length === 0) return nothingFound(explanation);
  return rankFindings(findings, durationMs)
    .map((finding) =>
      [
        ...titleLines(finding, paint),
        ...bodyLines(finding.steps, notesOf(finding), paint, clockOf(explanation)),
      ].join('\n'),
    )
    .join('\n\n');
}

const MAX_FINDINGS = 4;
const MAX_APPLICATION_ERRORS = 2;
const MAX_LISTED_TITLES = 5;
const MAX_TITLE_LINES = 6;
/** The steps that the first finding and each other finding get before any finding gets more. */
const FIRST_STEPS = 6;
const OTHER_STEPS = 1;

interface FindingBlock {
  readonly finding: Finding;
  readonly notes: readonly Note[];
  /** The one open question that the summary shows. Undefined if it shows all. */
  readonly question: Explanation['question'];
}

/** Something that the summary may show: the title of a block (the block itself), a step or a note. */
type SummaryPart = FindingBlock | Step | Note;

/** Returns the parts in the order in which they get space, each with its block. */
function partsByPriority(blocks: readonly FindingBlock[]): (readonly [FindingBlock, SummaryPart])[] {
  const tiers = blocks.map((block, index) => {
    const steps = decisiveSteps(block.finding);
    const isFix = ({ label }: Note) => label === 'Fix:';
    // One candidate cause without the others would mislead.
    const hasCandidates = (block.finding.causes?.length ?? 0) > 1;
    const firstFix = hasCandidates ? block.notes.findLastIndex(isFix) : block.notes.findIndex(isFix);
    const stepCount = index === 0 ? FIRST_STEPS : OTHER_STEPS;
    // What logs leave open matters as much as what they show.
    const firstUnknown =
      block.finding.follows === undefined
        ? -1
        : block.notes.findIndex(
            ({ label, text }) => label === 'Unknown:' && text === (block.question ?? text),
          );
    const noteCount =
      block.finding.kind === 'period' ? block.notes.length : (firstFix < 0 ? firstUnknown : firstFix) + 1;
    // The evidence for a list of candidates matters more than the fix of the last one.
    const early = hasCandidates
      ? [...block.notes.filter(({ text }) => text === block.question), ...steps.slice(0, 2)]
      : [];
    const essential = [block, ...early, ...block.notes.slice(0, noteCount), ...steps.slice(0, stepCount)];
    // No other fix helps while the configuration prevents every failover.
    const notes = block.notes
      .slice(noteCount)
      .filter(({ label }) => label !== 'Fix:' || !block.finding.lasting);
    const others = [...notes, ...steps.slice(stepCount)];
    // Candidates appear only with their question, or in the first finding.
    const isDeferred = hasCandidates && index > 0 && !block.notes.some(({ text }) => text === block.question);
    const isAsked = (part: SummaryPart) => {
      if (block.question === undefined || !('label' in part)) return true;
      return part.label === 'Unknown:' ? part.text === block.question : !(isDeferred && isFix(part));
    };
    return [essential, others].map((parts) => parts.filter(isAsked).map((part) => [block, part] as const));
  });
  return [0, 1].flatMap((tier) => tiers.flatMap((each) => each[tier]!));
}

/** The user came with the application's error, so it gets its Fix, or the question that decides between several. */
function partsOfApplicationErrors(blocks: readonly FindingBlock[]): (readonly [FindingBlock, SummaryPart])[] {
  const errors = blocks.filter(({ finding }) => finding.isApplicationError).slice(0, MAX_APPLICATION_ERRORS);
  return errors.flatMap((block) => {
    const labelled = (wanted: Note['label']) => block.notes.filter(({ label }) => label === wanted);
    const [fixes, questions] = [labelled('Fix:'), labelled('Unknown:').slice(0, 1)];
    const isOpen = fixes.length === 0 || (block.finding.causes?.length ?? 0) > 1;
    const notes = isOpen && questions.length > 0 ? questions : fixes;
    return [block, ...notes].map((part) => [block, part] as const);
  });
}

function blockLines(
  block: FindingBlock,
  shown: ReadonlySet<SummaryPart>,
  paint: Paint,
  clock: TimeFormatter,
): string[] {
  const title = titleLines(block.finding, paint);
  // A milestone needs no reason in a summary, and the id of a rule says nothing without the glossary.
  const steps = block.finding.steps
    .filter((each) => shown.has(each))
    .map((each) => ({ ...each, rule: null, because: each.importance === 'high' ? each.because : '' }));
  const notes = block.notes.filter((each) => shown.has(each));
  return [
    ...(title.length > MAX_TITLE_LINES ? [...title.slice(0, MAX_TITLE_LINES - 1), '…'] : title),
    ...bodyLines(steps, notes, paint, clock),
  ];
}

/** Says how much of the explanation the summary leaves out. Empty if it shows everything. */
function omittedLines(blocks: readonly FindingBlock[], shown: ReadonlySet<SummaryPart>): string[] {
  const countHidden = (parts: readonly SummaryPart[]) => parts.filter((part) => !shown.has(part)).length;
  const counts = [
    [countHidden(blocks), 'more finding'],
    [countHidden(blocks.flatMap(({ finding }) => finding.steps)), 'more step'],
    [countHidden(blocks.flatMap(({ notes }) => notes)), 'more note'],
  ] as const;
  const items = counts.flatMap(([count, noun]) => (count === 0 ? [] : [pluralize(count, noun)]));
  // The problems in replies are often unrelated, so the first ones do not stand for the rest.
  const titles = blocks
    .filter((block) => !shown.has(block) && block.finding.kind === 'state')
    .slice(0, MAX_LISTED_TITLES)
    .flatMap(({ finding }) => wrap(`Also: ${finding.title}`, PAGE_WIDTH).slice(0, 2));
  return items.length === 0 ? [] : [...titles, `--verbose shows ${formatList(items)}.`];
}

/** Equal for a step or note that several findings share, which the summary shows only once. */
function textOf(part: Step | Note): string {
  return 'label' in part ? part.text : `${part.at} ${stepSentence(part)}`;
}

/** The decisive steps and the fixes of the most important findings, in at most `maxLines` lines. */
export function summaryLines(
  explanation: Explanation,
  maxLines: number,
  paint: Paint,
  { hasCommandLine = true } = {},
): string[] {
  const { findings, durationMs } = explanation;
  if (findings.length === 0) return [nothingFound(explanation)];
  const blocks = rankFindings(findings, durationMs).map(
    (finding): FindingBlock => ({
      finding,
      notes: notesOf(finding),
      question: explanation.question,
    }),
  );
  const shown = new Set<SummaryPart>([blocks[0]!]);
  const texts = new Set<string>();
  const render = () =>
    [
      ...blocks
        .filter((block) => shown.has(block))
        .map((block) => blockLines(block, shown, paint, clockOf(explanation))),
      hasCommandLine ? omittedLines(blocks, shown).map(paint.dim) : [],
    ].flatMap((lines, index) => (index === 0 || lines.length === 0 ? lines : ['', ...lines]));
  const parts = [...partsOfApplicationErrors(blocks), ...partsByPriority(blocks.slice(0, MAX_FINDINGS))];
  for (const [block, part] of parts) {
    const text = 'finding' in part ? null : textOf(part);
    // Other findings never appear without the more important ones, nor does a step without its title.
    const earlier = block.finding.isApplicationError ? [] : blocks.slice(0, blocks.indexOf(block));
    const isReady = (text === null ? earlier : [block]).every((each) => shown.has(each));
    if (!isReady || shown.has(part) || (text !== null && texts.has(text))) continue;
    shown.add(part);
    if (render().length > maxLines) shown.delete(part);
    else if (text !== null) texts.add(text);
  }
  return render();
}
