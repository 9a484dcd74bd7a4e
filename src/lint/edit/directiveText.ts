/** Finds and edits a directive in source text: a line of a config, a string that a script prints, or an option. */

import { escapeRegExp } from 'es-toolkit';
import { replaceRange } from './yamlEdits.ts';

const VARIABLE = String.raw`\\?\$+(?:\{[^}\n]*\}|\([^)\n]*\))`;
const BARE = String.raw`(?:${VARIABLE}|[^\s"'\\;&|<>,\]])+`;
const QUOTED = String.raw`\\"[^"\n]*\\"|"[^"\n]*"|'[^'\n]*'`;
/** Between the arguments of a command, in a string or in a YAML list. */
const SEPARATOR = String.raw`(?:\s*,\s*|\s*\n\s*-\s+|\s+(?:\\\n\s*)?)`;

interface Occurrence {
  readonly form: 'line' | 'string' | 'option';
  readonly start: number;
  readonly end: number;
  /** The words of the value, as written. */
  readonly words: readonly { readonly start: number; readonly text: string }[];
}

function namePattern(name: string, isAnyMaster: boolean): string {
  const words = name.split(' ').map((word, index) => {
    if (index === 2) return isAnyMaster ? String.raw`\S+` : `["']?${escapeRegExp(word)}["']?`;
    return escapeRegExp(word).replace('replica', '(?:replica|slave)').replace('master', '(?:master|primary)');
  });
  return words.join(String.raw`[ \t]+`);
}

function wordsFrom(text: string, offset: number, form: Occurrence['form']): Occurrence['words'] {
  const source = {
    line: String.raw`[ \t]+(${QUOTED}|(?:${VARIABLE}|(?!\\n)[^\s"'])+)`,
    string: String.raw`[ \t]+(${QUOTED}|${BARE})`,
    option: String.raw`(?![ \t]*\n\s*[^\s-])${SEPARATOR}(?!["']?-[- ]|#|\d>|"?\$+@)(${QUOTED}|${BARE})`,
  }[form];
  const pattern = new RegExp(source, 'gy');
  pattern.lastIndex = offset;
  return [...text.matchAll(pattern)].map(({ 0: whole, 1: word, index }) => ({
    start: index + whole.length - word!.length,
    text: word!,
  }));
}

function findDirective(text: string, name: string, isAnyMaster = false): Occurrence[] {
  const directive = namePattern(name, isAnyMaster);
  const pattern = new RegExp(
    String.raw`(["']?)--${directive}\1(?=[\s,])|(?=\w)(?:(?<=^[ \t]*(?:- )?)()|(?<=["']|\\n|echo ))${directive}(?=[ \t])`,
    'gim',
  );
  const found = [...text.matchAll(pattern)].flatMap(
    ({ 0: whole, 1: quote, 2: atLineStart, index }): Occurrence[] => {
      const before = text.slice(text.lastIndexOf('\n', index) + 1, index);
      const form = quote !== undefined ? 'option' : atLineStart !== undefined ? 'line' : 'string';
      const words = wordsFrom(text, index + whole.length, form);
      const last = words.at(-1);
      if (last === undefined || /(?:^|\s)#|\bgrep\b[^|&;]*$/.test(before)) return [];
      return [{ form, start: index, end: last.start + last.text.length, words }];
    },
  );
  // A template may have a variable for the name of the master.
  const isTemplate =
    !isAnyMaster && found.length === 0 && /sentinel monitor +["']?(?:[$%<{@_]|[A-Z_]{4})/.test(text);
  return isTemplate ? findDirective(text, name, true) : found;
}

/** The first word of the directive's value, with its quotes and variables. */
export function writtenValueOf(text: string, name: string): string | undefined {
  return findDirective(text, name).at(-1)?.words[0]?.text;
}

/** Null if the directive is not there, or if `edit` gives up. */
function editEach(
  text: string,
  name: string,
  edit: (text: string, found: Occurrence) => string | null,
): string | null {
  const all = findDirective(text, name);
  return all.reduceRight((current, found) => current && edit(current, found), all.length === 0 ? null : text);
}

/** Words that are the same in `before` and `after` stay as written, and so keep their variables. */
export function replaceDirective(text: string, name: string, before: string, after: string): string | null {
  const [old, wanted] = [before.split(' '), after.split(' ')];
  return editEach(text, name, (current, { words, end }) => {
    if (words.length !== wanted.length) return replaceRange(current, [words[0]!.start, end], after);
    return words.reduceRight((result, { start, text: word }, index) => {
      const quote = /["']/.test(after) ? '' : /^(?:\\?["'])?/.exec(word)![0];
      return old[index] === wanted[index]
        ? result
        : replaceRange(result, [start, start + word.length], quote + wanted[index] + quote);
    }, current);
  });
}

export function removeDirective(text: string, name: string): string | null {
  return editEach(text, name, (current, { form, start, end }) => {
    const [before, after] = [current.slice(0, start), current.slice(end)];
    if (form === 'option') return before.replace(new RegExp(`${SEPARATOR}$`), '') + after;
    if (form === 'string') return before + after;
    const indent = /[ \t]*(?:- )?$/.exec(before)![0];
    return start === indent.length
      ? after.replace(/^\s*/, indent)
      : before.slice(0, -indent.length - 1) + after;
  });
}

/** The rest of an `echo` command: the closing quote, and the redirection if there is one. */
const ECHO_END = new RegExp(String.raw`^((?:\\?["'])?)(?:\s*>>?\s*(${QUOTED}|${BARE}))?`);

/** Adds a line after the directive `anchor`, in the way in which that one is written. */
export function addDirective(text: string, anchor: string, line: string): string | null {
  return editEach(text, anchor, (current, { form, start, end }) => {
    const [before, after] = [current.slice(current.lastIndexOf('\n', start) + 1, start), current.slice(end)];
    const insert = (offset: number, part: string) =>
      replaceRange(current, [end + offset, end + offset], part);
    if (form === 'option') return null;
    const lineBreak = /^\\+n/.exec(after) ?? /\\+n$/.exec(before);
    if (lineBreak !== null) return insert(0, lineBreak[0] + line);
    // These read best before the hostname to which they apply.
    if (form === 'line' && line.includes('-hostnames ')) return insert(start - end, `${line}\n${before}`);
    if (form === 'line') return insert(0, `\n${before}${line}`);
    const [rest, quote, file] = ECHO_END.exec(after)!;
    if (after.startsWith('\n')) return insert(0, /^\n */.exec(after)![0] + line);
    const echo = /echo (?:-e )?\\?["']?$/.exec(before);
    if (echo === null)
      return insert(quote!.length, `${/[[,]\s*["']$/.test(before) ? ',' : ''} ${quote}${line}${quote}`);
    const lead = before.slice(0, echo.index);
    const trail = /^ *(?:&&|;)? *\\?(?=\n)/.exec(after.slice(rest.length));
    const separator =
      trail !== null && /^\s*(?:RUN )?$/.test(lead)
        ? `${trail[0]}\n${trail[0] === '' ? lead : lead.replace('RUN', '   ')}`
        : ' && ';
    return insert(
      rest.length,
      `${separator}${echo[0]}${line}${quote}${file === undefined ? '' : ` >> ${file}`}`,
    );
  });
}

/** Adds an option to each call of a server, or of a Sentinel, in a command or script. */
export function addOption(text: string, option: string, isSentinel: boolean): string | null {
  const call = new RegExp(
    String.raw`\b(?:redis|valkey)-(?:server|sentinel)(?![\w.-])(?:(?:[ \t]+(?:\\\n\s*)?|\s+(?=--))(?!#|\d?>)(?:${QUOTED}|${BARE}))*`,
    'g',
  );
  const edited = text.replace(call, (whole, offset: number) => {
    const isMention = /(?:#|\b(?:echo|install|add|which)\b|\[ )[^&;|]*$/.test(
      text.slice(text.lastIndexOf('\n', offset) + 1, offset),
    );
    if (isMention || /-sentinel(?:\s|$)/.test(whole) !== isSentinel) return whole;
    return whole + (whole.match(/(?: \\)?\s+(?=--)/g)?.at(-1) ?? ' ') + option;
  });
  return edited === text ? null : edited;
}
