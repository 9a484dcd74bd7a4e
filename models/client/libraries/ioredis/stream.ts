/** The connection of ioredis to the master, and the writes that wait for it. */
import type { Reply } from '../../../commands.ts';
import type { Host } from '../../../process.ts';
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

/** What it computes when a connection to the master fails, and before it uses one. */
const FAILURE_US = 600;
const GREETING_US = 3800;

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

/** Who may not ask for INFO takes the Sentinel's word for it. */
function onInfo(client: Client, host: Host, reply: Reply): void {
  if (reply.kind === 'error' && !reply.text.startsWith('NOPERM')) {
    rejectAll(client, host, 'CLOSED');
    endStream(client, host);
  } else if (reply.kind === 'info' && reply.info.loading) {
    setTimer(client, host, TIMER.readyCheck, Math.min(1_000_000, client.own.options.maxLoadingRetryTime));
  } else if (reply.kind === 'info' && reply.info.role !== (isReader(client) ? 'slave' : 'master')) {
    if (!client.own.rotates) passOver(client.own);
    endStream(client, host);
  } else {
    becomeReady(client, host);
  }
}

function becomeReady(client: Client, host: Host): void {
  const { own } = client;
  const { endpoint } = own.stream!;
  compute(client, host, GREETING_US);
  own.status = 'ready';
  own.attempts = 0;
  if (own.options.failoverDetector) preferCurrent(own);
  client.connectedTo = `${endpoint.host}:${endpoint.port}`;
  const unanswered = own.sent.splice(0);
  own.isStranded = false;
  for (const sequence of unanswered) {
    if (own.options.autoResendUnfulfilledCommands) transmit(client, host, sequence);
    else settle(client, host, sequence, 'CLOSED');
  }
  for (const sequence of own.offline.splice(0)) transmit(client, host, sequence);
}

/** The sentinel that named the master comes first from now on. */
function preferCurrent(own: Ioredis): void {
  if (own.cursor > 1) own.sentinels.unshift(...own.sentinels.splice(own.cursor - 1));
  own.cursor = 0;
}

/** Version 5 means to go on with the next sentinel, and goes on with the one after it. */
function passOver(own: Ioredis): void {
  own.cursor = Math.min(own.cursor + 2, own.sentinels.length);
  preferCurrent(own);
}

/** Closes this side; the server closes the other once it has read everything, which its answer stands for. */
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

export function onStreamClosed(client: Client, host: Host, why: OwnRefusal): void {
  const { own } = client;
  for (const timer of [TIMER.connecting, TIMER.silence, TIMER.ending, TIMER.readyCheck])
    stopTimer(client, timer);
  compute(client, host, FAILURE_US);
  stopListening(client, host);
  own.stream = null;
  own.status = 'away';
  if (!waitFor(client, host, TIMER.retry, own.options.retryStrategy, ++own.attempts)) {
    giveUp(client, host, why);
    return;
  }
  const { maxRetriesPerRequest } = own.options;
  if (maxRetriesPerRequest === null || own.attempts % (maxRetriesPerRequest + 1) !== 0) return;
  rejectAll(client, host, 'CLOSED');
}

export function giveUp(client: Client, host: Host, why: OwnRefusal): void {
  client.own.status = 'given-up';
  rejectAll(client, host, why);
}

function rejectAll(client: Client, host: Host, why: OwnRefusal): void {
  const { own } = client;
  const within = own.isStranded ? own.offline.splice(0) : [...own.sent.splice(0), ...own.offline.splice(0)];
  for (const sequence of within) settle(client, host, sequence, why);
}

export function onStreamReply(client: Client, host: Host, reply: Reply): void {
  const { own } = client;
  const line = own.stream!;
  if (own.status === 'greeting') {
    setTimer(client, host, TIMER.silence, own.options.socketTimeout);
    if (line.greetings === 0) onInfo(client, host, reply);
    else if (--line.greetings === 0) checkReadiness(client, host);
    return;
  }
  const sequence = own.isStranded ? undefined : own.sent.shift();
  if (own.options.socketTimeout !== null) {
    setTimer(client, host, TIMER.silence, own.sent.length > 0 ? own.options.socketTimeout : null);
  }
  if (sequence !== undefined) settle(client, host, sequence, reply);
  else if (own.status === 'ending') {
    closeLine(host, line);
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
