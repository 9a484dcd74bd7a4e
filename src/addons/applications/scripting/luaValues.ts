/** Converts replies to and from the values that cross the boundary of lua-redis-wasm. */
import type { ReplyValue } from 'lua-redis-wasm';
import type { Protocol, Reply } from '../../../../models/commands.ts';
import { pairsOf } from '../../../../models/pairs.ts';
import { type Resp3Value, toResp2, toResp3 } from '../../../domain/resp/respValue.ts';

export const toBytes = (text: string): Buffer => Buffer.from(text, 'latin1');
export const toText = (bytes: unknown): string => (bytes as Buffer).toString('latin1');

/** A command's reply for `redis.call`, in the protocol that the script has chosen. */
export function toLua(reply: Reply, protocol: Protocol): ReplyValue {
  return luaValueOf(protocol === 2 ? toResp2(reply) : toResp3(reply));
}

function luaValueOf(value: Resp3Value): ReplyValue {
  switch (value.kind) {
    case 'null':
      return null;
    case 'bulk':
      return toBytes(value.text);
    case 'status':
      return { ok: toBytes(value.text) };
    case 'error':
      return { err: toBytes(value.text) };
    case 'integer':
      return BigInt(value.text);
    case 'boolean':
      return value.text === 't';
    case 'double':
      return { double: Number(value.text.replace('inf', 'Infinity')) };
    case 'bigNumber':
      return { big_number: toBytes(value.text) };
    case 'verbatim':
      return { verbatim_string: { format: toBytes('txt'), string: toBytes(value.text) } };
    case 'array':
    case 'push':
      return value.items.map(luaValueOf);
    case 'set':
      return { set: value.items.map(luaValueOf) };
    case 'map':
      return { map: pairsOf(value.items.map(luaValueOf)) };
  }
}

/** Reads the flat list that the prelude makes of a script's result. */
export function fromLua(list: readonly ReplyValue[]): Reply {
  let at = 0;
  const next = (): Reply => {
    const kind = toText(list[at++]);
    const content = list[at++];
    switch (kind) {
      case 'array':
      case 'set':
      case 'nestedMap':
        return { kind, items: Array.from({ length: content as number }, next) };
      case 'null':
        return { kind: 'bulk', text: null };
      case 'boolean':
        return { kind, value: content === 1 };
      default:
        return {
          kind: kind as 'bulk' | 'error' | 'status' | 'int64' | 'double' | 'bigNumber' | 'verbatim',
          text: toText(content),
        };
    }
  };
  return next();
}
