/** Parses a Markdown runbook. Each code block with a shell language or no language becomes a step. */
import { isPrintedReply } from './expectedReply.ts';
import { INLINE, type MarkdownBlock, parseMarkdownBlocks } from './markdownBlocks.ts';
import { definedCommandsOf, type InteractiveSession, parseCodeBlock } from './parseCodeBlock.ts';
import {
  type ChecklistItem,
  type Runbook,
  type RunbookSentence,
  type RunbookStep,
  splitSentences,
} from './runbook.ts';

const SHELL_LANGUAGES =
  /^(?:|(?:ba|z|k|da|a)?sh|shell|console|shell-?session|sh-session|terminal|cmd|bash session)$/;
/** Languages of code blocks that hold sample output. */
const OUTPUT_LANGUAGES = /^(?:text|txt|plaintext|output|log|none|)$/;

const CHECKBOX = /^\[[ xX]\]\s+/;

/** Languages that authors also give to blocks of commands. */
const OTHER_LANGUAGES =
  /^(?:powershell|pwsh|ps1?|bat|batch|docker|redis(?:-cli)?|commandline|command|cli|fish|linux|text|txt|plaintext|shellscript)$/;
const CLUSTER_COMMAND = /^(?:[$>]\s*)?(?:sudo )?(?:docker[ -]\w+|(?:redis|valkey)-cli\s|make\s)/;

function isShellBlock({ kind, language }: MarkdownBlock): boolean {
  return kind === 'code' && SHELL_LANGUAGES.test(language.replace(/[{\s:].*$/, ''));
}

/** Whether a block in another language, or inline code that stands alone, starts with a command for the cluster. */
function isOtherCommand({ kind, language, text }: MarkdownBlock): boolean {
  if (kind !== 'code' || !(language === INLINE || OTHER_LANGUAGES.test(language))) return false;
  const first = text.split('\n').find((line) => !/^\s*(?:#|$)/.test(line)) ?? '';
  return (
    (CLUSTER_COMMAND.test(first.trim()) || language.startsWith('redis')) &&
    !/`$|\$env:|^\$\w+ =|Start-|Select-/m.test(text)
  );
}

const isStep = (block: MarkdownBlock): boolean => isShellBlock(block) || isOtherCommand(block);

/** Whether a block ends the text that belongs to a step: a heading, a list item or another step. */
function isBoundary(block: MarkdownBlock): boolean {
  return block.kind === 'heading' || block.kind === 'item' || isStep(block);
}

function sentencesOf(blocks: readonly MarkdownBlock[]): RunbookSentence[] {
  return blocks.filter(({ kind }) => kind === 'text').flatMap(({ text, line }) => splitSentences(text, line));
}

/**
 * Returns the sentences between the previous boundary and the step at `index`. Sentences that may refer to
 * the previous step instead are marked as shared.
 */
function sentencesBefore(blocks: readonly MarkdownBlock[], index: number): RunbookSentence[] {
  let from = index;
  while (from > 0 && !isBoundary(blocks[from - 1]!)) from--;
  const sentences = sentencesOf(blocks.slice(from, index));
  const isBetween = from > 0 && isStep(blocks[from - 1]!);
  if (!isBetween) return sentences;
  // A last sentence that ends in a colon introduces this step; the others may refer to the previous step.
  const last = sentences.at(-1);
  return sentences.map((sentence) =>
    sentence === last && /:\W*$/.test(sentence.text) ? sentence : { ...sentence, isShared: true },
  );
}

function sentencesAfter(blocks: readonly MarkdownBlock[], index: number): RunbookSentence[] {
  let to = index + 1;
  while (to < blocks.length && !isBoundary(blocks[to]!)) to++;
  const sentences = sentencesOf(blocks.slice(index + 1, to));
  const isBetween = to < blocks.length && isStep(blocks[to]!);
  if (!isBetween) return sentences;
  const last = sentences.at(-1);
  const relevant = last !== undefined && /:\W*$/.test(last.text) ? sentences.slice(0, -1) : sentences;
  return relevant.map((sentence) => ({ ...sentence, isShared: true }));
}

/** Returns the lines of the sample output blocks that follow a step. */
function sampleOutputAfter(blocks: readonly MarkdownBlock[], index: number): string[] {
  const lines: string[] = [];
  for (const block of blocks.slice(index + 1)) {
    const isOutput = isStep(block)
      ? block.text.trim().split('\n').every(isPrintedReply)
      : OUTPUT_LANGUAGES.test(block.language);
    if (block.kind === 'code' && isOutput) lines.push(...block.text.split('\n'));
    else if (block.kind !== 'text') break;
  }
  return lines;
}

function checklistOf(source: string): ChecklistItem[] {
  return source.split('\n').flatMap((text, index) => {
    const item = /^\s*(?:[-*+]|\d+[.)])\s+(.*)$/.exec(text)?.[1];
    return item !== undefined && CHECKBOX.test(item)
      ? [{ text: item.replace(CHECKBOX, ''), line: index + 1 }]
      : [];
  });
}

export function parseMarkdownRunbook(file: string, source: string): Runbook {
  // Text from a web page has non-breaking spaces, which would hide headings, lists and commands.
  const blocks = parseMarkdownBlocks(source.replaceAll('\u00a0', ' '));
  const steps: RunbookStep[] = [];
  let title = '';
  let section = 0;
  // Shell blocks are numbered first, so that a step's number is that of its block.
  const numbered = [...blocks.filter(isShellBlock), ...blocks.filter(isOtherCommand)];
  let openSession: InteractiveSession | null = null;
  const definedCommands = new Set<string>();
  for (const [index, block] of blocks.entries()) {
    if (block.kind === 'heading') {
      title = block.text;
      section = block.line;
      if (openSession?.kind === 'shell') openSession = null;
    }
    if (!isStep(block)) continue;
    const parsed = parseCodeBlock(block.text, block.line, block.language, openSession, definedCommands);
    for (const name of definedCommandsOf(parsed.lines)) definedCommands.add(name);
    openSession = parsed.open;
    steps.push({
      n: numbered.indexOf(block) + 1,
      line: block.line,
      lines: parsed.lines,
      before: sentencesBefore(blocks, index),
      after: sentencesAfter(blocks, index),
      sampleOutput: [...parsed.sampleOutput, ...sampleOutputAfter(blocks, index)],
      skipReason: parsed.skipReason,
      ...(parsed.hasPlaceholder && { hasPlaceholder: true }),
      title,
      section,
    });
  }
  const stepTextLines = new Set(
    steps.flatMap(({ before, after }) => [...before, ...after]).map(({ line }) => line),
  );
  const prose = sentencesOf(blocks).filter(
    ({ line, text }) => !stepTextLines.has(line) && !CHECKBOX.test(text),
  );
  return {
    file,
    kind: 'markdown',
    text: source,
    steps,
    checklist: checklistOf(source),
    prose,
    stepFunctions: new Set(),
  };
}
