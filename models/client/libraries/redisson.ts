/**
 * The model of Redisson 4.7's `useSentinelServers`. It subscribes to no Sentinel, but asks one for the master
 * every `scanInterval` and switches to the reported address. An unanswered command is resent after a delay,
 * over the same connection unless the master has changed; a command without a connection waits for its next
 * attempt. Based on Redisson's source code, not on recordings.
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
  /** The parameters of `EqualJitterDelay`. */
  retryDelay: { baseDelay: milliseconds(1000), maxDelay: milliseconds(2000) },
};

/** The options up to version 3.47. */
const OPTIONS_3_47 = { ...COMMON, retryAttempts: count(3), retryInterval: milliseconds(1500) };

const TIMER = {
  /** The next scan for the master. */
  scan: 0,
  /** The connect or reply timeout of the queried Sentinel. */
  asking: 1,
  connecting: 2,
  /** The current command's wait for a connection, a reply or a retry. */
  command: 3,
} as const;

interface RedissonState {
  readonly options: OptionsOf<typeof COMMON>;
  readonly retryAttempts: number;
  /**
   * The initial retry delay. It doubles up to `maxDelayUs`, and half of it is random. Null if the delay is
   * always `maxDelayUs`.
   */
  readonly baseDelayUs: number | null;
  readonly maxDelayUs: number;
  readonly sentinels: readonly SentinelAddress[];
  /** The Sentinels still to ask in this scan, in random order. */
  toAsk: SentinelAddress[];
  asked: SentinelAddress | null;
  sentinel: Line | null;
  masterAt: Endpoint | null;
  master: Line | null;
  isReady: boolean;
  step: 'connection' | 'reply' | 'pause';
  attempt: number;
  /** Sequence numbers of the writes that the master has not answered, oldest first. */
  sent: number[];
}

type Client = Application<RedissonState>;

function retriesOf({ options, version }: ApplicationSpec) {
  if (version === '3.47') {
    const { retryAttempts, retryInterval } = optionsInForce(OPTIONS_3_47, options);
    return { retryAttempts, baseDelayUs: null, maxDelayUs: retryInterval };
  }
  const { retryAttempts, retryDelay } = optionsInForce(OPTIONS, options);
  return { retryAttempts, baseDelayUs: retryDelay.baseDelay, maxDelayUs: retryDelay.maxDelay };
}

function createState(spec: ApplicationSpec): RedissonState {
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

// --- Master lookup ----------------------------------------------------------------------------------------------

function scan(client: Client, host: Host): void {
  const { own, luck } = client;
  const remaining = [...own.sentinels];
  own.toAsk = own.sentinels.map(() => remaining.splice(drawBelow(luck, remaining.length), 1)[0]!);
  askNextSentinel(client, host);
}

function askNextSentinel(client: Client, host: Host): void {
  const { own } = client;
  own.asked = own.toAsk.shift() ?? null;
  if (own.asked === null) {
    scheduleScan(client, host);
    return;
  }
  own.sentinel = openLine(host, own.asked);
  if (own.sentinel === null) askNextSentinel(client, host);
  else setTimer(client, host, TIMER.asking, own.options.connectTimeout);
}

function closeSentinel(client: Client, host: Host): void {
  stopTimer(client, TIMER.asking);
  closeLine(host, client.own.sentinel);
  client.own.sentinel = null;
}

function scheduleScan(client: Client, host: Host): void {
  setTimer(client, host, TIMER.scan, client.own.options.scanInterval);
}

function onSentinelFailed(client: Client, host: Host): void {
  closeSentinel(client, host);
  askNextSentinel(client, host);
}

function onSentinelReply(client: Client, host: Host, reply: Reply): void {
  const { own, spec } = client;
  const link = own.sentinel!;
  if (link.greetings > 0) {
    if (--link.greetings > 0) return;
    host.send(link.connection, { kind: 'SENTINEL', words: ['GET-MASTER-ADDR-BY-NAME', spec.masterName] });
    return;
  }
  closeSentinel(client, host);
  scheduleScan(client, host);
  const [address, port] = textsOf(reply);
  if (port !== undefined) changeMaster(client, host, { host: address!, port: Number(port) });
}

/**
 * Switches to the reported master. A command that is waiting for a reply from the old master keeps waiting.
 */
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
  if (own.master === null) onConnectFailed(client, host, 'UNREACHABLE');
  else setTimer(client, host, TIMER.connecting, own.options.connectTimeout);
}

/**
 * Closes the connection to the master. A command that was waiting for this connection waits for its next
 * attempt instead.
 */
function dropMaster(client: Client, host: Host): void {
  const { own } = client;
  if (own.step === 'connection') own.step = 'pause';
  stopTimer(client, TIMER.connecting);
  closeLine(host, own.master);
  own.master = null;
  own.isReady = false;
  own.sent = [];
}

function onConnectFailed(client: Client, host: Host, reason: OwnRefusal): void {
  const { own } = client;
  const isLast = own.step === 'connection' && own.attempt >= own.retryAttempts;
  dropMaster(client, host);
  if (client.isWriting && isLast) fail(client, host, reason);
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

/**
 * Handles the command timer. If no connection was available in time, the retry is immediate; after a reply
 * timeout, it follows a delay.
 */
function onCommandTimer(client: Client, host: Host): void {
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

function fail(client: Client, host: Host, reason: OwnRefusal | string): void {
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

function onCommandReply(client: Client, host: Host, reply: Reply): void {
  const { own } = client;
  const sequence = own.sent.shift()!;
  if (!client.isWriting || sequence !== client.sequence || own.step !== 'reply') return;
  if (reply.kind !== 'error') {
    stopTimer(client, TIMER.command);
    acknowledge(client, host);
    return;
  }
  const reason = errorKind(reply.text);
  if (RETRYABLE_ERRORS.includes(reason) && own.attempt < own.retryAttempts) pause(client, host);
  else fail(client, host, reason);
}

function onMasterReply(client: Client, host: Host, reply: Reply): void {
  const { own } = client;
  const link = own.master!;
  if (link.greetings === 0) {
    onCommandReply(client, host, reply);
    return;
  }
  if (--link.greetings > 0) return;
  stopTimer(client, TIMER.connecting);
  own.isReady = true;
  client.connectedTo = `${link.endpoint.host}:${link.endpoint.port}`;
  if (client.isWriting && own.step === 'connection') send(client, host);
}

// --- Event handlers ---------------------------------------------------------------------------------------------

export const redisson: Library<RedissonState> = {
  versions: { '3.47': OPTIONS_3_47, '4.7': OPTIONS },
  create: createState,
  start: scan,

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

  /** A command that was already sent keeps waiting for its reply until it times out. */
  lost(client, host, connection, reason) {
    const { own } = client;
    if (own.master?.connection === connection) onConnectFailed(client, host, reason);
    else if (own.sentinel?.connection === connection) onSentinelFailed(client, host);
  },

  receive(client, host, connection, message) {
    const { own } = client;
    if (own.master?.connection === connection) onMasterReply(client, host, message as Reply);
    else if (own.sentinel?.connection === connection) onSentinelReply(client, host, message as Reply);
  },

  timers: [
    scan,
    onSentinelFailed,
    (client, host) => onConnectFailed(client, host, 'TIMEOUT'),
    onCommandTimer,
  ],
};
