/** `echo` and `printf`. */

import { textAsBytes } from '../../../../util/text/rawBytes.ts';
import { fromBytes, withoutEscapes } from '../common/escapes.ts';
import { CONVERSION, fixed, padded } from '../common/formats.ts';
import { refuse, ShellCommandError } from '../common/shellErrors.ts';
import { execResult } from '../execResult.ts';
import { parseInteger } from './arithmetic.ts';
import type { Builtin, Shell } from './shell.ts';
import { setVariable, splitReference } from './variables.ts';

const OCTAL = { format: '[0-7]{1,3}', argument: '0?[0-7]{1,3}', bashEcho: '0[0-7]{0,3}' };

function unescaped({ dialect, isBash }: Shell, text: string, place: keyof typeof OCTAL): string {
  if (!text.includes('\\')) return text;
  const others = `${dialect === 'dash' ? '' : 'x[\\da-fA-F]{1,2}|'}[abefnrtv\\\\${isBash ? 'E' : ''}${isBash && place === 'format' ? `'"?` : ''}]`;
  if (/\\(?:c|[uU]00[0-7])/.test(text.replaceAll('\\\\', ''))) refuse('the escape \\c or \\u');
  return withoutEscapes(text, new RegExp(`\\\\(?:${OCTAL[place]}|${others})`, 'g'));
}

/** dash's always expands escapes, and knows only one `-n`. */
export const echo: Builtin = (args, shell) => {
  const isDash = shell.dialect === 'dash';
  const count = isDash
    ? Number(args[0] === '-n')
    : [...args, ''].findIndex((word) => !/^-[neE]+$/.test(word));
  const letters = args.slice(0, count).join('');
  const text = args.slice(count).join(' ') + (letters.includes('n') ? '' : '\n');
  if (!isDash && !(shell.isBash ? /e[^E]*$/ : /e/).test(letters)) return execResult(text);
  return execResult(
    unescaped(shell, /^(?:[^\\]|\\[^c]|\\$)*/.exec(text)![0], shell.isBash ? 'bashEcho' : 'argument'),
  );
};

function quoted(text: string): string {
  if (/[^ -~\t\n\r]/.test(text)) refuse('printf %q on control characters');
  if (/[\t\n\r]/.test(text))
    return `$'${JSON.stringify(text).slice(1, -1).replaceAll('\\"', '"').replaceAll("'", "\\'")}'`;
  return text.replace(/[^\w@%+=:./#~-]|^[#~]/g, '\\$&') || "''";
}

export const printf: Builtin = (args, shell) => {
  const words = [...args];
  const [, variable] = shell.isBash && words[0] === '-v' ? words.splice(0, 2) : [];
  if (words[0] === '--') words.shift();
  else if (/^-./s.test(words[0] ?? '') && shell.dialect !== 'ash')
    throw new ShellCommandError('usage: printf format [arguments]', 2);
  const format = words.shift() ?? refuse('printf without a format');
  let status = 0;
  const integer = (word = '0'): bigint => {
    const value = /^['"]./.test(word) ? BigInt(word.charCodeAt(1)) : parseInteger(word);
    if (value === null && (word !== '' || shell.dialect === 'ash')) status = 1;
    return (
      value ??
      (shell.dialect === 'ash' ? null : parseInteger(/^\s*-?(?:0x[\da-f]+|0[0-7]*|\d*)/.exec(word)![0])) ??
      0n
    );
  };
  const convert = (kind: string, precision?: number, word?: string): string => {
    if (kind === 's' || kind === 'c')
      return fromBytes(textAsBytes(word ?? '').slice(0, kind === 'c' ? 1 : precision));
    if (kind === 'b') return unescaped(shell, word ?? '', 'argument').slice(0, precision);
    if (kind === 'q' && shell.isBash) return quoted(word ?? '');
    if (kind === 'f' && /^-?\d*\.?\d+$/.test(word ?? '0')) return fixed(Number(word ?? 0), precision ?? 6);
    const radix = { d: 10, i: 10, u: 10, o: 8, x: 16, X: 16 }[kind] ?? refuse('this format of printf');
    const value = integer(word);
    if (value < 0n && !/[di]/.test(kind)) refuse('a negative number in an unsigned format');
    return value
      .toString(radix)
      .replace(/\w+/, (digits) =>
        (kind === 'X' ? digits.toUpperCase() : digits).padStart(precision ?? 0, '0'),
      );
  };
  const size = (text = '') => Number(text === '*' ? integer(words.shift()) : text);
  let output = '';
  for (let left = Infinity; words.length < left && (words.length > 0 || left === Infinity); ) {
    left = words.length;
    output += format.replace(CONVERSION, (text, flags, width, precision, kind) => {
      if (kind === undefined || kind === '%') return kind ?? unescaped(shell, text, 'format');
      const columns = size(width);
      return padded(
        convert(kind, precision === undefined ? precision : size(precision), words.shift()),
        flags,
        columns,
        !/[sbcq]/.test(kind),
      );
    });
  }
  if (variable === undefined) return execResult(output, status);
  setVariable(shell, splitReference(variable), output);
  return status;
};
