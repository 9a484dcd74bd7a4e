/**
 * The fast path of RPUSH, LPOP and BLPOP for the built-in queue clients, where no key expires or is observed.
 * `data/lists.ts` has the general case, which the lab loads on demand.
 */
import type { Reply, Request } from '../commands.ts';
import type { Host } from '../process.ts';
import { bulk, integer, NULL_ARRAY, texts, WRONG_TYPE } from '../replies.ts';
import { deleteKeys, editableValue, type Keyspace, putValue } from './keyspace.ts';
import { propagateWrite } from './propagate.ts';
import type { Client, RedisState } from './state.ts';
import { blockClient } from './wait.ts';

type RpushRequest = Extract<Request, { kind: 'RPUSH' }>;
type BlockingPop = Extract<Request, { kind: 'BLPOP' }>;

/** Null if the key holds something else. */
function editableList(keyspace: Keyspace, key: string): string[] | null {
  return Array.isArray(keyspace.map.get(key))
    ? editableValue<string[]>(keyspace, key, (list) => list.slice())
    : null;
}

/** Appends to a list, and returns its new length. Null if the key has another type. */
export function pushRight(keyspace: Keyspace, { key, values }: Omit<RpushRequest, 'kind'>): number | null {
  if (!keyspace.map.has(key)) putValue(keyspace, key, []);
  const list = editableList(keyspace, key);
  if (list === null) return null;
  for (const value of values) list.push(value);
  return list.length;
}

/**
 * Pops the first item, and deletes a list that becomes empty. Undefined if there is no item, and null if the
 * key has another type.
 */
export function popLeft(keyspace: Keyspace, key: string): string | null | undefined {
  if (!keyspace.map.has(key)) return undefined;
  const list = editableList(keyspace, key);
  if (list === null) return null;
  if (list.length === 1) deleteKeys(keyspace, [key]);
  return list.shift();
}

export function push(state: RedisState, host: Host, request: RpushRequest): Reply {
  const length = pushRight(state.keyspace, request);
  if (length === null) return WRONG_TYPE;
  propagateWrite(state, host, request);
  if (state.waiting.length > 0) state.readyKeys.add(request.key);
  return integer(length);
}

export function pop(state: RedisState, host: Host, { key }: { readonly key: string }): Reply {
  const item = take(state, host, key);
  return item === null ? WRONG_TYPE : bulk(item ?? null);
}

/** Pops the first item as `popLeft` does, and replicates that as LPOP, also for BLPOP (R-BLOCK-1). */
export function take(state: RedisState, host: Host, key: string): string | null | undefined {
  const item = popLeft(state.keyspace, key);
  if (typeof item === 'string') propagateWrite(state, host, { kind: 'LPOP', key });
  return item;
}

/** BLPOP: returns an item, or blocks the client until there is one. In a transaction it does not block. */
export function popOrWait(
  state: RedisState,
  host: Host,
  client: Client,
  { keys, timeoutMs }: BlockingPop,
  inTransaction: boolean,
): Reply | null {
  for (const key of keys) {
    const item = take(state, host, key);
    if (item === null) return WRONG_TYPE;
    if (item !== undefined) return texts([key, item]);
  }
  if (inTransaction) return NULL_ARRAY;
  const retries = keys.map((key) => ['BLPOP', key, '0']);
  blockClient(state, host, client, { for: 'keys', type: 'list', names: keys, retries }, timeoutMs);
  return null;
}
