/** Splits a shell script into steps: groups of lines that start with a comment or a printed heading. */
import {
  type CommandLine,
  type Runbook,
  type RunbookSentence,
  type RunbookStep,
  splitSentences,
} from './runbook.ts';
import { functionsIn, type ShellFunction } from './shellText.ts';

/** Matches a command that prints a message: `echo "== stop the master"`, `log "..."`, `step 3 "..."`. */
const PRINT_COMMAND =
  /^(?:echo|printf|print_\w+|log\w*|info|step|title|header|section|say|msg|note|warn|heading|banner)$/;
/** Print commands that report a result, and so start no step. */
const RESULT_COMMAND = /success|ok$|pass|fail|err|die|fatal/i;
const COMMENT = /^\s*#(?!!)\s?(.*)$/;
/** An `if` or a loop of at least this many lines may hold several steps. */
const LONG_BLOCK_LINES = 30;

type Functions = ReadonlyMap<string, ShellFunction>;

const firstWordOf = (text: string): string => /^\s*([\w:-]*)/.exec(text)![1]!;

/** The code of a line, without the contents of its strings and without its comment. */
const bareCodeOf = (text: string): string => text.replace(/"(?:[^"\\]|\\.)*"|'[^']*'|(?:^|\s)#.*$/g, '""');

/** Returns the message that a line prints, without quotes, variables and decoration. Null if it prints none. */
function printedMessageOf(text: string, functions: Functions): string | null {
  const name = firstWordOf(text);
  const body = functions.get(name)?.body;
  const prints =
    body === undefined
      ? PRINT_COMMAND.test(name)
      : /\b(?:echo|printf|log\w*)\b.*\$\{?[1*@m]/.test(body) && !/docker|-cli|curl|sleep/.test(body);
  if (
    !prints ||
    /^\s*[\w:-]+\s*(?:\(\)|=)|\$\((?!date)/.test(text) ||
    /\||\s>/.test(bareCodeOf(text).replace('>&2', ''))
  )
    return null;
  const rest = text.trim().slice(name.length);
  const strings = [...rest.matchAll(/"((?:[^"\\]|\\.)*)"|'([^']*)'/g)].map(
    ([, double, single]) => double ?? single ?? '',
  );
  return (strings.length > 0 ? strings.join(' ') : rest)
    .replace(/\$\{?\w+\}?|\\[nt]|\\e\[[\d;]*m|\\033\[[\d;]*m/g, ' ')
    .replace(/^[\s=*#\->[\]]+|[\s=*#\-<]+$/g, '')
    .trim();
}

/**
 * Finds the functions whose bodies count as steps. The others are helpers, which belong to their callers:
 * they take arguments, return output, or are called from several steps.
 */
function findStepFunctions(source: string, functions: Functions): ReadonlySet<string> {
  const lines = source.split('\n').map((line) => line.replace(/(?:^|\s)#.*$/, ''));
  const names = [...functions].filter(([name, { body, firstLine, lastLine }]) => {
    const mention = new RegExp(
      `(?:^|[;&|)(]|\\b(?:if|then|else|do|while|until|trap|run\\w*)\\s.*?)[\\s!"']*(?<![\\w$-])${name}(?![\\w=/.-]|\\s*\\))`,
    );
    const uses = lines.filter((line, index) => index + 1 !== firstLine && mention.test(line));
    const isCaptured = lines.some((line) =>
      new RegExp(`(?:\\$\\(|\`|\\b(?:trap|while|until)\\s+[!"' ]*)\\s*${name}\\b`).test(line),
    );
    if (lastLine === firstLine || isCaptured) return false;
    const isNamedAsStep =
      /^(?:main|(?:test|step|scenario|phase|cmd|demo)[_\d].*|.*_(?:test|scenario))$/.test(name) &&
      name !== 'run_test';
    const takesArguments = /\$\{?[1-9@*]/.test(body.replace(/'[^'\n]*'/g, ''));
    return (
      name === 'main' ||
      (uses.length <= 1 && !takesArguments) ||
      (isNamedAsStep && (!takesArguments || uses.length === 1))
    );
  });
  return new Set(names.map(([name]) => name));
}

interface ScriptBlock {
  readonly kind: string;
  readonly firstLine: number;
  lastLine: number;
}

/** Finds the compound commands, here-documents and continued commands that span several lines. */
function findBlocks(lines: readonly CommandLine[]): ScriptBlock[] {
  const blocks: ScriptBlock[] = [];
  const open: ScriptBlock[] = [];
  let heredoc: (ScriptBlock & { readonly end: string }) | null = null;
  let pending = '';
  for (const { text, line } of lines) {
    if (heredoc !== null) {
      heredoc.lastLine = line;
      if (text.trim() === heredoc.end) heredoc = null;
      continue;
    }
    if (pending !== '') blocks.push({ kind: 'text', firstLine: line - 1, lastLine: line });
    const code = `${pending}${text}`.replace(/"(?:[^"\\]|\\.)*"|'[^']*'|\\.|(?:^|\s)#.*$/gs, '');
    pending =
      /["']|(?:\\|\||&&)\s*$/.test(code) && pending.length < 4000
        ? `${pending}${text.replace(/\\$/, '')} `
        : '';
    if (pending !== '') continue;
    for (const [word] of code.matchAll(
      /(?<=^\s*|[;&|(]\s*|\b(?:then|do|else)\s+)(?:if|for|while|until|case|fi|done|esac)\b|[{(]\s*$|^\s*[})]/g,
    )) {
      if (/fi|done|esac|[})]/.test(word)) {
        const block = open.pop();
        if (block !== undefined) block.lastLine = line;
      } else open.push(blocks[blocks.push({ kind: word.trim(), firstLine: line, lastLine: line }) - 1]!);
    }
    const end = /(?<!<)<<-?\s*['"\\]?([A-Za-z_]\w*)/.exec(text.replace(/(?:^|\s)#.*$/, ''))?.[1];
    if (end !== undefined) {
      heredoc = { kind: 'text', firstLine: line, lastLine: line, end };
      blocks.push(heredoc);
    }
  }
  return blocks;
}

/** Whether the script reads a positional argument that has no default, outside its functions. */
export function readsArguments(source: string): boolean {
  const functions = [...functionsIn(source)].filter(([name]) => name !== 'main');
  const topLevel = functions.reduce((text, [, { body }]) => text.replace(body, ''), source);
  return /\$[1-9]|\$\{[1-9](?:\}|:?\?|:-\})/.test(topLevel.replace(/(?:^|\s)#.*$|'[^'\n]*'/gm, ''));
}

interface ScriptSection {
  readonly lines: CommandLine[];
  readonly sentences: RunbookSentence[];
  /** The first line that holds a statement. */
  firstLine: number | null;
  /** Whether the section has a command other than a printed message or a plain assignment. */
  hasCommand: boolean;
  readonly isHelper: boolean;
}

const STRUCTURE = /^\s*(?:fi|done|\}|\{|else|then|do|esac|;;|[^\s()]+\))\s*(?:#.*)?$/;

class SectionBuilder {
  readonly sections: ScriptSection[] = [];
  readonly stepFunctions: ReadonlySet<string>;
  readonly #lines: readonly CommandLine[];
  readonly #functions: Functions;
  readonly #blocks: readonly ScriptBlock[];

  constructor(source: string) {
    this.#lines = source.split('\n').map((text, index) => ({ text, line: index + 1 }));
    this.#functions = functionsIn(source);
    this.stepFunctions = findStepFunctions(source, this.#functions);
    this.#blocks = findBlocks(this.#lines);
    for (const each of this.#lines) this.#add(each);
  }

  #isCommand(text: string): boolean {
    const isSetting = /^\s*(?:set |(?:local |export |readonly )?\w+=(?:[^$`]|\$(?!\())*$|#|$)/.test(text);
    return !isSetting && !STRUCTURE.test(text) && printedMessageOf(text, this.#functions) === null;
  }

  /** Whether a step may start at a line: it is in no block, or only in those that hold several steps. */
  #isOpen(line: number): boolean {
    return this.#blocks.every(({ kind, firstLine, lastLine }) => {
      if (line <= firstLine || line > lastLine) return true;
      if (kind === '{')
        return [...this.#functions.values()].some(
          (each) => firstLine - each.firstLine <= 1 && each.lastLine === lastLine,
        );
      return kind === 'case'
        ? lastLine - firstLine >= 8
        : kind === 'if' && lastLine - firstLine >= LONG_BLOCK_LINES;
    });
  }

  #isHeading({ text, line }: CommandLine): boolean {
    const message = printedMessageOf(text, this.#functions);
    if (message === null) return COMMENT.test(text) || /^\s*[^\s()=]+\)(?:\s|$)/.test(text);
    if (message === '' && this.#lines[line - 2]?.text.trim() !== '') return false;
    if (RESULT_COMMAND.test(firstWordOf(text)) || /^[✓✔✅✗❌]/u.test(message)) return false;
    if (this.#lines[line - 2]?.text.trim() === '' || /^\W*(?:step\s*)?\d/i.test(message)) return true;
    const next = this.#lines
      .slice(line)
      .find((each) => printedMessageOf(each.text, this.#functions) === null);
    return next !== undefined && this.#isCommand(next.text);
  }

  #add(each: CommandLine): void {
    const { text, line } = each;
    const around = [...this.#functions].filter(
      ([, { firstLine, lastLine }]) => line >= firstLine && line <= lastLine,
    );
    const isHelper = around.some(([name]) => !this.stepFunctions.has(name));
    const isDefinition = around.some(([, { firstLine }]) => firstLine === line);
    const isAfterFunction = [...this.#functions.values()].some(({ lastLine }) => lastLine === line - 1);
    let current = this.sections.at(-1);
    const isNew =
      current === undefined ||
      (isAfterFunction && !isHelper) ||
      (isHelper
        ? !current.isHelper
        : (isDefinition && current.firstLine !== null) ||
          (current.hasCommand && this.#isOpen(line) && this.#isHeading(each)));
    if (isNew || current === undefined) {
      current = { lines: [], sentences: [], firstLine: null, hasCommand: false, isHelper };
      this.sections.push(current);
    }
    current.lines.push(each);
    const message = printedMessageOf(text, this.#functions) ?? COMMENT.exec(text)?.[1] ?? '';
    if (!current.hasCommand && !isHelper) current.sentences.push(...splitSentences(message, line));
    if (isDefinition && !isHelper) return;
    // Settings above the first heading are no part of the step.
    const isFirstHeading =
      !current.hasCommand && !isHelper && printedMessageOf(text, this.#functions) !== null;
    if (
      isFirstHeading &&
      current.lines.slice(0, -1).every((other) => printedMessageOf(other.text, this.#functions) === null)
    )
      current.firstLine = null;
    if (!/^\s*(?:#|$)/.test(text) && !STRUCTURE.test(text)) current.firstLine ??= line;
    if (this.#isCommand(text)) current.hasCommand = true;
  }
}

export function parseScriptRunbook(file: string, source: string): Runbook {
  const { sections, stepFunctions } = new SectionBuilder(source);
  const steps = sections
    .filter(({ hasCommand, firstLine }) => hasCommand && firstLine !== null)
    .map(
      ({ lines, sentences, firstLine, isHelper }, index): RunbookStep => ({
        n: index + 1,
        line: firstLine!,
        lines,
        before: sentences,
        after: [],
        sampleOutput: [],
        skipReason: isHelper ? 'the step only defines functions' : null,
        title: sentences[0]?.text ?? '',
      }),
    );
  return { file, kind: 'script', text: source, steps, checklist: [], prose: [], stepFunctions };
}
