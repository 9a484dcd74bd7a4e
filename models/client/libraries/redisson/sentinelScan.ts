/**
 * How Redisson polls the Sentinels (`SentinelConnectionManager`). It keeps its connections to them, so a
 * silent Sentinel costs `timeout` twice, a retry delay and `scanInterval`, until another one reports it down.
 */
import type { Reply } from '../../../commands.ts';
import type { HostPort } from '../../../network/address.ts';
import type { ConnectionId, Host } from '../../../process.ts';
import { drawBelow } from '../../../random.ts';
import { bulkStringsOf } from '../../discovery.ts';
import { errorKind } from '../../refusals.ts';
import {
  closeLink,
  isSameEndpoint,
  type LibraryLink,
  openLink,
  sendHandshake,
  setTimer,
  stopTimer,
} from '../application.ts';
import { endpointsOf } from '../sentinelReplies.ts';
import { changeMaster, fail } from './masterConnection.ts';
import {
  type RedissonClient,
  type RedissonState,
  retryDelayUs,
  type ScannedSentinel,
  TIMER,
} from './state.ts';

function findSentinel({ sentinels }: RedissonState, endpoint: HostPort | null): ScannedSentinel | undefined {
  return sentinels.find((each) => endpoint !== null && isSameEndpoint(each.endpoint, endpoint));
}

/** Begins a scan, or continues one whose last query failed. Only the first scan keeps the configured order. */
export function scan(client: RedissonClient, host: Host): void {
  const { state, rng } = client;
  if (state.toAsk.length === 0) {
    const remaining = state.sentinels.map(({ endpoint }) => endpoint);
    const nextIndex = () => (state.masterAddress === null ? 0 : drawBelow(rng, remaining.length));
    state.toAsk = state.sentinels.map(() => remaining.splice(nextIndex(), 1)[0]!);
  }
  askNextSentinel(client, host);
}

function askNextSentinel(client: RedissonClient, host: Host): void {
  const { state } = client;
  const sentinel = findSentinel(state, state.toAsk.shift() ?? null);
  if (sentinel === undefined) {
    onScanFailed(client, host);
    return;
  }
  state.queried = sentinel.endpoint;
  state.isQueryRepeated = false;
  if (sentinel.link !== null) {
    query(client, host);
    return;
  }
  sentinel.link = openLink(host, sentinel.endpoint);
  state.scanStep = 'connection';
  if (sentinel.link === null) askNextSentinel(client, host);
  else setTimer(client, host, TIMER.sentinelQuery, state.options.connectTimeout);
}

function onScanFailed(client: RedissonClient, host: Host): void {
  const { state, spec } = client;
  // `Redisson.create` throws, and the application calls it again.
  if (state.masterAddress === null && client.isWriting) fail(client, host, 'NOMASTER');
  // Configured hostnames are resolved again, which brings back Sentinels that were dropped.
  const named = spec.sentinels.filter((each) => !/^[\d.]+$|:/.test(each.host));
  if (state.masterAddress !== null) for (const each of named) register(state, host, each);
  pauseScan(client, host);
}

function pauseScan(client: RedissonClient, host: Host): void {
  client.state.queried = null;
  client.state.scanStep = 'pause';
  stopTimer(client, TIMER.sentinelQuery);
  setTimer(client, host, TIMER.scan, client.state.options.scanInterval);
}

// --- Queries ----------------------------------------------------------------------------------------------------

export function query(client: RedissonClient, host: Host): void {
  const { state, spec } = client;
  const sentinel = findSentinel(state, state.queried)!;
  if (sentinel.link === null) {
    onQueryFailed(client, host);
    return;
  }
  const { connection } = sentinel.link;
  host.send(connection, { kind: 'SENTINEL', words: ['GET-MASTER-ADDR-BY-NAME', spec.masterName] });
  sentinel.pending.push('master');
  if (state.options.sentinelsDiscovery) {
    host.send(connection, { kind: 'SENTINEL', words: ['SENTINELS', spec.masterName] });
    sentinel.pending.push('sentinels');
  }
  state.scanStep = 'reply';
  setTimer(client, host, TIMER.sentinelQuery, state.options.timeout);
}

/** A query is repeated once. After that, the next Sentinel is asked only when `scanInterval` has passed. */
function onQueryFailed(client: RedissonClient, host: Host): void {
  const { state } = client;
  findSentinel(state, state.queried)!.pending.fill('abandoned');
  stopTimer(client, TIMER.sentinelQuery);
  state.scanStep = 'pause';
  if (state.isQueryRepeated || state.masterAddress === null) {
    if (state.toAsk.length === 0) onScanFailed(client, host);
    else pauseScan(client, host);
    return;
  }
  state.isQueryRepeated = true;
  setTimer(client, host, TIMER.queryRetry, retryDelayUs(client, 0));
}

export function onSentinelTimeout(client: RedissonClient, host: Host): void {
  if (client.state.scanStep === 'reply') onQueryFailed(client, host);
  else onConnectFailed(client, host);
}

function onConnectFailed(client: RedissonClient, host: Host): void {
  stopTimer(client, TIMER.sentinelQuery);
  disconnect(host, findSentinel(client.state, client.state.queried)!);
  askNextSentinel(client, host);
}

function disconnect(host: Host, sentinel: ScannedSentinel): void {
  closeLink(host, sentinel.link);
  sentinel.link = null;
  sentinel.pending = [];
}

function onQueryReply(client: RedissonClient, host: Host, sentinel: ScannedSentinel, reply: Reply): void {
  const subject = sentinel.pending.shift();
  if (subject === 'abandoned') return;
  if (subject === 'master') {
    const [address, port] = bulkStringsOf(reply);
    if (port === undefined) {
      onQueryFailed(client, host);
      return;
    }
    changeMaster(client, host, { host: address!, port: Number(port) });
  } else if (reply.kind === 'array' && (reply.items ?? []).length > 0) {
    updateSentinels(client.state, host, sentinel, endpointsOf(reply, ['s_down', 'disconnected']));
  }
  if (sentinel.pending.length > 0) return;
  client.state.toAsk = [];
  pauseScan(client, host);
}

// --- The list of Sentinels --------------------------------------------------------------------------------------

/** Keeps the Sentinel that has answered and those that it reports as up. */
function updateSentinels(
  state: RedissonState,
  host: Host,
  asked: ScannedSentinel,
  reported: HostPort[],
): void {
  const isKept = (each: ScannedSentinel) =>
    each === asked || reported.some((endpoint) => isSameEndpoint(endpoint, each.endpoint));
  for (const each of state.sentinels) if (!isKept(each)) disconnect(host, each);
  state.sentinels = state.sentinels.filter(isKept);
  for (const endpoint of reported) register(state, host, endpoint);
}

function register(state: RedissonState, host: Host, endpoint: HostPort): void {
  const isRegistering = state.registering.some((link) => isSameEndpoint(link.endpoint, endpoint));
  if (isRegistering || findSentinel(state, endpoint) !== undefined) return;
  const link = openLink(host, endpoint);
  if (link !== null) state.registering.push(link);
}

function endRegistration(state: RedissonState, link: LibraryLink): void {
  state.registering = state.registering.filter((each) => each !== link);
}

// --- Connections ------------------------------------------------------------------------------------------------

const ownerOf = ({ sentinels }: RedissonState, connection: ConnectionId) =>
  sentinels.find(({ link }) => link?.connection === connection);

const registrationOf = ({ registering }: RedissonState, connection: ConnectionId) =>
  registering.find((link) => link.connection === connection);

export function onSentinelConnected(client: RedissonClient, host: Host, connection: ConnectionId): void {
  const { state, spec } = client;
  const sentinel = ownerOf(state, connection);
  const link = sentinel?.link ?? registrationOf(state, connection);
  if (link === undefined) return;
  // Redisson has one login for all Sentinels.
  sendHandshake(host, link, spec.sentinels[0]!);
  if (sentinel !== undefined) setTimer(client, host, TIMER.sentinelQuery, state.options.timeout);
}

/** A query that was already sent keeps waiting for its reply until it times out. */
export function onSentinelLost(client: RedissonClient, host: Host, connection: ConnectionId): void {
  const { state } = client;
  const sentinel = ownerOf(state, connection);
  const registration = registrationOf(state, connection);
  if (registration !== undefined) endRegistration(state, registration);
  if (sentinel === undefined) return;
  if (state.scanStep === 'connection' && sentinel === findSentinel(state, state.queried))
    onConnectFailed(client, host);
  else disconnect(host, sentinel);
}

export function onSentinelReply(
  client: RedissonClient,
  host: Host,
  connection: ConnectionId,
  reply: Reply,
): void {
  const { state } = client;
  const sentinel = ownerOf(state, connection);
  const link = sentinel?.link ?? registrationOf(state, connection);
  if (link === undefined) return;
  if (link.handshakeReplies === 0) onQueryReply(client, host, sentinel!, reply);
  else if (--link.handshakeReplies > 0) return;
  // Only the last reply counts, because Redisson logs in only to Sentinels that demand it.
  else if (reply.kind === 'error' && errorKind(reply.text) === 'NOAUTH') {
    closeLink(host, link);
    onSentinelLost(client, host, connection);
  } else if (sentinel !== undefined) query(client, host);
  else {
    endRegistration(state, link);
    state.sentinels.push({ endpoint: link.endpoint, link, pending: [] });
  }
}
