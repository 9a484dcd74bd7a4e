/** ioredis's connection to the master (its `stream`), and the writes that wait for that connection. */
import type { Reply } from '../../../commands.ts';
import type { HostPort } from '../../../network/address.ts';
import type { Host } from '../../../process.ts';
import { IOREDIS_CONNECTION_FAILURE_CPU_US, IOREDIS_CONNECTION_READY_CPU_US } from '../../calibration.ts';
import type { ClientErrorKind } from '../../refusals.ts';
import {
  closeLink,
  NEVER,
  openLink,
  sendHandshake,
  sendWrite,
  setTimer,
  settleWrite,
  spendCpuTime,
  stopTimer,
} from '../application.ts';
import { nodeKeepAlive } from '../keepAlive.ts';
import { listen, stopListening } from './failoverDetector.ts';
import { type IoredisClient, type IoredisState, isReader, scheduleRetry, TIMER } from './state.ts';

export function openStream(client: IoredisClient, host: Host, endpoint: HostPort): void {
  const { state } = client;
  state.stream = openLink(host, endpoint, nodeKeepAlive(state.options.keepAlive));
  state.status = 'connecting';
  if (state.stream === null) onStreamClosed(client, host, 'UNREACHABLE');
  else setTimer(client, host, TIMER.connecting, state.options.connectTimeout || null);
}

export function onStreamConnected(client: IoredisClient, host: Host): void {
  const { state } = client;
  stopTimer(client, TIMER.connecting);
  state.status = 'greeting';
  state.hasOrphanedWrites = state.sent.length > 0;
  sendHandshake(host, state.stream!, client.spec);
  setTimer(client, host, TIMER.socketTimeout, state.options.socketTimeout);
  if (state.options.failoverDetector) listen(client, host);
}

export function checkReadiness(client: IoredisClient, host: Host): void {
  if (client.state.options.enableReadyCheck) {
    host.send(client.state.stream!.connection, { kind: 'INFO', sections: [] });
  } else {
    becomeReady(client, host);
  }
}

/** Handles the ready check's INFO reply. If an ACL denies INFO, the client trusts the Sentinel. */
function onInfo(client: IoredisClient, host: Host, reply: Reply): void {
  if (reply.kind === 'error' && !reply.text.startsWith('NOPERM')) {
    rejectAll(client, host, 'CLOSED');
    endStream(client, host);
  } else if (reply.kind === 'info' && reply.info.loading) {
    setTimer(client, host, TIMER.readyCheck, Math.min(1_000_000, client.state.options.maxLoadingRetryTime));
  } else if (reply.kind === 'info' && reply.info.role !== (isReader(client) ? 'slave' : 'master')) {
    if (!client.state.rotates) skipAfterRoleMismatch(client.state);
    endStream(client, host);
  } else {
    becomeReady(client, host);
  }
}

function becomeReady(client: IoredisClient, host: Host): void {
  const { state } = client;
  const { endpoint } = state.stream!;
  spendCpuTime(client, host, IOREDIS_CONNECTION_READY_CPU_US);
  state.status = 'ready';
  state.attempts = 0;
  if (state.options.failoverDetector) preferCurrentSentinel(state);
  client.connectedTo = `${endpoint.host}:${endpoint.port}`;
  const unanswered = state.sent.splice(0);
  state.hasOrphanedWrites = false;
  for (const sequence of unanswered) {
    if (state.options.autoResendUnfulfilledCommands) transmit(client, host, sequence);
    else settleWrite(client, host, sequence, 'CLOSED');
  }
  for (const sequence of state.offline.splice(0)) transmit(client, host, sequence);
}

/** Rotates the Sentinel list so that the Sentinel that reported the master comes first. */
function preferCurrentSentinel(state: IoredisState): void {
  if (state.cursor > 1) state.sentinels.unshift(...state.sentinels.splice(state.cursor - 1));
  state.cursor = 0;
}

/**
 * Reproduces a quirk of ioredis 5: if the reported server has the wrong role, the library skips the next
 * Sentinel and continues with the one after it.
 */
function skipAfterRoleMismatch(state: IoredisState): void {
  state.cursor = Math.min(state.cursor + 2, state.sentinels.length);
  preferCurrentSentinel(state);
}

/**
 * Half-closes the connection. A real server then closes its side after reading all input. The model imitates
 * this by sending a PING and treating the reply as the server's close.
 */
export function endStream(client: IoredisClient, host: Host): void {
  const { state } = client;
  state.status = 'ending';
  host.send(state.stream!.connection, { kind: 'PING' });
  setTimer(client, host, TIMER.ending, state.options.disconnectTimeout);
}

export function destroyStream(client: IoredisClient, host: Host): void {
  closeLink(host, client.state.stream);
  onStreamClosed(client, host, 'TIMEOUT');
}

export function onStreamClosed(client: IoredisClient, host: Host, reason: ClientErrorKind): void {
  const { state } = client;
  for (const timer of [TIMER.connecting, TIMER.socketTimeout, TIMER.ending, TIMER.readyCheck])
    stopTimer(client, timer);
  spendCpuTime(client, host, IOREDIS_CONNECTION_FAILURE_CPU_US);
  stopListening(client, host);
  state.stream = null;
  state.status = 'away';
  if (!scheduleRetry(client, host, TIMER.retry, state.options.retryStrategy, ++state.attempts)) {
    giveUp(client, host, reason);
    return;
  }
  const { maxRetriesPerRequest } = state.options;
  if (maxRetriesPerRequest === null || state.attempts % (maxRetriesPerRequest + 1) !== 0) return;
  rejectAll(client, host, 'CLOSED');
}

export function giveUp(client: IoredisClient, host: Host, reason: ClientErrorKind): void {
  client.state.status = 'given-up';
  rejectAll(client, host, reason);
}

function rejectAll(client: IoredisClient, host: Host, reason: ClientErrorKind): void {
  const { state } = client;
  const rejected = state.hasOrphanedWrites
    ? state.offline.splice(0)
    : [...state.sent.splice(0), ...state.offline.splice(0)];
  for (const sequence of rejected) settleWrite(client, host, sequence, reason);
}

export function onStreamReply(client: IoredisClient, host: Host, reply: Reply): void {
  const { state } = client;
  const link = state.stream!;
  if (state.status === 'greeting') {
    setTimer(client, host, TIMER.socketTimeout, state.options.socketTimeout);
    if (link.handshakeReplies === 0) onInfo(client, host, reply);
    else if (--link.handshakeReplies === 0) checkReadiness(client, host);
    return;
  }
  const sequence = state.hasOrphanedWrites ? undefined : state.sent.shift();
  if (state.options.socketTimeout !== null) {
    setTimer(client, host, TIMER.socketTimeout, state.sent.length > 0 ? state.options.socketTimeout : null);
  }
  if (sequence !== undefined) settleWrite(client, host, sequence, reply);
  else if (state.status === 'ending') {
    closeLink(host, link);
    onStreamClosed(client, host, 'CLOSED');
  }
}

export function transmit(client: IoredisClient, host: Host, sequence: number): void {
  const { state } = client;
  sendWrite(client, host, state.stream!.connection, sequence);
  state.sent.push(sequence);
  if (state.options.socketTimeout !== null && client.timers[TIMER.socketTimeout] === NEVER) {
    setTimer(client, host, TIMER.socketTimeout, state.options.socketTimeout);
  }
}
