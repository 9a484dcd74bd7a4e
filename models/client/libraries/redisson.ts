/**
 * Redisson 4.7, `useSentinelServers`. It listens to no sentinel, but asks one for the master every `scanInterval`, and changes to the one
 * that it is told. A command without an answer is sent again after a while, over the same connection as long as there is no other
 * master; one that finds no connection waits for the next attempt. Read from its sources; not recorded.
 */
import type { Reply } from '../../commands.ts';
import type { Host } from '../../process.ts';
import { drawBelow } from '../../random.ts';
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
  openLine,
  reject,
  sendWrite,
  setTimer,
  stopTimer,
} from './application.ts';
import { count, inert, milliseconds, type OptionsOf, optionsInForce } from './options.ts';

const COMMON = {
  scanInterval: milliseconds(1000),
  timeout: milliseconds(3000),
  connectTimeout: milliseconds(10_000),
  checkSentinelsList: inert,
  checkSlaveStatusWithSyncing: inert,
  sentinelsDiscovery: inert,
  failedSlaveCheckInterval: inert,
  failedSlaveReconnectionInterval: inert,
  idleConnectionTimeout: inert,
  keepAlive: inert,
  masterConnectionMinimumIdleSize: inert,
  masterConnectionPoolSize: inert,
  pingConnectionInterval: inert,
  readMode: inert,
  subscriptionMode: inert,
  tcpNoDelay: inert,
};

/** The setters of `SentinelServersConfig`. */
const OPTIONS = {
  ...COMMON,
  retryAttempts: count(4),
  /** As `EqualJitterDelay` takes them. */
  retryDelay: { baseDelay: milliseconds(1000), maxDelay: milliseconds(2000) },
};

/** Up to 3.47. */
const OPTIONS_3_47 = { ...COMMON, retryAttempts: count(3), retryInterval: milliseconds(1500) };

const TIMER = {
  /** The next look at who the master is. */
  scan: 0,
  /** The sentinel that is asked has not accepted in time, or has been silent for too long. */
  asking: 1,
  connecting: 2,
  /** What the command under way waits for. */
  command: 3,
} as const;

interface Redisson {
  readonly options: OptionsOf<typeof COMMON>;
  readonly retryAttempts: number;
  /** Between attempts: it doubles up to the longest, and half of it is luck. Null: it is always the same. */
  readonly baseDelayUs: number | null;
  readonly maxDelayUs: number;
  readonly sentinels: readonly SentinelAddress[];
  /** Those that are still to be asked in this look, in an order that luck decides. */
  toAsk: SentinelAddress[];
  asked: SentinelAddress | null;
  sentinel: Line | null;
  masterAt: Endpoint | null;
  master: Line | null;
  isReady: boolean;
  step: 'connection' | 'reply' | 'pause';
  attempt: number;
  /** Numbers of the writes that the master has not answered, oldest first. */
  sent: number[];
}

type Client = Application<Redisson>;

function retriesOf({ options, version }: ApplicationSpec) {
  if (version === '3.47') {
    const { retryAttempts, retryInterval } = optionsInForce(OPTIONS_3_47, options);
    return { retryAttempts, baseDelayUs: null, maxDelayUs: retryInterval };
  }
  const { retryAttempts, retryDelay } = optionsInForce(OPTIONS, options);
  return { retryAttempts, baseDelayUs: retryDelay.baseDelay, maxDelayUs: retryDelay.maxDelay };
}

function create(spec: ApplicationSpec): Redisson {
  const { options, sentinels } = spec;
  return {
    options: optionsInForce(COMMON, options),
    ...retriesOf(spec),
    sentinels,
    toAsk: [],
    asked: null,
    sentinel: null,
    masterAt: null,
    master: null,
    isReady: false,
    step: 'connection',
    attempt: 0,
    sent: [],
  };
}

// --- Who is the master? -----------------------------------------------------------------------------------------

function look(client: Client, host: Host): void {
  const { own, luck } = client;
  const left = [...own.sentinels];
  own.toAsk = own.sentinels.map(() => left.splice(drawBelow(luck, left.length), 1)[0]!);
  askNext(client, host);
}

function askNext(client: Client, host: Host): void {
  const { own } = client;
  own.asked = own.toAsk.shift() ?? null;
  if (own.asked === null) {
    lookLater(client, host);
    return;
  }
  own.sentinel = openLine(host, own.asked);
  if (own.sentinel === null) askNext(client, host);
  else setTimer(client, host, TIMER.asking, own.options.connectTimeout);
}

function endAsking(client: Client, host: Host): void {
  stopTimer(client, TIMER.asking);
  closeLine(host, client.own.sentinel);
  client.own.sentinel = null;
}

function lookLater(client: Client, host: Host): void {
  setTimer(client, host, TIMER.scan, client.own.options.scanInterval);
}

function sentinelFailed(client: Client, host: Host): void {
  endAsking(client, host);
  askNext(client, host);
}

function onNamed(client: Client, host: Host, reply: Reply): void {
  const { own, spec } = client;
  const line = own.sentinel!;
  if (line.greetings > 0) {
    if (--line.greetings > 0) return;
    host.send(line.connection, { kind: 'SENTINEL', words: ['GET-MASTER-ADDR-BY-NAME', spec.masterName] });
    return;
  }
  endAsking(client, host);
  lookLater(client, host);
  const [address, port] = textsOf(reply);
  if (port !== undefined) changeMaster(client, host, { host: address!, port: Number(port) });
}

/** A command that waits for an answer from the old one goes on waiting. */
function changeMaster(client: Client, host: Host, endpoint: Endpoint): void {
  const { own } = client;
  if (own.masterAt !== null) {
    if (isSame(own.masterAt, endpoint)) return;
    dropMaster(client, host);
  }
  own.masterAt = endpoint;
  connect(client, host);
}

// --- The connection to the master -------------------------------------------------------------------------------

function connect(client: Client, host: Host): void {
  const { own } = client;
  own.master = openLine(host, own.masterAt!);
  if (own.master === null) connectFailed(client, host, 'UNREACHABLE');
  else setTimer(client, host, TIMER.connecting, own.options.connectTimeout);
}

/** A command that waits for this connection waits for its next attempt instead. */
function dropMaster(client: Client, host: Host): void {
  const { own } = client;
  if (own.step === 'connection') own.step = 'pause';
  stopTimer(client, TIMER.connecting);
  closeLine(host, own.master);
  own.master = null;
  own.isReady = false;
  own.sent = [];
}

function connectFailed(client: Client, host: Host, why: OwnRefusal): void {
  const { own } = client;
  const isLast = own.step === 'connection' && own.attempt >= own.retryAttempts;
  dropMaster(client, host);
  if (client.isWriting && isLast) fail(client, host, why);
}

// --- Writes -----------------------------------------------------------------------------------------------------

function execute(client: Client, host: Host): void {
  const { own } = client;
  if (own.isReady) {
    send(client, host);
    return;
  }
  own.step = 'connection';
  setTimer(client, host, TIMER.command, retryDelayUs(client));
  if (own.master === null && own.masterAt !== null) connect(client, host);
}

function retryDelayUs({ own, luck }: Client): number {
  if (own.baseDelayUs === null) return own.maxDelayUs;
  const half = Math.floor(Math.min(own.baseDelayUs * 2 ** own.attempt, own.maxDelayUs) / 2);
  return half + drawBelow(luck, half + 1);
}

function send(client: Client, host: Host): void {
  const { own } = client;
  sendWrite(client, host, own.master!.connection, client.sequence);
  own.sent.push(client.sequence);
  own.step = 'reply';
  setTimer(client, host, TIMER.command, own.options.timeout);
}

/** After a connection that was not there in time the next attempt follows at once; after an answer that was not, later. */
function commandDue(client: Client, host: Host): void {
  const { own } = client;
  if (own.step !== 'pause' && own.attempt >= own.retryAttempts) {
    fail(client, host, 'TIMEOUT');
  } else if (own.step === 'reply') {
    pause(client, host);
  } else {
    own.attempt++;
    execute(client, host);
  }
}

function pause(client: Client, host: Host): void {
  client.own.step = 'pause';
  setTimer(client, host, TIMER.command, retryDelayUs(client));
}

function fail(client: Client, host: Host, why: OwnRefusal | string): void {
  stopTimer(client, TIMER.command);
  reject(client, host, why);
}

/** After these a command is sent again. */
const RETRIED_AFTER = ['LOADING', 'READONLY', 'MASTERDOWN', 'CLUSTERDOWN', 'TRYAGAIN', 'NOREPLICAS', 'BUSY'];

function onAnswer(client: Client, host: Host, reply: Reply): void {
  const { own } = client;
  const sequence = own.sent.shift()!;
  if (!client.isWriting || sequence !== client.sequence || own.step !== 'reply') return;
  if (reply.kind !== 'error') {
    stopTimer(client, TIMER.command);
    acknowledge(client, host);
    return;
  }
  const why = errorKind(reply.text);
  if (RETRIED_AFTER.includes(why) && own.attempt < own.retryAttempts) pause(client, host);
  else fail(client, host, why);
}

function onMasterReply(client: Client, host: Host, reply: Reply): void {
  const { own } = client;
  const line = own.master!;
  if (line.greetings === 0) {
    onAnswer(client, host, reply);
    return;
  }
  if (--line.greetings > 0) return;
  stopTimer(client, TIMER.connecting);
  own.isReady = true;
  client.connectedTo = `${line.endpoint.host}:${line.endpoint.port}`;
  if (client.isWriting && own.step === 'connection') send(client, host);
}

// --- What it hears ----------------------------------------------------------------------------------------------

export const redisson: Library<Redisson> = {
  versions: { '3.47': OPTIONS_3_47, '4.7': OPTIONS },
  create,
  start: look,

  write(client, host) {
    client.own.attempt = 0;
    execute(client, host);
  },

  connected(client, host, connection) {
    const { own, spec } = client;
    if (own.master?.connection === connection) {
      greet(host, own.master, spec);
    } else if (own.sentinel?.connection === connection) {
      greet(host, own.sentinel, own.asked!);
      setTimer(client, host, TIMER.asking, own.options.timeout);
    }
  },

  /** A command that has been sent goes on waiting for its answer. */
  lost(client, host, connection, why) {
    const { own } = client;
    if (own.master?.connection === connection) connectFailed(client, host, why);
    else if (own.sentinel?.connection === connection) sentinelFailed(client, host);
  },

  receive(client, host, connection, message) {
    const { own } = client;
    if (own.master?.connection === connection) onMasterReply(client, host, message as Reply);
    else if (own.sentinel?.connection === connection) onNamed(client, host, message as Reply);
  },

  timers: [look, sentinelFailed, (client, host) => connectFailed(client, host, 'TIMEOUT'), commandDue],
};
