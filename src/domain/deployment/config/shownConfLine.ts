/** A config line as an output may show it. In a refused one, a password can be anywhere. */

import { takeWhile } from 'es-toolkit';
import { canonicalDirective, directiveNames } from '../../../../models/redis/config/directives.ts';
import { lazy } from '../../../util/memoize.ts';
import { MASK, OMITTED, shownValue } from '../../../util/text/shownWords.ts';
import { isRedisWord } from '../../shown/commandSyntax.ts';
import { isSecretName } from '../../shown/redactCommands.ts';
import { NAME, shownSetting } from '../../shown/shownSetting.ts';
import { supportsName } from '../versions/versionSupport.ts';
import type { ConfLine } from './confFile.ts';
import { GLOBAL_DIRECTIVES, SENTINEL_DIRECTIVES } from './sentinelGlobals.ts';

const allDirectives = lazy((): readonly string[] => [
  ...directiveNames(),
  ...SENTINEL_DIRECTIVES,
  'sentinel',
]);

/** The name of a directive, if some version has it or a similar one. */
export function shownDirective(word: string): string {
  const files = ['redis.conf', 'sentinel.conf'] as const;
  const isKnown = files.some((file) => supportsName(undefined, file, word.toLowerCase()) !== null);
  return isKnown ? word : shownValue(word, allDirectives());
}

/** What the user allows, if the directive is not checked. */
export const itemOfDirective = (word: string): string =>
  shownDirective(word) === OMITTED ? 'unknown-directive' : word;

const shownName = (word: string): string => (NAME.test(word) ? word : OMITTED);
const shownNumber = (word: string): string => (/^-?\d{1,5}$/.test(word) ? word : shownValue(word));
const shownCommandName = (word: string): string => (isRedisWord(word) ? word : OMITTED);

/** How each argument is shown, for the directives with several. A Sentinel's begin after the master's name. */
const ARGUMENTS: ReadonlyMap<string, readonly ((word: string) => string)[]> = new Map([
  ['replicaof', [shownName, shownNumber]],
  ['save', [shownNumber, shownNumber]],
  ['user', [shownName]],
  ['rename-command', [shownCommandName]],
  ['monitor', [shownName, shownNumber, shownNumber]],
  ['known-replica', [shownName, shownNumber]],
  ['known-sentinel', [shownName, shownNumber]],
]);

function shownArguments(directive: string, args: readonly string[]): string[] {
  const name = canonicalDirective(directive) ?? directive.toLowerCase();
  if (isSecretName(name)) return args.map(() => MASK);
  const forms = ARGUMENTS.get(name) ?? [(word: string): string => shownSetting(name, word)];
  return args.map((word, index) => {
    if (name === 'bind') return shownName(word);
    return forms[index]?.(word) ?? shownValue(word);
  });
}

function shownSentinelWords([directive, ...args]: readonly string[], masters: readonly string[]): string[] {
  if (directive === undefined) return [];
  const [master, ...values] = args;
  const name = directive.toLowerCase();
  if (master === undefined || GLOBAL_DIRECTIVES.has(name))
    return [shownDirective(directive), ...shownArguments(name, args)];
  const shownMaster = name === 'monitor' ? shownName(master) : shownValue(master, masters);
  return [shownDirective(directive), shownMaster, ...shownArguments(name, values)];
}

/** A line that has lost its line breaks holds several directives. */
function shownDirectives(words: readonly string[], masters: readonly string[]): string[] {
  const [directive, ...args] = words;
  if (directive === undefined) return [];
  const isSentinel = directive.toLowerCase() === 'sentinel';
  const startsNext = (word: string, index: number): boolean =>
    index >= (isSentinel ? 2 : 1) && (word === 'sentinel' || canonicalDirective(word) !== null);
  const own = takeWhile(args, (word, index) => !startsNext(word, index));
  return [
    shownDirective(directive),
    ...(isSentinel ? shownSentinelWords(own, masters) : shownArguments(directive, own)),
    ...shownDirectives(args.slice(own.length), masters),
  ];
}

const MAX_WORDS = 40;

/** Has one word for each word of the line before its comment. `masters` are the names that the file has declared. */
export function shownConfLine(
  line: Pick<ConfLine, 'words'> | undefined,
  masters: readonly string[] = [],
): string {
  const all = line?.words.slice(0, MAX_WORDS).map(({ text }) => text) ?? [];
  const words = takeWhile(all, (word) => !word.startsWith('#'));
  const shown = shownDirectives(words, masters).map((word) => (word === '' ? '""' : word));
  return [...shown, ...(words.length < all.length ? ['#', OMITTED] : [])].join(' ');
}
