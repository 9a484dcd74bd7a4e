/** Commands on sets. */
import type { Reply } from '../../commands.ts';
import { array, bulk, integer, SYNTAX, texts } from '../../replies.ts';
import type { UnsortedSet } from '../../values.ts';
import { choiceArg, sample, sampleArgs } from './arguments.ts';
import type { Database, DataCommand, DataCommands } from './database.ts';
import { encodingOf } from './encoding.ts';
import { fail } from './errors.ts';
import { nonNegativeArg, positiveArg } from './numbers.ts';

const NO_MEMBERS: ReadonlySet<string> = new Set();

const membersAt = (data: Database, key: string) => data.get(key, 'set')?.members ?? NO_MEMBERS;
const setReply = (members: readonly string[]): Reply => ({ kind: 'set', items: members.map(bulk) });

/** Redis keeps a small set of integers in ascending order. */
export function membersOf(data: Database, set: UnsortedSet | null): string[] {
  if (set === null) return [];
  const members = [...set.members];
  return encodingOf(data, set) === 'intset'
    ? members.sort((one, other) => Number(BigInt(one) - BigInt(other)))
    : members;
}

function add(data: Database, key: string, names: readonly string[]): number {
  const { members } = data.edit(key, 'set');
  const before = members.size;
  for (const name of names) members.add(name);
  if (members.size > before) data.changed(key, 'sadd');
  return members.size - before;
}

function remove(data: Database, key: string, names: readonly string[], event: string): number {
  if (data.get(key, 'set') === null) return 0;
  const { members } = data.edit(key, 'set');
  const removed = names.filter((name) => members.delete(name)).length;
  if (removed > 0) data.changed(key, event);
  return removed;
}

/** SPOP. It is replicated as the removal of the members that were drawn. */
const spop: DataCommand = (data, [key = '', amount, ...rest]) => {
  if (rest.length > 0) fail(SYNTAX);
  const count = amount === undefined ? 1 : nonNegativeArg(amount);
  const members = membersAt(data, key);
  const drawn = sample(data, members, count);
  if (amount !== undefined && drawn.length > 0 && drawn.length === members.size)
    data.replicateAs(['DEL', key]);
  else for (const member of drawn) data.replicateAs(['SREM', key, member]);
  remove(data, key, drawn, 'spop');
  return amount === undefined ? bulk(drawn[0] ?? null) : setReply(drawn);
};

export type SetOperation = 'inter' | 'union' | 'diff';

function combine(data: Database, operation: SetOperation, keys: readonly string[]): UnsortedSet {
  const [first, ...others] = keys.map((key) => membersAt(data, key));
  const members =
    operation === 'union'
      ? [first!, ...others].flatMap((each) => [...each])
      : [...first!].filter((member) =>
          others.every((other) => other.has(member) === (operation === 'inter')),
        );
  return { type: 'set', members: new Set(members) };
}

function combination(operation: SetOperation): DataCommand {
  return (data, keys) => setReply(membersOf(data, combine(data, operation, keys)));
}

function storedCombination(operation: SetOperation): DataCommand {
  return (data, [target, ...keys]) => {
    const result = combine(data, operation, keys);
    data.store(target!, result, `s${operation}store`);
    return integer(result.members.size);
  };
}

const sintercard: DataCommand = (data, [amount, ...args]) => {
  const keyCount = positiveArg(amount, 'numkeys');
  if (keyCount > args.length) fail("ERR Number of keys can't be greater than number of args");
  let limit = 0;
  for (let at = keyCount; at < args.length; at += 2) {
    choiceArg(args[at], ['limit']);
    limit = nonNegativeArg(args[at + 1] ?? fail(SYNTAX), "ERR LIMIT can't be negative");
  }
  const { size } = combine(data, 'inter', args.slice(0, keyCount)).members;
  return integer(Math.min(size, limit || size));
};

export const SET_COMMANDS: DataCommands = {
  sadd: (data, [key, ...names]) => integer(add(data, key!, names)),
  srem: (data, [key, ...names]) => integer(remove(data, key!, names, 'srem')),
  smembers: (data, [key]) => setReply(membersOf(data, data.get(key!, 'set'))),
  scard: (data, [key]) => integer(membersAt(data, key!).size),
  sismember: (data, [key, name]) => integer(Number(membersAt(data, key!).has(name!))),
  smismember(data, [key, ...names]) {
    const members = membersAt(data, key!);
    return array(names.map((name) => integer(Number(members.has(name)))));
  },
  smove(data, [source = '', target = '', name = '']) {
    const from = data.get(source, 'set');
    if (from === null) return integer(0);
    data.get(target, 'set');
    if (!from.members.has(name)) return integer(0);
    if (source !== target) {
      remove(data, source, [name], 'srem');
      add(data, target, [name]);
    }
    return integer(1);
  },
  spop,
  srandmember(data, [key = '', ...args]) {
    if (args.length > 1) fail(SYNTAX);
    if (args.length === 0) return bulk(sample(data, membersAt(data, key), 1)[0] ?? null);
    const { count } = sampleArgs(args, '');
    return texts(sample(data, membersAt(data, key), count));
  },
  sinter: combination('inter'),
  sunion: combination('union'),
  sdiff: combination('diff'),
  sinterstore: storedCombination('inter'),
  sunionstore: storedCombination('union'),
  sdiffstore: storedCombination('diff'),
  sintercard,
};
