/** A Redis command as an output may show it: the words whose meaning we know, and a mark for each of the others. */

import { lookUp } from '../../../models/lookUp.ts';
import { type CommandSpec, fitsArity, keysOf, specOf } from '../../../models/redis/syntax/commandSpecs.ts';
import type { CommandNames } from '../../../models/renaming.ts';
import { joinShown, MASK, OMITTED } from '../../util/text/shownWords.ts';
import { COMMAND_SYNTAX, isRedisTypo, isRedisWord } from './commandSyntax.ts';
import { redactCommand } from './redactCommands.ts';
import { NAME, NUMBER, shownSetting } from './shownSetting.ts';

const knownWord = (word: string): string => (isRedisWord(word) ? word : OMITTED);
const knownName = (word: string): string => (isRedisWord(word) || isRedisTypo(word) ? word : OMITTED);
export const ifMatching = (form: RegExp, word: string): string => (form.test(word) ? word : OMITTED);

/** For a command that is unknown or malformed. Its name and subcommand may have a typo. */
function knownWords(words: readonly string[]): string[] {
  const hasSubcommands: boolean = specOf(words.slice(0, 1))?.hasSubcommands ?? /^sentinel$/i.test(words[0]!);
  return words.map((word, index) => (index <= Number(hasSubcommands) ? knownName(word) : knownWord(word)));
}

function shownAclRule(rule: string): string {
  const bare: string = rule.replace(/^\(|\)$/g, '');
  if (/^(?:~|%[rw]+~|&)/i.test(bare) && (bare.endsWith('~') || NAME.test(bare.replace(/^.*?[~&]/, ''))))
    return rule;
  return bare.replace(/^[+-]/, '').split('|').every(isRedisWord) ? rule : OMITTED;
}

function shownSettings(words: readonly string[]): string[] {
  return words.map((word, index) => {
    if (index % 2 === 0) return knownName(word);
    const name: string = words[index - 1]!;
    return isRedisWord(name) ? shownSetting(name, word) : OMITTED;
  });
}

/** The placeholders of a syntax from `start` up to its next keyword. */
function placeholdersAt(syntax: readonly string[], start: number): string[] {
  const end: number = syntax.findIndex((part, index) => index >= start && !part.startsWith('<'));
  return syntax.slice(start, end < 0 ? undefined : end);
}

/** Null if an argument does not fit the syntax. */
function shownBySyntax(args: readonly string[], syntax: readonly string[]): string[] | null {
  const shown: string[] = [];
  let expected: string[] = placeholdersAt(syntax, 0);
  for (const [index, word] of args.entries()) {
    const placeholder: string | undefined = expected.shift();
    const rest: readonly string[] = args.slice(index);
    if (placeholder === '<settings>') return [...shown, ...shownSettings(rest)];
    if (placeholder === '<rules>') return [...shown, ...rest.map(shownAclRule)];
    if (placeholder === '<names>') return [...shown, ...rest.map((name) => ifMatching(NAME, name))];
    if (placeholder === '<number>' && !NUMBER.test(word)) return null;
    if (placeholder === '<name>' && word !== '' && !NAME.test(word)) return null;
    if (placeholder === undefined) {
      const keyword: number = syntax.indexOf(word.toLowerCase());
      if (keyword < 0) return null;
      expected = placeholdersAt(syntax, keyword + 1);
    }
    shown.push(placeholder === '<text>' ? OMITTED : word);
  }
  return shown;
}

/** The value of a data command is omitted even if it is a word of Redis. */
function shownKeys(spec: CommandSpec, words: readonly string[]): string[] {
  const positions: string[] = words.map((word, index) =>
    isPositional(spec, words, index) ? word : `\0${index}`,
  );
  const keys: string[] = keysOf(spec, positions).map(({ key }) => key);
  const nameLength: number = spec.name.split('|').length;
  return words.map((word, index) => (index < nameLength || keys.includes(`\0${index}`) ? word : OMITTED));
}

/** Whether a key specification reads the word itself: as the number of keys, or as the keyword before them. */
function isPositional(spec: CommandSpec, words: readonly string[], index: number): boolean {
  const word: string = words[index]!.toUpperCase();
  return spec.keySpecs.some(
    (keySpec) => keySpec.endsWith(`:${index}#`) || /:([A-Z]+)/.exec(keySpec)?.[1] === word,
  );
}

function shownByTable(words: readonly string[]): string[] {
  const spec: CommandSpec | undefined = specOf(words);
  if (spec !== undefined && !fitsArity(spec, words)) return knownWords(words);
  for (const length of [2, 1]) {
    const name: readonly string[] = words.slice(0, length);
    const syntax: string | undefined = lookUp(COMMAND_SYNTAX, name.join(' ').toLowerCase());
    if (syntax === undefined) continue;
    const args: string[] | null = shownBySyntax(words.slice(length), syntax.split(' '));
    return args === null ? knownWords(words) : [...name, ...args];
  }
  if (spec === undefined || spec.keySpecs.length === 0) return knownWords(words);
  return shownKeys(spec, words);
}

/**
 * Returns one word for each word of the command: itself, `MASK` for a password, or `OMITTED`. With the `names` of a
 * deployment, a renamed command gets its original name, because the new one is a secret.
 */
export function shownCommand(typed: readonly string[], names: CommandNames = new Map()): string[] {
  const [name, ...args] = typed;
  if (name === undefined) return [];
  const words: readonly string[] = [names.get(name.toUpperCase()) ?? name, ...args];
  const masked: readonly string[] = redactCommand(words, (password) => password && MASK, new Map());
  const isKnown: boolean = isRedisWord(words[0]!);
  return shownByTable(words).map((word, index) => {
    if (masked[index] === words[index]) return word;
    return isKnown ? masked[index]! : OMITTED;
  });
}

/** Joins shown words, with quotes where redis-cli needs them. */
export function shownLine(shown: readonly string[]): string {
  return joinShown(shown.map((word) => (/^[^\s"']+$/.test(word) ? word : JSON.stringify(word))));
}
