/**
 * The model of Lettuce 7.7. `RedisClient.connect` opens one connection and asks the Sentinels in order each
 * time it connects. It subscribes to none of them, so it stays with a master until the connection ends. While
 * disconnected, commands are buffered for at most `timeout` and then resent; a command timeout does not close
 * the connection. `MasterReplica.connect` subscribes to all Sentinels and refreshes the topology 5 s after
 * the first failover event.
 */
import type { Message, Reply } from '../../commands.ts';
import type { ConnectionId, Host } from '../../process.ts';
import { drawBelow } from '../../random.ts';
import { LETTUCE_RECONNECT_CPU_US } from '../calibration.ts';
import { textsOf } from '../discovery.ts';
import type { SentinelAddress } from '../state.ts';
import {
  type Application,
  type ApplicationSpec,
  closeLine,
  compute,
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
  settle,
  stopTimer,
} from './application.ts';
import { duration, flag, inert, type OptionsOf, oneOf, optionsInForce } from './options.ts';
import { endpointsOf } from './sentinelReplies.ts';

/** The options, named after Lettuce's builder methods. */
const OPTIONS = {
  /** The class whose `connect` method the application calls. */
  connect: oneOf(['RedisClient', 'MasterReplica']),
  timeout: duration('60s', '0s'),
  clientOptions: {
    autoReconnect: flag(true),
    disconnectedBehavior: oneOf(['DEFAULT', 'ACCEPT_COMMANDS', 'REJECT_COMMANDS']),
    pingBeforeActivateConnection: inert,
    /** `keepAlive(true)` starts probing after two hours; `KeepAliveOptions` are not modelled. */
    socketOptions: { connectTimeout: duration('10s', '0s'), keepAlive: flag(false), tcpNoDelay: inert },
  },
  clientResources: { reconnectDelay: duration(null, 'Delay.exponential()') },
};

const TIMER = {
  /** The next connection attempt. */
  reconnect: 0,
  /** The connect or reply timeout of the queried Sentinel. */
  asking: 1,
  /** The connect or handshake timeout of the master. */
  connecting: 2,
  command: 3,
  /** The topology refresh after a failover event. */
  refresh: 4,
  checking: 5,
} as const;

interface LettuceState {
  readonly options: OptionsOf<typeof OPTIONS>;
  readonly sentinels: readonly SentinelAddress[];
  /** The origin of the ticks of Lettuce's timer. */
  startedUs: number;
  /** The index of the queried Sentinel, and whether it has accepted the connection. */
  asked: number;
  isReached: boolean;
  sentinel: Line | null;
  /** Connections subscribed to Sentinel events (`MasterReplica` only). */
  listeners: Line[];
  /** The newly reported master, while the old one is still being checked. */
  heir: Endpoint | null;
  check: Line | null;
  masterAt: Endpoint | null;
  master: Line | null;
  isReady: boolean;
  attempts: number;
  /** Sequence numbers of the writes that the master has not answered, oldest first. */
  sent: number[];
}

type Client = Application<LettuceState>;

function createState({ options, sentinels }: ApplicationSpec): LettuceState {
  return {
    options: optionsInForce(OPTIONS, options),
    sentinels,
    startedUs: 0,
    asked: 0,
    isReached: false,
    sentinel: null,
    listeners: [],
    heir: null,
    check: null,
    masterAt: null,
    master: null,
    isReady: false,
    attempts: 0,
    sent: [],
  };
}

const connectTimeout = ({ options }: LettuceState) => options.clientOptions.socketOptions.connectTimeout;

// --- Master lookup ----------------------------------------------------------------------------------------------

function askSentinel(client: Client, host: Host, index: number): void {
  const { own } = client;
  const sentinel = own.sentinels[index];
  own.asked = index;
  own.isReached = false;
  if (sentinel === undefined) {
    onLookupFailed(client, host);
    return;
  }
  own.sentinel = openLine(host, sentinel);
  if (own.sentinel === null) askSentinel(client, host, index + 1);
  else setTimer(client, host, TIMER.asking, connectTimeout(own));
}

function closeSentinel(client: Client, host: Host): void {
  stopTimer(client, TIMER.asking);
  closeLine(host, client.own.sentinel);
  client.own.sentinel = null;
}

/** Handles a failed Sentinel query. The next Sentinel is asked only if this one could not be reached. */
function onSentinelFailed(client: Client, host: Host): void {
  closeSentinel(client, host);
  if (client.own.isReached) onLookupFailed(client, host);
  else askSentinel(client, host, client.own.asked + 1);
}

/** Falls back to the last known master when no Sentinel has reported one. */
function onLookupFailed(client: Client, host: Host): void {
  const { own } = client;
  if (own.master !== null) return;
  if (own.masterAt === null) reconnectLater(client, host);
  else connect(client, host, own.masterAt);
}

function onSentinelReply(client: Client, host: Host, reply: Reply): void {
  const { own, spec } = client;
  const link = own.sentinel!;
  if (link.greetings > 0) {
    if (--link.greetings > 0) return;
    host.send(link.connection, { kind: 'SENTINEL', words: ['GET-MASTER-ADDR-BY-NAME', spec.masterName] });
    return;
  }
  if (own.heir !== null) {
    onReplicas(client, host, reply);
    return;
  }
  const [address, port] = textsOf(reply);
  const reported = port === undefined ? null : { host: address!, port: Number(port) };
  if (reported !== null && isNewMaster(own, reported)) {
    own.heir = reported;
    host.send(link.connection, { kind: 'SENTINEL', words: ['REPLICAS', spec.masterName] });
    return;
  }
  closeSentinel(client, host);
  if (reported === null) onLookupFailed(client, host);
  else if (own.master === null) connect(client, host, reported);
}

const isNewMaster = ({ options, masterAt }: LettuceState, reported: Endpoint) =>
  options.connect === 'MasterReplica' && masterAt !== null && !isSame(masterAt, reported);

// --- Switching to a new master (MasterReplica) ------------------------------------------------------------------

/**
 * Before the switch, every replica that is not flagged as down must answer or fail to connect. A paused old
 * master does neither, which delays the switch until a timeout.
 */
function onReplicas(client: Client, host: Host, reply: Reply): void {
  const { own } = client;
  closeSentinel(client, host);
  closeLine(host, own.check);
  const replicas = endpointsOf(reply, ['s_down', 'o_down', 'disconnected']);
  const isChecked = replicas.some((each) => isSame(each, own.masterAt!));
  own.check = isChecked ? openLine(host, own.masterAt!) : null;
  if (own.check === null) changeMaster(client, host);
  else setTimer(client, host, TIMER.checking, connectTimeout(own));
}

/** Switches to the new master. A command that is waiting for the old master fails. */
function changeMaster(client: Client, host: Host): void {
  const { own } = client;
  const newMaster = own.heir!;
  closeLine(host, own.check);
  own.check = null;
  own.heir = null;
  stopTimer(client, TIMER.checking);
  stopTimer(client, TIMER.reconnect);
  dropMaster(client, host);
  if (client.isWriting) fail(client, host);
  connect(client, host, newMaster);
}

// --- Sentinel events --------------------------------------------------------------------------------------------

const REFRESH_DELAY_US = 5_000_000;
const MASTER_EVENTS = ['+elected-leader', '+reset-master', '+switch-master'];
const REPLICA_EVENTS = [
  '+slave',
  '+sdown',
  '-sdown',
  'fix-slave-config',
  '+convert-to-slave',
  '+role-change',
];

function listen({ own }: Client, host: Host): void {
  const links = own.sentinels.map((sentinel) => openLine(host, sentinel));
  own.listeners = links.filter((link) => link !== null);
}

/** Schedules a topology refresh on a relevant event. Further events before the refresh do not postpone it. */
function onSentinelEvent(client: Client, host: Host, link: Line, message: Message): void {
  if (message.kind !== 'message') {
    if (link.greetings > 0 && --link.greetings === 0)
      host.send(link.connection, { kind: 'PSUBSCRIBE', patterns: ['*'] });
    return;
  }
  const { channel, payload } = message;
  const isReplicaEvent = String(payload).includes(`@ ${client.spec.masterName} `);
  const isRelevant = MASTER_EVENTS.includes(channel) || (isReplicaEvent && REPLICA_EVENTS.includes(channel));
  if (isRelevant && client.timers[TIMER.refresh] === NEVER)
    setTimer(client, host, TIMER.refresh, REFRESH_DELAY_US);
}

function refresh(client: Client, host: Host): void {
  closeSentinel(client, host);
  client.own.heir = null;
  askSentinel(client, host, 0);
}

// --- The connection to the master -------------------------------------------------------------------------------

function connect(client: Client, host: Host, endpoint: Endpoint): void {
  const { own } = client;
  own.masterAt = endpoint;
  own.master = openLine(host, endpoint);
  if (own.master === null) onMasterLost(client, host);
  else setTimer(client, host, TIMER.connecting, connectTimeout(own));
}

function dropMaster(client: Client, host: Host): void {
  const { own } = client;
  stopTimer(client, TIMER.connecting);
  closeLine(host, own.master);
  own.master = null;
  own.isReady = false;
  own.sent = [];
}

function onMasterLost(client: Client, host: Host): void {
  dropMaster(client, host);
  if (client.own.options.clientOptions.autoReconnect) reconnectLater(client, host);
  if (client.isWriting) bufferOrReject(client, host);
}

/** The upper limit of `Delay.exponential()`, which waits 1, 2, 4 ms and so on. */
const MAX_RECONNECT_DELAY_US = 30_000_000;
/** The tick interval of Lettuce's timer; a reconnect starts only on a tick. */
const TICK_US = 100_000;

function reconnectLater({ own, timers }: Client, host: Host): void {
  const { reconnectDelay } = own.options.clientResources;
  const delayUs = reconnectDelay ?? Math.min(1000 * 2 ** own.attempts, MAX_RECONNECT_DELAY_US);
  own.attempts++;
  const ticks = Math.floor((host.nowUs + delayUs - own.startedUs) / TICK_US) + 1;
  timers[TIMER.reconnect] = own.startedUs + ticks * TICK_US;
}

/**
 * Reconnects. A `MasterReplica` connection is bound to one server; `RedisClient` asks the Sentinels again.
 */
function reconnect(client: Client, host: Host): void {
  compute(client, host, LETTUCE_RECONNECT_CPU_US);
  const { masterAt, options } = client.own;
  if (options.connect === 'MasterReplica' && masterAt !== null) connect(client, host, masterAt);
  else askSentinel(client, host, 0);
}

function onMasterReply(client: Client, host: Host, reply: Reply): void {
  const { own } = client;
  const link = own.master!;
  if (link.greetings === 0) {
    const sequence = own.sent.shift()!;
    if (sequence === client.sequence) stopTimer(client, TIMER.command);
    settle(client, host, sequence, reply);
    return;
  }
  if (--link.greetings > 0) return;
  stopTimer(client, TIMER.connecting);
  own.isReady = true;
  own.attempts = 0;
  client.connectedTo = `${link.endpoint.host}:${link.endpoint.port}`;
  if (client.isWriting) send(client, host);
}

// --- Writes -----------------------------------------------------------------------------------------------------

function send(client: Client, host: Host): void {
  sendWrite(client, host, client.own.master!.connection, client.sequence);
  client.own.sent.push(client.sequence);
}

/**
 * Buffers the current command until the client reconnects, or rejects it if `disconnectedBehavior` and
 * `autoReconnect` require that.
 */
function bufferOrReject(client: Client, host: Host): void {
  const { autoReconnect, disconnectedBehavior } = client.own.options.clientOptions;
  const isBuffered =
    disconnectedBehavior === 'DEFAULT' ? autoReconnect : disconnectedBehavior === 'ACCEPT_COMMANDS';
  if (!isBuffered) fail(client, host);
}

function fail(client: Client, host: Host): void {
  stopTimer(client, TIMER.command);
  reject(client, host, 'CLOSED');
}

// --- Event handlers ---------------------------------------------------------------------------------------------

export const lettuce: Library<LettuceState> = {
  versions: { '7.7': OPTIONS },
  create: createState,

  start(client, host) {
    client.own.startedUs = host.nowUs + drawBelow(client.luck, TICK_US);
    if (client.own.options.connect === 'MasterReplica') listen(client, host);
    askSentinel(client, host, 0);
  },

  write(client, host) {
    const { isReady, options } = client.own;
    setTimer(client, host, TIMER.command, options.timeout);
    if (isReady) send(client, host);
    else bufferOrReject(client, host);
  },

  connected(client, host, connection) {
    const { own, spec } = client;
    if (own.master?.connection === connection) {
      greet(host, own.master, spec);
      setTimer(client, host, TIMER.connecting, own.options.timeout);
    } else if (own.check?.connection === connection) {
      greet(host, own.check, spec);
      setTimer(client, host, TIMER.checking, own.options.timeout);
    } else if (own.sentinel?.connection === connection) {
      own.isReached = true;
      greet(host, own.sentinel, own.sentinels[own.asked]!);
      setTimer(client, host, TIMER.asking, own.options.timeout);
    } else {
      const link = findListener(own, connection);
      const address = own.sentinels.find((each) => link !== undefined && isSame(each, link.endpoint));
      if (link !== undefined) greet(host, link, address!);
    }
  },

  lost(client, host, connection) {
    const { own } = client;
    if (own.master?.connection === connection) onMasterLost(client, host);
    else if (own.sentinel?.connection === connection) onSentinelFailed(client, host);
    else if (own.check?.connection === connection) changeMaster(client, host);
    else own.listeners = own.listeners.filter((link) => link.connection !== connection);
  },

  receive(client, host, connection, message) {
    const { own } = client;
    if (own.master?.connection === connection) onMasterReply(client, host, message as Reply);
    else if (own.sentinel?.connection === connection) onSentinelReply(client, host, message as Reply);
    else if (own.check?.connection === connection) changeMaster(client, host);
    else {
      const link = findListener(own, connection);
      if (link !== undefined) onSentinelEvent(client, host, link, message);
    }
  },

  timers: [
    reconnect,
    onSentinelFailed,
    onMasterLost,
    (client, host) => reject(client, host, 'TIMEOUT'),
    refresh,
    changeMaster,
  ],
};

function findListener({ listeners }: LettuceState, connection: ConnectionId): Line | undefined {
  return listeners.find((link) => link.connection === connection);
}
