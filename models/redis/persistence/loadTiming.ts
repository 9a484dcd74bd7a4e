/**
 * How long a load takes, and when the loader serves its sockets meanwhile: with every `loading-process-events-interval-bytes` of an
 * RDB, at the end of the RDB part of an AOF, and with every 1024 commands of the rest (R-CLK-5, R-LOAD-3).
 */

import type { Snapshot } from '../../commands.ts';
import { durationUs } from '../clock.ts';
import { snapshotSize } from '../keyspace.ts';
import type { RedisState } from '../state.ts';
import type { Load, LoadTiming } from './persistenceState.ts';

const COMMANDS_BETWEEN_CALLBACKS = 1024;
/** The time from the start of a load to its first byte. */
const OPENING_US = 100;
const NEVER = Number.POSITIVE_INFINITY;

type LoadingServer = Pick<RedisState, 'config' | 'machine'>;

interface LoadedSize {
  readonly bytes: number;
  readonly keys: number;
}

/** The timing of loading an RDB, or an AOF with `tail` commands behind its RDB part. */
export function timeLoad(
  state: LoadingServer,
  rdb: LoadedSize,
  tail: LoadedSize | null,
  flushUs = 0,
): LoadTiming {
  const rdbUs = flushUs + partUs(state, rdb);
  const tailUs = tail === null ? 0 : partUs(state, tail);
  const interval = state.config.loadingProcessEventsIntervalBytes;
  const isServed = interval > 0 && rdb.bytes > interval;
  return {
    lastingUs: rdbUs + tailUs,
    rdbUs,
    rdbCallbackUs: isServed ? Math.max(1, Math.floor((rdbUs * interval) / rdb.bytes)) : NEVER,
    tailCallbackUs: tail === null ? NEVER : tailPeriodUs(tailUs, tail.keys),
  };
}

/** The time to free the old data in a full resync, unless a thread does it. */
export function flushDurationUs({ config, machine }: LoadingServer, populatedKeys: number): number {
  if (config.replicaLazyFlush || config.replDisklessLoad === 'swapdb') return 0;
  return Math.round(populatedKeys * (machine.flushUsPerKey ?? 0));
}

/**
 * The timing of the load in a full resync. Call it while the replica still has its old data, whose flush it
 * includes.
 */
export function timeSyncLoad(state: RedisState, snapshot: Snapshot): LoadTiming {
  const rdb = { bytes: snapshot.rdbBytes, keys: snapshotSize(snapshot) };
  return timeLoad(state, rdb, null, flushDurationUs(state, state.keyspace.populatedKeys));
}

function tailPeriodUs(tailUs: number, commands: number): number {
  return commands === 0 ? 1 : Math.max(1, Math.floor((tailUs * COMMANDS_BETWEEN_CALLBACKS) / commands));
}

function partUs({ machine, config }: LoadingServer, { bytes, keys }: LoadedSize): number {
  if (keys === 0) return 0;
  const cachedBytes = Math.min(bytes, machine.cachedLoadBytes);
  return (
    durationUs(cachedBytes, machine.cachedLoadBytesPerSecond) +
    durationUs(bytes - cachedBytes, machine.loadBytesPerSecond) +
    Math.round(keys * keyDelayUs(config.keyLoadDelayUs, machine))
  );
}

/**
 * The delay for each key from `key-load-delay`, including the overshoot of the sleep. A negative setting -n
 * sleeps 1 microsecond every n keys.
 */
function keyDelayUs(keyLoadDelayUs: number, { sleepOvershootUs }: RedisState['machine']): number {
  if (keyLoadDelayUs > 0) return keyLoadDelayUs + sleepOvershootUs;
  return keyLoadDelayUs === 0 ? 0 : (1 + sleepOvershootUs) / -keyLoadDelayUs;
}

/** The first callback at or after `timeUs`; Infinity when none is left. */
export function callbackAfter(load: Load, timeUs: number): number {
  const { startedUs, endUs, timing } = load;
  const rdbEndUs = Math.min(startedUs + timing.rdbUs, endUs - 1);
  const inRdbUs = multipleAfter(startedUs, timing.rdbCallbackUs, timeUs, 1);
  if (inRdbUs < rdbEndUs) return inRdbUs;
  const inTailUs = multipleAfter(rdbEndUs, timing.tailCallbackUs, timeUs, 0);
  return inTailUs < endUs ? inTailUs : NEVER;
}

function multipleAfter(originUs: number, periodUs: number, timeUs: number, first: number): number {
  if (periodUs === NEVER) return NEVER;
  return originUs + Math.max(first, Math.ceil((timeUs - originUs) / periodUs)) * periodUs;
}

/**
 * The number of ticks that whileBlockedCron counts up to a load's last callback. They run nothing, but shift
 * the phase of the once-a-second jobs after the load. `startWallUs` is when the load began.
 */
export function blockedTickCount(timing: LoadTiming, startWallUs: number, tickMs: number): number {
  const { lastingUs, rdbUs, rdbCallbackUs, tailCallbackUs } = timing;
  let lastUs = rdbCallbackUs === NEVER ? -1 : Math.floor(rdbUs / rdbCallbackUs) * rdbCallbackUs;
  if (tailCallbackUs !== NEVER)
    lastUs = rdbUs + Math.floor((lastingUs - rdbUs) / tailCallbackUs) * tailCallbackUs;
  if (lastUs < 0) return 0;
  const passedMs = Math.floor((startWallUs + OPENING_US + lastUs) / 1000) - Math.floor(startWallUs / 1000);
  return Math.ceil(passedMs / tickMs);
}
