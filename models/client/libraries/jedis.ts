/**
 * The model of Jedis 7.5's `RedisSentinelClient`. One thread per Sentinel asks for the master and then
 * subscribes to +switch-master; after a switch, new connections go to the new master. Every call blocks for
 * at most `socketTimeoutMillis`, and nothing is retried.
 */
import type { Message, Reply } from '../../commands.ts';
import type { ConnectionId, Host } from '../../process.ts';
import { textsOf } from '../discovery.ts';
import { errorKind, type OwnRefusal } from '../refusals.ts';
import type { SentinelAddress } from '../state.ts';
import {
  type Application,
  type ApplicationSpec,
  acknowledge,
  closeLine,
  type Endpoint,
  greet,
  isSame,
  type Library,
  type Line,
  NEVER,
  openLine,
  reject,
  sendWrite,
  setTimer,
  stopTimer,
} from './application.ts';
import { inert, milliseconds, type OptionsOf, optionsInForce } from './options.ts';

const CLIENT = {
  connectionTimeoutMillis: milliseconds(2000),
  socketTimeoutMillis: milliseconds(2000),
  blockingSocketTimeoutMillis: milliseconds(0),
  clientName: inert,
  database: inert,
};

/** The options of the builder and of the `SentineledConnectionProvider` constructor. */
const OPTIONS = {
  clientConfig: CLIENT,
  sentinelClientConfig: CLIENT,
  subscribeRetryWaitTimeMillis: milliseconds(5000),
};

const TIMER = { blocked: 0, listeners: 1 } as const;

/** A thread that monitors one Sentinel. */
interface Listener {
  readonly address: SentinelAddress;
  line: Line | null;
  /** True once the Sentinel has answered the query for the master. */
  isTold: boolean;
  /** When the connection or query times out or, while disconnected, when the thread reconnects. */
  dueUs: number;
}

interface JedisState {
  readonly options: OptionsOf<typeof OPTIONS>;
  readonly listeners: readonly Listener[];
  master: Endpoint | null;
  line: Line | null;

  /** True if the server has closed the idle connection, which the next call discovers. */
  isStale: boolean;
}

type Client = Application<JedisState>;

function createState({ options, sentinels }: ApplicationSpec): JedisState {
  return {
    options: optionsInForce(OPTIONS, options),
    listeners: sentinels.map((address) => ({ address, line: null, isTold: false, dueUs: NEVER })),
    master: null,
    line: null,
    isStale: false,
  };
}

// --- Sentinels --------------------------------------------------------------------------------------------------

function listen(client: Client, host: Host, listener: Listener): void {
  listener.isTold = false;
  listener.line = openLine(host, listener.address);
  const { connectionTimeoutMillis } = client.own.options.sentinelClientConfig;
  listener.dueUs = host.nowUs + (connectionTimeoutMillis || NEVER);
  if (listener.line === null) stopListening(client, host, listener);
}

/** Disconnects a listener, which reconnects after `subscribeRetryWaitTimeMillis`. */
function stopListening(client: Client, host: Host, listener: Listener): void {
  closeLine(host, listener.line);
  listener.line = null;
  listener.dueUs = host.nowUs + client.own.options.subscribeRetryWaitTimeMillis;
}

/** Sets the timer that all listener threads share to their earliest deadline. */
function scheduleListeners({ own, timers }: Client): void {
  timers[TIMER.listeners] = Math.min(...own.listeners.map(({ dueUs }) => dueUs));
}

function wakeListeners(client: Client, host: Host): void {
  for (const listener of client.own.listeners) {
    if (listener.dueUs > host.nowUs) continue;
    if (listener.line === null) listen(client, host, listener);
    else stopListening(client, host, listener);
  }
  scheduleListeners(client);
}

function onSentinelMessage(client: Client, host: Host, listener: Listener, message: Message): void {
  const link = listener.line!;
  const { masterName } = client.spec;
  if (link.greetings > 0) {
    if (--link.greetings > 0) return;
    host.send(link.connection, { kind: 'SENTINEL', words: ['GET-MASTER-ADDR-BY-NAME', masterName] });
  } else if (!listener.isTold) {
    const [address, port] = textsOf(message as Reply);
    listener.isTold = true;
    listener.dueUs = NEVER;
    host.send(link.connection, { kind: 'SUBSCRIBE', channels: ['+switch-master'] });
    if (typeof address === 'string') changeMaster(client, host, { host: address, port: Number(port) });
  } else if (message.kind === 'message' && typeof message.payload === 'string') {
    const [name, , , address, port] = message.payload.split(' ');
    if (name === masterName) changeMaster(client, host, { host: address!, port: Number(port) });
  }
}

/** Switches to a new master. An idle connection is closed; one in use stays open until its reply arrives. */
function changeMaster(client: Client, host: Host, master: Endpoint): void {
  const { own } = client;
  if (own.master !== null && isSame(own.master, master)) return;
  const isFirst = own.master === null;
  own.master = master;
  if (isFirst && client.isWriting) write(client, host);
  else if (!client.isWriting) dropConnection(client, host);
}

// --- Writes -----------------------------------------------------------------------------------------------------

function write(client: Client, host: Host): void {
  const { own } = client;
  if (own.master === null) return;
  if (own.isStale) {
    fail(client, host, 'CLOSED');
    return;
  }
  if (own.line !== null) {
    send(client, host);
    return;
  }
  own.line = openLine(host, own.master);
  if (own.line === null) fail(client, host, 'UNREACHABLE');
  else setTimer(client, host, TIMER.blocked, own.options.clientConfig.connectionTimeoutMillis || null);
}

function send(client: Client, host: Host): void {
  sendWrite(client, host, client.own.line!.connection, client.sequence);
  awaitReply(client, host);
}

function awaitReply(client: Client, host: Host): void {
  const { socketTimeoutMillis, blockingSocketTimeoutMillis } = client.own.options.clientConfig;
  const isBlocking = client.task.command === 'BLPOP' && client.own.line!.greetings === 0;
  setTimer(
    client,
    host,
    TIMER.blocked,
    (isBlocking ? blockingSocketTimeoutMillis : socketTimeoutMillis) || null,
  );
}

function onReply(client: Client, host: Host, reply: Reply): void {
  const { own } = client;
  const link = own.line!;
  if (link.greetings > 0) {
    if (--link.greetings === 0) send(client, host);
    return;
  }
  stopTimer(client, TIMER.blocked);
  if (reply.kind === 'error') reject(client, host, errorKind(reply.text));
  else acknowledge(client, host);
  if (!isSame(link.endpoint, own.master!)) dropConnection(client, host);
}

function fail(client: Client, host: Host, reason: OwnRefusal): void {
  stopTimer(client, TIMER.blocked);
  dropConnection(client, host);
  reject(client, host, reason);
}

function dropConnection({ own }: Client, host: Host): void {
  closeLine(host, own.line);
  own.line = null;
  own.isStale = false;
}

// --- Event handlers ---------------------------------------------------------------------------------------------

function findListener({ listeners }: JedisState, connection: ConnectionId): Listener | undefined {
  return listeners.find(({ line }) => line?.connection === connection);
}

export const jedis: Library<JedisState> = {
  versions: { '7.5': OPTIONS },
  create: createState,

  start(client, host) {
    for (const listener of client.own.listeners) listen(client, host, listener);
    scheduleListeners(client);
  },

  write,

  connected(client, host, connection) {
    const { own, spec } = client;
    if (own.line?.connection === connection) {
      client.connectedTo = `${own.line.endpoint.host}:${own.line.endpoint.port}`;
      greet(host, own.line, spec);
      awaitReply(client, host);
      return;
    }
    const listener = findListener(own, connection);
    if (listener === undefined) return;
    greet(host, listener.line!, listener.address);
    listener.dueUs = host.nowUs + (own.options.sentinelClientConfig.socketTimeoutMillis || NEVER);
    scheduleListeners(client);
  },

  lost(client, host, connection, reason) {
    const { own } = client;
    if (own.line?.connection === connection) {
      if (client.isWriting) fail(client, host, reason);
      else own.isStale = true;
      return;
    }
    const listener = findListener(own, connection);
    if (listener === undefined) return;
    stopListening(client, host, listener);
    scheduleListeners(client);
  },

  receive(client, host, connection, message) {
    const { own } = client;
    if (own.line?.connection === connection) {
      onReply(client, host, message as Reply);
      return;
    }
    const listener = findListener(own, connection);
    if (listener === undefined) return;
    onSentinelMessage(client, host, listener, message);
    scheduleListeners(client);
  },

  timers: [(client, host) => fail(client, host, 'TIMEOUT'), wakeListeners],
};
