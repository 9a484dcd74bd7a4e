/** The arity, flags, ACL categories and keys of every command of Redis 7.0.15, simulated or not, and of the simulated later ones. */
import type { KeyAccess } from '../../acl/access.ts';
import { COMMAND_SPEC_TABLE } from './commandSpecTable.ts';
import type { CommandFlags } from './commandTable.ts';

export interface CommandSpec {
  /** `get`, or `client|kill`. */
  readonly name: string;
  /** The number of words, the name included; negative: at least so many. */
  readonly arity: number;
  readonly flags: CommandFlags;
  /** The flags as COMMAND INFO lists them. */
  readonly flagWords: readonly string[];
  /** The ACL categories, without `slow`, which applies to every command that is not `fast`. */
  readonly categories: readonly string[];
  /** As COMMAND INFO lists them. */
  readonly keyPositions: readonly [first: number, last: number, step: number];
  readonly keySpecs: readonly string[];
  readonly hasSubcommands: boolean;
}

/** COMMAND does not list these two flags. */
const MAY_REPLICATE = /^(eval|evalsha|fcall|s?publish|pfcount)$/;
const WHILE_SUBSCRIBED = /^([ps]?(un)?subscribe|ping|quit|reset)$/;

const listOf = (field: string) => (field === '-' ? [] : field.split(','));

function parseSpec(line: string): CommandSpec {
  const [name = '', arity, flags = '', categories = '', positions = '0,0,0', ...keySpecs] = line.split(' ');
  const flagWords = listOf(flags);
  return {
    name,
    arity: Number(arity),
    flags: {
      unknown: false,
      write: flagWords.includes('write'),
      denyOom: flagWords.includes('denyoom'),
      mayReplicate: MAY_REPLICATE.test(name),
      stale: flagWords.includes('stale'),
      noAsyncLoading: flagWords.includes('no_async_loading'),
      loading: flagWords.includes('loading'),
      noAuth: flagWords.includes('no_auth'),
      pubsub: WHILE_SUBSCRIBED.test(name),
      noMulti: flagWords.includes('no_multi'),
      versioned: false,
    },
    flagWords,
    categories: listOf(categories),
    keyPositions: positions.split(',').map(Number) as [number, number, number],
    keySpecs,
    hasSubcommands: COMMAND_SPEC_TABLE.includes(`\n${name}|`),
  };
}

let specs: ReadonlyMap<string, CommandSpec> | undefined;

/** By name. The table is parsed at its first use, because most runs need none of it. */
export function commandSpecs(): ReadonlyMap<string, CommandSpec> {
  specs ??= new Map(
    COMMAND_SPEC_TABLE.trim()
      .split('\n')
      .map(parseSpec)
      .map((spec) => [spec.name, spec]),
  );
  return specs;
}

/** The subcommand that the words name, or else the command. Undefined: Redis has no such command. */
export function specOf([name = '', subcommand]: readonly string[]): CommandSpec | undefined {
  const spec = name.includes('|') ? undefined : commandSpecs().get(name.toLowerCase());
  if (!spec?.hasSubcommands || subcommand === undefined) return spec;
  return commandSpecs().get(`${spec.name}|${subcommand.toLowerCase()}`) ?? spec;
}

export function fitsArity({ arity }: CommandSpec, words: readonly string[]): boolean {
  return arity < 0 ? words.length >= -arity : words.length === arity;
}

/**
 * The keys that a key specification selects. Null if the number of keys is wrong, which the command itself
 * reports.
 */
function keysBySpec(keySpec: string, words: readonly string[]): string[] | null {
  const [, start = '', form, last, step] = /:(\w+)(#|\/2|\.\.(-?\d)(\+2)?)?$/.exec(keySpec)!;
  const first = Number(start) || words.findIndex((word, at) => at > 0 && word.toUpperCase() === start) + 1;
  if (first === 0) return [];
  if (form === '#') {
    const count = Number.parseInt(words[first]!, 10);
    return count > 0 && first + count < words.length ? words.slice(first + 1, first + 1 + count) : null;
  }
  if (form === '/2') return words.slice(first, first + (words.length - first) / 2);
  const end = last === undefined ? first + 1 : Number(last) + 1 + (last.startsWith('-') ? words.length : 0);
  return words.slice(first, end).filter((_, at) => step === undefined || at % 2 === 0);
}

/** SET and BITFIELD need an access that depends on their options. */
function accessOf({ name }: CommandSpec, keySpec: string, words: readonly string[]): string {
  const has = (option: RegExp, from: number) => words.slice(from).some((word) => option.test(word));
  if (name === 'set' && !has(/^get$/i, 3)) return 'W';
  if (name === 'bitfield' && !has(/^(set|incrby)$/i, 2)) return 'R';
  return keySpec.slice(0, keySpec.indexOf(':'));
}

export function keysOf(spec: CommandSpec, words: readonly string[]): KeyAccess[] {
  const found: KeyAccess[] = [];
  for (const keySpec of spec.keySpecs) {
    const keys = keysBySpec(keySpec, words);
    if (keys === null) return [];
    for (const key of keys) found.push({ key, access: accessOf(spec, keySpec, words) });
  }
  return found;
}
