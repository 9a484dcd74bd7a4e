/**
 * redis-py 4.3. Every call blocks: on the way to the master it asks the sentinels one after the other, each over a connection that
 * stays open, and waits as long as `socket_timeout` lets it, which is for ever by default. What fails is raised; the next call
 * looks for the master anew.
 */
import type { Reply } from '../../../commands.ts';
import type { ConnectionId, Host } from '../../../process.ts';
import { drawBelow } from '../../../random.ts';
import { authenticate } from '../../authenticate.ts';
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
  /** Null: to be made. */
  line: Line | null;
}

interface RedisPy {
  readonly toSentinels: TimeOuts;
  readonly toMaster: TimeOuts;
  readonly fewestOthers: number;
  /** How often a failed step is tried again, and after which failures a command is. */
  readonly retry: Retry;
  readonly retriedAfter: readonly string[];
  /** The one that last named the master comes first. */
  readonly sentinels: Sentinel[];
  /** What the call that blocks waits for. */
  step: 'nothing' | 'sentinel' | 'master' | 'reply';
  /** The place of the sentinel that is asked. */
  asked: number;
  /** Whoever reads is content with the master when no sentinel knows a replica. */
  seeks: 'master' | 'replica';
  /** Replicas that are still to be tried, and how many were chosen so far. */
  replicas: Endpoint[];
  turn: number;
  master: Line | null;
  /** Whom it connects to after a backoff; null: it asks first. */
  retriesAt: Endpoint | null;
  /** Failures so far of this connection attempt, of the whole way to the master, and of this command. */
  connectFailures: number;
  searchFailures: number;
  commandFailures: number;
}

type Client = Application<RedisPy>;

/** What `Sentinel()` gets holds for the connections to sentinels and, unless `master_for()` says otherwise, to the master. */
function create({ options, sentinels, task }: ApplicationSpec): RedisPy {
  const written = (options ?? {}) as Readonly<Record<keyof typeof OPTIONS, object | undefined>>;
  const { sentinel, master_for } = optionsInForce(OPTIONS, {
    sentinel: written.sentinel,
    master_for: { ...written.sentinel, ...(task.command === 'GET' ? written.slave_for : written.master_for) },
  });
  const ownWay = written.sentinel !== undefined && 'sentinel_kwargs' in written.sentinel;
  const retriedAfter = [
    ...master_for.retry_on_error,
    ...(master_for.retry_on_timeout ? ['TimeoutError'] : []),
  ];
  return {
    toSentinels: timeOuts(ownWay ? sentinel.sentinel_kwargs : sentinel),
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

function block(client: Client, host: Host, step: RedisPy['step'], timeOutUs: number | null): void {
  client.own.step = step;
  setTimer(client, host, TIMER.blocked, timeOutUs);
}

// --- Who is the master? -----------------------------------------------------------------------------------------

function search(client: Client, host: Host): void {
  client.own.connectFailures = 0;
  client.own.seeks = client.task.command === 'GET' ? 'replica' : 'master';
  ask(client, host, 0);
}

function ask(client: Client, host: Host, place: number): void {
  const { own } = client;
  const sentinel = own.sentinels[place];
  if (sentinel === undefined && own.seeks === 'replica') {
    own.seeks = 'master';
    ask(client, host, 0);
    return;
  }
  if (sentinel === undefined) {
    searchFailed(client, host, 'NOMASTER');
    return;
  }
  own.asked = place;
  if (sentinel.line !== null) {
    question(client, host, sentinel.line);
    return;
  }
  sentinel.line = openLine(host, sentinel.address, own.toSentinels.keepAlive);
  if (sentinel.line === null) ask(client, host, place + 1);
  else block(client, host, 'sentinel', own.toSentinels.connectUs);
}

/** What it computes for each sentinel that it asks. */
const QUESTION_US = 300;

function question(client: Client, host: Host, { connection }: Line): void {
  const { own, spec } = client;
  compute(client, host, QUESTION_US);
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
  ask(client, host, own.asked + 1);
}

const DOWN = ['s_down', 'o_down'];

function onSentinelReply(client: Client, host: Host, reply: Reply): void {
  const { own } = client;
  const { line } = own.sentinels[own.asked]!;
  if (line!.greetings > 0) line!.greetings--;
  else if (own.seeks === 'master') onMasters(client, host, reply);
  else onReplicas(client, host, reply);
}

/** In turn, the first one at random. */
function onReplicas(client: Client, host: Host, reply: Reply): void {
  const { own } = client;
  const known = endpointsOf(reply, DOWN);
  if (known.length === 0) {
    ask(client, host, own.asked + 1);
    return;
  }
  own.turn = own.turn < 0 ? drawBelow(client.luck, known.length) : (own.turn + 1) % known.length;
  own.replicas = [...known.slice(own.turn), ...known.slice(0, own.turn)];
  connectTo(client, host, own.replicas.shift()!);
}

function onMasters(client: Client, host: Host, reply: Reply): void {
  const { own, spec } = client;
  const sentinel = own.sentinels[own.asked]!;
  const told = allTold(reply).find(({ name }) => name === spec.masterName);
  if (told === undefined || hasFlag(told, DOWN) || told.otherSentinels < own.fewestOthers) {
    ask(client, host, own.asked + 1);
    return;
  }
  own.sentinels[own.asked] = own.sentinels[0]!;
  own.sentinels[0] = sentinel;
  connectTo(client, host, told.endpoint);
}

// --- The master -------------------------------------------------------------------------------------------------

function connectTo(client: Client, host: Host, endpoint: Endpoint): void {
  const { own } = client;
  own.master = openLine(host, endpoint, own.toMaster.keepAlive);
  if (own.master === null) searchFailed(client, host, 'UNREACHABLE');
  else block(client, host, 'master', own.toMaster.connectUs);
}

/** An attempt that took too long is repeated at the same address first. */
function connectFailed(client: Client, host: Host, why: OwnRefusal): void {
  const { own } = client;
  const { endpoint } = own.master!;
  drop(client, host);
  const next = why === 'TIMEOUT' ? undefined : own.replicas.shift();
  if (next !== undefined) connectTo(client, host, next);
  else if (why === 'TIMEOUT' && ++own.connectFailures <= own.retry.retries)
    backOff(client, host, own.connectFailures, endpoint);
  else searchFailed(client, host, why);
}

/** The search for a command that is sent again is a part of that attempt. */
function searchFailed(client: Client, host: Host, why: OwnRefusal): void {
  const { own } = client;
  if (++own.searchFailures <= own.retry.retries) backOff(client, host, own.searchFailures, null);
  else if (own.commandFailures > 0) commandFailed(client, host, why);
  else raise(client, host, why);
}

/** Without a backoff, too, no attempt follows another at once. */
const RAISING_US = 50;

function backOff(client: Client, host: Host, failures: number, retriesAt: Endpoint | null): void {
  const sleepUs = backoffUs(client.own.retry, failures, client.luck);
  client.own.retriesAt = retriesAt;
  block(client, host, 'nothing', null);
  setTimer(client, host, TIMER.backoff, Math.max(RAISING_US, sleepUs));
}

function tryAgain(client: Client, host: Host): void {
  const { retriesAt } = client.own;
  if (retriesAt === null) search(client, host);
  else connectTo(client, host, retriesAt);
}

function send(client: Client, host: Host): void {
  const { own } = client;
  sendWrite(client, host, own.master!.connection, client.sequence);
  block(client, host, 'reply', own.toMaster.replyUs);
}

function onConnected(client: Client, host: Host): void {
  const line = client.own.master!;
  const { user, password } = client.spec;
  client.connectedTo = `${line.endpoint.host}:${line.endpoint.port}`;
  line.greetings = authenticate(host, line.connection, password, user);
  send(client, host);
}

/** What ends the connection, and the library's own word for it, as `retry_on_error` takes it. */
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

function commandFailed(client: Client, host: Host, why: OwnRefusal | string): void {
  const { own } = client;
  drop(client, host);
  if (own.retriedAfter.includes(EXCEPTIONS[why]!) && ++own.commandFailures <= own.retry.retries) {
    own.searchFailures = 0;
    backOff(client, host, own.commandFailures, null);
  } else {
    raise(client, host, why);
  }
}

function onReply(client: Client, host: Host, reply: Reply): void {
  const line = client.own.master!;
  if (line.greetings > 0) {
    line.greetings--;
    return;
  }
  if (reply.kind !== 'error') {
    block(client, host, 'nothing', null);
    acknowledge(client, host);
    return;
  }
  const kind = errorKind(reply.text);
  if (kind in EXCEPTIONS) commandFailed(client, host, kind);
  else raise(client, host, kind);
}

function drop(client: Client, host: Host): void {
  closeLine(host, client.own.master);
  client.own.master = null;
}

function raise(client: Client, host: Host, why: OwnRefusal | string): void {
  block(client, host, 'nothing', null);
  reject(client, host, why);
}

// --- What it hears ----------------------------------------------------------------------------------------------

function stepFailed(client: Client, host: Host, why: OwnRefusal): void {
  stopTimer(client, TIMER.blocked);
  if (client.own.step === 'sentinel') skipSentinel(client, host);
  else if (client.own.step === 'master') connectFailed(client, host, why);
  else commandFailed(client, host, why);
}

/** Whom the call that blocks waits for. */
function awaited({ step, sentinels, asked, master }: RedisPy): ConnectionId {
  if (step === 'nothing') return 0;
  return (step === 'sentinel' ? sentinels[asked]!.line : master)!.connection;
}

export const redisPy: Library<RedisPy> = {
  versions: { '4.3': OPTIONS },
  create,
  start() {},

  write(client, host) {
    const { own } = client;
    own.searchFailures = 0;
    own.commandFailures = 0;
    if (own.master === null) search(client, host);
    else send(client, host);
  },

  connected(client, host, connection) {
    const { own } = client;
    if (awaited(own) !== connection) return;
    if (own.step === 'master') {
      onConnected(client, host);
      return;
    }
    const { address, line } = own.sentinels[own.asked]!;
    line!.greetings = authenticate(host, connection, address.password, address.user);
    question(client, host, line!);
  },

  /** An idle connection that has ended is found out before its next use. */
  lost(client, host, connection, why) {
    const { own } = client;
    if (awaited(own) === connection) {
      stepFailed(client, host, why);
      return;
    }
    if (own.master?.connection === connection) own.master = null;
    for (const sentinel of own.sentinels) if (sentinel.line?.connection === connection) sentinel.line = null;
  },

  receive(client, host, connection, message) {
    const { own } = client;
    if (awaited(own) !== connection) return;
    if (own.step === 'sentinel') onSentinelReply(client, host, message as Reply);
    else onReply(client, host, message as Reply);
  },

  /** `listen()` waits for the next message as any call waits for its reply. */
  listened: (client, host) => block(client, host, 'reply', client.own.toMaster.replyUs),

  timers: [(client, host) => stepFailed(client, host, 'TIMEOUT'), tryAgain],
};
