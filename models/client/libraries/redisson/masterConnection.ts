/** Redisson's connection to the master, and the commands on it. */
import type { Reply } from '../../../commands.ts';
import type { HostPort } from '../../../network/address.ts';
import type { Host } from '../../../process.ts';
import { type ClientErrorKind, errorKind } from '../../refusals.ts';
import {
  acknowledge,
  closeLink,
  isSameEndpoint,
  openLink,
  reject,
  sendWrite,
  setTimer,
  stopTimer,
} from '../application.ts';
import { type RedissonClient, retryDelayUs, TIMER } from './state.ts';

/**
 * Switches to the reported master. A command that is waiting for a reply from the old master keeps waiting.
 */
export function changeMaster(client: RedissonClient, host: Host, endpoint: HostPort): void {
  const { state } = client;
  if (state.masterAddress !== null) {
    if (isSameEndpoint(state.masterAddress, endpoint)) return;
    dropMaster(client, host);
  }
  state.masterAddress = endpoint;
  connect(client, host);
}

function connect(client: RedissonClient, host: Host): void {
  const { state } = client;
  state.master = openLink(host, state.masterAddress!);
  if (state.master === null) onConnectFailed(client, host, 'UNREACHABLE');
  else setTimer(client, host, TIMER.connecting, state.options.connectTimeout);
}

/**
 * Closes the connection to the master. A command that was waiting for this connection waits for its next
 * attempt instead.
 */
function dropMaster(client: RedissonClient, host: Host): void {
  const { state } = client;
  if (state.step === 'connection') state.step = 'pause';
  stopTimer(client, TIMER.connecting);
  closeLink(host, state.master);
  state.master = null;
  state.isReady = false;
  state.sent = [];
}

export function onConnectFailed(client: RedissonClient, host: Host, reason: ClientErrorKind): void {
  const { state } = client;
  const isLast = state.step === 'connection' && state.attempt >= state.retryAttempts;
  dropMaster(client, host);
  if (client.isWriting && isLast) fail(client, host, reason);
}

// --- Writes -----------------------------------------------------------------------------------------------------

export function execute(client: RedissonClient, host: Host): void {
  const { state } = client;
  if (state.isReady) {
    send(client, host);
    return;
  }
  state.step = 'connection';
  setTimer(client, host, TIMER.command, retryDelayUs(client, client.state.attempt));
  if (state.master === null && state.masterAddress !== null) connect(client, host);
}

function send(client: RedissonClient, host: Host): void {
  const { state } = client;
  sendWrite(client, host, state.master!.connection, client.sequence);
  state.sent.push(client.sequence);
  state.step = 'reply';
  setTimer(client, host, TIMER.command, state.options.timeout);
}

/**
 * Handles the command timer. If no connection was available in time, the retry is immediate; after a reply
 * timeout, it follows a delay.
 */
export function onCommandTimer(client: RedissonClient, host: Host): void {
  const { state } = client;
  if (state.step !== 'pause' && state.attempt >= state.retryAttempts) {
    fail(client, host, 'TIMEOUT');
  } else if (state.step === 'reply') {
    pause(client, host);
  } else {
    state.attempt++;
    execute(client, host);
  }
}

function pause(client: RedissonClient, host: Host): void {
  client.state.step = 'pause';
  setTimer(client, host, TIMER.command, retryDelayUs(client, client.state.attempt));
}

export function fail(client: RedissonClient, host: Host, reason: ClientErrorKind | string): void {
  stopTimer(client, TIMER.command);
  reject(client, host, reason);
}

/** Error replies after which a command is retried. */
const RETRYABLE_ERRORS = [
  'LOADING',
  'READONLY',
  'MASTERDOWN',
  'CLUSTERDOWN',
  'TRYAGAIN',
  'NOREPLICAS',
  'BUSY',
];

function onCommandReply(client: RedissonClient, host: Host, reply: Reply): void {
  const { state } = client;
  const sequence = state.sent.shift()!;
  if (!client.isWriting || sequence !== client.sequence || state.step !== 'reply') return;
  if (reply.kind !== 'error') {
    stopTimer(client, TIMER.command);
    acknowledge(client, host);
    return;
  }
  const reason = errorKind(reply.text);
  if (RETRYABLE_ERRORS.includes(reason) && state.attempt < state.retryAttempts) pause(client, host);
  else fail(client, host, reason);
}

export function onMasterReply(client: RedissonClient, host: Host, reply: Reply): void {
  const { state } = client;
  const link = state.master!;
  if (link.handshakeReplies === 0) {
    onCommandReply(client, host, reply);
    return;
  }
  if (--link.handshakeReplies > 0) return;
  stopTimer(client, TIMER.connecting);
  state.isReady = true;
  client.connectedTo = `${link.endpoint.host}:${link.endpoint.port}`;
  if (client.isWriting && state.step === 'connection') send(client, host);
}
