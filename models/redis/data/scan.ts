/**
 * SCAN, HSCAN, SSCAN and ZSCAN. A cursor is a position among the hashes of the names, so a name that exists during a
 * whole scan is returned, whatever is added or deleted meanwhile.
 */
import type { Reply } from '../../commands.ts';
import { matchesGlob } from '../../glob.ts';
import { bitsOf } from '../../random.ts';
import { array, bulk, SYNTAX, texts } from '../../replies.ts';
import { populatedKey } from '../keyspace.ts';
import { choiceArg } from './arguments.ts';
import type { Database, DataCommand, DataCommands } from './database.ts';
import { encodingOf } from './encoding.ts';
import { fail } from './errors.ts';
import { integerArg, isIntegerScore } from './numbers.ts';
import { membersOf } from './sets.ts';
import { scoreText } from './sortedSet.ts';
import { typeOf, type ValueByType } from './valueTypes.ts';

/** Cursors from here on are positions among the populated keys. */
const HASH_RANGE = 2 ** 32;
/**
 * A scan takes at most about this many calls, since each looks at all names. COUNT is only a hint, so it may
 * be exceeded.
 */
const MAX_CALLS = 100;

export function matches(pattern: string, text: string): boolean {
  return text === '' ? pattern === '' || pattern === '*' : matchesGlob(pattern, text);
}

function cursorArg(text: string): number {
  const isValid = /^([+-]?\d+)?$/.test(text) && BigInt(text.replace(/^[+-]/, '')) < 2n ** 64n;
  return isValid ? Number(BigInt.asUintN(64, BigInt(text))) : fail('ERR invalid cursor');
}

function optionsOf(words: readonly string[], allowed: readonly ('match' | 'count' | 'type')[]) {
  const options = { pattern: '*', count: 10, type: null as string | null };
  for (let at = 0; at < words.length; at += 2) {
    const [option, value] = [choiceArg(words[at], allowed), words[at + 1] ?? fail(SYNTAX)];
    if (option === 'match') options.pattern = value;
    else if (option === 'type') options.type = value.toLowerCase();
    else options.count = integerArg(value);
    if (options.count < 1) fail(SYNTAX);
  }
  return options;
}

function step(names: readonly string[], cursor: number, count: number) {
  const share = Math.max(count / names.length, 1 / MAX_CALLS);
  const next = Math.min(HASH_RANGE, cursor + Math.ceil(share * HASH_RANGE));
  const found = names.filter((name) => {
    const hash = bitsOf(0, name) >>> 0;
    return hash >= cursor && hash < next;
  });
  return { next, found };
}

const scanReply = (cursor: number, items: readonly string[]): Reply =>
  array([bulk(String(cursor)), texts(items)]);

const scan: DataCommand = (data, [text, ...words]) => {
  const cursor = cursorArg(text!);
  const { pattern, count, type } = optionsOf(words, ['match', 'count', 'type']);
  let { next, found } =
    cursor < HASH_RANGE ? step(data.storedKeys(), cursor, count) : { next: cursor, found: [] };
  const end = HASH_RANGE + data.populatedKeys;
  while (next >= HASH_RANGE && next < end && found.length < count)
    found.push(populatedKey(next++ - HASH_RANGE));
  const wanted = found.filter((key) => {
    const value = data.peek(key);
    return value !== null && matches(pattern, key) && (type === null || typeOf(value) === type);
  });
  return scanReply(next >= end ? 0 : next, wanted);
};

function scanOf<Type extends 'hash' | 'set' | 'zset'>(
  type: Type,
  namesOf: (value: ValueByType[Type], data: Database) => readonly string[],
  itemsOf: (value: ValueByType[Type], name: string, data: Database, isCompact: boolean) => readonly string[],
): DataCommand {
  return (data, [key, text, ...words]) => {
    const cursor = cursorArg(text!);
    const value = data.get(key!, type);
    if (value === null) return scanReply(0, []);
    const { pattern, count } = optionsOf(words, ['match', 'count']);
    const names = namesOf(value, data);
    const isCompact = ['listpack', 'listpackex', 'intset'].includes(encodingOf(data, value));
    const { next, found } = isCompact ? { next: 0, found: names } : step(names, cursor, count);
    const items = found
      .filter((name) => matches(pattern, name))
      .flatMap((name) => itemsOf(value, name, data, isCompact));
    return scanReply(next % HASH_RANGE, items);
  };
}

export const SCAN_COMMANDS: DataCommands = {
  scan,
  hscan: scanOf(
    'hash',
    ({ fields }) => [...fields.keys()],
    ({ fields }, field) => [field, fields.get(field)!],
  ),
  sscan: scanOf(
    'set',
    (set, data) => membersOf(data, set),
    (_, member) => [member],
  ),
  zscan: scanOf(
    'zset',
    ({ members }) => members,
    ({ scores }, member, data, isCompact) => {
      const score = scores.get(member)!;
      // A listpack stores such a score as an integer, which ZSCAN returns as it is.
      return [member, isCompact && isIntegerScore(score) ? String(BigInt(score)) : scoreText(data, score)];
    },
  ),
};
