/** ioredis's connection to the master (its `stream`), and the writes that wait for that connection. */
import type { Reply } from '../../../commands.ts';
import type { Host } from '../../../process.ts';
import { IOREDIS_CONNECTION_FAILURE_CPU_US, IOREDIS_CONNECTION_READY_CPU_US } from '../../calibration.ts';
import type { OwnRefusal } from '../../refusals.ts';
import {
  closeLine,
  compute,
  type Endpoint,
  greet,
  NEVER,
  openLine,
  sendWrite,
  setTimer,
  settle,
  stopTimer,
} from '../application.ts';
import { nodeKeepAlive } from '../keepAlive.ts';
import { listen, stopListening } from './listeners.ts';
import { type Client, type Ioredis, isReader, TIMER, waitFor } from './state.ts';

export function openStream(client: Client, host: Host, endpoint: Endpoint): void {
  const { own } = client;
  own.stream = openLine(host, endpoint, nodeKeepAlive(own.options.keepAlive));
  own.status = 'connecting';
  if (own.stream === null) onStreamClosed(client, host, 'UNREACHABLE');
  else setTimer(client, host, TIMER.connecting, own.options.connectTimeout || null);
}

export function onStreamConnected(client: Client, host: Host): void {
  const { own } = client;
  stopTimer(client, TIMER.connecting);
  own.status = 'greeting';
  own.isStranded = own.sent.length > 0;
  greet(host, own.stream!, client.spec);
  setTimer(client, host, TIMER.silence, own.options.socketTimeout);
  if (own.options.failoverDetector) listen(client, host);
}

export function checkReadiness(client: Client, host: Host): void {
  if (client.own.options.enableReadyCheck) {
    host.send(client.own.stream!.connection, { kind: 'INFO', sections: [] });
  } else {
    becomeReady(client, host);
  }
}

/** Handles the ready check's INFO reply. If an ACL denies INFO, the client trusts the Sentinel. */
function onInfo(client: Client, host: Host, reply: Reply): void {
  if (reply.kind === 'error' && !reply.text.startsWith('NOPERM')) {
    rejectAll(client, host, 'CLOSED');
    endStream(client, host);
  } else if (reply.kind === 'info' && reply.info.loading) {
    setTimer(client, host, TIMER.readyCheck, Math.min(1_000_000, client.own.options.maxLoadingRetryTime));
  } else if (reply.kind === 'info' && reply.info.role !== (isReader(client) ? 'slave' : 'master')) {
    if (!client.own.rotates) skipAfterRoleMismatch(client.own);
    endStream(client, host);
  } else {
    becomeReady(client, host);
  }
}

function becomeReady(client: Client, host: Host): void {
  const { own } = client;
  const { endpoint } = own.stream!;
  compute(client, host, IOREDIS_CONNECTION_READY_CPU_US);
  own.status = 'ready';
  own.attempts = 0;
  if (own.options.failoverDetector) preferCurrentSentinel(own);
  client.connectedTo = `${endpoint.host}:${endpoint.port}`;
  const unanswered = own.sent.splice(0);
  own.isStranded = false;
  for (const sequence of unanswered) {
    if (own.options.autoResendUnfulfilledCommands) transmit(client, host, sequence);
    else settle(client, host, sequence, 'CLOSED');
  }
  for (const sequence of own.offline.splice(0)) transmit(client, host, sequence);
}

/** Moves the Sentinel that reported the master to the front of the list. */
function preferCurrentSentinel(state: Ioredis): void {
  if (state.cursor > 1) state.sentinels.unshift(...state.sentinels.splice(state.cursor - 1));
  state.cursor = 0;
}

/** After a role mismatch, version 5 intends to continue with the next Sentinel but skips one. */
function skipAfterRoleMismatch(state: Ioredis): void {
  state.cursor = Math.min(state.cursor + 2, state.sentinels.length);
  preferCurrentSentinel(state);
}

/**
 * Half-closes the connection. The server closes its side after reading all input; the reply to a PING stands
 * for that.
 */
export function endStream(client: Client, host: Host): void {
  const { own } = client;
  own.status = 'ending';
  host.send(own.stream!.connection, { kind: 'PING' });
  setTimer(client, host, TIMER.ending, own.options.disconnectTimeout);
}

export function destroyStream(client: Client, host: Host): void {
  closeLine(host, client.own.stream);
  onStreamClosed(client, host, 'TIMEOUT');
}

export function onStreamClosed(client: Client, host: Host, reason: OwnRefusal): void {
  const { own } = client;
  for (const timer of [TIMER.connecting, TIMER.silence, TIMER.ending, TIMER.readyCheck])
    stopTimer(client, timer);
  compute(client, host, IOREDIS_CONNECTION_FAILURE_CPU_US);
  stopListening(client, host);
  own.stream = null;
  own.status = 'away';
  if (!waitFor(client, host, TIMER.retry, own.options.retryStrategy, ++own.attempts)) {
    giveUp(client, host, reason);
    return;
  }
  const { maxRetriesPerRequest } = own.options;
  if (maxRetriesPerRequest === null || own.attempts % (maxRetriesPerRequest + 1) !== 0) return;
  rejectAll(client, host, 'CLOSED');
}

export function giveUp(client: Client, host: Host, reason: OwnRefusal): void {
  client.own.status = 'given-up';
  rejectAll(client, host, reason);
}

function rejectAll(client: Client, host: Host, reason: OwnRefusal): void {
  const { own } = client;
  const rejected = own.isStranded ? own.offline.splice(0) : [...own.sent.splice(0), ...own.offline.splice(0)];
  for (const sequence of rejected) settle(client, host, sequence, reason);
}

export function onStreamReply(client: Client, host: Host, reply: Reply): void {
  const { own } = client;
  const link = own.stream!;
  if (own.status === 'greeting') {
    setTimer(client, host, TIMER.silence, own.options.socketTimeout);
    if (link.greetings === 0) onInfo(client, host, reply);
    else if (--link.greetings === 0) checkReadiness(client, host);
    return;
  }
  const sequence = own.isStranded ? undefined : own.sent.shift();
  if (own.options.socketTimeout !== null) {
    setTimer(client, host, TIMER.silence, own.sent.length > 0 ? own.options.socketTimeout : null);
  }
  if (sequence !== undefined) settle(client, host, sequence, reply);
  else if (own.status === 'ending') {
    closeLine(host, link);
    onStreamClosed(client, host, 'CLOSED');
  }
}

export function transmit(client: Client, host: Host, sequence: number): void {
  const { own } = client;
  sendWrite(client, host, own.stream!.connection, sequence);
  own.sent.push(sequence);
  if (own.options.socketTimeout !== null && client.timers[TIMER.silence] === NEVER) {
    setTimer(client, host, TIMER.silence, own.options.socketTimeout);
  }
}
