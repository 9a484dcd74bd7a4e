/**
 * The generic client model (no specific library). It sends one write at a time, every `writeUs`. After
 * -READONLY, a closed connection, a timeout or a failed discovery it drops its connection and asks the
 * Sentinels for the master again before the next write; after -NOREPLICAS and other errors it keeps the
 * connection. A direct client does not use Sentinel: it has one fixed node and never looks for another
 * (R-CLI-4).
 */
import type { Message, Reply } from '../commands.ts';
import type { Behaviour, ConnectionId, Host } from '../process.ts';
import { drawBelow } from '../random.ts';
import { authenticate } from './authenticate.ts';
import { TIMEOUT_LATENESS_US } from './calibration.ts';
import {
  checkRole,
  type DiscoveryProgress,
  discoverNext,
  forgetSentinelConnection,
  onDiscoveryReply,
  startDiscovery,
} from './discovery.ts';
import {
  createReader,
  isReaderConnection,
  onReaderConnected,
  onReaderLost,
  onReaderReply,
  readerDueUs,
  wakeReader,
} from './reader.ts';
import {
  type ClientErrorKind,
  CONNECT_FAILURES,
  countRefusal,
  errorKind,
  isRefusedLogin,
} from './refusals.ts';
import {
  type ClientDisk,
  type ClientSpec,
  type ClientState,
  continueRecord,
  createClientState,
  writeKey,
} from './state.ts';
import { isSubscription, onSubscriptionLost, onSwitchMaster, subscribe } from './switchSubscription.ts';
import { receivedKindOf, recordReceived, requestOf } from './tasks.ts';

const NEVER = Number.POSITIVE_INFINITY;

function startWrite(state: ClientState, host: Host): void {
  state.startedUs = host.nowUs;
  state.nextWriteUs = host.nowUs + state.writeUs! + drawBelow(state.timer, state.timerLatenessUs);
  if (state.rediscover === 'always') dropConnection(state, host);
  if (state.connection !== 0) sendWrite(state, host);
  else if (state.direct !== null) connectDirectly(state, host, state.direct);
  else onDiscoveryProgress(state, host, startDiscovery(state, host));
}

function connectDirectly(state: ClientState, host: Host, node: { host: string; port: number }): void {
  const address = host.resolve(node.host);
  if (address === null) {
    failWrite(state, host, 'UNREACHABLE');
    return;
  }
  connect(state, host, address, node.port);
  sendWrite(state, host);
}

function connect(state: ClientState, host: Host, address: string, port: number): void {
  state.connection = host.connect(address, port);
  state.connectedTo = `${address}:${port}`;
  state.skipReplies = authenticate(host, state.connection, state.password, state.user);
}

function continueFrom(disk: ClientDisk, state: ClientState, host: Host): void {
  continueRecord(disk, state);
  if (disk.server !== null) connect(state, host, disk.server.host, disk.server.port);
}

function onDiscoveryProgress(state: ClientState, host: Host, progress: DiscoveryProgress): void {
  if (progress === 'found') sendWrite(state, host);
  else if (progress === 'failed') failWrite(state, host, 'NOMASTER');
}

function sendWrite(state: ClientState, host: Host): void {
  host.send(state.connection, requestOf(state.task, writeKey(state.name, state.sequence)));
  state.awaitingReply = true;
  const timeoutUs = replyTimeoutUs(state);
  state.replyDeadlineUs =
    timeoutUs === null ? NEVER : host.nowUs + timeoutUs + drawBelow(state.timer, TIMEOUT_LATENESS_US);
}

/** The reply timeout, extended by the server-side timeout of a BLPOP. Null if the client waits forever. */
function replyTimeoutUs({ task, timeoutUs }: ClientState): number | null {
  if (timeoutUs === null || task.command !== 'BLPOP') return timeoutUs;
  return task.timeoutMs === 0 ? null : task.timeoutMs * 1000 + timeoutUs;
}

/** The server waits as long as the client's timeout, and its reply then gets that time again. */
function sendWait(state: ClientState, host: Host, wait: NonNullable<ClientState['wait']>): void {
  const { timeoutUs } = state;
  host.send(state.connection, {
    kind: 'WAIT',
    replicas: wait.replicas,
    timeoutMs: Math.ceil((timeoutUs ?? 0) / 1000),
  });
  wait.isPending = true;
  state.replyDeadlineUs = timeoutUs === null ? NEVER : host.nowUs + 2 * timeoutUs;
}

function onReply(state: ClientState, host: Host, reply: Message): void {
  const { wait } = state;
  if (reply.kind === 'error') onErrorReply(state, host, reply);
  else if (receivedKindOf(state.task) !== null) onDataReply(state, host, reply);
  else if (wait?.isPending === false) sendWait(state, host, wait);
  else if (wait && reply.kind === 'integer' && reply.value < wait.replicas)
    failWrite(state, host, 'UNCONFIRMED');
  else {
    state.ackedSequences.push(state.sequence);
    state.ackedAtUs.push(host.nowUs);
    state.ackedBy.push(state.connectedTo);
    endWrite(state, host);
  }
}

/**
 * Handles the reply to a GET, BLPOP or SUBSCRIBE. A subscription stays open until its connection ends;
 * otherwise the next command is sent immediately.
 */
function onDataReply(state: ClientState, host: Host, reply: Message): void {
  recordReceived(state.task, state.received!, host, reply);
  state.nextWriteUs = host.nowUs;
  if (state.task.command === 'SUBSCRIBE') state.replyDeadlineUs = NEVER;
  else endWrite(state, host);
}

function onErrorReply(state: ClientState, host: Host, reply: Extract<Reply, { kind: 'error' }>): void {
  const kind = errorKind(reply.text);
  if (kind === 'READONLY' && state.direct === null) dropConnection(state, host);
  failWrite(state, host, kind);
}

function failWrite(state: ClientState, host: Host, kind: ClientErrorKind | string): void {
  countRefusal(state.refused, host, kind);
  endWrite(state, host);
}

function endWrite(state: ClientState, host: Host): void {
  state.nextWriteUs = Math.max(state.nextWriteUs, host.nowUs);
  state.startedUs = -1;
  state.awaitingReply = false;
  if (state.wait) state.wait.isPending = false;
  state.replyDeadlineUs = NEVER;
  state.sequence++;
}

function dropConnection(state: ClientState, host: Host): void {
  if (state.connection === 0) return;
  host.close(state.connection);
  forgetConnection(state);
}

function forgetConnection(state: ClientState): void {
  state.connection = 0;
  state.connectedTo = '';
  state.skipReplies = 0;
}

/**
 * Schedules the next wake-up. During a write, the client first sleeps until the next write is due, because
 * the reply almost always arrives by then. Only after that does it sleep until the reply deadline.
 */
function scheduleWake(state: ClientState, host: Host): void {
  let dueUs = state.nextWriteUs;
  if (state.startedUs >= 0 && dueUs <= host.nowUs) dueUs = state.replyDeadlineUs;
  // The timeout of a client that writes rarely comes before its next write.
  if (state.replyDeadlineUs < dueUs) dueUs = state.replyDeadlineUs;
  if (state.discovery !== null && state.discovery.deadlineUs < dueUs) dueUs = state.discovery.deadlineUs;
  if (state.resubscribeUs < dueUs) dueUs = state.resubscribeUs;
  if (state.reader !== null) dueUs = Math.min(dueUs, readerDueUs(state.reader));
  host.wakeAt(dueUs);
}

function onConnectionLost(
  state: ClientState,
  host: Host,
  connection: ConnectionId,
  kind: ClientErrorKind,
): void {
  const { reader } = state;
  if (reader !== null && isReaderConnection(reader, connection)) {
    onReaderLost(state, host, reader, kind);
  } else if (state.discovery?.connection === connection) {
    onDiscoveryProgress(state, host, discoverNext(state, host));
  } else if (state.connection === connection) {
    forgetConnection(state);
    if (state.awaitingReply) failWrite(state, host, kind);
  } else if (!forgetSentinelConnection(state, connection)) {
    onSubscriptionLost(state, host, connection);
  }
}

export const clientBehaviour: Behaviour<ClientSpec, ClientState, ClientDisk | null> = {
  format: () => null,

  boot(spec, disk, host) {
    const state = createClientState(spec, host, createReader(spec, host));
    if (disk !== null) continueFrom(disk, state, host);
    scheduleWake(state, host);
    return state;
  },

  accepted() {},

  connected(state, host, connection) {
    const { discovery, reader } = state;
    if (discovery?.connection === connection && discovery.step === 'checking') {
      checkRole(state, host, discovery);
    } else if (reader !== null && isReaderConnection(reader, connection)) {
      onReaderConnected(state, host, reader);
      scheduleWake(state, host);
    }
  },

  failed(state, host, connection, reason) {
    onConnectionLost(state, host, connection, CONNECT_FAILURES[reason]);
    scheduleWake(state, host);
  },

  closed(state, host, connection) {
    onConnectionLost(state, host, connection, 'CLOSED');
    scheduleWake(state, host);
  },

  receive(state, host, connection, message: Message) {
    if (isRefusedLogin(message)) {
      host.close(connection);
      onConnectionLost(state, host, connection, 'WRONGPASS');
    } else if (state.connection === connection) {
      if (state.skipReplies > 0) state.skipReplies--;
      else onReply(state, host, message);
    } else if (state.discovery?.connection === connection) {
      onDiscoveryProgress(state, host, onDiscoveryReply(state, host, message as Reply));
    } else if (state.reader !== null && isReaderConnection(state.reader, connection)) {
      onReaderReply(state, host, state.reader, message as Reply);
    } else if (isSubscription(state, connection) && message.kind === 'message') {
      onSwitchMaster(state, host);
    }
    scheduleWake(state, host);
  },

  wake(state, host) {
    const { nowUs } = host;
    if (nowUs >= state.resubscribeUs) subscribe(state, host);
    if (state.discovery !== null && nowUs >= state.discovery.deadlineUs) {
      onDiscoveryProgress(state, host, discoverNext(state, host));
    }
    if (nowUs >= state.replyDeadlineUs) {
      dropConnection(state, host);
      failWrite(state, host, 'TIMEOUT');
    }
    if (state.startedUs < 0 && nowUs >= state.nextWriteUs) startWrite(state, host);
    if (state.reader !== null) wakeReader(state, host, state.reader);
    scheduleWake(state, host);
  },

  resumed() {},

  signal(_state, host) {
    host.exit(0);
  },

  powerLoss() {},
};
