/** Commands on hashes. */
import { OK } from '../../commands.ts';
import { pairsOf } from '../../pairs.ts';
import { array, bulk, integer, texts } from '../../replies.ts';
import { hasSince } from '../syntax/newerCommands.ts';
import { sample, sampleArgs } from './arguments.ts';
import type { Database, DataCommands } from './database.ts';
import { fail, failArity } from './errors.ts';
import { deleteField } from './fieldExpiry.ts';
import { longDoubleIn, sumText } from './longDouble.ts';
import { checkedSum, int64Arg, int64Reply, NOT_FLOAT } from './numbers.ts';

const NO_FIELDS: ReadonlyMap<string, string> = new Map();

const fieldsAt = (data: Database, key: string) => data.get(key, 'hash')?.fields ?? NO_FIELDS;

/** Sets fields, and returns how many are new. An increment keeps the expiry of its field. */
function setFields(
  data: Database,
  key: string,
  pairs: readonly (readonly [string, string])[],
  event: string,
): number {
  const { fields, expires } = data.edit(key, 'hash');
  const before = fields.size;
  for (const [field, text] of pairs) {
    fields.set(field, text);
    if (event === 'hset') expires?.delete(field);
  }
  data.changed(key, event);
  return fields.size - before;
}

function hset(data: Database, command: string, [key, ...args]: readonly string[]): number {
  return args.length % 2 === 1 ? failArity(command) : setFields(data, key!, pairsOf(args), 'hset');
}

export const HASH_COMMANDS: DataCommands = {
  hset: (data, args) => integer(hset(data, 'hset', args)),
  hmset(data, args) {
    hset(data, 'hmset', args);
    return OK;
  },
  hsetnx: (data, args) => integer(fieldsAt(data, args[0]!).has(args[1]!) ? 0 : hset(data, 'hsetnx', args)),
  hget: (data, [key, field]) => bulk(fieldsAt(data, key!).get(field!) ?? null),
  hmget(data, [key, ...names]) {
    const fields = fieldsAt(data, key!);
    return array(names.map((name) => bulk(fields.get(name) ?? null)));
  },
  hgetall: (data, [key]) => ({ kind: 'nestedMap', items: [...fieldsAt(data, key!)].flat().map(bulk) }),
  hkeys: (data, [key]) => texts([...fieldsAt(data, key!).keys()]),
  hvals: (data, [key]) => texts([...fieldsAt(data, key!).values()]),
  hlen: (data, [key]) => integer(fieldsAt(data, key!).size),
  hstrlen: (data, [key, field]) => integer(fieldsAt(data, key!).get(field!)?.length ?? 0),
  hexists: (data, [key, field]) => integer(Number(fieldsAt(data, key!).has(field!))),
  hdel(data, [key = '', ...names]) {
    if (data.get(key, 'hash') === null) return integer(0);
    const hash = data.edit(key, 'hash');
    const deleted = names.filter((name) => deleteField(hash, name)).length;
    if (deleted > 0) data.changed(key, 'hdel');
    return integer(deleted);
  },
  hincrby(data, [key = '', field = '', text]) {
    const amount = int64Arg(text);
    const old = int64Arg(fieldsAt(data, key).get(field) ?? '0', 'ERR hash value is not an integer');
    const value = checkedSum(old, amount);
    setFields(data, key, [[field, String(value)]], 'hincrby');
    return int64Reply(value);
  },
  hincrbyfloat(data, [key = '', field = '', text = '']) {
    const amount = longDoubleIn(text) ?? fail(NOT_FLOAT);
    if (amount === 'infinite') fail('ERR value is NaN or Infinity');
    const old = longDoubleIn(fieldsAt(data, key).get(field) ?? '0') ?? fail('ERR hash value is not a float');
    const sum = sumText(old, amount);
    setFields(data, key, [[field, sum]], 'hincrbyfloat');
    // HSET would clear the field's expiry on the replica. Redis 8 always replicates HSETEX here.
    const keepsExpiry =
      hasSince(data.state.traits, { redis: '8.0', valkey: '' }) || data.get(key, 'hash')!.expires?.has(field);
    data.replicateAs(
      keepsExpiry ? ['HSETEX', key, 'KEEPTTL', 'FIELDS', '1', field, sum] : ['HSET', key, field, sum],
    );
    return bulk(sum);
  },
  hrandfield(data, [key = '', ...args]) {
    if (args.length === 0) return bulk(sample(data, fieldsAt(data, key).keys(), 1)[0] ?? null);
    const { count, hasOption } = sampleArgs(args, 'withvalues');
    const fields = fieldsAt(data, key);
    const names = sample(data, fields.keys(), count);
    if (!hasOption) return texts(names);
    return { kind: 'pairs', items: names.flatMap((name) => [bulk(name), bulk(fields.get(name)!)]) };
  },
};
