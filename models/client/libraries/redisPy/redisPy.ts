/**
 * The model of redis-py 4.3. Every call blocks. To find the master it asks the Sentinels in order, each over
 * a persistent connection, and waits up to `socket_timeout`, which is unlimited by default. A failure raises
 * an exception, and the next call looks up the master again.
 */
import type { Reply } from '../../../commands.ts';
import type { ConnectionId, Host } from '../../../process.ts';
import { drawBelow } from '../../../random.ts';
import { authenticate } from '../../authenticate.ts';
import { REDIS_PY_MIN_RETRY_DELAY_US, REDIS_PY_SENTINEL_QUERY_CPU_US } from '../../calibration.ts';
import { errorKind, type OwnRefusal } from '../../refusals.ts';
import type { SentinelAddress } from '../../state.ts';
import {
  type Application,
  type ApplicationSpec,
  acknowledge,
  closeLine,
  compute,
  type Endpoint,
  type Library,
  type Line,
  openLine,
  reject,
  sendWrite,
  setTimer,
  stopTimer,
} from '../application.ts';
import { optionsInForce } from '../options.ts';
import { allTold, endpointsOf, hasFlag } from '../sentinelReplies.ts';
import { OPTIONS, type TimeOuts, timeOuts } from './options.ts';
import { backoffUs, NO_RETRY, type Retry } from './retry.ts';

const TIMER = { blocked: 0, backoff: 1 } as const;

interface Sentinel {
  readonly address: SentinelAddress;
  /** Null if not connected. */
  line: Line | null;
}

interface RedisPyState {
  readonly toSentinels: TimeOuts;
  readonly toMaster: TimeOuts;
  readonly fewestOthers: number;
  /** The retry policy for a failed step, and the exception names after which a command is retried. */
  readonly retry: Retry;
  readonly retriedAfter: readonly string[];
  /** The Sentinel that last reported the master comes first. */
  readonly sentinels: Sentinel[];
  /** What the blocking call is waiting for. */
  step: 'nothing' | 'sentinel' | 'master' | 'reply';
  /** The index of the queried Sentinel. */
  asked: number;
  /** The role being looked up. A reader falls back to the master if no Sentinel reports a replica. */
  seeks: 'master' | 'replica';
  /** The replicas still to try, and the round-robin index of the last first choice (-1 initially). */
  replicas: Endpoint[];
  turn: number;
  master: Line | null;
  /** The address to connect to after a backoff. Null if the Sentinels are asked first. */
  retriesAt: Endpoint | null;
  /** Failure counts of the current connection attempt, the current master lookup and the current command. */
  connectFailures: number;
  searchFailures: number;
  commandFailures: number;
}

type Client = Application<RedisPyState>;

/**
 * Creates the state. The arguments of `Sentinel()` apply to Sentinel connections and, unless `master_for()`
 * overrides them, to the master.
 */
function createState({ options, sentinels, task }: ApplicationSpec): RedisPyState {
  const given = (options ?? {}) as Readonly<Record<keyof typeof OPTIONS, object | undefined>>;
  const { sentinel, master_for } = optionsInForce(OPTIONS, {
    sentinel: given.sentinel,
    master_for: { ...given.sentinel, ...(task.command === 'GET' ? given.slave_for : given.master_for) },
  });
  const hasSentinelKwargs = given.sentinel !== undefined && 'sentinel_kwargs' in given.sentinel;
  const retriedAfter = [
    ...master_for.retry_on_error,
    ...(master_for.retry_on_timeout ? ['TimeoutError'] : []),
  ];
  return {
    toSentinels: timeOuts(hasSentinelKwargs ? sentinel.sentinel_kwargs : sentinel),
    toMaster: timeOuts(master_for),
    fewestOthers: sentinel.min_other_sentinels,
    retry: retriedAfter.length > 0 ? master_for.retry : NO_RETRY,
    retriedAfter,
    sentinels: sentinels.map((address) => ({ address, line: null })),
    step: 'nothing',
    asked: 0,
    seeks: 'master',
    replicas: [],
    turn: -1,
    master: null,
    retriesAt: null,
    connectFailures: 0,
    searchFailures: 0,
    commandFailures: 0,
  };
}

function block(client: Client, host: Host, step: RedisPyState['step'], timeoutUs: number | null): void {
  client.own.step = step;
  setTimer(client, host, TIMER.blocked, timeoutUs);
}

// --- Master lookup ----------------------------------------------------------------------------------------------

function startLookup(client: Client, host: Host): void {
  client.own.connectFailures = 0;
  client.own.seeks = client.task.command === 'GET' ? 'replica' : 'master';
  askSentinel(client, host, 0);
}

function askSentinel(client: Client, host: Host, index: number): void {
  const { own } = client;
  const sentinel = own.sentinels[index];
  if (sentinel === undefined && own.seeks === 'replica') {
    own.seeks = 'master';
    askSentinel(client, host, 0);
    return;
  }
  if (sentinel === undefined) {
    onLookupFailed(client, host, 'NOMASTER');
    return;
  }
  own.asked = index;
  if (sentinel.line !== null) {
    sendQuery(client, host, sentinel.line);
    return;
  }
  sentinel.line = openLine(host, sentinel.address, own.toSentinels.keepAlive);
  if (sentinel.line === null) askSentinel(client, host, index + 1);
  else block(client, host, 'sentinel', own.toSentinels.connectUs);
}

function sendQuery(client: Client, host: Host, { connection }: Line): void {
  const { own, spec } = client;
  compute(client, host, REDIS_PY_SENTINEL_QUERY_CPU_US);
  host.send(connection, {
    kind: 'SENTINEL',
    words: own.seeks === 'master' ? ['MASTERS'] : ['REPLICAS', spec.masterName],
  });
  block(client, host, 'sentinel', own.toSentinels.replyUs);
}

function skipSentinel(client: Client, host: Host): void {
  const { own } = client;
  const sentinel = own.sentinels[own.asked]!;
  closeLine(host, sentinel.line);
  sentinel.line = null;
  askSentinel(client, host, own.asked + 1);
}

const DOWN_FLAGS = ['s_down', 'o_down'];

function onSentinelReply(client: Client, host: Host, reply: Reply): void {
  const { own } = client;
  const { line } = own.sentinels[own.asked]!;
  if (line!.greetings > 0) line!.greetings--;
  else if (own.seeks === 'master') onMasters(client, host, reply);
  else onReplicas(client, host, reply);
}

/** Picks replicas round-robin, starting at a random one. */
function onReplicas(client: Client, host: Host, reply: Reply): void {
  const { own } = client;
  const known = endpointsOf(reply, DOWN_FLAGS);
  if (known.length === 0) {
    askSentinel(client, host, own.asked + 1);
    return;
  }
  own.turn = own.turn < 0 ? drawBelow(client.luck, known.length) : (own.turn + 1) % known.length;
  own.replicas = [...known.slice(own.turn), ...known.slice(0, own.turn)];
  connectTo(client, host, own.replicas.shift()!);
}

function onMasters(client: Client, host: Host, reply: Reply): void {
  const { own, spec } = client;
  const sentinel = own.sentinels[own.asked]!;
  const master = allTold(reply).find(({ name }) => name === spec.masterName);
  if (master === undefined || hasFlag(master, DOWN_FLAGS) || master.otherSentinels < own.fewestOthers) {
    askSentinel(client, host, own.asked + 1);
    return;
  }
  own.sentinels[own.asked] = own.sentinels[0]!;
  own.sentinels[0] = sentinel;
  connectTo(client, host, master.endpoint);
}

// --- The connection to the master -------------------------------------------------------------------------------

function connectTo(client: Client, host: Host, endpoint: Endpoint): void {
  const { own } = client;
  own.master = openLine(host, endpoint, own.toMaster.keepAlive);
  if (own.master === null) onLookupFailed(client, host, 'UNREACHABLE');
  else block(client, host, 'master', own.toMaster.connectUs);
}

/** Handles a failed connection attempt. After a timeout, the same address is retried first. */
function onConnectFailed(client: Client, host: Host, reason: OwnRefusal): void {
  const { own } = client;
  const { endpoint } = own.master!;
  dropConnection(client, host);
  const next = reason === 'TIMEOUT' ? undefined : own.replicas.shift();
  if (next !== undefined) connectTo(client, host, next);
  else if (reason === 'TIMEOUT' && ++own.connectFailures <= own.retry.retries)
    backOff(client, host, own.connectFailures, endpoint);
  else onLookupFailed(client, host, reason);
}

/** Handles a failed master lookup. During a command retry, it counts as a failure of that retry. */
function onLookupFailed(client: Client, host: Host, reason: OwnRefusal): void {
  const { own } = client;
  if (++own.searchFailures <= own.retry.retries) backOff(client, host, own.searchFailures, null);
  else if (own.commandFailures > 0) onCommandFailed(client, host, reason);
  else raise(client, host, reason);
}

function backOff(client: Client, host: Host, failures: number, retryAddress: Endpoint | null): void {
  const sleepUs = backoffUs(client.own.retry, failures, client.luck);
  client.own.retriesAt = retryAddress;
  block(client, host, 'nothing', null);
  setTimer(client, host, TIMER.backoff, Math.max(REDIS_PY_MIN_RETRY_DELAY_US, sleepUs));
}

function tryAgain(client: Client, host: Host): void {
  const { retriesAt } = client.own;
  if (retriesAt === null) startLookup(client, host);
  else connectTo(client, host, retriesAt);
}

function send(client: Client, host: Host): void {
  const { own } = client;
  sendWrite(client, host, own.master!.connection, client.sequence);
  block(client, host, 'reply', own.toMaster.replyUs);
}

function onConnected(client: Client, host: Host): void {
  const link = client.own.master!;
  const { user, password } = client.spec;
  client.connectedTo = `${link.endpoint.host}:${link.endpoint.port}`;
  link.greetings = authenticate(host, link.connection, password, user);
  send(client, host);
}

/**
 * The errors that close the connection, each with its redis-py exception name as used in `retry_on_error`.
 */
const EXCEPTIONS: Readonly<Record<string, string>> = {
  TIMEOUT: 'TimeoutError',
  NOMASTER: 'ConnectionError',
  REFUSED: 'ConnectionError',
  UNREACHABLE: 'ConnectionError',
  CLOSED: 'ConnectionError',
  READONLY: 'ConnectionError',
  LOADING: 'ConnectionError',
  NOAUTH: 'ConnectionError',
  WRONGPASS: 'ConnectionError',
};

function onCommandFailed(client: Client, host: Host, reason: OwnRefusal | string): void {
  const { own } = client;
  dropConnection(client, host);
  if (own.retriedAfter.includes(EXCEPTIONS[reason]!) && ++own.commandFailures <= own.retry.retries) {
    own.searchFailures = 0;
    backOff(client, host, own.commandFailures, null);
  } else {
    raise(client, host, reason);
  }
}

function onReply(client: Client, host: Host, reply: Reply): void {
  const link = client.own.master!;
  if (link.greetings > 0) {
    link.greetings--;
    return;
  }
  if (reply.kind !== 'error') {
    block(client, host, 'nothing', null);
    acknowledge(client, host);
    return;
  }
  const kind = errorKind(reply.text);
  if (kind in EXCEPTIONS) onCommandFailed(client, host, kind);
  else raise(client, host, kind);
}

function dropConnection(client: Client, host: Host): void {
  closeLine(host, client.own.master);
  client.own.master = null;
}

function raise(client: Client, host: Host, reason: OwnRefusal | string): void {
  block(client, host, 'nothing', null);
  reject(client, host, reason);
}

// --- Event handlers ---------------------------------------------------------------------------------------------

function onStepFailed(client: Client, host: Host, reason: OwnRefusal): void {
  stopTimer(client, TIMER.blocked);
  if (client.own.step === 'sentinel') skipSentinel(client, host);
  else if (client.own.step === 'master') onConnectFailed(client, host, reason);
  else onCommandFailed(client, host, reason);
}

/** Returns the connection that the blocking call is waiting on; 0 if there is none. */
function awaitedConnection({ step, sentinels, asked, master }: RedisPyState): ConnectionId {
  if (step === 'nothing') return 0;
  return (step === 'sentinel' ? sentinels[asked]!.line : master)!.connection;
}

export const redisPy: Library<RedisPyState> = {
  versions: { '4.3': OPTIONS },
  create: createState,
  start() {},

  write(client, host) {
    const { own } = client;
    own.searchFailures = 0;
    own.commandFailures = 0;
    if (own.master === null) startLookup(client, host);
    else send(client, host);
  },

  connected(client, host, connection) {
    const { own } = client;
    if (awaitedConnection(own) !== connection) return;
    if (own.step === 'master') {
      onConnected(client, host);
      return;
    }
    const { address, line } = own.sentinels[own.asked]!;
    line!.greetings = authenticate(host, connection, address.password, address.user);
    sendQuery(client, host, line!);
  },

  /** redis-py detects a closed idle connection before its next use, so no command fails. */
  lost(client, host, connection, reason) {
    const { own } = client;
    if (awaitedConnection(own) === connection) {
      onStepFailed(client, host, reason);
      return;
    }
    if (own.master?.connection === connection) own.master = null;
    for (const sentinel of own.sentinels) if (sentinel.line?.connection === connection) sentinel.line = null;
  },

  receive(client, host, connection, message) {
    const { own } = client;
    if (awaitedConnection(own) !== connection) return;
    if (own.step === 'sentinel') onSentinelReply(client, host, message as Reply);
    else onReply(client, host, message as Reply);
  },

  /** `listen()` waits for the next message with the same timeout as any other reply. */
  listened: (client, host) => block(client, host, 'reply', client.own.toMaster.replyUs),

  timers: [(client, host) => onStepFailed(client, host, 'TIMEOUT'), tryAgain],
};
