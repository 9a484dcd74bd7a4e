/** The connection pools of go-redis: taking and releasing connections, and dialling new ones. */

import type { HostPort } from '../../../network/address.ts';
import type { Host } from '../../../process.ts';
import { drawBelow } from '../../../random.ts';
import { GO_REDIS_CONTEXT_ERROR_ONE_IN, GO_REDIS_DIAL_PAUSE_LATENESS_US } from '../../calibration.ts';
import { closeLink, NEVER, openLink } from '../application.ts';
import type {
  Dial,
  GoRedisCall,
  GoRedisClient,
  GoRedisFailure,
  GoRedisState,
  Pool,
  PooledConnection,
} from './state.ts';

// --- Connections ------------------------------------------------------------------------------------------------

/** True if the pool has a free slot. At most `PoolSize` connections can be in use or being dialled. */
export function hasFreeSlot({ state }: GoRedisClient, pool: Pool): boolean {
  const { calls, dials, options } = state;
  return calls.length + dials.length < options.PoolSize || countTakenSlots(state, pool) < options.PoolSize;
}

function countTakenSlots(state: GoRedisState, pool: Pool): number {
  let taken = countInUse(state, pool);
  for (const dial of state.dials) if (dial.pool === pool && dial.purpose !== 'probe') taken++;
  return taken;
}

function countInUse({ calls }: GoRedisState, pool: Pool): number {
  let used = 0;
  for (const call of calls) if (call.pool === pool && (call.pooled !== null || call.step === 'takes')) used++;
  return used;
}

/** The number of stale idle connections that a command discards before it dials a new one. */
const MAX_IDLE_TRIES = 3;

/** Takes a usable idle connection from the pool. Null if there is none. */
export function takeIdle(client: GoRedisClient, host: Host, pool: Pool): PooledConnection | null {
  for (let tries = 0; tries < MAX_IDLE_TRIES; tries++) {
    const pooled = client.state.options.PoolFIFO ? pool.idle.shift() : pool.idle.pop();
    fillPool(client, host, pool);
    if (pooled === undefined) return null;
    if (isUsable(client, host, pooled)) return pooled;
    closeLink(host, pooled.link);
  }
  return null;
}

function isUsable(
  { state }: GoRedisClient,
  host: Host,
  { link, createdUs, usedUs }: PooledConnection,
): boolean {
  const { ConnMaxLifetime, ConnMaxIdleTime } = state.options;
  return (
    link.connection !== 0 &&
    host.nowUs - createdUs <= (ConnMaxLifetime ?? NEVER) &&
    host.nowUs - usedUs < (ConnMaxIdleTime ?? NEVER)
  );
}

/** Returns a command's connection to the pool, or closes it if it is broken or the pool is closed. */
export function releaseConnection(
  client: GoRedisClient,
  host: Host,
  call: GoRedisCall,
  isBroken: boolean,
): void {
  const { pool, pooled } = call;
  if (pooled === null) return;
  call.pooled = null;
  if (isBroken || pool.isClosed) {
    closeLink(host, pooled.link);
    fillPool(client, host, pool);
  } else {
    pooled.usedUs = host.nowUs;
    pool.idle.push(pooled);
  }
  releaseSlot(client, pool);
}

function releaseSlot({ state }: GoRedisClient, pool: Pool): void {
  if (nextWaitingCall(state, pool) !== null) state.deferredSteps.push({ kind: 'turn', pool });
}

/** Returns the command that has waited longest for a slot in the pool. Null if none is waiting. */
export function nextWaitingCall({ calls }: GoRedisState, pool: Pool): GoRedisCall | null {
  return calls.find((call) => call.step === 'turn' && call.pool === pool) ?? null;
}

/** Dials connections in advance until the pool has `MinIdleConns` idle ones. */
export function fillPool(client: GoRedisClient, host: Host, pool: Pool): void {
  if (pool.idle.length < client.state.options.MinIdleConns) dialIdleConnections(client, host, pool);
}

function dialIdleConnections(client: GoRedisClient, host: Host, pool: Pool): void {
  const { dials, options } = client.state;
  const { MinIdleConns, PoolSize } = options;
  if (pool.isClosed || pool.failedDials >= PoolSize) return;
  const dialling = dials.filter((dial) => dial.pool === pool && dial.purpose === 'idle').length;
  const available = pool.idle.length + dialling;
  const wanted = Math.min(MinIdleConns - available, PoolSize - available - countInUse(client.state, pool));
  for (let i = 0; i < wanted && hasFreeSlot(client, pool); i++) startDial(client, host, pool, 'idle', null);
}

export function closePool({ state }: GoRedisClient, host: Host, pool: Pool): void {
  pool.isClosed = true;
  for (const { link } of pool.idle) closeLink(host, link);
  pool.idle.length = 0;
  for (const dial of state.dials) if (dial.pool === pool && dial.call === null) closeLink(host, dial.link);
  state.dials = state.dials.filter((dial) => dial.pool !== pool || dial.call !== null);
}

// --- Dials ------------------------------------------------------------------------------------------------------

const PROBE_PAUSE_US = 1_000_000;

export function startDial(
  client: GoRedisClient,
  host: Host,
  pool: Pool,
  purpose: Dial['purpose'],
  call: GoRedisCall | null,
): void {
  const { options, behaviour, dials } = client.state;
  const endsUs =
    behaviour.hasTotalDialTimeout && purpose !== 'probe'
      ? host.nowUs + (options.DialTimeout ?? NEVER)
      : NEVER;
  const dial: Dial = { pool, purpose, call, link: null, dueUs: NEVER, endsUs, failures: 0 };
  dials.push(dial);
  tryDial(client, host, dial);
}

function tryDial(client: GoRedisClient, host: Host, dial: Dial): void {
  const { state } = client;
  const { sentinel } = dial.pool;
  const endsUs = Math.min(dial.endsUs, host.nowUs + (state.options.DialTimeout ?? NEVER));
  dial.dueUs = NEVER;
  if (sentinel === null) state.deferredSteps.push({ kind: 'search', dial, endsUs });
  else connectDial(client, host, dial, sentinel, endsUs);
}

export function connectDial(
  client: GoRedisClient,
  host: Host,
  dial: Dial,
  endpoint: HostPort,
  endsUs: number,
): void {
  dial.link = openLink(host, endpoint);
  dial.dueUs = endsUs;
  if (dial.link === null) onDialAttemptFailed(client, host, dial, { reason: 'UNREACHABLE', isFinal: false });
}

export function onDialAttemptFailed(
  client: GoRedisClient,
  host: Host,
  dial: Dial,
  failure: GoRedisFailure,
): void {
  const { options, behaviour } = client.state;
  const { DialerRetries, DialerRetryTimeout } = options;
  closeLink(host, dial.link);
  dial.link = null;
  dial.pool.lastFailure = failure;
  const pauses = behaviour.hasTotalDialTimeout ? DialerRetries : DialerRetries - 1;
  if (dial.purpose === 'probe' || (dial.failures++ < pauses && host.nowUs < dial.endsUs)) {
    const pauseUs = dial.purpose === 'probe' ? PROBE_PAUSE_US : (DialerRetryTimeout ?? 0);
    dial.dueUs = host.nowUs + pauseUs + drawBelow(client.rng, GO_REDIS_DIAL_PAUSE_LATENESS_US);
  } else {
    onDialFailed(client, host, dial);
  }
}

function onDialFailed(client: GoRedisClient, host: Host, dial: Dial): void {
  const { pool, call } = dial;
  const { state } = client;
  removeDial(client, dial);
  if (++pool.failedDials === state.options.PoolSize && !pool.isClosed)
    startDial(client, host, pool, 'probe', null);
  const endsCall = pool.sentinel !== null && !state.behaviour.redialsSentinel;
  const failure = endsCall ? { ...pool.lastFailure, isFinal: true } : pool.lastFailure;
  if (call !== null) state.deferredSteps.push({ kind: 'fail', call, failure });
  releaseSlot(client, pool);
}

function removeDial({ state }: GoRedisClient, dial: Dial): void {
  state.dials = state.dials.filter((other) => other !== dial);
}

export function onDialConnected(client: GoRedisClient, host: Host, dial: Dial): void {
  const { pool } = dial;
  removeDial(client, dial);
  if (dial.purpose === 'probe' || pool.isClosed) {
    if (dial.purpose === 'probe') pool.failedDials = 0;
    closeLink(host, dial.link);
    if (dial.call !== null)
      client.state.deferredSteps.push({
        kind: 'fail',
        call: dial.call,
        failure: { reason: 'CLOSED', isFinal: true },
      });
    return;
  }
  const link = dial.link!;
  const address = `${link.endpoint.host}:${link.endpoint.port}`;
  const pooled = { link, address, isHandshakeSent: false, createdUs: host.nowUs, usedUs: host.nowUs };
  const call = dial.purpose === 'idle' ? null : (dial.call ?? findCallAwaitingDial(client, pool));
  if (call === null) {
    pool.idle.push(pooled);
    releaseSlot(client, pool);
    return;
  }
  abandonDial(client, call);
  call.pooled = pooled;
  client.state.deferredSteps.push({ kind: 'use', call });
}

/**
 * Finds a command that is waiting for a new connection. It gets the connection of a dial that outlived the
 * command that started it.
 */
function findCallAwaitingDial({ state }: GoRedisClient, pool: Pool): GoRedisCall | null {
  return (
    state.calls.find((call) => call.pool === pool && call.step === 'dial' && call.pooled === null) ?? null
  );
}

/** Detaches a command from its dial. The dial continues and keeps its pool slot until it ends. */
export function abandonDial({ state }: GoRedisClient, call: GoRedisCall): void {
  for (const dial of state.dials) if (dial.call === call) dial.call = null;
}

/** Handles a dial's deadline: a running attempt times out, or a pause ends and the next attempt starts. */
export function onDialDeadline(client: GoRedisClient, host: Host, dial: Dial): void {
  // Version 9.17 also pauses after the last attempt.
  const isExhausted = dial.purpose !== 'probe' && dial.failures >= client.state.options.DialerRetries;
  if (dial.link !== null) onDialAttemptFailed(client, host, dial, dialTimeoutFailure(client));
  else if (isExhausted) onDialFailed(client, host, dial);
  else tryDial(client, host, dial);
}

/**
 * The failure for a dial timeout. Go reports either a network timeout or the caller's expired context.
 * Version 9.17 treats the latter as the end of the master lookup.
 */
function dialTimeoutFailure({ state, rng }: GoRedisClient): GoRedisFailure {
  const isFinal = state.behaviour.hasTotalDialTimeout;
  return {
    reason: 'TIMEOUT',
    isFinal,
    endsLookup: isFinal && drawBelow(rng, GO_REDIS_CONTEXT_ERROR_ONE_IN) === 0,
  };
}
