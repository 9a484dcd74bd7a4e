/**
 * Command execution in go-redis: a command takes a pooled connection or waits for one, and is retried up to
 * `MaxRetries` times.
 */
import type { Reply } from '../../../commands.ts';
import type { HostPort } from '../../../network/address.ts';
import type { Host } from '../../../process.ts';
import { drawBelow } from '../../../random.ts';
import { bulkStringsOf } from '../../discovery.ts';
import { type ClientErrorKind, errorKind } from '../../refusals.ts';
import { acknowledge, isSameEndpoint, reject, sendHandshake, sendWrite } from '../application.ts';
import { endpointsOf } from '../sentinelReplies.ts';
import { abandonDial, hasFreeSlot, nextWaitingCall, releaseConnection, startDial, takeIdle } from './pool.ts';
import {
  createCall,
  type GoRedisCall,
  type GoRedisClient,
  type GoRedisFailure,
  type GoRedisState,
  type MasterLookup,
  type Pool,
  setCallStep,
} from './state.ts';

export function startWrite(client: GoRedisClient, host: Host): void {
  const call = client.state.calls[0]!;
  call.attempt = 0;
  attemptCall(client, host, call);
}

export function startSentinelQuery(
  client: GoRedisClient,
  host: Host,
  pool: Pool,
  lookup: MasterLookup,
  query: GoRedisCall['query'],
): void {
  const call = createCall(pool, lookup, query);
  client.state.calls.push(call);
  attemptCall(client, host, call);
}

export function attemptCall(client: GoRedisClient, host: Host, call: GoRedisCall): void {
  const { pool } = call;
  const { PoolSize } = client.state.options;
  if (pool.isClosed) {
    endCall(client, host, call, false);
  } else if (!hasFreeSlot(client, pool)) {
    setCallStep(call, host, 'turn', poolTimeoutUs(client));
  } else {
    setCallStep(call, host, 'takes', null);
    call.pooled = takeIdle(client, host, pool);
    if (call.pooled !== null) {
      useConnection(client, host, call);
    } else if (pool.failedDials >= PoolSize) {
      onCallFailed(client, host, call, pool.lastFailure);
    } else {
      setCallStep(call, host, 'dial', null);
      startDial(client, host, pool, 'command', call);
    }
  }
}

export function resumeWaitingCall(client: GoRedisClient, host: Host, pool: Pool): void {
  const next = nextWaitingCall(client.state, pool);
  if (next !== null && hasFreeSlot(client, pool)) attemptCall(client, host, next);
}

function poolTimeoutUs({ state }: GoRedisClient): number {
  const { PoolTimeout, ReadTimeout } = state.options;
  return PoolTimeout ?? (ReadTimeout === null ? 30_000_000 : ReadTimeout + 1_000_000);
}

export function useConnection(client: GoRedisClient, host: Host, call: GoRedisCall): void {
  const { link, address, isHandshakeSent } = call.pooled!;
  const { sentinel } = call.pool;
  if (sentinel === null) client.connectedTo = address;
  if (isHandshakeSent) {
    transmit(client, host, call);
    return;
  }
  call.pooled!.isHandshakeSent = true;
  sendHandshake(host, link, sentinel ?? client.spec);
  awaitReply(client, host, call, 'greeting');
}

function transmit(client: GoRedisClient, host: Host, call: GoRedisCall): void {
  const { connection } = call.pooled!.link;
  if (call.query === null) sendWrite(client, host, connection, client.sequence);
  else {
    const command = call.query === 'master' ? 'GET-MASTER-ADDR-BY-NAME' : 'SENTINELS';
    host.send(connection, { kind: 'SENTINEL', words: [command, client.spec.masterName] });
  }
  awaitReply(client, host, call, 'reply');
}

function awaitReply(
  { state }: GoRedisClient,
  host: Host,
  call: GoRedisCall,
  step: 'greeting' | 'reply',
): void {
  setCallStep(call, host, step, state.options.ReadTimeout);
  if (state.options.ContextTimeoutEnabled && call.lookup !== null)
    call.dueUs = Math.min(call.dueUs, Math.max(host.nowUs, call.lookup.endsUs));
}

// --- Failure and completion -------------------------------------------------------------------------------------

/**
 * Retries a failed command after a backoff, or ends it. A Sentinel query is not retried once its master
 * lookup is over.
 */
export function onCallFailed(
  client: GoRedisClient,
  host: Host,
  call: GoRedisCall,
  failure: GoRedisFailure,
): void {
  const isObsolete = call.lookup?.isOver === true;
  if (failure.isFinal || isObsolete || call.attempt >= client.state.options.MaxRetries) {
    endCall(client, host, call, failure.endsLookup === true);
    if (call.lookup === null) reject(client, host, failure.reason);
    return;
  }
  call.attempt++;
  setCallStep(call, host, 'pause', backoffUs(client, call.attempt));
}

function backoffUs({ state, rng }: GoRedisClient, attempts: number): number {
  const { MinRetryBackoff, MaxRetryBackoff } = state.options;
  if (MinRetryBackoff === null) return 0;
  return Math.min(MinRetryBackoff + drawBelow(rng, MinRetryBackoff * 2 ** attempts), MaxRetryBackoff ?? 0);
}

/** Handles a lost connection or a read timeout during a command. */
export function onCallConnectionFailed(
  client: GoRedisClient,
  host: Host,
  call: GoRedisCall,
  reason: ClientErrorKind,
): void {
  releaseConnection(client, host, call, true);
  if (call.step === 'greeting') onHandshakeFailed(client, host, call, reason);
  else onCallFailed(client, host, call, { reason, isFinal: false });
}

/**
 * Handles a failed handshake. Real go-redis first retries the handshake `MaxRetries` times on the dead
 * connection. The model only adds the backoffs of those retries to the delay before the command is retried.
 */
function onHandshakeFailed(
  client: GoRedisClient,
  host: Host,
  call: GoRedisCall,
  reason: ClientErrorKind,
): void {
  onCallFailed(client, host, call, { reason, isFinal: reason === 'TIMEOUT' });
  if (call.step !== 'pause') return;
  for (let attempts = 1; attempts <= client.state.options.MaxRetries; attempts++)
    call.dueUs += backoffUs(client, attempts);
}

/** Ends a command. For a Sentinel query, queues the result for its master lookup. */
function endCall(
  client: GoRedisClient,
  host: Host,
  call: GoRedisCall,
  endsLookup: boolean,
  master: HostPort | null = null,
): void {
  const { state } = client;
  releaseConnection(client, host, call, false);
  abandonDial(client, call);
  setCallStep(call, host, 'nothing', null);
  if (call.lookup === null) return;
  state.calls = state.calls.filter((other) => other !== call);
  state.deferredSteps.push({ kind: 'answer', call, master, endsLookup });
}

/**
 * Cancels the Sentinel queries of a master lookup, except those that are already waiting for a handshake or a
 * reply.
 */
export function cancelUnsentQueries(client: GoRedisClient, host: Host, lookup: MasterLookup): void {
  for (const call of client.state.calls) {
    const isAsking = call.step === 'greeting' || call.step === 'reply';
    if (call.lookup === lookup && !isAsking) endCall(client, host, call, false);
  }
}

export function onReply(client: GoRedisClient, host: Host, call: GoRedisCall, reply: Reply): void {
  const { link } = call.pooled!;
  if (link.handshakeReplies > 0) {
    if (--link.handshakeReplies === 0) transmit(client, host, call);
  } else if (call.query === null) {
    onWriteReply(client, host, call, reply);
  } else {
    releaseConnection(client, host, call, false);
    if (call.query === 'others') learnSentinels(client.state, reply, call.pool);
    const [address, port] = call.query === 'master' ? bulkStringsOf(reply) : [];
    endCall(client, host, call, false, port === undefined ? null : { host: address!, port: Number(port) });
  }
}

function learnSentinels({ sentinels }: GoRedisState, reply: Reply, { sentinel }: Pool): void {
  for (const each of endpointsOf(reply, []))
    if (!sentinels.some((one) => isSameEndpoint(one, each))) sentinels.push({ ...sentinel!, ...each });
}

function onWriteReply(client: GoRedisClient, host: Host, call: GoRedisCall, reply: Reply): void {
  const reason = reply.kind === 'error' ? errorKind(reply.text) : null;
  releaseConnection(client, host, call, reason === 'READONLY');
  if (reason !== null) {
    onCallFailed(client, host, call, {
      reason,
      isFinal: !client.state.behaviour.retryableErrors.includes(reason),
    });
    return;
  }
  setCallStep(call, host, 'nothing', null);
  acknowledge(client, host);
}
