/**
 * Locates the commands, comments and quoted texts of a shell script. Unlike the shell's parser, it keeps offsets,
 * accepts every dialect, and goes on after a syntax error.
 */

export interface TextSpan {
  readonly start: number;
  readonly text: string;
  /** True for a here-document that is not expanded. */
  readonly isVerbatim?: boolean;
}

export interface OutlinedCommand {
  /** Without redirections. */
  readonly words: TextSpan[];
  /** Its here-documents and here-strings. */
  readonly inputs: TextSpan[];
  /** The targets of its `>` and `>>`. */
  readonly outputs: TextSpan[];
  readonly pipedFrom: OutlinedCommand | null;
}

export interface ScriptOutline {
  readonly commands: OutlinedCommand[];
  readonly comments: TextSpan[];
  /** What is within quotes and here-documents. */
  readonly literals: TextSpan[];
}

const MAX_DEPTH = 64;

export function outlineOf(script: string): ScriptOutline {
  const outline: ScriptOutline = { commands: [], comments: [], literals: [] };
  const documents: [OutlinedCommand, delimiter: string][] = [];
  let [at, depth] = [0, 0];
  const take = (pattern: RegExp): string => {
    pattern.lastIndex = at;
    const [found = ''] = pattern.exec(script) ?? [];
    at += found.length;
    return found;
  };
  const spanOf = (read: () => unknown): TextSpan => {
    const start = at;
    read();
    return { start, text: script.slice(start, at) };
  };

  /** Reads up to a character of `ends` that is outside quotes and substitutions. */
  function readParts(ends: string): void {
    if (++depth > MAX_DEPTH) at = script.length;
    while (at < script.length && !ends.includes(script[at]!)) {
      const token = take(ends === '"' ? /\\.|\$[({]|./sy : /\\.|\$'(?:\\.|[^'\\])*'|\$[({]|=\(|./sy);
      if (token === '$(' || token === '=(') readList(')', token === '=(' || script[at] === '(');
      else if (token === '`') readList('`');
      else if (token === '${') readParts('}');
      else if (token === '"' || (token === "'" && ends !== '"')) {
        outline.literals.push(spanOf(() => (token === '"' ? readParts('"') : take(/[^']*/y))));
        at++;
      }
    }
    depth--;
  }

  function readDocument(command: OutlinedCommand, word: string): void {
    const delimiter = word.replace(/["'\\]/g, '');
    const start = at;
    let end = at;
    while (at < script.length && take(/[^\n]*\n?/y).replace(/^\t+|\n$/g, '') !== delimiter) end = at;
    for (const spans of [command.inputs, outline.literals])
      spans.push({ start, text: script.slice(start, end), isVerbatim: delimiter !== word });
  }

  /** With `isData`, the words are those of an array or of arithmetic. */
  function readList(end: string, isData = false): void {
    const begin = (pipedFrom: OutlinedCommand | null): OutlinedCommand => {
      const next = { words: [], inputs: [], outputs: [], pipedFrom };
      if (!isData) outline.commands.push(next);
      return next;
    };
    const word = () => spanOf(() => readParts(` \t\n;&|<>()${end}`));
    let command = begin(null);
    let isTest = false;
    if (++depth > MAX_DEPTH) at = script.length;
    for (take(/(?:[ \t]|\\\n)*/y); at < script.length && script[at] !== end; take(/(?:[ \t]|\\\n)*/y)) {
      const operator = take(/(?:\d*<<[-<]?|[\d&]?[<>]+[&|]?)[ \t]*|\|\||[\n;&|()]/y).replace(/[\d \t]/g, '');
      if (operator === '' && script[at] === '#' && !(isTest && /\S/.test(script[at - 1]!)))
        outline.comments.push(spanOf(() => take(end === '`' ? /[^\n`]*/y : /[^\n]*/y)));
      else if (operator === '') {
        command.words.push(word());
        isTest = command.words.at(-1)!.text === '[[' || (isTest && command.words.at(-1)!.text !== ']]');
      } else if (isTest) continue;
      else if (operator === '<<<') command.inputs.push(word());
      else if (operator.startsWith('<<') && !isData) documents.push([command, word().text]);
      else if (operator.includes('>')) command.outputs.push(word());
      else if (operator.includes('<')) word();
      else {
        if (operator === '(') readList(')', isData || script[at] === '(');
        if (operator === '\n') for (const each of documents.splice(0)) readDocument(...each);
        if (command.words.length > 0) command = begin(operator === '|' ? command : null);
      }
    }
    at++;
    depth--;
  }

  readList('');
  return outline;
}

/** If spans overlap, the first one that changes is replaced. */
export function replaceSpans(text: string, edits: readonly (readonly [TextSpan, string])[]): string {
  let [result, copied] = ['', 0];
  for (const [span, replacement] of [...edits].sort(([a], [b]) => a.start - b.start)) {
    if (span.start < copied || replacement === span.text) continue;
    result += text.slice(copied, span.start) + replacement;
    copied = span.start + span.text.length;
  }
  return result + text.slice(copied);
}

const BEFORE_PROGRAM =
  /^(?:[!{]|if|then|elif|else|while|until|do|time|command|setsid|exec|env|nohup|nice|sudo|timeout|\d+s?|\w+\+?=.*)$/s;

/** The program and its arguments, without keywords, assignments and plain wrappers. */
export function callOf({ words }: OutlinedCommand): readonly TextSpan[] {
  const endingAt = (index: number) => `${words[index - 1]?.text} ${words[index]?.text}`;
  const takesName = (index: number) =>
    / (?:gosu|su-exec|function)$|^(?:sudo -u|env -u|timeout -[sk]|nice -n)$/.test(endingAt(index));
  const start = words.findIndex(
    (word, index) =>
      !BEFORE_PROGRAM.test(word.text) &&
      !takesName(index) &&
      !takesName(index - 1) &&
      !/^(?:env -i|sudo -[EHn])$/.test(endingAt(index)),
  );
  return start < 0 ? [] : words.slice(start);
}

/** The scripts within a script: those of `sh -c` and `trap`, and those that it writes. */
export function innerScriptsOf(script: string, { literals }: ScriptOutline): TextSpan[] {
  return literals.filter(
    ({ start, text }) =>
      !/\\["$`]/.test(text) &&
      (/^#!.*sh\b/.test(text) ||
        /(?:sh -\w*c|\bsu [\w /-]*-c|\btrap) +["']$/.test(script.slice(Math.max(0, start - 40), start))),
  );
}
