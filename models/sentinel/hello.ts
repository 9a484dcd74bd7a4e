/** Sending hello messages (S-HELLO-1, S-HELLO-2, S-PERIOD-6, S-PERIOD-7). */

import { HELLO_CHANNEL, type Hello, type Reply, type Request } from '../commands.ts';
import type { Host } from '../process.ts';
import { defaultAnnouncedPort } from '../tls.ts';
import { announced } from './address.ts';
import { wallNow } from './clock.ts';
import { currentMasterAddress } from './masterAddress.ts';
import { ASKED_PUBLISH, sendCounted } from './outbox.ts';
import { type Instance, type Link, linkOf, masterOf, type SentinelState } from './state.ts';

/**
 * The address in this Sentinel's hellos: `announce-ip`, unchecked, or else that of the socket. Nothing else
 * uses `announce-ip` and `announce-port` (S-HOST-9).
 */
const ownIp = (state: SentinelState, host: Host, link: Link) =>
  state.announceIp ?? host.localAddress(link.cc);
const ownPort = (state: SentinelState) => state.announcePort || defaultAnnouncedPort(state);

function buildHello(state: SentinelState, host: Host, master: Instance, link: Link): Hello {
  const address = currentMasterAddress(state, master);
  return {
    sentinelIp: ownIp(state, host, link),
    sentinelPort: ownPort(state),
    sentinelRunId: state.myId,
    currentEpoch: state.currentEpoch,
    masterName: master.name,
    masterIp: announced(state, address),
    masterPort: address.port,
    masterConfigEpoch: master.configEpoch,
  };
}

function isUpToDate(state: SentinelState, host: Host, master: Instance, link: Link, hello: Hello): boolean {
  const address = currentMasterAddress(state, master);
  return (
    hello.currentEpoch === state.currentEpoch &&
    hello.masterConfigEpoch === master.configEpoch &&
    hello.masterPort === address.port &&
    hello.masterIp === announced(state, address) &&
    hello.sentinelIp === ownIp(state, host, link) &&
    hello.sentinelPort === ownPort(state)
  );
}

/** The PUBLISH of the hello about this master; made again only when something in it has changed. */
function helloRequest(state: SentinelState, host: Host, master: Instance, link: Link): Request {
  const last = master.hello;
  if (last !== null && isUpToDate(state, host, master, link, last.payload as Hello)) return last;
  master.hello = { kind: 'PUBLISH', channel: HELLO_CHANNEL, payload: buildHello(state, host, master, link) };
  return master.hello;
}

/** Publishes a hello on the instance's command connection, unless the link is disconnected (S-HELLO-2). */
export function sendHello(state: SentinelState, host: Host, instance: Instance): void {
  const link = linkOf(state, instance);
  if (link.disconnected) return;
  const request = helloRequest(state, host, masterOf(state, instance), link);
  sendCounted(state, host, instance, link, link.cc, request, ASKED_PUBLISH);
}

/**
 * Handles the reply to a hello. An error leaves `lastPubUs` unchanged, so the next tick sends again
 * (S-PERIOD-6).
 */
export function receivePublished(host: Host, instance: Instance, reply: Reply): void {
  if (reply.kind !== 'error') instance.lastPubUs = wallNow(host);
}

function backdateHellos(state: SentinelState, ids: readonly number[], byUs: number): void {
  for (const id of ids) {
    const instance = state.instances[id]!;
    if (instance.lastPubUs >= byUs) instance.lastPubUs -= byUs;
  }
}

/** Makes the next tick send a hello to the master, its replicas and its Sentinels (S-PERIOD-7). */
export function forceHello(state: SentinelState, master: Instance): void {
  const byUs = (state.periods.publishMs + 1) * 1000;
  if (master.lastPubUs >= byUs) master.lastPubUs -= byUs;
  backdateHellos(state, master.sentinelIds, byUs);
  backdateHellos(state, master.replicaIds, byUs);
  state.dueStale = true;
}
