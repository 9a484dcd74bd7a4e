/** The client objects of node-redis, one for each connection, to servers and sentinels alike: how they connect, time out, ping and try again. */
import type { Host } from '../../../process.ts';
import { drawFrom, drawUint32 } from '../../../random.ts';
import {
  closeLine,
  compute,
  type Endpoint,
  firesAtUs,
  greet,
  helpersCostUs,
  NEVER,
  openLine,
  sendWrite,
} from '../application.ts';
import { delayUs } from '../delays.ts';
import { nodeKeepAlive } from '../keepAlive.ts';
import { RECONNECT } from './options.ts';
import { type Client, type Peer, TIMER, type Use } from './state.ts';

/** What it computes for a client object. */
const CREATION_US = 1500;
/** For another server than the last one was for it needs a class of its own; some of them cost a collection of garbage. */
const CLASS_US = { min: 24_000, max: 66_000 };
/** Node's helper threads compile and collect garbage for so much of that time again. */
const HELPERS = 0.6;
/** Among the numbers of commands. */
const PING = -1;

const isSentinel = (use: Use) => use === 'survey' || use === 'listener';

function optionsOf({ own: { options } }: Client, { use }: Peer) {
  return isSentinel(use) ? options.sentinelClientOptions : options.nodeClientOptions;
}

export function createPeer(client: Client, host: Host, use: Use, endpoint: Endpoint): Peer {
  const { own } = client;
  const address = `${endpoint.host}:${endpoint.port}`;
  const workUs = CREATION_US + (own.preparedFor === address ? 0 : drawFrom(client.queueLuck, CLASS_US));
  compute(client, host, workUs + helpersCostUs(client, workUs * HELPERS));
  own.preparedFor = address;
  const peer: Peer = {
    use,
    endpoint,
    address,
    line: null,
    status: 'away',
    reconnects: 0,
    sent: [],
    dueUs: NEVER,
    pingUs: NEVER,
  };
  own.peers.push(peer);
  connect(client, host, peer);
  return peer;
}

/** One timer serves them all. */
function resetTimer({ own, timers }: Client): void {
  let nextUs = NEVER;
  for (const { dueUs, pingUs } of own.peers) nextUs = Math.min(nextUs, dueUs, pingUs);
  timers[TIMER.peers] = nextUs;
}

function connect(client: Client, host: Host, peer: Peer): void {
  const { keepAlive, keepAliveInitialDelay, connectTimeout } = optionsOf(client, peer).socket;
  peer.status = 'connecting';
  peer.line = openLine(host, peer.endpoint, nodeKeepAlive(keepAlive ? keepAliveInitialDelay : 0));
  peer.dueUs = peer.line === null ? host.nowUs : firesAtUs(client, host, connectTimeout || null);
  resetTimer(client);
}

/** `connectTimeout` ends here: the kernel of a hung server accepts, and only `socketTimeout` limits the wait for its greeting. */
export function onConnected(client: Client, host: Host, peer: Peer): void {
  peer.status = 'greeting';
  greet(host, peer.line!, isSentinel(peer.use) ? client.spec.sentinels[0]! : client.spec);
  noteActivity(client, host, peer);
}

/** `socketTimeout` begins anew with whatever comes or goes. */
export function noteActivity(client: Client, host: Host, peer: Peer): void {
  const dueUs = firesAtUs(client, host, optionsOf(client, peer).socket.socketTimeout || null);
  if (dueUs === peer.dueUs) return;
  peer.dueUs = dueUs;
  resetTimer(client);
}

/** True: that was the last answer to its greeting. */
export function onGreeted(client: Client, host: Host, peer: Peer): boolean {
  if (--peer.line!.greetings > 0) return false;
  peer.status = 'ready';
  peer.reconnects = 0;
  pingLater(client, host, peer);
  return true;
}

function pingLater(client: Client, host: Host, peer: Peer): void {
  peer.pingUs = firesAtUs(client, host, optionsOf(client, peer).pingInterval || null);
  resetTimer(client);
}

/** Takes the reply that has come if it is that to a PING; the next one waits for it. A survey is over before its PING is answered. */
export function takesPong(client: Client, host: Host, peer: Peer): boolean {
  if (peer.sent[0] !== PING || peer.use === 'survey') return false;
  peer.sent.shift();
  pingLater(client, host, peer);
  return true;
}

export function sendCommand(client: Client, host: Host, peer: Peer): void {
  client.connectedTo = peer.address;
  sendWrite(client, host, peer.line!.connection, client.sequence);
  peer.sent.push(client.sequence);
  noteActivity(client, host, peer);
}

/** Pings and connects where that is due; gives the first one whose time has run out. */
export function attendPeers(client: Client, host: Host): Peer | undefined {
  const { peers } = client.own;
  for (const peer of peers) {
    if (peer.status === 'away' && peer.dueUs <= host.nowUs) connect(client, host, peer);
    if (peer.pingUs > Math.min(host.nowUs, peer.dueUs)) continue;
    peer.pingUs = NEVER;
    host.send(peer.line!.connection, { kind: 'PING' });
    peer.sent.push(PING);
    noteActivity(client, host, peer);
  }
  resetTimer(client);
  return peers.find(({ dueUs }) => dueUs <= host.nowUs);
}

/** One to a server tries again by itself; after `socketTimeout` only when it is told how. */
export function disconnect(client: Client, host: Host, peer: Peer, isSilent: boolean): void {
  const { reconnectStrategy } = optionsOf(client, peer).socket;
  const givesUp = isSentinel(peer.use) || (isSilent && reconnectStrategy === RECONNECT);
  const random = () => drawUint32(client.luck) / 0x100000000;
  const waitUs = givesUp ? null : delayUs(reconnectStrategy, peer.reconnects++, random);
  if (waitUs === null) {
    destroy(client, host, peer);
    return;
  }
  hangUp(host, peer);
  if (peer.status === 'ready') {
    connect(client, host, peer);
    return;
  }
  peer.status = 'away';
  peer.dueUs = firesAtUs(client, host, waitUs);
  resetTimer(client);
}

export function destroy(client: Client, host: Host, peer: Peer): void {
  hangUp(host, peer);
  peer.status = 'closed';
  client.own.peers = client.own.peers.filter((other) => other !== peer);
  resetTimer(client);
}

function hangUp(host: Host, peer: Peer): void {
  closeLine(host, peer.line);
  peer.line = null;
  peer.pingUs = NEVER;
}
