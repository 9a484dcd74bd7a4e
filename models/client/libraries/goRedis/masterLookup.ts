/**
 * The master lookup of go-redis. Each dial to the master starts a lookup, which asks the current Sentinel. If
 * that fails, the lookup waits for a lock, asks that Sentinel once more, and then asks all Sentinels at once.
 * The first Sentinel to answer becomes the current one.
 */

import type { HostPort } from '../../../network/address.ts';
import type { Host } from '../../../process.ts';
import { drawUint32 } from '../../../random.ts';
import { cancelUnsentQueries, startSentinelQuery } from './commandCalls.ts';
import { closePool, connectDial, fillPool, onDialAttemptFailed } from './pool.ts';
import {
  createPool,
  type Dial,
  type GoRedisCall,
  type GoRedisClient,
  type GoRedisFailure,
  type MasterLookup,
} from './state.ts';
import { changeMaster, leaveSentinel, openListener } from './switchListener.ts';

export function startMasterLookup(client: GoRedisClient, host: Host, dial: Dial, endsUs: number): void {
  const { state } = client;
  const lookup: MasterLookup = { dial, endsUs, isOver: false, stage: 'waits', masterAddress: null };
  state.lookups.push(lookup);
  if (state.lockHolder === null) askCurrentSentinel(client, host, lookup);
}

function askCurrentSentinel(client: GoRedisClient, host: Host, lookup: MasterLookup): void {
  const { sentinelPool } = client.state;
  lookup.stage = 'once';
  if (sentinelPool === null) enqueue(client, host, lookup);
  else if (lookup.isOver) failLookup(client, host, lookup);
  else startSentinelQuery(client, host, sentinelPool, lookup, 'master');
}

function enqueue(client: GoRedisClient, host: Host, lookup: MasterLookup): void {
  lookup.stage = 'queues';
  client.state.queue.push(lookup);
  admitNext(client, host);
}

/**
 * Lets the next queued lookup ask the current Sentinel once more, or all Sentinels if there is no current
 * one.
 */
function admitNext(client: GoRedisClient, host: Host): void {
  const { state } = client;
  if (state.lockHolder !== null) return;
  const next = state.queue.shift();
  if (next === undefined) return;
  state.lockHolder = next;
  if (state.sentinelPool === null) {
    askAll(client, host, next);
  } else {
    next.stage = 'twice';
    if (next.isOver) failLookup(client, host, next);
    else startSentinelQuery(client, host, state.sentinelPool, next, 'master');
  }
}

/** Asks all Sentinels concurrently. The order in which the queries are sent is random. */
function askAll(client: GoRedisClient, host: Host, lookup: MasterLookup): void {
  const { state, rng } = client;
  lookup.stage = 'all';
  if (lookup.isOver) {
    endAskAllIfDone(client, host, lookup);
    return;
  }
  const shuffled = state.sentinels.map((sentinel) => ({ sentinel, turn: drawUint32(rng) }));
  shuffled.sort((one, other) => one.turn - other.turn);
  for (const { sentinel } of shuffled) {
    const pool = createPool(sentinel);
    fillPool(client, host, pool);
    startSentinelQuery(client, host, pool, lookup, 'master');
  }
}

/**
 * Handles the result of a Sentinel query. `master` is null if the query failed or the Sentinel reported no
 * address.
 */
export function onSentinelQueryResult(
  client: GoRedisClient,
  host: Host,
  { pool, lookup: search, query }: GoRedisCall,
  master: HostPort | null,
  endsLookup: boolean,
): void {
  const { state } = client;
  const lookup = search!;
  if (lookup.stage === 'all') {
    if (query === 'others') openListener(client, host);
    else if (master !== null && lookup.masterAddress === null)
      chooseSentinel(client, host, lookup, pool, master);
    else closePool(client, host, pool);
    endAskAllIfDone(client, host, lookup);
  } else if (master !== null) {
    finishLookup(client, host, lookup);
    dialTo(client, host, lookup, master);
  } else if (lookup.isOver || endsLookup) {
    failLookup(client, host, lookup);
  } else if (lookup.stage === 'once') {
    enqueue(client, host, lookup);
  } else {
    if (state.sentinelPool !== null) leaveSentinel(client, host);
    askAll(client, host, lookup);
  }
}

/**
 * Makes the first Sentinel that answered the current one. Only queries already sent to the others are still
 * awaited.
 */
function chooseSentinel(
  client: GoRedisClient,
  host: Host,
  lookup: MasterLookup,
  pool: GoRedisCall['pool'],
  master: HostPort,
): void {
  lookup.masterAddress = master;
  lookup.isOver = true;
  client.state.sentinelPool = pool;
  cancelUnsentQueries(client, host, lookup);
  startSentinelQuery(client, host, pool, lookup, 'others');
}

function endAskAllIfDone(client: GoRedisClient, host: Host, lookup: MasterLookup): void {
  const { state } = client;
  if (!state.lookups.includes(lookup) || state.calls.some((call) => call.lookup === lookup)) return;
  finishLookup(client, host, lookup);
  if (lookup.masterAddress !== null) dialTo(client, host, lookup, lookup.masterAddress);
  else
    onDialAttemptFailed(client, host, lookup.dial, {
      reason: 'NOMASTER',
      isFinal: state.behaviour.hasTotalDialTimeout,
    });
}

function dialTo(client: GoRedisClient, host: Host, { dial, endsUs }: MasterLookup, master: HostPort): void {
  changeMaster(client, host, master);
  connectDial(client, host, dial, master, endsUs);
}

const EXPIRED: GoRedisFailure = { reason: 'TIMEOUT', isFinal: true };

/**
 * Fails a lookup that has expired. If it was asking the current Sentinel for the second time, that Sentinel
 * is dropped, whatever the reason for the failure.
 */
function failLookup(client: GoRedisClient, host: Host, lookup: MasterLookup): void {
  if (lookup.stage === 'twice' && client.state.sentinelPool !== null) leaveSentinel(client, host);
  finishLookup(client, host, lookup);
  onDialAttemptFailed(client, host, lookup.dial, EXPIRED);
}

/**
 * Removes a lookup. If it held the lock on the choice of Sentinel, the blocked lookups resume, and then the
 * next queued one.
 */
function finishLookup(client: GoRedisClient, host: Host, ended: MasterLookup): void {
  const { state } = client;
  state.lookups = state.lookups.filter((other) => other !== ended);
  if (state.lockHolder !== ended) return;
  state.lockHolder = null;
  for (const each of state.lookups) if (each.stage === 'waits') askCurrentSentinel(client, host, each);
  admitNext(client, host);
}

/** Ends a lookup at its dial's deadline. Queries already sent to a Sentinel are still awaited. */
export function expireLookup(client: GoRedisClient, host: Host, expired: MasterLookup): void {
  expired.isOver = true;
  cancelUnsentQueries(client, host, expired);
}
