/** Passwords in commands, as somebody types them in a timeline or at redis-cli. */
import { type CommandNames, commandOf as knownCommand } from '../../../models/renaming.ts';
import { parseCli } from '../../domain/redis-cli/cliOptions.ts';
import { quotedText, wordsOf } from '../../util/text/quotedWords.ts';

/** What a password is called from now on. */
export type Rename = (text: string) => string;
type Words = readonly string[];

/** Directives and options that hold one. */
export const isSecretName = (name: string) => /pass|auth$/i.test(name);

/** In a rule of a user: `>password`, `#digest`, beside rules that are no secret. */
const SECRET_RULE = /^([><#!])(.+)$/s;

export function ruleWithout(rule: string, rename: Rename): string {
  const [, sign = '', secret] = SECRET_RULE.exec(rule) ?? [];
  return secret === undefined ? rule : sign + rename(secret);
}

const at = (words: Words, places: readonly number[], rename: Rename) =>
  words.map((word, place) => (places.includes(place) ? rename(word) : word));

/** Name, value, name, value, from a place on. */
function pairsFrom(start: number, words: Words, rename: Rename): string[] {
  return words.map((word, place) =>
    place > start && (place - start) % 2 === 1 && isSecretName(words[place - 1]!) ? rename(word) : word,
  );
}

/** `AUTH` among the options of a command, followed by so many words, of which the last is the password. */
function afterOption(words: Words, options: Readonly<Record<string, number>>, rename: Rename): string[] {
  const places = words.flatMap((word, place) => {
    const length = options[word.toUpperCase()];
    return length === undefined ? [] : [place + length];
  });
  return at(words, places, rename);
}

/** By the first word; each is given what follows it. */
const COMMANDS: Readonly<Record<string, (args: Words, rename: Rename) => readonly string[]>> = {
  AUTH: (args, rename) => at(args, [args.length - 1], rename),
  HELLO: (args, rename) => afterOption(args, { AUTH: 2 }, rename),
  MIGRATE: (args, rename) => afterOption(args, { AUTH: 1, AUTH2: 2 }, rename),
  CONFIG: (args, rename) => (/^set$/i.test(args[0] ?? '') ? pairsFrom(1, args, rename) : args),
  SENTINEL(args, rename) {
    if (/^set$/i.test(args[0] ?? '')) return pairsFrom(2, args, rename);
    return /^config$/i.test(args[0] ?? '') ? pairsFrom(2, args, rename) : args;
  },
  ACL: (args, rename) =>
    /^setuser$/i.test(args[0] ?? '') ? args.map((rule) => ruleWithout(rule, rename)) : args,
};

/** A name that neither Redis nor the configuration knows was given by a `rename-command` elsewhere: what follows it shows which it is. */
function commandOf(name: string, args: Words, names: CommandNames): string {
  const command = knownCommand(names, name) ?? name.toUpperCase();
  if (Object.hasOwn(COMMANDS, command)) return command;
  if (knownCommand(names, name) !== null) return '';
  if (/^setuser$/i.test(args[0] ?? '')) return 'ACL';
  if (/^set$/i.test(args[0] ?? '')) return 'CONFIG';
  return args.length === 1 || args.length === 2 ? 'AUTH' : '';
}

/** `names`: what the servers of the deployment call their commands. */
export function commandWithout([name, ...args]: Words, rename: Rename, names: CommandNames): string[] {
  if (name === undefined) return [];
  const command = commandOf(name, args, names);
  return [name, ...(command === '' ? args : COMMANDS[command]!(args, rename))];
}

/** `redis://user:password@host`. */
const IN_ADDRESS = /^(rediss?:\/\/(?:[^:@/]*:)?)([^@/]+)(?=@)/;

/** The words behind redis-cli: options, then a command. */
export function cliWithout(words: Words, rename: Rename, names: CommandNames): string[] {
  const parsed = parseCli(words, undefined);
  const options = words.slice(0, words.length - ('words' in parsed ? parsed.words.length : 0));
  const own = options.map((word, place) => {
    const before = options[place - 1] ?? '';
    if (before === '-u')
      return word.replace(
        IN_ADDRESS,
        (_, start: string, secret: string) => start + rename(decodeURIComponent(secret)),
      );
    return /^(-a|--pass)$/.test(before) ? rename(word) : word;
  });
  return [...own, ...commandWithout(words.slice(options.length), rename, names)];
}

/** A line that redis-cli reads: perhaps a number of times, then a command. Without a password it stays as it was typed. */
function lineWithout(line: string, rename: Rename, names: CommandNames): string {
  const words = wordsOf(line) ?? [];
  const start = /^\d+$/.test(words[0] ?? '') ? 1 : 0;
  const renamed = commandWithout(words.slice(start), rename, names);
  if (words.slice(start).every((word, place) => word === renamed[place])) return line;
  return [...words.slice(0, start), ...renamed.map(quotedText)].join(' ');
}

export const inputWithout = (input: string, rename: Rename, names: CommandNames) =>
  input
    .split('\n')
    .map((line) => lineWithout(line, rename, names))
    .join('\n');

/** The reply to CONFIG GET, and the like. */
export const replyWithout = (reply: Words, rename: Rename) => pairsFrom(0, reply, rename);
