/** Finds the arguments that a script's own function does not read. */
import { outlineOf, type TextSpan } from './scriptOutline.ts';

const DEFINITION = /(?<![\w.-])[\w.-]+(?=[ \t]*\([ \t]*\))|(?<=\bfunction )[\w.-]+/g;
const READS_ALL = /\$\{?[@*#!]|\b(?:shift|getopts|eval|source)\b|[\s;]\.\s|\bfor \w+\s*(?:;|do\b)/;
const RUNS_ARGUMENTS = /(?<=(?:[^\\]\n|[;{!]|\b(?:do|then|if|until|while))[ \t]{0,40})"\$@"/g;
/** Expands to exactly one argument. */
const ONE_WORD = /^(?:"[^"@]*"|'[^']*'|[^"'$`*?[{])*$/;
const UNKNOWN_BODY = '$*';

/** The bodies by name. Those of the same name are joined. */
export function functionsIn(scripts: readonly string[]): ReadonlyMap<string, string> {
  const bodies = new Map<string, string>();
  for (const script of new Set(scripts)) {
    const definitions = [...script.matchAll(DEFINITION)];
    if (definitions.length === 0) continue;
    const open: number[] = [];
    const ends = new Map<number | undefined, number>();
    for (const { words } of outlineOf(script).commands)
      for (const [index, { start, text }] of words.entries())
        if (text === '{') open.push(start);
        else if (text === '}' && index === 0) ends.set(open.pop(), start);
    for (const { 0: name, index } of definitions) {
      const start = index + /^[\w.-]+[ \t]*(?:\([ \t]*\))?\s*/.exec(script.slice(index))![0].length;
      const body = ends.has(start) && open.length === 0 ? script.slice(start, ends.get(start)) : UNKNOWN_BODY;
      bodies.set(name, `${bodies.get(name) ?? ''}\n${body}`);
    }
  }
  return bodies;
}

/** Whether the function only runs its arguments as a command, as one that retries does. */
export function isWrapper(body: string): boolean {
  const rest = body.replace(RUNS_ARGUMENTS, '');
  return rest !== body && !READS_ALL.test(rest) && !/\$\{?[1-9]|=\(/.test(rest);
}

export function unreadArguments(body: string, args: readonly TextSpan[]): readonly TextSpan[] {
  if (READS_ALL.test(body)) return [];
  const read = [...body.matchAll(/\$(?:([1-9])|\{(\d+))/g)].map((match) => Number(match[1] ?? match[2]) - 1);
  if (read.length === 0) return args;
  const uncertain = args.findIndex(({ text }) => !ONE_WORD.test(text));
  return args.filter((_, index) => !read.includes(index) && (uncertain < 0 || index < uncertain));
}
