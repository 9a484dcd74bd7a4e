/**
 * The model of `RedisSentinelClient` in Jedis 7.5 and 8. One thread per Sentinel asks for the master and then
 * subscribes to +switch-master; after a switch, new connections go to the new master. Every call blocks for
 * at most `socketTimeoutMillis`, and nothing is retried.
 */

import type { Message, Reply } from '../../commands.ts';
import type { HostPort } from '../../network/address.ts';
import type { ConnectionId, Host } from '../../process.ts';
import { bulkStringsOf } from '../discovery.ts';
import { type ClientErrorKind, errorKind } from '../refusals.ts';
import type { SentinelAddress } from '../state.ts';
import {
  type Application,
  type ApplicationSpec,
  acknowledge,
  closeLink,
  isSameEndpoint,
  type Library,
  type LibraryLink,
  NEVER,
  openLink,
  reject,
  sendHandshake,
  sendWrite,
  setTimer,
  stopTimer,
} from './application.ts';
import { credential, credentialsOr } from './credentials.ts';
import {
  DATABASE,
  LABEL,
  milliseconds,
  notChecked,
  type OptionsOf,
  resolveOptions,
  SENTINEL_DATABASE,
} from './options.ts';

const CLIENT = {
  user: credential,
  password: credential,
  connectionTimeoutMillis: milliseconds(2000),
  socketTimeoutMillis: milliseconds(2000),
  blockingSocketTimeoutMillis: milliseconds(0),
  clientName: LABEL,
  database: DATABASE,
};

/** The options of the builder and of the `SentineledConnectionProvider` constructor. */
const OPTIONS = {
  clientConfig: CLIENT,
  sentinelClientConfig: {
    ...CLIENT,
    database: SENTINEL_DATABASE,
    blockingSocketTimeoutMillis: notChecked('it may end the subscription to a Sentinel', 0),
  },
  subscribeRetryWaitTimeMillis: milliseconds(5000),
};

const TIMER = { blocked: 0, listeners: 1 } as const;

/** A thread that monitors one Sentinel. */
interface MasterListener {
  readonly address: SentinelAddress;
  link: LibraryLink | null;
  /** True once the Sentinel has answered the query for the master. */
  hasMasterReply: boolean;
  /** When the connection or query times out or, while disconnected, when the thread reconnects. */
  dueUs: number;
}

interface JedisState {
  readonly options: OptionsOf<typeof OPTIONS>;
  readonly listeners: readonly MasterListener[];
  master: HostPort | null;
  link: LibraryLink | null;

  /** True if the server has closed the idle connection, which the next call discovers. */
  isStale: boolean;
}

type JedisClient = Application<JedisState>;

function createState({ options, sentinels }: ApplicationSpec): JedisState {
  return {
    options: resolveOptions(OPTIONS, options),
    listeners: sentinels.map((address) => ({ address, link: null, hasMasterReply: false, dueUs: NEVER })),
    master: null,
    link: null,
    isStale: false,
  };
}

// --- Sentinels --------------------------------------------------------------------------------------------------

function listen(client: JedisClient, host: Host, listener: MasterListener): void {
  listener.hasMasterReply = false;
  listener.link = openLink(host, listener.address);
  const { connectionTimeoutMillis } = client.state.options.sentinelClientConfig;
  listener.dueUs = host.nowUs + (connectionTimeoutMillis || NEVER);
  if (listener.link === null) stopListening(client, host, listener);
}

/** Disconnects a listener, which reconnects after `subscribeRetryWaitTimeMillis`. */
function stopListening(client: JedisClient, host: Host, listener: MasterListener): void {
  closeLink(host, listener.link);
  listener.link = null;
  listener.dueUs = host.nowUs + client.state.options.subscribeRetryWaitTimeMillis;
}

/** Sets the timer that all listener threads share to their earliest deadline. */
function scheduleListeners({ state, timers }: JedisClient): void {
  timers[TIMER.listeners] = Math.min(...state.listeners.map(({ dueUs }) => dueUs));
}

function wakeListeners(client: JedisClient, host: Host): void {
  for (const listener of client.state.listeners) {
    if (listener.dueUs > host.nowUs) continue;
    if (listener.link === null) listen(client, host, listener);
    else stopListening(client, host, listener);
  }
  scheduleListeners(client);
}

function onSentinelMessage(
  client: JedisClient,
  host: Host,
  listener: MasterListener,
  message: Message,
): void {
  const link = listener.link!;
  const { masterName } = client.spec;
  if (link.handshakeReplies > 0) {
    if (--link.handshakeReplies > 0) return;
    host.send(link.connection, { kind: 'SENTINEL', words: ['GET-MASTER-ADDR-BY-NAME', masterName] });
  } else if (!listener.hasMasterReply) {
    const [address, port] = bulkStringsOf(message as Reply);
    listener.hasMasterReply = true;
    listener.dueUs = NEVER;
    host.send(link.connection, { kind: 'SUBSCRIBE', channels: ['+switch-master'] });
    if (typeof address === 'string') changeMaster(client, host, { host: address, port: Number(port) });
  } else if (message.kind === 'message' && typeof message.payload === 'string') {
    const [name, , , address, port] = message.payload.split(' ');
    if (name === masterName) changeMaster(client, host, { host: address!, port: Number(port) });
  }
}

/** Switches to a new master. An idle connection is closed; one in use stays open until its reply arrives. */
function changeMaster(client: JedisClient, host: Host, master: HostPort): void {
  const { state } = client;
  if (state.master !== null && isSameEndpoint(state.master, master)) return;
  const isFirst = state.master === null;
  state.master = master;
  if (isFirst && client.isWriting) write(client, host);
  else if (!client.isWriting) dropConnection(client, host);
}

// --- Writes -----------------------------------------------------------------------------------------------------

function write(client: JedisClient, host: Host): void {
  const { state } = client;
  if (state.master === null) return;
  if (state.isStale) {
    fail(client, host, 'CLOSED');
    return;
  }
  if (state.link !== null) {
    send(client, host);
    return;
  }
  state.link = openLink(host, state.master);
  if (state.link === null) fail(client, host, 'UNREACHABLE');
  else setTimer(client, host, TIMER.blocked, state.options.clientConfig.connectionTimeoutMillis || null);
}

function send(client: JedisClient, host: Host): void {
  sendWrite(client, host, client.state.link!.connection, client.sequence);
  awaitReply(client, host);
}

function awaitReply(client: JedisClient, host: Host): void {
  const { socketTimeoutMillis, blockingSocketTimeoutMillis } = client.state.options.clientConfig;
  const isBlocking = client.task.command === 'BLPOP' && client.state.link!.handshakeReplies === 0;
  setTimer(
    client,
    host,
    TIMER.blocked,
    (isBlocking ? blockingSocketTimeoutMillis : socketTimeoutMillis) || null,
  );
}

function onReply(client: JedisClient, host: Host, reply: Reply): void {
  const { state } = client;
  const link = state.link!;
  if (link.handshakeReplies > 0) {
    if (--link.handshakeReplies === 0) send(client, host);
    return;
  }
  stopTimer(client, TIMER.blocked);
  if (reply.kind === 'error') reject(client, host, errorKind(reply.text));
  else acknowledge(client, host);
  if (!isSameEndpoint(link.endpoint, state.master!)) dropConnection(client, host);
}

function fail(client: JedisClient, host: Host, reason: ClientErrorKind): void {
  stopTimer(client, TIMER.blocked);
  dropConnection(client, host);
  reject(client, host, reason);
}

function dropConnection({ state }: JedisClient, host: Host): void {
  closeLink(host, state.link);
  state.link = null;
  state.isStale = false;
}

// --- Event handlers ---------------------------------------------------------------------------------------------

function findListener({ listeners }: JedisState, connection: ConnectionId): MasterListener | undefined {
  return listeners.find(({ link }) => link?.connection === connection);
}

export const jedis: Library<JedisState> = {
  versions: { '7.5': OPTIONS, '8': OPTIONS },
  bareVersion: '7.5',
  create: createState,

  credentials(options, given) {
    const { clientConfig: server, sentinelClientConfig: sentinel } = resolveOptions(OPTIONS, options);
    return {
      server: credentialsOr(server.user, server.password, given.server),
      sentinel: credentialsOr(sentinel.user, sentinel.password, given.sentinel),
    };
  },

  start(client, host) {
    for (const listener of client.state.listeners) listen(client, host, listener);
    scheduleListeners(client);
  },

  write,

  connected(client, host, connection) {
    const { state, spec } = client;
    if (state.link?.connection === connection) {
      client.connectedTo = `${state.link.endpoint.host}:${state.link.endpoint.port}`;
      sendHandshake(host, state.link, spec);
      awaitReply(client, host);
      return;
    }
    const listener = findListener(state, connection);
    if (listener === undefined) return;
    sendHandshake(host, listener.link!, listener.address);
    listener.dueUs = host.nowUs + (state.options.sentinelClientConfig.socketTimeoutMillis || NEVER);
    scheduleListeners(client);
  },

  lost(client, host, connection, reason) {
    const { state } = client;
    if (state.link?.connection === connection) {
      if (client.isWriting) fail(client, host, reason);
      else state.isStale = true;
      return;
    }
    const listener = findListener(state, connection);
    if (listener === undefined) return;
    stopListening(client, host, listener);
    scheduleListeners(client);
  },

  receive(client, host, connection, message) {
    const { state } = client;
    if (state.link?.connection === connection) {
      onReply(client, host, message as Reply);
      return;
    }
    const listener = findListener(state, connection);
    if (listener === undefined) return;
    onSentinelMessage(client, host, listener, message);
    scheduleListeners(client);
  },

  timers: [(client, host) => fail(client, host, 'TIMEOUT'), wakeListeners],
};
