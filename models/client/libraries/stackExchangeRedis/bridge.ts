/** The connection of StackExchange.Redis to one node (`PhysicalBridge`): connecting, commands and heartbeats. */
import type { Reply, Request } from '../../../commands.ts';
import type { HostPort } from '../../../network/address.ts';
import type { Host } from '../../../process.ts';
import { drawBelow } from '../../../random.ts';
import { authenticate } from '../../authenticate.ts';
import { bulkStringsOf } from '../../discovery.ts';
import { type ClientErrorKind, errorKind } from '../../refusals.ts';
import { closeLink, isSameEndpoint, NEVER, openLink, sendWrite, settleWrite } from '../application.ts';
import type { Credentials } from '../credentials.ts';
import { endpointsOf } from '../sentinelReplies.ts';
import type { Bridge, Multiplexer, PendingCommand, SentinelQuery, StackExchangeClient } from './state.ts';

const SECOND_US = 1_000_000;
/** A connection counts as dead if commands time out and it has been silent for this many timeouts. */
const DEAD_AFTER_TIMEOUTS = 4;
/** The default `ExponentialRetry` starts at half of `connectTimeout`, and grows by a tenth up to this. */
const MAX_RETRY_DELAY_US = 10_000_000;

export function addBridge(
  client: StackExchangeClient,
  host: Host,
  multiplexer: Multiplexer,
  endpoint: HostPort,
  { user, password }: Credentials,
): void {
  if (findBridge(multiplexer, endpoint) !== undefined) return;
  const bridge: Bridge = {
    endpoint: { host: endpoint.host, port: endpoint.port },
    credentials: { user, password },
    phase: 'disconnected',
    link: null,
    connectStartUs: 0,
    connectDeadlineUs: NEVER,
    retries: 0,
    hasReconnected: false,
    hasReportedFailure: false,
    lastReadUs: 0,
    lastWriteUs: 0,
    lastRoleCheckUs: 0,
    sent: [],
    backlog: [],
    isReplica: false,
    isRoleDenied: false,
    isUnresponsive: true,
    isRedundant: false,
  };
  multiplexer.bridges.push(bridge);
  connect(client, host, bridge);
}

export function findBridge({ bridges }: Multiplexer, endpoint: HostPort): Bridge | undefined {
  return bridges.find((bridge) => isSameEndpoint(bridge.endpoint, endpoint));
}

export const isSentinel = ({ state }: StackExchangeClient, bridge: Bridge) =>
  state.sentinels.bridges.includes(bridge);

// --- Connecting -------------------------------------------------------------------------------------------------

function connect(client: StackExchangeClient, host: Host, bridge: Bridge): void {
  bridge.phase = 'connecting';
  bridge.connectStartUs = host.nowUs;
  bridge.link = openLink(host, bridge.endpoint);
  // A hostname that does not resolve fails the attempt at once.
  bridge.connectDeadlineUs = host.nowUs + (bridge.link === null ? 0 : client.state.settings.connectTimeoutUs);
}

/** The library ignores a refused AUTH; only the last command of the handshake must succeed. */
export function onConnected(host: Host, bridge: Bridge): void {
  const { user, password } = bridge.credentials;
  bridge.phase = 'handshake';
  bridge.connectDeadlineUs = NEVER;
  bridge.lastReadUs = host.nowUs;
  bridge.link!.handshakeReplies = authenticate(host, bridge.link!.connection, password, user);
  checkRole(host, bridge);
  send(host, bridge, 'handshake', { kind: 'PING' });
}

function onHandshakeReply(client: StackExchangeClient, host: Host, bridge: Bridge, reply: Reply): void {
  if (reply.kind === 'error') {
    client.state.refusal = errorKind(reply.text);
    failConnection(client, host, bridge, 'CLOSED');
    return;
  }
  bridge.phase = 'connected';
  bridge.hasReconnected = false;
  bridge.hasReportedFailure = false;
  bridge.isUnresponsive = false;
  settleProbe(client, bridge, null, true);
  client.state.events.push({ bridge, kind: 'restored' });
  for (const command of bridge.backlog.splice(0)) submit(client, host, bridge, command);
}

/** Ends a connection or an attempt on an error of the socket, and notifies the multiplexer. */
export function failConnection(
  client: StackExchangeClient,
  host: Host,
  bridge: Bridge,
  reason: ClientErrorKind,
): void {
  disconnect(client, host, bridge, reason);
  if (!bridge.hasReportedFailure) client.state.events.push({ bridge, kind: 'failed' });
  bridge.hasReportedFailure = true;
}

/** When a heartbeat gives up a connection, it calls only this: the multiplexer is not notified. */
function disconnect(client: StackExchangeClient, host: Host, bridge: Bridge, reason: ClientErrorKind): void {
  closeLink(host, bridge.link);
  bridge.link = null;
  bridge.phase = 'disconnected';
  bridge.connectDeadlineUs = NEVER;
  settleProbe(client, bridge, null, false);
  for (const command of bridge.sent.splice(0)) settle(client, host, bridge, command, reason);
  if (!bridge.hasReconnected) connect(client, host, bridge);
  bridge.hasReconnected = true;
}

// --- Commands ---------------------------------------------------------------------------------------------------

export function send(
  host: Host,
  bridge: Bridge,
  purpose: PendingCommand['purpose'],
  request: Request,
  id = 0,
): void {
  bridge.sent.push({ purpose, id, createdUs: host.nowUs });
  bridge.lastWriteUs = host.nowUs;
  host.send(bridge.link!.connection, request);
}

/** Sends ROLE, in place of the library's HELLO and INFO. */
export function checkRole(host: Host, bridge: Bridge): void {
  bridge.lastRoleCheckUs = host.nowUs;
  send(host, bridge, 'role', { kind: 'ROLE' });
}

/** Sends a write or a query, or keeps it until the bridge is connected. */
export function submit(
  client: StackExchangeClient,
  host: Host,
  bridge: Bridge,
  command: PendingCommand,
): void {
  if (bridge.phase !== 'connected') bridge.backlog.push(command);
  else if (command.purpose === 'query') {
    const query = findQuery(client, command.id);
    if (query === undefined) return;
    send(
      host,
      bridge,
      'query',
      { kind: 'SENTINEL', words: [query.question, client.spec.masterName] },
      query.id,
    );
  } else if (bridge.isReplica) {
    // The library refuses by itself to write to a node that it knows to be a replica.
    settleWrite(client, host, command.id, { kind: 'error', text: 'READONLY' });
  } else {
    bridge.sent.push(command);
    bridge.lastWriteUs = host.nowUs;
    sendWrite(client, host, bridge.link!.connection, command.id);
  }
}

export function onReply(client: StackExchangeClient, host: Host, bridge: Bridge, reply: Reply): void {
  if (bridge.link!.handshakeReplies > 0) {
    bridge.link!.handshakeReplies--;
    return;
  }
  const command = bridge.sent.shift();
  if (command?.purpose === 'handshake') onHandshakeReply(client, host, bridge, reply);
  else if (command?.purpose === 'role') onRole(client, bridge, reply);
  else if (command !== undefined) settle(client, host, bridge, command, reply);
}

function onRole(client: StackExchangeClient, bridge: Bridge, reply: Reply): void {
  const { master, events } = client.state;
  if (isSentinel(client, bridge)) return;
  bridge.isRoleDenied = reply.kind === 'error';
  const isReplica = bridge.isRoleDenied
    ? !isSameEndpoint(bridge.endpoint, master!)
    : bulkStringsOf(reply)[0] !== 'master';
  if (isReplica !== bridge.isReplica) events.push({ bridge, kind: 'role changed' });
  bridge.isReplica = isReplica;
}

function settle(
  client: StackExchangeClient,
  host: Host,
  bridge: Bridge,
  { purpose, id }: PendingCommand,
  outcome: Reply | ClientErrorKind,
): void {
  const reply = typeof outcome === 'string' || outcome.kind === 'error' ? null : outcome;
  if (purpose === 'write') {
    if (reply !== null) client.connectedTo = `${bridge.endpoint.host}:${bridge.endpoint.port}`;
    settleWrite(client, host, id, outcome);
  } else if (purpose === 'probe') settleProbe(client, bridge, id, reply !== null);
  else if (purpose === 'query') settleQuery(client, bridge, id, reply);
}

/** Notes the outcome of probe `id`, or of a connection attempt if `id` is null. */
function settleProbe(
  client: StackExchangeClient,
  bridge: Bridge,
  id: number | null,
  isAnswered: boolean,
): void {
  const { bridges, reconfiguration } = client.state[isSentinel(client, bridge) ? 'sentinels' : 'servers'];
  if (reconfiguration === null || (id !== null && id !== reconfiguration.id)) return;
  const index = bridges.indexOf(bridge);
  if (reconfiguration.outcomes[index] !== (id === null ? 'connection' : 'probe')) return;
  reconfiguration.outcomes[index] = isAnswered ? 'answered' : 'failed';
}

function findQuery({ state }: StackExchangeClient, id: number): SentinelQuery | undefined {
  return state.switches
    .map(({ waitsFor }) => waitsFor)
    .find((each): each is SentinelQuery => typeof each !== 'string' && each.id === id);
}

function settleQuery(client: StackExchangeClient, bridge: Bridge, id: number, reply: Reply | null): void {
  const query = findQuery(client, id);
  if (query === undefined) return;
  query.answers[client.state.sentinels.bridges.indexOf(bridge)] =
    reply === null ? 'failed' : answerOf(query, reply);
}

function answerOf({ question }: SentinelQuery, reply: Reply): readonly HostPort[] | 'failed' {
  if (question !== 'GET-MASTER-ADDR-BY-NAME') return endpointsOf(reply, []);
  const [address, port] = bulkStringsOf(reply);
  return typeof address === 'string' ? [{ host: address, port: Number(port) }] : 'failed';
}

// --- Heartbeats -------------------------------------------------------------------------------------------------

/** Asynchronous commands time out only here, so up to a heartbeat late. */
export function onHeartbeat(client: StackExchangeClient, host: Host, bridge: Bridge): void {
  const { syncTimeoutUs } = client.state.settings;
  while (bridge.backlog.length > 0 && host.nowUs - bridge.backlog[0]!.createdUs >= syncTimeoutUs) {
    settle(client, host, bridge, bridge.backlog.shift()!, 'TIMEOUT');
  }
  if (bridge.phase === 'handshake' || bridge.phase === 'connected') watchConnection(client, host, bridge);
  else if (isRetryDue(client, host, bridge)) {
    bridge.retries++;
    if (bridge.phase === 'connecting') disconnect(client, host, bridge, 'TIMEOUT');
    if (bridge.phase === 'disconnected') connect(client, host, bridge);
  }
}

function isRetryDue(
  { state, rng }: StackExchangeClient,
  host: Host,
  { retries, connectStartUs }: Bridge,
): boolean {
  const leastUs = Math.floor(state.settings.connectTimeoutUs / 2);
  const limitUs = Math.max(leastUs, MAX_RETRY_DELAY_US);
  let mostUs = leastUs;
  for (let retry = 0; retry < retries && mostUs < limitUs; retry++) mostUs += Math.ceil(mostUs / 10);
  return host.nowUs - connectStartUs >= leastUs + drawBelow(rng, Math.min(mostUs, limitUs) - leastUs + 1);
}

function watchConnection(client: StackExchangeClient, host: Host, bridge: Bridge): void {
  const { syncTimeoutUs, asyncTimeoutUs, configCheckUs, keepAliveUs } = client.state.settings;
  const overdue = bridge.sent.filter(({ createdUs }) => host.nowUs - createdUs >= asyncTimeoutUs);
  const hasWriteTimedOut = overdue.some(
    ({ purpose, id }) => purpose === 'write' && client.isWriting && id === client.sequence,
  );
  for (const command of overdue) {
    if (command.purpose !== 'query') settle(client, host, bridge, command, 'TIMEOUT');
  }
  if (bridge.phase === 'connected') {
    bridge.retries = 0;
    bridge.isUnresponsive = false;
    if (configCheckUs > 0 && host.nowUs - bridge.lastRoleCheckUs >= configCheckUs) checkRole(host, bridge);
    else if (host.nowUs - bridge.lastWriteUs >= keepAliveUs) send(host, bridge, 'ignored', { kind: 'PING' });
  }
  if (overdue.length === 0) return;
  // The library counts the silence in whole seconds.
  const silentUs = Math.floor((host.nowUs - bridge.lastReadUs) / SECOND_US) * SECOND_US;
  const timeoutUs = hasWriteTimedOut ? Math.min(syncTimeoutUs, asyncTimeoutUs) : syncTimeoutUs;
  if (bridge.phase === 'handshake' || silentUs > DEAD_AFTER_TIMEOUTS * timeoutUs) {
    disconnect(client, host, bridge, 'CLOSED');
  }
}
