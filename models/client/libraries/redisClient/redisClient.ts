/**
 * The model of Ruby's redis-client 0.30, which Sidekiq uses. It keeps no connection to
 * the Sentinels: it caches the master's address, checks each new connection with ROLE, and asks again after
 * any connection error other than the timeout of a command.
 */
import type { Reply } from '../../../commands.ts';
import type { Host } from '../../../process.ts';
import { bulkStringsOf } from '../../discovery.ts';
import { type ClientErrorKind, errorKind } from '../../refusals.ts';
import {
  acknowledge,
  closeLink,
  type Library,
  reject,
  sendWrite,
  setTimer,
  stopTimer,
} from '../application.ts';
import {
  connectToSentinel,
  isLookupOver,
  onSentinelConnected,
  onSentinelLost,
  onSentinelReply,
  skipSentinel,
  startLookup,
} from './masterLookup.ts';
import { credentialsOf, OPTIONS, settingsOf } from './options.ts';
import {
  connect,
  type RedisClientState,
  type RubyClient,
  SENTINEL_DELAY_US,
  sendHello,
  TIMER,
} from './state.ts';

/** The error replies that the library treats as a broken connection. */
const CONNECTION_ERRORS = ['READONLY', 'MASTERDOWN'];

// --- Attempts ---------------------------------------------------------------------------------------------------

function attempt(client: RubyClient, host: Host): void {
  const { state } = client;
  const { idleTimeoutUs, readTimeoutUs } = state.settings;
  const needsPing = idleTimeoutUs !== null && host.nowUs > state.lastUsedUs + idleTimeoutUs;
  if (state.link === null || (state.isStale && needsPing)) connectToMaster(client, host);
  else if (state.isStale) failAttempt(client, host, 'CLOSED');
  else if (!needsPing) sendCommand(client, host);
  else {
    state.awaited = 'ping';
    host.send(state.link.connection, { kind: 'PING' });
    setTimer(client, host, TIMER.master, readTimeoutUs);
  }
}

/** Handles a connection error: forgets the master's address, and tries again if attempts remain. */
function failAttempt(client: RubyClient, host: Host, kind: ClientErrorKind | string): void {
  client.state.master = null;
  retry(client, host, kind);
}

function retry(client: RubyClient, host: Host, kind: ClientErrorKind | string): void {
  const { state } = client;
  disconnect(client, host);
  const pauseUs = state.settings.pausesUs[state.failures++];
  if (pauseUs === undefined) reject(client, host, kind);
  else setTimer(client, host, TIMER.attempt, pauseUs);
}

// --- The connection to the master -------------------------------------------------------------------------------

function connectToMaster(client: RubyClient, host: Host): void {
  const { state } = client;
  disconnect(client, host);
  if (state.master === null) {
    startLookup(client, host);
    afterLookupStep(client, host);
    return;
  }
  state.awaited = 'role';
  state.handshakeError = null;
  state.link = connect(client, host, state.master, TIMER.master);
  if (state.link === null) failAttempt(client, host, 'UNREACHABLE');
}

/** Continues the command if the lookup is over. A Sentinel's error reply ends it without another attempt. */
function afterLookupStep(client: RubyClient, host: Host): void {
  if (!isLookupOver(client)) return;
  const { state } = client;
  const { refusal } = state.lookup!;
  state.lookup = null;
  if (state.master !== null) connectToMaster(client, host);
  else if (refusal === null) failAttempt(client, host, 'NOMASTER');
  else reject(client, host, refusal);
}

function disconnect(client: RubyClient, host: Host): void {
  const { state } = client;
  stopTimer(client, TIMER.master);
  closeLink(host, state.link);
  state.link = null;
  state.awaited = null;
  state.isStale = false;
}

function onHandshakeReply(client: RubyClient, host: Host, reply: Reply): void {
  const { state } = client;
  if (reply.kind === 'error') state.handshakeError ??= errorKind(reply.text);
  if (state.link!.handshakeReplies-- > 0) return;
  if (state.handshakeError !== null) {
    disconnect(client, host);
    reject(client, host, state.handshakeError);
  } else if (bulkStringsOf(reply)[0] === 'master') {
    state.lastUsedUs = host.nowUs;
    sendCommand(client, host);
  } else {
    disconnect(client, host);
    setTimer(client, host, TIMER.role, SENTINEL_DELAY_US);
  }
}

/** A BLPOP is sent with `blocking_call`, which waits for BLPOP's own timeout and then for `read_timeout`. */
function sendCommand(client: RubyClient, host: Host): void {
  const { state, task } = client;
  state.awaited = 'command';
  sendWrite(client, host, state.link!.connection, client.sequence);
  const blocksForever = task.command === 'BLPOP' && task.timeoutMs === 0;
  const timeoutUs = task.timeoutMs * 1000 + state.settings.readTimeoutUs;
  setTimer(client, host, TIMER.master, blocksForever ? null : timeoutUs);
}

function onReply(client: RubyClient, host: Host, reply: Reply): void {
  const { state } = client;
  const kind = reply.kind === 'error' ? errorKind(reply.text) : null;
  if (kind !== null && CONNECTION_ERRORS.includes(kind)) onConnectionError(client, host, kind);
  else if (kind === null && state.awaited === 'ping') sendCommand(client, host);
  else {
    stopTimer(client, TIMER.master);
    state.awaited = null;
    if (kind === null) {
      state.lastUsedUs = host.nowUs;
      acknowledge(client, host);
    } else reject(client, host, kind);
  }
}

/** A failed PING costs no attempt, and the cached address stays. */
function onConnectionError(client: RubyClient, host: Host, kind: ClientErrorKind | string): void {
  if (client.state.awaited === 'ping') connectToMaster(client, host);
  else failAttempt(client, host, kind);
}

function onTimeout(client: RubyClient, host: Host): void {
  if (client.state.awaited !== 'command') onConnectionError(client, host, 'TIMEOUT');
  else if (client.task.command !== 'BLPOP') retry(client, host, 'TIMEOUT');
  else {
    // `blocking_call` does not retry after a timeout.
    disconnect(client, host);
    reject(client, host, 'TIMEOUT');
  }
}

// --- Event handlers ---------------------------------------------------------------------------------------------

/** Turns a step of the lookup into a timer handler. */
const inLookup = (step: (client: RubyClient, host: Host) => void) => (client: RubyClient, host: Host) => {
  step(client, host);
  afterLookupStep(client, host);
};

export const redisClient: Library<RedisClientState> = {
  versions: { '0.30': OPTIONS },
  bareVersion: '0.30',
  credentials: credentialsOf,
  commands: ['SET', 'RPUSH', 'PUBLISH', 'BLPOP'],

  create: ({ options, sentinels }) => ({
    settings: settingsOf(options),
    sentinels: [...sentinels],
    master: null,
    lookup: null,
    link: null,
    awaited: null,
    handshakeError: null,
    isStale: false,
    lastUsedUs: 0,
    failures: 0,
  }),

  // The library connects for the first command.
  start() {},

  write(client, host) {
    client.state.failures = 0;
    attempt(client, host);
  },

  connected(client, host, connection) {
    const { link, lookup, settings } = client.state;
    if (lookup?.link?.connection === connection) onSentinelConnected(client, host);
    if (link?.connection !== connection) return;
    client.connectedTo = `${link.endpoint.host}:${link.endpoint.port}`;
    sendHello(host, link, client.spec);
    host.send(connection, { kind: 'ROLE' });
    setTimer(client, host, TIMER.master, settings.readTimeoutUs);
  },

  receivesRefusedLogin: true,

  lost(client, host, connection, reason) {
    const { state } = client;
    if (state.lookup?.link?.connection === connection) onSentinelLost(client, host);
    if (state.link?.connection !== connection) return;
    if (state.awaited === null) state.isStale = true;
    else onConnectionError(client, host, reason);
  },

  receive(client, host, connection, message) {
    const { link, lookup, awaited } = client.state;
    if (lookup?.link?.connection === connection) {
      onSentinelReply(client, host, message as Reply);
      afterLookupStep(client, host);
    } else if (link?.connection === connection) {
      (awaited === 'role' ? onHandshakeReply : onReply)(client, host, message as Reply);
    }
  },

  timers: [
    onTimeout,
    attempt,
    onSentinelLost,
    connectToSentinel,
    inLookup(skipSentinel),
    (client, host) => failAttempt(client, host, 'NOMASTER'),
  ],
};
