/**
 * The model of node-redis 6.4's `createSentinel`. It rediscovers the topology at start, on an event from the
 * Sentinel it subscribes to, and when a command fails. The first Sentinel that answers reports the master and
 * replicas, and the client adjusts its connections to match. A failed rediscovery is retried after a second.
 * Commands wait until a rediscovery ends and are resent after a failure.
 */

import type { Message, Reply } from '../../../commands.ts';
import type { HostPort } from '../../../network/address.ts';
import type { ConnectionId, Host } from '../../../process.ts';
import type { ClientErrorKind } from '../../refusals.ts';
import { isSameEndpoint, type Library, reject, setTimer, settleWrite, stopTimer } from '../application.ts';
import { credentialsOr } from '../credentials.ts';
import { resolveOptions } from '../options.ts';
import { endpointsOf, hasFlag, parseInstance } from '../sentinelReplies.ts';
import { OPTIONS } from './options.ts';
import {
  consumePong,
  createPeer,
  destroy,
  disconnect,
  noteActivity,
  onConnected,
  onHandshakeReply,
  runPeerTimers,
  sendCommand,
} from './peerConnections.ts';
import {
  createState,
  type InnerClient,
  type NodeRedisClient,
  type NodeRedisState,
  type PeerPurpose,
  TIMER,
} from './state.ts';

/** The delay before a failed rediscovery is retried. */
const REDISCOVERY_RETRY_US = 1_000_000;

// --- Rediscovery ------------------------------------------------------------------------------------------------

/** Starts a rediscovery. If one is already running, it is repeated when it ends. */
function rediscover(client: NodeRedisClient, host: Host): void {
  const { state } = client;
  if (state.rediscovery !== null) {
    state.rediscovery.mustRepeat = true;
    return;
  }
  state.rediscovery = { sentinelIndex: 0, replies: [], failures: 0, mustRepeat: false, awaited: [] };
  beginRediscovery(client, host);
}

function beginRediscovery(client: NodeRedisClient, host: Host): void {
  client.state.rediscovery!.mustRepeat = false;
  restoreSentinels(client.state);
  askSentinel(client, host, 0);
}

function restoreSentinels(state: NodeRedisState): void {
  if (state.sentinels.length === 0) state.sentinels = [...state.seeds];
}

function askSentinel(client: NodeRedisClient, host: Host, sentinelIndex: number): void {
  const { state } = client;
  const rediscovery = state.rediscovery!;
  const endpoint = state.sentinels[sentinelIndex];
  if (endpoint === undefined) {
    onRediscoveryFailed(client, host);
    return;
  }
  rediscovery.sentinelIndex = sentinelIndex;
  rediscovery.replies.splice(0);
  createPeer(client, host, 'survey', endpoint);
}

function askNextSentinel(client: NodeRedisClient, host: Host): void {
  askSentinel(client, host, client.state.rediscovery!.sentinelIndex + 1);
}

const SUBCOMMANDS = ['SENTINELS', 'MASTER', 'REPLICAS'];

function sendQueries({ spec }: NodeRedisClient, host: Host, { link }: InnerClient): void {
  for (const subcommand of SUBCOMMANDS) {
    host.send(link!.connection, { kind: 'SENTINEL', words: [subcommand, spec.masterName] });
  }
}

function onRediscoveryReply(
  client: NodeRedisClient,
  host: Host,
  sentinel: InnerClient,
  reply: Message,
): void {
  const { replies } = client.state.rediscovery!;
  replies.push(reply as Reply);
  if (reply.kind !== 'error' && replies.length < SUBCOMMANDS.length) return;
  destroy(client, host, sentinel);
  if (reply.kind === 'error') askNextSentinel(client, host);
  else matchConnections(client, host, sentinel.endpoint);
}

const UNUSABLE_FLAGS = ['s_down', 'disconnected', 'failover_in_progress'];

/**
 * Adjusts the connections to a Sentinel's replies. If the Sentinel flags the master as down, disconnected or
 * in failover, the rediscovery fails without asking another Sentinel.
 */
function matchConnections(client: NodeRedisClient, host: Host, sentinel: HostPort): void {
  const { state } = client;
  const rediscovery = state.rediscovery!;
  const [sentinels, masterReply, replicas] = rediscovery.replies as [Reply, Reply, Reply];
  const master = parseInstance(masterReply);
  if (master === null || hasFlag(master, UNUSABLE_FLAGS)) {
    onRediscoveryFailed(client, host);
    return;
  }
  rediscovery.awaited = [
    ...matchListener(client, host, sentinel),
    ...matchMasters(client, host, master.endpoint),
    ...matchReplicas(client, host, endpointsOf(replicas, UNUSABLE_FLAGS)),
  ];
  const known = [...state.seeds, sentinel, ...endpointsOf(sentinels, UNUSABLE_FLAGS)];
  state.sentinels = known.filter(
    (each, position) => known.findIndex((other) => isSameEndpoint(each, other)) === position,
  );
  if (rediscovery.awaited.length === 0) endRediscovery(client, host);
}

/** Notes that a connection is ready. A rediscovery ends when all connections that it opened are ready. */
function onUsable(client: NodeRedisClient, host: Host, peer: InnerClient): void {
  const rediscovery = client.state.rediscovery;
  if (!rediscovery?.awaited.includes(peer)) return;
  rediscovery.awaited = rediscovery.awaited.filter((other) => other !== peer);
  if (rediscovery.awaited.length === 0) endRediscovery(client, host);
}

function endRediscovery(client: NodeRedisClient, host: Host): void {
  const { state } = client;
  if (state.rediscovery!.mustRepeat) {
    beginRediscovery(client, host);
    return;
  }
  state.rediscovery = null;
  const isInFlight =
    client.subscription !== 0 || state.peers.some(({ sent }) => sent.includes(client.sequence));
  if (client.isWriting && !isInFlight) execute(client, host);
}

function onRediscoveryFailed(client: NodeRedisClient, host: Host): void {
  const { state } = client;
  const rediscovery = state.rediscovery!;
  rediscovery.awaited = [];
  if (++rediscovery.failures <= state.options.maxCommandRediscovers) {
    setTimer(client, host, TIMER.pause, REDISCOVERY_RETRY_US);
    return;
  }
  state.rediscovery = null;
  if (client.isWriting) reject(client, host, 'NOMASTER');
}

// --- Sentinel events --------------------------------------------------------------------------------------------

/**
 * The event patterns that real node-redis subscribes to. Its pattern `switch-master` lacks the plus sign and
 * never matches `+switch-master`; the model reproduces this.
 */
const PATTERNS = ['switch-master', '[-+]sdown', '+slave', '+sentinel', '[-+]odown', '+slave-reconf-done'];

function matchListener(client: NodeRedisClient, host: Host, sentinel: HostPort): InnerClient[] {
  const listener = client.state.peers.find(({ purpose }) => purpose === 'listener');
  if (listener !== undefined && isSameEndpoint(listener.endpoint, sentinel)) return [];
  if (listener !== undefined) destroy(client, host, listener);
  return [createPeer(client, host, 'listener', sentinel)];
}

function subscribe(_client: NodeRedisClient, host: Host, { link }: InnerClient): void {
  host.send(link!.connection, { kind: 'PSUBSCRIBE', patterns: PATTERNS });
}

function onListenerMessage(
  client: NodeRedisClient,
  host: Host,
  listener: InnerClient,
  message: Message,
): void {
  if (message.kind === 'message') rediscover(client, host);
  else onUsable(client, host, listener);
}

/**
 * Removes the disconnected Sentinel from the list, until another Sentinel reports it, and starts a
 * rediscovery.
 */
function onListenerLost(client: NodeRedisClient, host: Host, { endpoint }: InnerClient): void {
  const { state } = client;
  state.sentinels = state.sentinels.filter((each) => !isSameEndpoint(each, endpoint));
  restoreSentinels(state);
  rediscover(client, host);
}

// --- Pools ------------------------------------------------------------------------------------------------------

function countReady(pool: readonly InnerClient[], address: HostPort): number {
  return pool.filter(({ status, endpoint }) => status === 'ready' && isSameEndpoint(endpoint, address))
    .length;
}

function createPeers(
  client: NodeRedisClient,
  host: Host,
  purpose: PeerPurpose,
  address: HostPort,
  length: number,
): InnerClient[] {
  return Array.from({ length }, () => createPeer(client, host, purpose, address));
}

function closePeer(client: NodeRedisClient, host: Host, peer: InnerClient): void {
  destroy(client, host, peer);
  failCommand(client, host, peer, 'CLOSED');
}

/** Replaces the whole master pool, unless one of its connections to `master` is ready. */
function matchMasters(client: NodeRedisClient, host: Host, master: HostPort): InnerClient[] {
  const { state } = client;
  if (countReady(state.masters, master) > 0) return [];
  for (const peer of state.masters) closePeer(client, host, peer);
  state.masters = createPeers(client, host, 'master', master, state.options.masterPoolSize);
  return state.masters;
}

/**
 * Adjusts the replica pool to the reported replicas. Right after a failover that list includes the old
 * master, so all commands, including writes, wait while the rediscovery connects to it.
 */
function matchReplicas(client: NodeRedisClient, host: Host, usable: readonly HostPort[]): InnerClient[] {
  const { state } = client;
  for (const peer of state.replicas) {
    if (!usable.some((each) => isSameEndpoint(each, peer.endpoint))) closePeer(client, host, peer);
  }
  const kept = state.replicas.filter(({ status }) => status !== 'closed');
  const added = usable.flatMap((address) =>
    createPeers(
      client,
      host,
      'replica',
      address,
      Math.max(0, state.options.replicaPoolSize - countReady(kept, address)),
    ),
  );
  state.replicas = [...kept, ...added];
  return added;
}

// --- Commands ---------------------------------------------------------------------------------------------------

/** Picks a connection round-robin. A resent command for the master keeps its index in the pool. */
function nextPeer({ state, task, sequence }: NodeRedisClient): InnerClient | 'NOREPLICA' | undefined {
  const { replicaPoolSize, masterPoolSize, reserveClient } = state.options;
  if (replicaPoolSize === 0 || task.command !== 'GET')
    return state.masters[reserveClient ? 0 : sequence % masterPoolSize];
  if (state.replicaIndex >= state.replicas.length) state.replicaIndex = 0;
  return state.replicas[state.replicaIndex++] ?? 'NOREPLICA';
}

function execute(client: NodeRedisClient, host: Host): void {
  const { state } = client;
  if (state.rediscovery !== null) return;
  const peer = nextPeer(client);
  if (peer === 'NOREPLICA') reject(client, host, peer);
  else if (peer?.status !== 'ready') rediscover(client, host);
  else {
    sendCommand(client, host, peer);
    const { timeout, rejectInFlight } = state.options.commandOptions;
    if (rejectInFlight) setTimer(client, host, TIMER.command, timeout || null);
  }
}

function onReply(client: NodeRedisClient, host: Host, { sent }: InnerClient, reply: Message): void {
  const sequence = sent.shift()!;
  const isRefused = reply.kind === 'error' && reply.text.startsWith('READONLY');
  if (isRefused && client.isWriting) retry(client, host, 'READONLY');
  else settleWrite(client, host, sequence, reply as Reply);
}

/**
 * Handles a command on a lost connection: one for the master is resent after a rediscovery, and a read from a
 * replica fails.
 */
function failCommand(
  client: NodeRedisClient,
  host: Host,
  { purpose, sent }: InnerClient,
  reason: ClientErrorKind,
): void {
  if (!sent.splice(0).includes(client.sequence) || !client.isWriting) return;
  if (purpose === 'master') retry(client, host, reason);
  else reject(client, host, reason);
}

function retry(client: NodeRedisClient, host: Host, reason: ClientErrorKind | string): void {
  stopTimer(client, TIMER.command);
  if (++client.state.failures > client.state.options.maxCommandRediscovers) reject(client, host, reason);
  else rediscover(client, host);
}

// --- Event handlers ---------------------------------------------------------------------------------------------

interface Handlers {
  ready(client: NodeRedisClient, host: Host, peer: InnerClient): void;
  message(client: NodeRedisClient, host: Host, peer: InnerClient, message: Message): void;
  lost(client: NodeRedisClient, host: Host, peer: InnerClient, reason: ClientErrorKind): void;
}

const SERVER_HANDLERS: Handlers = { ready: onUsable, message: onReply, lost: failCommand };

const HANDLERS: Readonly<Record<PeerPurpose, Handlers>> = {
  survey: { ready: sendQueries, message: onRediscoveryReply, lost: askNextSentinel },
  listener: { ready: subscribe, message: onListenerMessage, lost: onListenerLost },
  master: SERVER_HANDLERS,
  replica: SERVER_HANDLERS,
};

function peerOf({ state }: NodeRedisClient, connection: ConnectionId): InnerClient | undefined {
  return state.peers.find(({ link }) => link?.connection === connection);
}

/**
 * Handles a lost connection. A rediscovery that is waiting for the connection fails without waiting for a
 * reconnect.
 */
function onPeerLost(client: NodeRedisClient, host: Host, peer: InnerClient, reason: ClientErrorKind): void {
  disconnect(client, host, peer, reason === 'TIMEOUT' && peer.status !== 'connecting');
  HANDLERS[peer.purpose].lost(client, host, peer, reason);
  if (client.state.rediscovery?.awaited.includes(peer)) onRediscoveryFailed(client, host);
}

export const nodeRedis: Library<NodeRedisState> = {
  versions: { '6.4': OPTIONS },
  bareVersion: '6.4',
  create: createState,

  credentials(options, given) {
    const { nodeClientOptions: server, sentinelClientOptions: sentinel } = resolveOptions(OPTIONS, options);
    return {
      server: credentialsOr(server.username, server.password, given.server),
      sentinel: credentialsOr(sentinel.username, sentinel.password, given.sentinel),
    };
  },

  sentinelQueries: () => SUBCOMMANDS,

  start(client, host) {
    rediscover(client, host);
    scheduleScan(client, host);
  },

  write(client, host) {
    client.state.failures = 0;
    execute(client, host);
  },

  connected(client, host, connection) {
    const peer = peerOf(client, connection);
    if (peer !== undefined) onConnected(client, host, peer);
  },

  lost(client, host, connection, reason) {
    const peer = peerOf(client, connection);
    if (peer !== undefined) onPeerLost(client, host, peer, reason);
  },

  receive(client, host, connection, message) {
    const peer = peerOf(client, connection);
    if (peer === undefined) return;
    noteActivity(client, host, peer);
    if (peer.status === 'greeting') {
      if (onHandshakeReply(client, host, peer)) HANDLERS[peer.purpose].ready(client, host, peer);
    } else if (message.kind === 'message' || !consumePong(client, host, peer)) {
      HANDLERS[peer.purpose].message(client, host, peer, message);
    }
  },

  subscriptionMessage(client, host) {
    const peer = peerOf(client, client.subscription);
    if (peer !== undefined) noteActivity(client, host, peer);
  },

  timers: [
    beginRediscovery,
    (client, host) => {
      const timedOut = runPeerTimers(client, host);
      if (timedOut !== undefined)
        onPeerLost(client, host, timedOut, timedOut.link === null ? 'UNREACHABLE' : 'TIMEOUT');
    },
    (client, host) => settleWrite(client, host, client.sequence, 'TIMEOUT'),
    (client, host) => {
      rediscover(client, host);
      scheduleScan(client, host);
    },
  ],
};

function scheduleScan(client: NodeRedisClient, host: Host): void {
  const { scanInterval } = client.state.options;
  setTimer(client, host, TIMER.scan, scanInterval || null);
}
