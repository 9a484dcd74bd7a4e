/** How Lettuce asks the Sentinels for the master, and how a `MasterReplica` connection switches to a new one. */
import type { Reply } from '../../../commands.ts';
import type { HostPort } from '../../../network/address.ts';
import type { Host } from '../../../process.ts';
import { LETTUCE_RECONNECT_CPU_US } from '../../calibration.ts';
import { bulkStringsOf } from '../../discovery.ts';
import { errorKind } from '../../refusals.ts';
import { closeLink, isSameEndpoint, openLink, setTimer, spendCpuTime, stopTimer } from '../application.ts';
import { endpointsOf } from '../sentinelReplies.ts';
import { connect, dropMaster, fail, reconnectLater } from './masterConnection.ts';
import { connectTimeout, type LettuceClient, type LettuceState, TIMER } from './state.ts';

/**
 * Reconnects. A `MasterReplica` connection is bound to one server; `RedisClient` asks the Sentinels again.
 */
export function reconnect(client: LettuceClient, host: Host): void {
  spendCpuTime(client, host, LETTUCE_RECONNECT_CPU_US);
  const { masterAddress, followsTopology } = client.state;
  if (followsTopology && masterAddress !== null) connect(client, host, masterAddress);
  else askSentinel(client, host, 0);
}

export function refresh(client: LettuceClient, host: Host): void {
  closeSentinel(client, host);
  client.state.newMaster = null;
  askSentinel(client, host, 0);
}

export function askSentinel(client: LettuceClient, host: Host, index: number): void {
  const { state } = client;
  const sentinel = state.sentinels[index];
  state.sentinelIndex = index;
  state.isReached = false;
  if (sentinel === undefined) {
    onLookupFailed(client, host);
    return;
  }
  state.sentinel = openLink(host, sentinel);
  if (state.sentinel === null) askSentinel(client, host, index + 1);
  else setTimer(client, host, TIMER.sentinelQuery, connectTimeout(state));
}

function closeSentinel(client: LettuceClient, host: Host): void {
  stopTimer(client, TIMER.sentinelQuery);
  closeLink(host, client.state.sentinel);
  client.state.sentinel = null;
}

/** Handles a failed Sentinel query. The next Sentinel is asked only if the connection or its handshake failed. */
export function onSentinelFailed(client: LettuceClient, host: Host): void {
  closeSentinel(client, host);
  if (client.state.isReached) onLookupFailed(client, host);
  else askSentinel(client, host, client.state.sentinelIndex + 1);
}

/** Falls back to the last known master when no Sentinel has reported one. */
function onLookupFailed(client: LettuceClient, host: Host): void {
  const { state } = client;
  if (state.master !== null) return;
  if (state.masterAddress !== null) {
    connect(client, host, state.masterAddress);
    return;
  }
  // The first `connect` throws, and the application calls it again.
  if (client.isWriting) fail(client, host, 'NOMASTER');
  reconnectLater(client, host);
}

export function onSentinelReply(client: LettuceClient, host: Host, reply: Reply): void {
  const { state, spec } = client;
  const link = state.sentinel!;
  if (link.handshakeReplies > 0) {
    if (isLoginRefused(reply)) {
      onSentinelFailed(client, host);
      return;
    }
    if (--link.handshakeReplies > 0) return;
    state.isReached = true;
    host.send(link.connection, { kind: 'SENTINEL', words: ['GET-MASTER-ADDR-BY-NAME', spec.masterName] });
    return;
  }
  if (state.newMaster !== null) {
    onReplicas(client, host, reply);
    return;
  }
  const [address, port] = bulkStringsOf(reply);
  const reported = port === undefined ? null : { host: address!, port: Number(port) };
  if (reported !== null && isNewMaster(state, reported)) {
    state.newMaster = reported;
    host.send(link.connection, { kind: 'SENTINEL', words: ['REPLICAS', spec.masterName] });
    return;
  }
  closeSentinel(client, host);
  if (reported === null) onLookupFailed(client, host);
  else if (state.master === null) connect(client, host, reported);
}

/** Lettuce logs in with HELLO, which accepts any password if the default user has none. */
const isLoginRefused = (reply: Reply) => reply.kind === 'error' && errorKind(reply.text) === 'NOAUTH';

const isNewMaster = ({ followsTopology, masterAddress }: LettuceState, reported: HostPort) =>
  followsTopology && masterAddress !== null && !isSameEndpoint(masterAddress, reported);

// --- Switching to a new master (MasterReplica) ------------------------------------------------------------------

/**
 * Handles the replica list. Before switching masters, Lettuce contacts every replica that is not flagged as
 * down, and waits until each answers or fails to connect. A paused old master in that list does neither,
 * which delays the switch until a timeout.
 */
function onReplicas(client: LettuceClient, host: Host, reply: Reply): void {
  const { state } = client;
  closeSentinel(client, host);
  closeLink(host, state.oldMasterCheck);
  const replicas = endpointsOf(reply, ['s_down', 'o_down', 'disconnected']);
  const isChecked = replicas.some((each) => isSameEndpoint(each, state.masterAddress!));
  state.oldMasterCheck = isChecked ? openLink(host, state.masterAddress!) : null;
  if (state.oldMasterCheck === null) changeMaster(client, host);
  else setTimer(client, host, TIMER.checking, connectTimeout(state));
}

/** Switches to the new master. A command that is waiting for the old master fails. */
export function changeMaster(client: LettuceClient, host: Host): void {
  const { state } = client;
  const newMaster = state.newMaster!;
  closeLink(host, state.oldMasterCheck);
  state.oldMasterCheck = null;
  state.newMaster = null;
  stopTimer(client, TIMER.checking);
  stopTimer(client, TIMER.reconnect);
  dropMaster(client, host);
  if (client.isWriting) fail(client, host, 'CLOSED');
  connect(client, host, newMaster);
}
