/**
 * The model of redis-py. Every call blocks. A failure raises an exception once the retries are used up, and the
 * next call looks up the master again.
 */
import type { Reply } from '../../../commands.ts';
import type { HostPort } from '../../../network/address.ts';
import type { ConnectionId, Host } from '../../../process.ts';
import { errorKind } from '../../refusals.ts';
import {
  acknowledge,
  closeLink,
  type Library,
  openLink,
  reject,
  sendWrite,
  stopTimer,
} from '../application.ts';
import {
  attemptQuery,
  type LookupResult,
  onSentinelConnected,
  onSentinelFailed,
  onSentinelReply,
  startLookup,
} from './lookup.ts';
import { credentialsOf, OPTIONS_BY_VERSION } from './options.ts';
import {
  backOff,
  beginHandshake,
  block,
  closesConnection,
  createState,
  type RedisPyClient,
  type RedisPyState,
  resetCall,
  retriesCommand,
  TIMER,
  takeHandshakeReply,
} from './state.ts';

// --- Connecting -------------------------------------------------------------------------------------------------

function lookUp(client: RedisPyClient, host: Host): void {
  client.state.masterCall.socketFailures = 0;
  follow(client, host, startLookup(client, host));
}

function follow(client: RedisPyClient, host: Host, lookup: LookupResult): void {
  if (lookup === 'failed') onConnectFailed(client, host, 'NOMASTER');
  else if (lookup !== 'pending') connectTo(client, host, lookup);
}

function connectTo(client: RedisPyClient, host: Host, endpoint: HostPort): void {
  const { state } = client;
  state.lastAddress = endpoint;
  state.masterCall.isSent = false;
  state.master = openLink(host, endpoint, state.toMaster.keepAlive);
  if (state.master === null) onConnectFailed(client, host, 'UNREACHABLE');
  else block(client, host, 'master', state.toMaster.connectUs);
}

function onConnected(client: RedisPyClient, host: Host): void {
  const { state, spec } = client;
  const link = state.master!;
  client.connectedTo = `${link.endpoint.host}:${link.endpoint.port}`;
  if (beginHandshake(state, host, link, state.toMaster, spec))
    block(client, host, 'master', state.toMaster.replyUs);
  else send(client, host);
}

/** True while a command is being retried without asking the Sentinels. */
function isResending({ traits, masterCall }: RedisPyState): boolean {
  return traits.resendsToSameAddress && masterCall.commandFailures > 0;
}

/** Handles a failed TCP connection or handshake. A reader tries the next replica, unless it was a timeout. */
function onLinkFailed(client: RedisPyClient, host: Host, reason: string): void {
  const { state } = client;
  const { masterCall: call } = state;
  const repeatsSocket =
    reason === 'TIMEOUT' &&
    state.master!.handshakeReplies === 0 &&
    (isResending(state) || !state.traits.looksUpAfterConnectTimeout);
  dropConnection(client, host);
  const next = reason === 'TIMEOUT' || isResending(state) ? undefined : state.replicas.shift();
  if (next !== undefined) connectTo(client, host, next);
  else if (repeatsSocket && ++call.socketFailures <= state.toMaster.retry.retries)
    retryAfter(client, host, call.socketFailures, false);
  else onConnectFailed(client, host, reason);
}

/**
 * Handles a failure before the command is sent by looking up the master again. Once those retries are used up,
 * the error is raised or, if the command was already being retried, counted as another failure of the command.
 */
function onConnectFailed(client: RedisPyClient, host: Host, reason: string): void {
  const { state } = client;
  const { masterCall: call } = state;
  if (!isResending(state) && ++call.connectFailures <= state.toMaster.retry.retries)
    retryAfter(client, host, call.connectFailures, true);
  else if (call.commandFailures > 0) onCommandFailed(client, host, reason);
  else raise(client, host, reason);
}

function retryAfter(client: RedisPyClient, host: Host, failures: number, looksUp: boolean): void {
  client.state.looksUpNext = looksUp;
  backOff(client, host, 'master', failures);
}

function tryAgain(client: RedisPyClient, host: Host): void {
  if (client.state.looksUpNext) lookUp(client, host);
  else connectTo(client, host, client.state.lastAddress!);
}

// --- The command ------------------------------------------------------------------------------------------------

function send(client: RedisPyClient, host: Host): void {
  const { state } = client;
  sendWrite(client, host, state.master!.connection, client.sequence);
  state.masterCall.isSent = true;
  awaitReply(client, host);
}

function awaitReply(client: RedisPyClient, host: Host): void {
  const { traits, toMaster } = client.state;
  const isUnlimited = client.task.command === 'SUBSCRIBE' && traits.listensWithoutTimeout;
  block(client, host, 'master', isUnlimited ? null : toMaster.replyUs);
}

function onCommandFailed(client: RedisPyClient, host: Host, reason: string): void {
  const { masterCall: call, toMaster, traits } = client.state;
  dropConnection(client, host);
  const subscribesAgain = client.task.command === 'SUBSCRIBE' && traits.resubscribesAtOnce;
  if (!subscribesAgain && retriesCommand(call, toMaster, reason))
    retryAfter(client, host, call.commandFailures, !traits.resendsToSameAddress);
  else raise(client, host, reason);
}

function onReply(client: RedisPyClient, host: Host, reply: Reply): void {
  const { state } = client;
  const link = state.master!;
  const error = reply.kind === 'error' ? errorKind(reply.text) : null;
  if (link.handshakeReplies > 0) {
    const answersAuth = takeHandshakeReply(state, link);
    if (state.masterCall.isSent) return;
    if (answersAuth && error !== null) onLinkFailed(client, host, error);
    else if (link.handshakeReplies === 0) send(client, host);
  } else if (error === null) {
    block(client, host, 'nothing', null);
    acknowledge(client, host);
  } else if (closesConnection(error) || (error === 'UNBLOCKED' && state.traits.reconnectsWhenUnblocked))
    onCommandFailed(client, host, error);
  else raise(client, host, error);
}

function dropConnection(client: RedisPyClient, host: Host): void {
  closeLink(host, client.state.master);
  client.state.master = null;
}

function raise(client: RedisPyClient, host: Host, reason: string): void {
  block(client, host, 'nothing', null);
  reject(client, host, reason);
}

// --- Event handlers ---------------------------------------------------------------------------------------------

function onWaitFailed(client: RedisPyClient, host: Host, reason: string): void {
  const { awaited, masterCall } = client.state;
  stopTimer(client, TIMER.blocked);
  if (awaited === 'sentinel') follow(client, host, onSentinelFailed(client, host, reason));
  else if (masterCall.isSent) onCommandFailed(client, host, reason);
  else onLinkFailed(client, host, reason);
}

/** Returns the connection that the blocking call is waiting on; 0 if there is none. */
function awaitedConnection({ awaited, sentinels, sentinelIndex, master }: RedisPyState): ConnectionId {
  if (awaited === 'nothing') return 0;
  return (awaited === 'sentinel' ? sentinels[sentinelIndex]!.link : master)!.connection;
}

export const redisPy: Library<RedisPyState> = {
  versions: OPTIONS_BY_VERSION,
  bareVersion: '4.3',
  credentials: credentialsOf,
  sentinelQueries: () => ['MASTERS'],
  create: createState,
  start() {},

  write(client, host) {
    const { state } = client;
    resetCall(state.masterCall);
    if (state.master === null) lookUp(client, host);
    else send(client, host);
  },

  connected(client, host, connection) {
    if (awaitedConnection(client.state) !== connection) return;
    if (client.state.awaited === 'master') onConnected(client, host);
    else onSentinelConnected(client, host);
  },

  /** redis-py detects a closed idle connection before its next use, so no command fails. */
  lost(client, host, connection, reason) {
    const { state } = client;
    if (awaitedConnection(state) === connection) {
      onWaitFailed(client, host, reason);
      return;
    }
    if (state.master?.connection === connection) state.master = null;
    for (const sentinel of state.sentinels)
      if (sentinel.link?.connection === connection) sentinel.link = null;
  },

  receive(client, host, connection, message) {
    const { state } = client;
    if (awaitedConnection(state) !== connection) return;
    if (state.awaited === 'sentinel') follow(client, host, onSentinelReply(client, host, message as Reply));
    else onReply(client, host, message as Reply);
  },

  subscriptionMessage: awaitReply,

  timers: [
    (client, host) => onWaitFailed(client, host, 'TIMEOUT'),
    tryAgain,
    (client, host) => follow(client, host, attemptQuery(client, host)),
  ],
};
