/** Small filters, for which just-bash's versions differ from the real ones. */

import { textAsBytes } from '../../../../util/text/rawBytes.ts';
import { escapedCharacter, fromBytes, withoutEscapes } from '../common/escapes.ts';
import { globRegex, longestMatch, posixRegex } from '../common/patterns.ts';
import { refuse, ShellCommandError } from '../common/shellErrors.ts';
import { execResult } from '../execResult.ts';
import type { Tool } from '../scriptHost.ts';
import { libraryTool, runLibrary } from './libraryTools.ts';
import {
  countOf,
  isBusybox,
  joinLines,
  linesOf,
  type OptionTool,
  readInputs,
  withOptions,
} from './toolCalls.ts';

type TextSubstitution = (text: string, values: ReadonlyMap<string, string>, isBusybox: boolean) => string;

/** A tool that edits the bytes of each input on their own. */
const filter =
  (edit: TextSubstitution, maxFiles = Infinity): OptionTool =>
  async ({ values, rest }, context, process) => {
    if (rest.length > maxFiles) refuse(`${context.name} with several files`);
    const [inputs, errors] = await readInputs(rest, context);
    const edited = inputs.map(({ text }) =>
      fromBytes(edit(textAsBytes(text), values, isBusybox(process, context.name))),
    );
    return execResult(edited.join(''), Number(errors !== ''), errors);
  };

const withEnds = (text: string): string[] => text.match(/[^\n]*\n|[^\n]+/g) ?? [];

const cat: OptionTool = async ({ values, rest }, context, process) => {
  const [inputs, errors] = await readInputs(rest, context);
  const target = process.streams[1]?.path;
  if (
    target &&
    inputs.some(({ path, text }) => text !== '' && context.fs.resolvePath(context.cwd, path) === target)
  )
    refuse('cat from a file into itself');
  const text = inputs.map((input) => input.text).join('');
  const numbered = () =>
    withEnds(isBusybox(process, 'cat') ? joinLines(linesOf(text)) : text)
      .map((line, index) => `${`${index + 1}`.padStart(6)}\t${line}`)
      .join('');
  return execResult(values.has('n') ? numbered() : text, Number(errors !== ''), errors);
};

export const headOrTail: OptionTool = async ({ values, rest }, context, { streams }) => {
  if (rest[0]?.startsWith('+')) refuse('tail +N without -n');
  const size = values.get('c') ?? values.get('n') ?? '10';
  const count = countOf(size);
  const [inputs, errors] = await readInputs(rest, context);
  const hasTitles = values.has('v') || (rest.length > 1 && !values.has('q'));
  const parts = inputs.map(({ path, text }) => {
    const items = values.has('c') ? [...textAsBytes(text)] : withEnds(textAsBytes(text));
    const start = Math.max(0, size[0] === '+' ? count - 1 : items.length - Math.abs(count));
    // `head` leaves the rest of a file, but not of a pipe, to the next command.
    if (context.name === 'head' && path === '-' && streams[0]?.path)
      streams[0].text = fromBytes(items.slice(count).join(''));
    const title = hasTitles ? `==> ${path === '-' ? 'standard input' : path} <==\n` : '';
    return title + fromBytes((context.name === 'head' ? items.slice(0, count) : items.slice(start)).join(''));
  });
  return execResult(parts.join(hasTitles ? '\n' : ''), Number(errors !== ''), errors);
};

const cut: TextSubstitution = (text, values, isBusybox) => {
  const delimiter = values.get('d') ?? '\t';
  if (
    delimiter.length !== 1 ||
    delimiter === '\n' ||
    (values.has('c') && values.size > 1 + Number(values.has('complement')))
  )
    refuse('this form of cut');
  const ranges = (values.get('f') ?? values.get('c') ?? '').split(',').map((range) => {
    const [, from, dash, to] =
      /^(?=.*\d)([1-9]\d*)?(?:(-)(\d*))?$/.exec(range) ?? refuse('cut without a valid list');
    return [Number(from ?? 1), Number(dash ? to || Infinity : from)] as const;
  });
  const isWanted = (_: string, index: number) =>
    ranges.some(([from, to]) => index + 1 >= from && index < to) !== values.has('complement');
  return joinLines(
    linesOf(text).flatMap((line) => {
      if (values.has('c')) return [...line].filter(isWanted).join('');
      const { length } = line.split(delimiter);
      if (
        isBusybox &&
        (line === ''
          ? values.has('s')
          : length > 1 && ranges.length > 1 && ranges.some(([from]) => from > length))
      )
        refuse("a case in which the versions of BusyBox's cut differ");
      if (length === 1) return values.has('s') ? [] : line;
      return line
        .split(delimiter)
        .filter(isWanted)
        .join(values.get('output-delimiter') ?? delimiter);
    }),
  );
};

const ALL_BYTES = Array.from({ length: 256 }, (_, code) => String.fromCharCode(code));

function charactersOf(set: string): string {
  if (/\[(?:=.=|.+\*\d*)\]|\\[^0-7abfnrtv\\"'-]/.test(set.replaceAll('\\\\', ''))) refuse('this set of tr');
  const plain = (item: string) => (item.length > 1 ? escapedCharacter(item.slice(1)) : item);
  return textAsBytes(set).replace(
    /\[:\w+:\]|(\\[0-7]{1,3}|\\?.)(?:-(\\[0-7]{1,3}|\\?.))?/gs,
    (found, from?: string, to?: string) => {
      const regex = from === undefined ? globRegex(`[${found}]`) : null;
      if (regex === null && to === undefined) return plain(from!);
      return (
        ALL_BYTES.filter((byte) => regex?.test(byte) ?? (byte >= plain(from!) && byte <= plain(to!))).join(
          '',
        ) || refuse('a reversed range of tr')
      );
    },
  );
}

const tr: OptionTool = ({ values, rest }, context, process) => {
  if (
    isBusybox(process, 'tr') &&
    /\\["'-]/.test(rest.join()) &&
    (!values.has('d') || rest[0]!.includes('\\-') || context.stdin.includes('\\'))
  )
    refuse('this set of tr');
  const [given = '', to] = rest.map(charactersOf);
  const [deletes, squeezes] = [values.has('d'), values.has('s')];
  if (!(deletes === squeezes ? [2] : deletes ? [1] : [1, 2]).includes(rest.length))
    refuse('tr with a wrong number of sets');
  if (to === '' && !deletes) throw new ShellCommandError('string2 must be non-empty');
  const from = values.has('c') ? ALL_BYTES.filter((byte) => !given.includes(byte)).join('') : given;
  let [output, previous] = ['', ''];
  for (const byte of textAsBytes(context.stdin)) {
    const index = from.lastIndexOf(byte);
    if (deletes && index !== -1) continue;
    const next = index === -1 || to === undefined ? byte : (to[index] ?? to.at(-1)!);
    if (!squeezes || next !== previous || !(to ?? from).includes(next)) output += next;
    previous = next;
  }
  return execResult(fromBytes(output));
};

const wc: OptionTool = (options, context, process) =>
  filter((text, values, isBusybox) => {
    const all = { l: text.split('\n').length - 1, w: text.match(/[^ \t-\r]+/g)?.length ?? 0, c: text.length };
    const counts = Object.entries(all).flatMap(([name, count]) =>
      values.size === 0 || values.has(name) ? `${count}` : [],
    );
    const gnuWidth = options.rest.length > 0 || process.streams[0]?.path ? `${all.c}`.length : 7;
    return `${[...counts.map((count) => count.padStart(counts.length === 1 ? 0 : isBusybox ? 9 : gnuWidth)), ...options.rest].join(' ')}\n`;
  }, 1)(options, context, process);

const uniq: TextSubstitution = (text, values) => {
  const keyOf = (line?: string) => (values.has('i') ? line?.toLowerCase() : line);
  const groups: string[][] = [];
  for (const line of linesOf(text)) {
    if (keyOf(line) === keyOf(groups.at(-1)?.[0])) groups.at(-1)!.push(line);
    else groups.push([line]);
  }
  const shown = groups.filter(({ length }) => !values.has(length > 1 ? 'u' : 'd'));
  return joinLines(shown.map((group) => (values.has('c') ? `${group.length} `.padStart(8) : '') + group[0]));
};

const order = <Key>(a: Key, b: Key) => Number(a > b) - Number(a < b);

function sortKeyOf(key: string, letters: string, separator?: string): (a: string, b: string) => number {
  const [, first, , last] = /^([1-9]\d*)([nrfV]*)(?:,(\d+)[nrfV]*)?$/.exec(key) ?? refuse('this key of sort');
  const flags = key.replace(/[\d,]/g, '') || letters;
  const keyOf = (line: string) => {
    const fields = separator ? line.split(separator) : (line.match(/[ \t]*[^ \t]*/g) ?? []);
    const text = fields.slice(Number(first) - 1, Number(last ?? Infinity)).join(separator ?? '');
    if (flags.includes('n')) return Number(/^\s*-?\d*\.?\d*/.exec(text)![0]) || 0;
    if (!flags.includes('V')) return flags.includes('f') ? text.toUpperCase() : text;
    return /^[a-z-]*(?:[1-9]\d*|0)(?:\.(?:[1-9]\d*|0))*$/.test(text)
      ? text.replace(/\d+/g, (digits) => digits.padStart(20, '0'))
      : refuse('sort -V on other text than versions');
  };
  return (a, b) => order(keyOf(a), keyOf(b)) * (flags.includes('r') ? -1 : 1);
}

const sort: OptionTool = async ({ values, all, rest }, context) => {
  const [inputs, errors] = await readInputs(rest, context);
  if (errors !== '') return execResult('', 2, errors);
  const given = values.has('k') ? all.flatMap(([name, key]) => (name === 'k' ? key : [])) : ['1'];
  const keys = given.map((key) => sortKeyOf(key, [...values.keys()].join(''), values.get('t')));
  if (!values.has('u') && !values.has('s')) keys.push(sortKeyOf('1', values.has('r') ? 'r' : ''));
  const compare = (a: string, b: string) => keys.reduce((sign, key) => sign || key(a, b), 0);
  const lines = inputs.flatMap(({ text }) => linesOf(text)).sort(compare);
  return execResult(
    joinLines(
      lines.filter(
        (line, index) => !values.has('u') || index === 0 || compare(lines[index - 1]!, line) !== 0,
      ),
    ),
  );
};

const paste: OptionTool = async (options, context, process) => {
  const { values, rest } = options;
  const isUneven = () => linesOf(context.stdin).length % rest.length > 0;
  if (!values.has('s') && rest.includes('-') && isBusybox(process, 'paste') && isUneven())
    refuse("BusyBox's paste on an incomplete row");
  if (isBusybox(process, 'paste') && rest.every((path) => path === '-') && context.stdin === '')
    return execResult();
  const all = options.all.map(([name, value]) => [name, withoutEscapes(value, /\\./g)] as const);
  return libraryTool({ values, all, rest: rest.length === 0 ? ['-'] : rest }, context, process);
};

export const expr: Tool = (args, context) => {
  const [text = '', operator, pattern = ''] = args[0] === 'match' ? [args[1], ':', args[2]] : args;
  if (args.length === 3 && operator === ':') {
    const match = longestMatch(posixRegex([pattern], 'basic', false, ['^', '']), text);
    const value = pattern.includes('\\(') ? (match?.[1] ?? '') : `${match?.[0].length ?? 0}`;
    return execResult(`${value}\n`, Number(/^0*$/.test(value)));
  }
  if (args.length === 3 && /^!?=$/.test(operator!) && /\D/.test(text + pattern))
    return (text === pattern) === (operator === '=') ? execResult('1\n') : execResult('0\n', 1);
  if (args.length <= 3 && /^[-+*/%]$/.test(operator ?? '') && /^$|[^-\d]/.test(text) && /^\d+$/.test(pattern))
    throw new ShellCommandError('non-integer argument', 2);
  const isKnown =
    /^(?:length\0[^\0]*|substr\0[^\0]*\0[1-9]\d*\0\d+|(?:\(\0)*-?\d+(?:\0(?:[-+*/%]|[<>]=?|!?=)\0(?:\(\0)*-?\d+(?:\0\))*)+)$/.test(
      args.join('\0'),
    );
  return isKnown ? runLibrary('expr', args, context) : refuse('this form of expr');
};

/** More lines than a prompt needs, and the status of a closed pipe. */
export const yes = withOptions(({ rest }) => execResult(`${rest.join(' ') || 'y'}\n`.repeat(10_000), 141));

export const TEXT_TOOLS: Readonly<Record<string, OptionTool>> = {
  base64: async (options, context, process) => {
    const [inputs] = options.values.has('d') ? await readInputs(options.rest, context) : [[]];
    const isValid = inputs.every(({ text }) =>
      /^(?:[a-z\d+/]{4})*(?:[a-z\d+/]{2}[a-z\d+/=]=)?$/i.test(text.replaceAll('\n', '')),
    );
    if (!isValid) refuse('base64 on invalid input');
    // The library returns text, which loses bytes that are not UTF-8.
    return inputs.length === 1
      ? execResult(fromBytes(atob(inputs[0]!.text)))
      : libraryTool(options, context, process);
  },
  cat,
  cut: filter(cut),
  head: headOrTail,
  od: filter((text, values) => {
    if (values.get('A') !== 'n' || values.get('t') !== 'x1') refuse('od for more than -An -tx1');
    const rows = text.slice(0, countOf(values.get('N') ?? `${text.length}`)).match(/.{1,16}/gs) ?? [];
    if (!values.has('v') && new Set(rows).size < rows.length) refuse('od on repeated lines');
    return joinLines(
      rows.map((row) => row.replace(/./gs, (byte) => ` ${byte.charCodeAt(0).toString(16).padStart(2, '0')}`)),
    );
  }, 1),
  paste,
  sort,
  tac: filter((text) => withEnds(text).reverse().join('')),
  tr,
  uniq: filter(uniq, 1),
  wc,
};
