/**
 * Lettuce 7.7. `RedisClient.connect` makes one connection, and asks the sentinels one after the other whenever it connects. It listens
 * to none of them, so it stays with a master until the connection ends. Commands wait meanwhile, for `timeout` at most, and are sent
 * again; one that runs into it leaves the connection as it is. `MasterReplica.connect` listens to all sentinels, and asks one of them
 * 5 s after the first news of a failover.
 */
import type { Message, Reply } from '../../commands.ts';
import type { ConnectionId, Host } from '../../process.ts';
import { drawBelow } from '../../random.ts';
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

/** By the names of their builders. */
const OPTIONS = {
  /** Whose `connect` is called. */
  connect: oneOf(['RedisClient', 'MasterReplica']),
  timeout: duration('60s', '0s'),
  clientOptions: {
    autoReconnect: flag(true),
    disconnectedBehavior: oneOf(['DEFAULT', 'ACCEPT_COMMANDS', 'REJECT_COMMANDS']),
    pingBeforeActivateConnection: inert,
    /** `keepAlive(true)` begins to probe after two hours; `KeepAliveOptions` are not modelled. */
    socketOptions: { connectTimeout: duration('10s', '0s'), keepAlive: flag(false), tcpNoDelay: inert },
  },
  clientResources: { reconnectDelay: duration(null, 'Delay.exponential()') },
};

const TIMER = {
  /** The next attempt to connect. */
  reconnect: 0,
  /** The sentinel that is asked has not accepted in time, or has been silent for too long. */
  asking: 1,
  /** The same of the master. */
  connecting: 2,
  command: 3,
  /** After news of a failover. */
  refresh: 4,
  checking: 5,
} as const;

interface Lettuce {
  readonly options: OptionsOf<typeof OPTIONS>;
  readonly sentinels: readonly SentinelAddress[];
  /** Its clock ticks since then. */
  startedUs: number;
  /** The place of the sentinel that is asked, and whether it has accepted. */
  asked: number;
  isReached: boolean;
  sentinel: Line | null;
  /** To the sentinels whose news are heard. */
  listeners: Line[];
  /** Who the master is now, while the old one is still checked. */
  heir: Endpoint | null;
  check: Line | null;
  masterAt: Endpoint | null;
  master: Line | null;
  isReady: boolean;
  attempts: number;
  /** Numbers of the writes that the master has not answered, oldest first. */
  sent: number[];
}

type Client = Application<Lettuce>;

function create({ options, sentinels }: ApplicationSpec): Lettuce {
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

const connectTimeout = ({ options }: Lettuce) => options.clientOptions.socketOptions.connectTimeout;

// --- Who is the master? -----------------------------------------------------------------------------------------

function ask(client: Client, host: Host, place: number): void {
  const { own } = client;
  const sentinel = own.sentinels[place];
  own.asked = place;
  own.isReached = false;
  if (sentinel === undefined) {
    nobodyNamed(client, host);
    return;
  }
  own.sentinel = openLine(host, sentinel);
  if (own.sentinel === null) ask(client, host, place + 1);
  else setTimer(client, host, TIMER.asking, connectTimeout(own));
}

function closeSentinel(client: Client, host: Host): void {
  stopTimer(client, TIMER.asking);
  closeLine(host, client.own.sentinel);
  client.own.sentinel = null;
}

/** Another one is asked only where this one cannot be reached. */
function sentinelFailed(client: Client, host: Host): void {
  closeSentinel(client, host);
  if (client.own.isReached) nobodyNamed(client, host);
  else ask(client, host, client.own.asked + 1);
}

/** Then the last master has to do. */
function nobodyNamed(client: Client, host: Host): void {
  const { own } = client;
  if (own.master !== null) return;
  if (own.masterAt === null) reconnectLater(client, host);
  else connect(client, host, own.masterAt);
}

function onSentinelReply(client: Client, host: Host, reply: Reply): void {
  const { own, spec } = client;
  const line = own.sentinel!;
  if (line.greetings > 0) {
    if (--line.greetings > 0) return;
    host.send(line.connection, { kind: 'SENTINEL', words: ['GET-MASTER-ADDR-BY-NAME', spec.masterName] });
    return;
  }
  if (own.heir !== null) {
    onReplicas(client, host, reply);
    return;
  }
  const [address, port] = textsOf(reply);
  const named = port === undefined ? null : { host: address!, port: Number(port) };
  if (named !== null && isSuccessor(own, named)) {
    own.heir = named;
    host.send(line.connection, { kind: 'SENTINEL', words: ['REPLICAS', spec.masterName] });
    return;
  }
  closeSentinel(client, host);
  if (named === null) nobodyNamed(client, host);
  else if (own.master === null) connect(client, host, named);
}

const isSuccessor = ({ options, masterAt }: Lettuce, named: Endpoint) =>
  options.connect === 'MasterReplica' && masterAt !== null && !isSame(masterAt, named);

// --- A successor, for MasterReplica -----------------------------------------------------------------------------

/** All servers that are not known to be down have to answer first, or to be out of reach; the old master may do neither. */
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

/** What waits for the old one fails. */
function changeMaster(client: Client, host: Host): void {
  const { own } = client;
  const heir = own.heir!;
  closeLine(host, own.check);
  own.check = null;
  own.heir = null;
  stopTimer(client, TIMER.checking);
  stopTimer(client, TIMER.reconnect);
  dropMaster(client, host);
  if (client.isWriting) fail(client, host);
  connect(client, host, heir);
}

// --- News -------------------------------------------------------------------------------------------------------

const NEWS_US = 5_000_000;
const NEWS = ['+elected-leader', '+reset-master', '+switch-master'];
const NEWS_OF_REPLICAS = [
  '+slave',
  '+sdown',
  '-sdown',
  'fix-slave-config',
  '+convert-to-slave',
  '+role-change',
];

function listen({ own }: Client, host: Host): void {
  const lines = own.sentinels.map((sentinel) => openLine(host, sentinel));
  own.listeners = lines.filter((line) => line !== null);
}

/** What is said until the sentinel is asked changes nothing. */
function onNews(client: Client, host: Host, line: Line, message: Message): void {
  if (message.kind !== 'message') {
    if (line.greetings > 0 && --line.greetings === 0)
      host.send(line.connection, { kind: 'PSUBSCRIBE', patterns: ['*'] });
    return;
  }
  const { channel, payload } = message;
  const isOfReplica = String(payload).includes(`@ ${client.spec.masterName} `);
  const isNews = NEWS.includes(channel) || (isOfReplica && NEWS_OF_REPLICAS.includes(channel));
  if (isNews && client.timers[TIMER.refresh] === NEVER) setTimer(client, host, TIMER.refresh, NEWS_US);
}

function refresh(client: Client, host: Host): void {
  closeSentinel(client, host);
  client.own.heir = null;
  ask(client, host, 0);
}

// --- The connection to the master -------------------------------------------------------------------------------

function connect(client: Client, host: Host, endpoint: Endpoint): void {
  const { own } = client;
  own.masterAt = endpoint;
  own.master = openLine(host, endpoint);
  if (own.master === null) masterLost(client, host);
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

function masterLost(client: Client, host: Host): void {
  dropMaster(client, host);
  if (client.own.options.clientOptions.autoReconnect) reconnectLater(client, host);
  if (client.isWriting) hold(client, host);
}

/** `Delay.exponential()`: 1, 2, 4 ms and so on. */
const LONGEST_DELAY_US = 30_000_000;
/** So often its clock looks for what is due. */
const TICK_US = 100_000;

function reconnectLater({ own, timers }: Client, host: Host): void {
  const { reconnectDelay } = own.options.clientResources;
  const delayUs = reconnectDelay ?? Math.min(1000 * 2 ** own.attempts, LONGEST_DELAY_US);
  own.attempts++;
  const ticks = Math.floor((host.nowUs + delayUs - own.startedUs) / TICK_US) + 1;
  timers[TIMER.reconnect] = own.startedUs + ticks * TICK_US;
}

/** What it computes for each attempt: with that, what was due after 4.096 s misses a tick. */
const ATTEMPT_US = 5000;

/** A connection of `MasterReplica` belongs to one server. */
function reconnect(client: Client, host: Host): void {
  compute(client, host, ATTEMPT_US);
  const { masterAt, options } = client.own;
  if (options.connect === 'MasterReplica' && masterAt !== null) connect(client, host, masterAt);
  else ask(client, host, 0);
}

function onMasterReply(client: Client, host: Host, reply: Reply): void {
  const { own } = client;
  const line = own.master!;
  if (line.greetings === 0) {
    const sequence = own.sent.shift()!;
    if (sequence === client.sequence) stopTimer(client, TIMER.command);
    settle(client, host, sequence, reply);
    return;
  }
  if (--line.greetings > 0) return;
  stopTimer(client, TIMER.connecting);
  own.isReady = true;
  own.attempts = 0;
  client.connectedTo = `${line.endpoint.host}:${line.endpoint.port}`;
  if (client.isWriting) send(client, host);
}

// --- Writes -----------------------------------------------------------------------------------------------------

function send(client: Client, host: Host): void {
  sendWrite(client, host, client.own.master!.connection, client.sequence);
  client.own.sent.push(client.sequence);
}

/** Until there is a connection again, unless it is told not to. */
function hold(client: Client, host: Host): void {
  const { autoReconnect, disconnectedBehavior } = client.own.options.clientOptions;
  const isHeld =
    disconnectedBehavior === 'DEFAULT' ? autoReconnect : disconnectedBehavior === 'ACCEPT_COMMANDS';
  if (!isHeld) fail(client, host);
}

function fail(client: Client, host: Host): void {
  stopTimer(client, TIMER.command);
  reject(client, host, 'CLOSED');
}

// --- What it hears ----------------------------------------------------------------------------------------------

export const lettuce: Library<Lettuce> = {
  versions: { '7.7': OPTIONS },
  create,

  start(client, host) {
    client.own.startedUs = host.nowUs + drawBelow(client.luck, TICK_US);
    if (client.own.options.connect === 'MasterReplica') listen(client, host);
    ask(client, host, 0);
  },

  write(client, host) {
    const { isReady, options } = client.own;
    setTimer(client, host, TIMER.command, options.timeout);
    if (isReady) send(client, host);
    else hold(client, host);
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
      const line = listenerOn(own, connection);
      const address = own.sentinels.find((each) => line !== undefined && isSame(each, line.endpoint));
      if (line !== undefined) greet(host, line, address!);
    }
  },

  lost(client, host, connection) {
    const { own } = client;
    if (own.master?.connection === connection) masterLost(client, host);
    else if (own.sentinel?.connection === connection) sentinelFailed(client, host);
    else if (own.check?.connection === connection) changeMaster(client, host);
    else own.listeners = own.listeners.filter((line) => line.connection !== connection);
  },

  receive(client, host, connection, message) {
    const { own } = client;
    if (own.master?.connection === connection) onMasterReply(client, host, message as Reply);
    else if (own.sentinel?.connection === connection) onSentinelReply(client, host, message as Reply);
    else if (own.check?.connection === connection) changeMaster(client, host);
    else {
      const line = listenerOn(own, connection);
      if (line !== undefined) onNews(client, host, line, message);
    }
  },

  timers: [
    reconnect,
    sentinelFailed,
    masterLost,
    (client, host) => reject(client, host, 'TIMEOUT'),
    refresh,
    changeMaster,
  ],
};

function listenerOn({ listeners }: Lettuce, connection: ConnectionId): Line | undefined {
  return listeners.find((line) => line.connection === connection);
}
