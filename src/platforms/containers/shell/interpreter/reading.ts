/** The built-in commands that read input or options into variables. */
import { readOptions } from '../common/optionTable.ts';
import { refuse, ShellCommandError } from '../common/shellErrors.ts';
import { readAll, type ShellStream } from '../common/streams.ts';
import { joinPieces, type Piece, separatorsOf, splitFields } from './fields.ts';
import type { Builtin } from './shell.ts';
import { argumentsOf, arrayOf } from './shellState.ts';
import { setElements, setVariable } from './variables.ts';

function takeLine(
  stream: ShellStream,
  end: string,
  limit: number,
  isRaw: boolean,
): [Piece[], isComplete: boolean] {
  const { text } = stream;
  const pieces: Piece[] = [];
  let [start, at] = [0, 0];
  for (; at < text.length && at < limit && text[at] !== end; at++) {
    if (isRaw || text[at] !== '\\') continue;
    pieces.push({ kind: 'expanded', text: text.slice(start, at++) });
    if ((text[at] ?? '\n') !== '\n') pieces.push({ kind: 'quoted', text: text[at]! });
    start = at + 1;
  }
  stream.text = text.slice(at + Number(at < limit));
  return [[...pieces, { kind: 'expanded', text: text.slice(start, at) }], at < text.length || at === limit];
}

export const read: Builtin = (args, shell) => {
  const { process, dialect } = shell;
  const { values, rest } = readOptions('read', args);
  const lacking = [...values.keys()].find((letter) =>
    dialect === 'dash' ? !'rp'.includes(letter) : letter === 'a' && !shell.isBash,
  );
  if (lacking || (dialect === 'dash' && rest.length === 0))
    throw new ShellCommandError(lacking ? `Illegal option -${lacking}` : 'arg count', 2);
  if (values.get('t') === '0' || rest.some((name) => /\W/.test(name))) refuse('this form of read');
  const typed = process.use.hasInput || values.has('u') ? undefined : process.host.readTerminal?.();
  const stream = typed ? { text: typed } : (process.streams[Number(values.get('u') ?? 0)] ?? { text: '' });
  const [pieces, isComplete] = takeLine(
    stream,
    (values.get('d') ?? '\n')[0] ?? '\0',
    Number(values.get('n') ?? Infinity),
    values.has('r'),
  );
  const [line, separators] = [joinPieces(pieces), separatorsOf(shell)];
  const starts: number[] = [];
  const fields = splitFields(pieces, separators, starts).map((field) => joinPieces(field));
  if (values.has('a')) setElements(shell, values.get('a')!, arrayOf(fields).elements);
  else if (rest.length === 0) setVariable(shell, ['REPLY'], line);
  else if (fields.length > rest.length)
    fields[rest.length - 1] = line
      .slice(starts[rest.length - 1])
      .replace(new RegExp(`[${separators.replace(/[^ \t\n]/g, '')}]+$`), '');
  for (const [index, name] of rest.entries()) setVariable(shell, [name], fields[index] ?? '');
  return Number(!isComplete);
};

export const mapfile: Builtin = (args, shell) => {
  const {
    values,
    rest: [name = 'MAPFILE'],
  } = readOptions('mapfile', args);
  const end = (values.get('d') ?? '\n')[0] ?? '\0';
  const lines = readAll(shell.process.streams[0]).split(end);
  const last = lines.pop()!;
  setElements(
    shell,
    name,
    arrayOf([...lines.map((line) => (values.has('t') ? line : line + end)), ...(last ? [last] : [])])
      .elements,
  );
  return 0;
};

/** Where `getopts` is within a word such as `-abc`. No script can name this variable. */
const LETTER_INDEX = 'OPTIND letter';

export const getopts: Builtin = ([letters = '', name = '', ...given], { state, isBash, dialect }) => {
  const { env } = state;
  const args = given.length > 0 ? given : argumentsOf(state);
  // `sh` starts over when the positional parameters are new.
  if (!isBash && state.scanned !== state.arrays.get('@')) env.set('OPTIND', '1');
  state.scanned = state.arrays.get('@');
  let index = Number(env.get('OPTIND')) || 1;
  const word = args[index - 1] ?? '';
  const at = Number(env.get(LETTER_INDEX) ?? 1);
  for (const each of ['OPTARG', LETTER_INDEX]) env.delete(each);
  if (word === '--' || !/^-./.test(word)) {
    env.set(name, '?').set('OPTIND', String(index + Number(word === '--')));
    return 1;
  }
  const letter = word[at] ?? '';
  const takesValue = letters.includes(`${letter}:`);
  const value = takesValue ? word.slice(at + 1) || args[index++] : undefined;
  if (takesValue || at + 1 === word.length) index++;
  else env.set(LETTER_INDEX, String(at + 1));
  const isValid = takesValue ? value !== undefined : letters.includes(letter);
  const isSilent = letters[0] === ':';
  if (isValid ? takesValue || dialect === 'dash' || dialect === 'ash' : isSilent)
    env.set('OPTARG', isValid ? (value ?? '') : letter);
  env
    .set(name, isValid ? letter : isSilent && takesValue ? ':' : '?')
    .set('OPTIND', String(Math.min(index, args.length + 1)));
  return 0;
};
