/**
 * `maxmemory`: before each command keys are evicted until there is room again; where none may be, commands that would take more are
 * refused.
 */

import type { Request } from '../../commands.ts';
import type { Host } from '../../process.ts';
import { below, bitsAt } from '../../random.ts';
import { propagateRemoval } from '../data/effects.ts';
import { signalRemoval } from '../data/signals.ts';
import { deleteKeys, memoryWith, populatedKey, removePopulated } from '../keyspace.ts';
import { leastFrequentlyUsed, leastRecentlyUsed } from '../keyUsage.ts';
import { propagateWrite } from '../propagate.ts';
import { type Client, isReplica, type RedisState } from '../state.ts';
import { flagsOf } from '../syntax/requestFlags.ts';
import { allocatedBytes, dataMemory, populatedKeyMemory } from './keyMemory.ts';

/**
 * An upper bound on the memory that a request adds. Commands that arrive as words count theirs when they run.
 */
function bytesOf(request: Request): number {
  if (request.kind === 'SET') return memoryWith(request.key, request.value);
  if (request.kind === 'RPUSH') return memoryWith(request.key, [...request.values]);
  return request.kind === 'DEBUG POPULATE' ? Number.POSITIVE_INFINITY : 0;
}

function evictablePopulatedKeys({ config, keyspace, limits }: RedisState): number {
  const keptKeys = config.maxmemoryPolicy.startsWith('allkeys') ? 0 : (limits?.persistentKeys ?? Infinity);
  return Math.max(0, keyspace.populatedKeys - keptKeys);
}

function victim(state: RedisState, { nowUs }: Host): string | undefined {
  const { config, keyspace, counts } = state;
  const { map, expires, populatedKeys } = keyspace;
  const [among = '', how] = config.maxmemoryPolicy.split('-');
  if (among === 'noeviction') return undefined;
  const evictable = evictablePopulatedKeys(state);
  const keys = among === 'volatile' ? expires : map;
  if (how === 'random' && keys.size > evictable)
    return [...keys.keys()][below(bitsAt(counts.evicted, nowUs), keys.size)];
  if (evictable > 0) return populatedKey(populatedKeys - 1);
  if (how === 'ttl') return [...expires].sort(([, one], [, other]) => one - other)[0]?.[0];
  return how === 'lfu' ? leastFrequentlyUsed(state, keys, nowUs) : leastRecentlyUsed(keyspace, keys);
}

/**
 * The memory of the backlog. Before 7.0 it is allocated in full. Bytes beyond its size wait for a replica,
 * and count as buffers.
 */
export function backlogMemory({
  backlog,
  config,
  traits,
}: Pick<RedisState, 'backlog' | 'config' | 'traits'>): number {
  if (backlog === null) return 0;
  const sizeBytes = config.replBacklogSizeBytes;
  return traits.copiesStreamPerReplica ? allocatedBytes(sizeBytes) : Math.min(backlog.histlen, sizeBytes);
}

const excessBytes = (state: RedisState): number => backlogMemory(state) - state.roomBytes;

/** Populated keys are evicted in batches, because there can be millions. */
const MAX_BATCH_KEYS = 10_000;

function evictPopulated(state: RedisState, host: Host): void {
  const { keyspace } = state;
  const keyBytes = populatedKeyMemory(keyspace.populatedValueBytes, state.limits?.keyLayout);
  const count = Math.min(
    evictablePopulatedKeys(state),
    MAX_BATCH_KEYS,
    Math.ceil(excessBytes(state) / keyBytes),
  );
  removePopulated(keyspace, count);
  state.roomBytes += count * keyBytes;
  state.counts.evicted += count;
  if (state.areKeysObserved)
    for (let index = 0; index < count; index++)
      signalRemoval(state, host, populatedKey(keyspace.populatedKeys + index), 'evicted');
  propagateWrite(state, host, { kind: 'EVICT', count });
}

/**
 * Evicts keys until the server is within `maxmemory`. Sets `isFull` if no key is left that may be evicted.
 */
function evict(state: RedisState, host: Host): void {
  while (excessBytes(state) > 0) {
    const key = victim(state, host);
    if (key === undefined) {
      state.isFull = true;
      return;
    }
    const value = state.keyspace.map.get(key);
    if (value === undefined) {
      evictPopulated(state, host);
      continue;
    }
    state.roomBytes += memoryWith(key, value);
    deleteKeys(state.keyspace, [key]);
    state.counts.evicted++;
    state.evicted.add(key);
    if (state.areKeysObserved) signalRemoval(state, host, key, 'evicted');
    propagateRemoval(state, host, key);
  }
}

/**
 * Enforces `maxmemory` before a request: evicts keys, and sets `isFull` if that is not enough (R-LOSS-18).
 */
export function makeRoom(state: RedisState, host: Host, request: Request): void {
  const { config, keyspace, limits } = state;
  const isIgnored = isReplica(state) && config.replicaIgnoreMaxmemory;
  state.isFull = false;
  if (isIgnored || excessBytes(state) > 0) {
    const limitBytes = config.maxmemoryBytes + (limits?.maxmemoryToleranceBytes ?? 0);
    state.roomBytes = isIgnored ? -1 : limitBytes - dataMemory(keyspace, limits?.keyLayout);
    if (isIgnored) return;
  }
  evict(state, host);
  if (!state.isFull) state.roomBytes -= bytesOf(request);
}

/** Whether a full server refuses the command. */
export function takesMemory({ traits }: RedisState, { queued }: Client, request: Request): boolean {
  if (queued === null) return flagsOf(request).denyOom;
  if (request.kind === 'EXEC') return queued.some((each) => flagsOf(each).denyOom);
  return traits.queuesWhenFull ? flagsOf(request).denyOom : request.kind !== 'DISCARD';
}
