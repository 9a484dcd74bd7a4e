/**
 * Master discovery for the generic client: ask the Sentinels in order, connect to the reported address and
 * check ROLE. After any failure, ask the next Sentinel. A client can therefore find the new master through
 * the failover leader while the first Sentinel still reports the old one (R-CLI-1).
 */
import type { Reply, Request } from '../commands.ts';
import type { ConnectionId, Host } from '../process.ts';
import { drawBelow } from '../random.ts';
import { authenticate } from './authenticate.ts';
import { TIMEOUT_LATENESS_US } from './calibration.ts';
import type { ClientState, Discovery } from './state.ts';

/** Timeout for one Sentinel's reply. The ROLE check of the reported node gets the same time again. */
export const DISCOVERY_TIMEOUT_US = 500_000;

const ROLE: Request = { kind: 'ROLE' };

/** The status of a discovery after one step. */
export type DiscoveryProgress = 'pending' | 'found' | 'failed';

/** Starts a discovery at the first Sentinel. */
export function startDiscovery(state: ClientState, host: Host): DiscoveryProgress {
  return askSentinel(state, host, 0);
}

function askSentinel(state: ClientState, host: Host, sentinel: number): DiscoveryProgress {
  if (sentinel >= state.sentinels.length) {
    state.discovery = null;
    return 'failed';
  }
  const connection = sentinelConnection(state, host, sentinel);
  if (connection === 0) return askSentinel(state, host, sentinel + 1);
  host.send(connection, state.question);
  state.discovery = {
    sentinel,
    step: 'asking',
    connection,
    address: '',
    skipReplies: 0,
    deadlineUs: discoveryDeadlineUs(state, host),
  };
  return 'pending';
}

/**
 * Returns the connection to a Sentinel, opening it if needed; it stays open between discoveries. Returns 0 if
 * the hostname does not resolve.
 */
function sentinelConnection(state: ClientState, host: Host, sentinel: number): ConnectionId {
  const known = state.sentinelConnections[sentinel]!;
  if (known !== 0) return known;
  const target = state.sentinels[sentinel]!;
  const ip = host.resolve(target.host);
  if (ip === null) return 0;
  const connection = host.connect(ip, target.port);
  state.sentinelConnections[sentinel] = connection;
  state.sentinelGreetings[sentinel] = authenticate(host, connection, target.password, target.user);
  return connection;
}

/** Gives up on the current Sentinel, or on the node it reported, and asks the next Sentinel. */
export function discoverNext(state: ClientState, host: Host): DiscoveryProgress {
  const { sentinel, step, connection } = state.discovery!;
  host.close(connection);
  if (step === 'asking') forgetSentinelConnection(state, connection);
  return askSentinel(state, host, sentinel + 1);
}

/** Forgets a closed connection to a Sentinel. Returns false if `connection` was not a Sentinel connection. */
export function forgetSentinelConnection(state: ClientState, connection: ConnectionId): boolean {
  const index = state.sentinelConnections.indexOf(connection);
  if (index < 0) return false;
  state.sentinelConnections[index] = 0;
  state.sentinelGreetings[index] = 0;
  return true;
}

/**
 * Handles a reply during discovery. On `found`, the checked connection has become the client's data
 * connection.
 */
export function onDiscoveryReply(state: ClientState, host: Host, reply: Reply): DiscoveryProgress {
  const discovery = state.discovery!;
  if (discovery.step === 'asking' && state.sentinelGreetings[discovery.sentinel]! > 0) {
    state.sentinelGreetings[discovery.sentinel]!--;
    return 'pending';
  }
  if (discovery.skipReplies > 0) {
    discovery.skipReplies--;
    return 'pending';
  }
  return discovery.step === 'asking' ? onAddress(state, host, reply) : onRole(state, host, reply);
}

function onAddress(state: ClientState, host: Host, reply: Reply): DiscoveryProgress {
  const [ip, port] = bulkStringsOf(reply);
  const address = typeof ip === 'string' ? host.resolve(ip) : null;
  const discovery = state.discovery!;
  if (address === null) return askSentinel(state, host, discovery.sentinel + 1);
  discovery.connection = host.connect(address, Number(port));
  discovery.address = `${address}:${port}`;
  discovery.step = 'checking';
  discovery.deadlineUs = discoveryDeadlineUs(state, host);
  return 'pending';
}

/** Sends ROLE to the node that a Sentinel reported, once the connection is established. */
export function checkRole(state: ClientState, host: Host, discovery: Discovery): void {
  discovery.skipReplies = authenticate(host, discovery.connection, state.password, state.user);
  host.send(discovery.connection, ROLE);
}

function discoveryDeadlineUs(state: ClientState, host: Host): number {
  return host.nowUs + DISCOVERY_TIMEOUT_US + drawBelow(state.timer, TIMEOUT_LATENESS_US);
}

function onRole(state: ClientState, host: Host, reply: Reply): DiscoveryProgress {
  // If an ACL denies ROLE, the client trusts the Sentinel.
  const isDenied = reply.kind === 'error' && reply.text.startsWith('NOPERM');
  if (!isDenied && bulkStringsOf(reply)[0] !== 'master') return discoverNext(state, host);
  const discovery = state.discovery!;
  state.connection = discovery.connection;
  state.connectedTo = discovery.address;
  state.skipReplies = 0;
  state.discovery = null;
  return 'found';
}

/**
 * Returns the items of an array reply as strings, with null for items that are not bulk strings. Empty for
 * other replies.
 */
export function bulkStringsOf(reply: Reply): (string | null)[] {
  if (reply.kind !== 'array' || reply.items === null) return [];
  return reply.items.map((item) => (item.kind === 'bulk' ? item.text : null));
}
