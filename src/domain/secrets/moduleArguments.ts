/** Modules are not simulated, and their arguments may be keys or passwords. */
import { lowerWordsOf, MODULE_KEYS, redisWords } from './publicWords.ts';
import type { Redact } from './redactCommands.ts';
import { STAND_IN, type StandIns } from './standIns.ts';
import { isShellWord } from './unsimulatedArguments.ts';
import { valueReplacer } from './valueReplacer.ts';

/** The keys of scripts, commands and messages, which may repeat an argument. */
const TEXT_KEYS = [
  'text',
  'command',
  'words',
  'args',
  'input',
  'installed',
  'environment',
  'notes',
  'message',
  'reply',
];
/** `KEY s3cret` in `--loadmodule /m.so KEY s3cret --port 6379`: they end at the next option, line or shell command. */
const LOAD_IN_TEXT =
  /\b(?:loadmodule|module load(?:ex)?)[ \t]+\S{0,500}(?:\.so|\$)\S*(.*?)(?=$|\\n|; | --| [&|>])/gim;
const MIN_LENGTH = 4;
/** A port or a count, such as `6379`. */
const SMALL_NUMBER = /^\d{1,5}$/;
const BETWEEN_WORDS = /[\s"']+/;
/** For a script that escapes an argument or joins it from several values, as in `user:s3cret`. */
const BETWEEN_PARTS = /[^\p{L}\d_.+-]+/u;

interface FoundArguments {
  readonly argumentLists: string[];
  /** Keys, names, paths and settings. Replacing one of them would change the run. */
  readonly names: Set<string>;
}

function collect(value: unknown, found: FoundArguments, key = '', isText = false): FoundArguments {
  if (typeof value === 'string') {
    if (MODULE_KEYS.includes(key)) found.argumentLists.push(value.replace(/^\S+/gm, ''));
    else if (!isText) found.names.add(value);
    else
      for (const [, list] of value.matchAll(LOAD_IN_TEXT))
        found.argumentLists.push(list!.replace(/\$\S*/g, ''));
  } else if (Array.isArray(value)) {
    const isCommand = isText && typeof value[0] === 'string';
    for (const each of isCommand ? [value.join(' ')] : value) collect(each, found, key, isText);
  } else if (typeof value === 'object' && value !== null)
    for (const [name, each] of value instanceof Map ? value : Object.entries(value)) {
      found.names.add(name);
      collect(each, found, name, isText || TEXT_KEYS.includes(name));
    }
  return found;
}

/** Too common to be a secret, such as `on`, `appendonly` or `6379`. */
const isOrdinary = (argument: string): boolean =>
  argument.length < MIN_LENGTH ||
  isShellWord(argument) ||
  lowerWordsOf(argument.replace(STAND_IN, '')).every((word) => redisWords().has(word)) ||
  SMALL_NUMBER.test(argument);

/** An argument is replaced wherever it stands, because a script may take it from a variable or a file. */
export function moduleArgumentReplacer(value: unknown, standIns: StandIns): Redact {
  const { argumentLists, names } = collect(value, { argumentLists: [], names: new Set() });
  const lists = argumentLists.join(' ');
  const candidates = new Set([BETWEEN_WORDS, BETWEEN_PARTS].flatMap((separator) => lists.split(separator)));
  const allNames = [...names].join('\n');
  /** The run depends on it elsewhere, as on the name `redis-1`. */
  const isName = (argument: string) => valueReplacer(new Map([[argument, '']]))(allNames) !== allNames;
  const secrets = [...candidates].filter(
    (each) => !isOrdinary(each) && !each.endsWith('\\') && !isName(each),
  );
  for (const secret of secrets) standIns.add(secret, '_');
  return valueReplacer(new Map(secrets.map((secret) => [secret, standIns.replacements.get(secret)!])));
}
