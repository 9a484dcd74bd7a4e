/**
 * The inner client objects of node-redis, one per connection to a server or Sentinel: connecting, timeouts,
 * pings and reconnects.
 */

import type { HostPort } from '../../../network/address.ts';
import type { Host } from '../../../process.ts';
import { drawFrom, drawUint32 } from '../../../random.ts';
import {
  NODE_REDIS_CLASS_CREATION_CPU_US,
  NODE_REDIS_CLIENT_CREATION_CPU_US,
  NODE_REDIS_HELPER_THREAD_SHARE,
} from '../../calibration.ts';
import {
  closeLink,
  firesAtUs,
  helperThreadDelayUs,
  NEVER,
  openLink,
  sendHandshake,
  sendWrite,
  spendCpuTime,
} from '../application.ts';
import { delayUs } from '../delayFunction.ts';
import { nodeKeepAlive } from '../keepAlive.ts';
import { DEFAULT_RECONNECT_STRATEGY } from './options.ts';
import { type InnerClient, type NodeRedisClient, type PeerPurpose, TIMER } from './state.ts';

/** Marks a PING in a peer's list of sent sequence numbers. */
const PING = -1;

const isSentinel = (purpose: PeerPurpose) => purpose === 'survey' || purpose === 'listener';

function optionsOf({ state: { options } }: NodeRedisClient, { purpose }: InnerClient) {
  return isSentinel(purpose) ? options.sentinelClientOptions : options.nodeClientOptions;
}

export function createPeer(
  client: NodeRedisClient,
  host: Host,
  purpose: PeerPurpose,
  endpoint: HostPort,
): InnerClient {
  const { state } = client;
  const address = `${endpoint.host}:${endpoint.port}`;
  const workUs =
    NODE_REDIS_CLIENT_CREATION_CPU_US +
    (state.lastPeerAddress === address ? 0 : drawFrom(client.schedulerRng, NODE_REDIS_CLASS_CREATION_CPU_US));
  spendCpuTime(client, host, workUs + helperThreadDelayUs(client, workUs * NODE_REDIS_HELPER_THREAD_SHARE));
  state.lastPeerAddress = address;
  const peer: InnerClient = {
    purpose,
    endpoint,
    address,
    link: null,
    status: 'away',
    reconnects: 0,
    sent: [],
    dueUs: NEVER,
    pingUs: NEVER,
  };
  state.peers.push(peer);
  connect(client, host, peer);
  return peer;
}

/** Sets the timer that all peers share to their earliest deadline. */
function resetTimer({ state, timers }: NodeRedisClient): void {
  let nextUs = NEVER;
  for (const { dueUs, pingUs } of state.peers) nextUs = Math.min(nextUs, dueUs, pingUs);
  timers[TIMER.peers] = nextUs;
}

function connect(client: NodeRedisClient, host: Host, peer: InnerClient): void {
  const { keepAlive, keepAliveInitialDelay, connectTimeout } = optionsOf(client, peer).socket;
  peer.status = 'connecting';
  peer.link = openLink(host, peer.endpoint, nodeKeepAlive(keepAlive ? keepAliveInitialDelay : 0));
  peer.dueUs = peer.link === null ? host.nowUs : firesAtUs(client, host, connectTimeout || null);
  resetTimer(client);
}

/**
 * Starts the handshake. `connectTimeout` ends here: the kernel of a paused server still accepts connections,
 * and only `socketTimeout` limits the handshake.
 */
export function onConnected(client: NodeRedisClient, host: Host, peer: InnerClient): void {
  peer.status = 'greeting';
  sendHandshake(host, peer.link!, isSentinel(peer.purpose) ? client.spec.sentinels[0]! : client.spec);
  noteActivity(client, host, peer);
}

/** Restarts `socketTimeout`, as any sent or received data does. */
export function noteActivity(client: NodeRedisClient, host: Host, peer: InnerClient): void {
  const dueUs = firesAtUs(client, host, optionsOf(client, peer).socket.socketTimeout || null);
  if (dueUs === peer.dueUs) return;
  peer.dueUs = dueUs;
  resetTimer(client);
}

/** Counts a handshake reply. Returns true if it was the last one and the peer is ready. */
export function onHandshakeReply(client: NodeRedisClient, host: Host, peer: InnerClient): boolean {
  if (--peer.link!.handshakeReplies > 0) return false;
  peer.status = 'ready';
  peer.reconnects = 0;
  schedulePing(client, host, peer);
  return true;
}

function schedulePing(client: NodeRedisClient, host: Host, peer: InnerClient): void {
  peer.pingUs = firesAtUs(client, host, optionsOf(client, peer).pingInterval || null);
  resetTimer(client);
}

/**
 * Returns true if the received reply belongs to a PING, and then schedules the next PING. Always false for a
 * rediscovery's connection to a Sentinel, which is closed before its PING is answered.
 */
export function consumePong(client: NodeRedisClient, host: Host, peer: InnerClient): boolean {
  if (peer.sent[0] !== PING || peer.purpose === 'survey') return false;
  peer.sent.shift();
  schedulePing(client, host, peer);
  return true;
}

export function sendCommand(client: NodeRedisClient, host: Host, peer: InnerClient): void {
  client.connectedTo = peer.address;
  sendWrite(client, host, peer.link!.connection, client.sequence);
  peer.sent.push(client.sequence);
  noteActivity(client, host, peer);
}

/**
 * Sends the PINGs and starts the reconnects that are due. Returns the first peer that has timed out, if any.
 */
export function runPeerTimers(client: NodeRedisClient, host: Host): InnerClient | undefined {
  const { peers } = client.state;
  for (const peer of peers) {
    if (peer.status === 'away' && peer.dueUs <= host.nowUs) connect(client, host, peer);
    if (peer.pingUs > Math.min(host.nowUs, peer.dueUs)) continue;
    peer.pingUs = NEVER;
    host.send(peer.link!.connection, { kind: 'PING' });
    peer.sent.push(PING);
    noteActivity(client, host, peer);
  }
  resetTimer(client);
  return peers.find(({ dueUs }) => dueUs <= host.nowUs);
}

/**
 * Closes a peer's connection. A server peer reconnects by itself, but after `socketTimeout` only with a
 * custom `reconnectStrategy`. A Sentinel peer never reconnects.
 */
export function disconnect(
  client: NodeRedisClient,
  host: Host,
  peer: InnerClient,
  isSocketTimeout: boolean,
): void {
  const { reconnectStrategy } = optionsOf(client, peer).socket;
  const givesUp =
    isSentinel(peer.purpose) || (isSocketTimeout && reconnectStrategy === DEFAULT_RECONNECT_STRATEGY);
  const random = () => drawUint32(client.rng) / 0x100000000;
  const waitUs = givesUp ? null : delayUs(reconnectStrategy, peer.reconnects++, random);
  if (waitUs === null) {
    destroy(client, host, peer);
    return;
  }
  closeSocket(host, peer);
  if (peer.status === 'ready') {
    connect(client, host, peer);
    return;
  }
  peer.status = 'away';
  peer.dueUs = firesAtUs(client, host, waitUs);
  resetTimer(client);
}

export function destroy(client: NodeRedisClient, host: Host, peer: InnerClient): void {
  closeSocket(host, peer);
  peer.status = 'closed';
  client.state.peers = client.state.peers.filter((other) => other !== peer);
  resetTimer(client);
}

function closeSocket(host: Host, peer: InnerClient): void {
  closeLink(host, peer.link);
  peer.link = null;
  peer.pingUs = NEVER;
}
