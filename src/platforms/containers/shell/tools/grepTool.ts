import { valuesOf } from '../../../../util/parsing/commandOptions.ts';
import { allMatches, posixRegex, type RegexSyntax } from '../common/patterns.ts';
import { refuse, ShellCommandError } from '../common/shellErrors.ts';
import { execResult } from '../execResult.ts';
import { runLibrary } from './libraryTools.ts';
import { countOf, isBusybox, joinLines, linesOf, type OptionTool, readInputs } from './toolCalls.ts';

type OptionValues = ReadonlyMap<string, string>;

const SYNTAXES: Readonly<Record<string, RegexSyntax>> = {
  E: 'extended',
  egrep: 'extended',
  F: 'fixed',
  fgrep: 'fixed',
  P: 'perl',
};

/** `\d` is a digit for musl, and a letter or nothing for glibc. Charts have it in patterns whose result does not depend on that. */
function readingsOf(patterns: string[], syntax: RegexSyntax): string[][] {
  if (syntax === 'fixed' || syntax === 'perl' || !patterns.some((pattern) => pattern.includes('\\d')))
    return [patterns];
  return ['d', '[0-9]', '\0'].map((meaning) =>
    patterns.map((pattern) =>
      pattern.replace(/\[[^\]]+\]|\\./g, (found) => (found === '\\d' ? meaning : found)),
    ),
  );
}

/** The selected lines with their context. `label` has the file's name, if that is shown. */
function shownLines(
  lines: string[],
  selected: number[],
  regex: RegExp,
  values: OptionValues,
  label: string[],
): string[] {
  const [before = 0, after = 0] = ['B', 'A'].map((name) =>
    countOf(values.get(name) ?? values.get('C') ?? '0'),
  );
  const output: string[] = [];
  if (before + after === 0 && ['A', 'B', 'C'].some((name) => values.has(name)))
    refuse('grep with a context of 0');
  let next = 0;
  for (const [position, found] of selected.entries()) {
    if (before + after > 0 && next > 0 && found - before > next) output.push('--');
    const end = Math.min(found + after + 1, selected[position + 1] ?? lines.length);
    for (next = Math.max(next, found - before); next < end; next++) {
      const line = lines[next]!;
      for (const text of values.has('o') ? allMatches(regex, line).flatMap(([match]) => match || []) : [line])
        output.push(
          [...label, ...(values.has('n') ? [next + 1] : []), text].join(next === found ? ':' : '-'),
        );
    }
  }
  return output;
}

interface GrepCall {
  /** `grep`, `egrep` or `fgrep`. */
  readonly name: string;
  readonly fileCount: number;
  readonly isBusybox: boolean;
}

/** Returns one expression for each way in which the patterns can be read. Refuses options that do not combine. */
function regexesOf(
  patterns: string[],
  values: OptionValues,
  { name, fileCount, isBusybox }: GrepCall,
): RegExp[] {
  const [syntax = 'basic', other] = new Set([name, ...values.keys()].flatMap((each) => SYNTAXES[each] ?? []));
  const hasContext = ['A', 'B', 'C'].some((name) => values.has(name));
  const isOdd = values.has('o')
    ? hasContext || values.has('v') || (values.has('w') && isBusybox)
    : hasContext && (fileCount > 1 || (values.has('m') && isBusybox));
  if (other || isOdd || patterns.length === 0 || values.get('color') === 'always')
    refuse('this combination of options of grep');
  const around = (values.has('x') && ['^', '$']) || (values.has('w') && ['(?<!\\w)', '(?!\\w)']) || undefined;
  // GNU's ignores a repetition of nothing, as in `+switch-master`.
  const isLenient = syntax === 'extended' && !isBusybox;
  const sources = isLenient
    ? patterns.map((pattern) => pattern.replace(/(^|(?<!\\)[(|])\+(?=\w)/g, '$1'))
    : patterns;
  return readingsOf(sources, syntax).map((each) => posixRegex(each, syntax, values.has('i'), around));
}

export const grep: OptionTool = async (options, context, process) => {
  const { values } = options;
  let paths = [...options.rest];
  const given = values.has('e') || values.has('f') ? valuesOf(options, 'e') : paths.splice(0, 1);
  if (given.length === 0 && !values.has('f')) throw new ShellCommandError('no pattern', 2);
  const patterns = given.flatMap((text) => text.split('\n'));
  for (const path of valuesOf(options, 'f'))
    patterns.push(...linesOf((await readInputs([path], context))[0][0]?.text ?? ''));
  const regexes = regexesOf(patterns, values, {
    name: context.name,
    fileCount: paths.length,
    isBusybox: isBusybox(process, 'grep'),
  });
  const regex = regexes[0]!;
  const named = paths;
  if (values.has('r'))
    paths = linesOf(
      (await runLibrary('find', [...paths, '-type', 'f'], context)).stdout || refuse('grep -r without files'),
    );
  const showsNames = !values.has('h') && (values.has('H') || paths.length > 1 || paths[0] !== named[0]);
  const [inputs, errors] = await readInputs(paths, context);
  let stdout = '';
  let isFound = false;
  for (const { path, text } of inputs) {
    if (text.includes('\0')) refuse('grep on binary data');
    if (context.fs.resolvePath(context.cwd, path) === process.streams[1]?.path)
      refuse('grep from a file into itself');
    const lines = linesOf(text);
    const foundBy = (each: RegExp) =>
      lines.map((line) => (values.has('o') ? allMatches(each, line) : line.search(each) === -1)).join('\n');
    if (regexes.length > 1 && new Set(regexes.map(foundBy)).size > 1)
      refuse('\\d in grep, which the C libraries read differently');
    const selected = [...lines.keys()]
      .filter((index) => (lines[index]!.search(regex) === -1) === values.has('v'))
      .slice(0, countOf(values.get('m') ?? `${lines.length}`));
    const name = path === '-' ? '(standard input)' : path;
    const label = showsNames ? [name] : [];
    isFound ||= selected.length > 0;
    if (values.has('q')) continue;
    if (values.has('l')) stdout += selected.length > 0 ? `${name}\n` : '';
    else
      stdout += joinLines(
        values.has('c')
          ? [[...label, selected.length].join(':')]
          : shownLines(lines, selected, regex, values, label),
      );
  }
  return execResult(
    stdout,
    errors === '' || (isFound && values.has('q')) ? Number(!isFound) : 2,
    values.has('s') ? '' : errors,
  );
};
