/**
 * When and how often keys were used, for the LRU and LFU policies. Redis compares a few random keys, and this
 * compares all. A key without an entry has not been used since it was loaded or written by a built-in client, and counts
 * as older than the others.
 */
import type { Host } from '../process.ts';
import { below, bitsAt } from '../random.ts';
import type { RedisConfig } from './config/config.ts';
import type { Keyspace, KeyUsage } from './keyspace.ts';
import type { RedisState } from './state.ts';

/** The logarithmic counter of LFU starts here, so that a new key is not the first to go. */
const NEW_KEY_FREQUENCY = 5;
const MAX_FREQUENCY = 255;
const MINUTE_US = 60_000_000;

/** The counter loses one for each `lfu-decay-time` without use. */
function decayed({ unmodelled }: RedisConfig, { atUs, frequency }: KeyUsage, nowUs: number): number {
  const periodMin = Number(unmodelled['lfu-decay-time'] ?? 1);
  const idleMin = Math.floor(nowUs / MINUTE_US) - Math.floor(atUs / MINUTE_US);
  return periodMin === 0 ? frequency : Math.max(0, frequency - Math.floor(idleMin / periodMin));
}

/** The higher the counter is, the less likely a use raises it. */
function raised({ config, counts }: RedisState, usage: KeyUsage, nowUs: number): number {
  const frequency = decayed(config, usage, nowUs);
  const odds = Math.max(0, frequency - NEW_KEY_FREQUENCY) * Number(config.unmodelled['lfu-log-factor'] ?? 10);
  const isRaised = below(bitsAt(counts.commands + counts.hits, nowUs), Math.min(odds + 1, 2 ** 32)) === 0;
  return isRaised ? Math.min(MAX_FREQUENCY, frequency + 1) : frequency;
}

/** Call it once for each key that a command has read or written. */
export function noteUse(state: RedisState, { nowUs }: Host, name: string): void {
  const { map, usage } = state.keyspace;
  if (!map.has(name)) return;
  const before = usage.get(name);
  const isCounted = before !== undefined && state.config.maxmemoryPolicy.endsWith('lfu');
  usage.delete(name);
  usage.set(name, { atUs: nowUs, frequency: isCounted ? raised(state, before, nowUs) : NEW_KEY_FREQUENCY });
}

/**
 * As `noteUse`, for a command that changes nothing. An LRM policy (least recently modified) ignores reads.
 */
export function noteRead(state: RedisState, host: Host, name: string): void {
  if (!state.config.maxmemoryPolicy.endsWith('lrm')) noteUse(state, host, name);
}

type KeyCandidates = ReadonlyMap<string, unknown>;

export function leastRecentlyUsed({ map, usage }: Keyspace, among: KeyCandidates): string | undefined {
  if (usage.size < map.size) for (const name of among.keys()) if (!usage.has(name)) return name;
  for (const name of usage.keys()) if (among.has(name)) return name;
  return undefined;
}

export function leastFrequentlyUsed(
  { keyspace, config }: RedisState,
  among: KeyCandidates,
  nowUs: number,
): string | undefined {
  let [least, lowest] = [leastRecentlyUsed(keyspace, among), MAX_FREQUENCY + 1];
  if (least === undefined || !keyspace.usage.has(least)) return least;
  for (const [name, usage] of keyspace.usage) {
    if (!among.has(name)) continue;
    const frequency = decayed(config, usage, nowUs);
    if (frequency < lowest) [least, lowest] = [name, frequency];
    // Stop at a key whose counter was never raised: later keys have had less time to decay, so none is lower.
    if (usage.frequency <= NEW_KEY_FREQUENCY) break;
  }
  return least;
}
