/**
 * The model of Lettuce 6 and 7. `RedisClient.connect` opens one connection and asks the Sentinels in order each
 * time it connects. It subscribes to none of them, so it stays with a master until the connection ends. While
 * disconnected, commands are buffered for at most `timeout` and then resent; a command timeout does not close
 * the connection. `MasterReplica.connect` subscribes to all Sentinels and refreshes the topology 5 s after
 * the first failover event.
 */
import type { Reply } from '../../../commands.ts';
import type { ConnectionId } from '../../../process.ts';
import { drawBelow } from '../../../random.ts';
import {
  isSameEndpoint,
  type Library,
  type LibraryLink,
  NEVER,
  reject,
  sendHandshake,
  setTimer,
} from '../application.ts';
import { credentialsOr } from '../credentials.ts';
import { resolveOptions } from '../options.ts';
import { bufferOrReject, onMasterLost, onMasterReply, send, TICK_US } from './masterConnection.ts';
import {
  askSentinel,
  changeMaster,
  onSentinelFailed,
  onSentinelReply,
  reconnect,
  refresh,
} from './masterLookup.ts';
import { VERSIONS } from './options.ts';
import { listen, onSentinelEvent } from './sentinelEvents.ts';
import { createState, type LettuceState, TIMER } from './state.ts';

export const lettuce: Library<LettuceState> = {
  versions: VERSIONS,
  bareVersion: '7.7',
  create: createState,

  credentials(options, given, version) {
    const { username, password, sentinelUsername, sentinelPassword } = resolveOptions(
      VERSIONS[version]!,
      options,
    );
    return {
      server: credentialsOr(username, password, given.server),
      sentinel: credentialsOr(sentinelUsername, sentinelPassword, given.sentinel),
    };
  },

  start(client, host) {
    client.state.startedUs = host.nowUs + drawBelow(client.rng, TICK_US);
    if (client.state.followsTopology) listen(client, host);
    askSentinel(client, host, 0);
  },

  write(client, host) {
    const { isReady, options } = client.state;
    setTimer(client, host, TIMER.command, options.timeout);
    if (isReady) send(client, host);
    else bufferOrReject(client, host);
  },

  connected(client, host, connection) {
    const { state, spec } = client;
    if (state.master?.connection === connection) {
      sendHandshake(host, state.master, spec);
      setTimer(client, host, TIMER.connecting, state.options.timeout);
    } else if (state.oldMasterCheck?.connection === connection) {
      sendHandshake(host, state.oldMasterCheck, spec);
      setTimer(client, host, TIMER.checking, state.options.timeout);
    } else if (state.sentinel?.connection === connection) {
      sendHandshake(host, state.sentinel, state.sentinels[state.sentinelIndex]!);
      setTimer(client, host, TIMER.sentinelQuery, state.options.timeout);
    } else {
      const link = findListener(state, connection);
      const address = state.sentinels.find(
        (each) => link !== undefined && isSameEndpoint(each, link.endpoint),
      );
      if (link !== undefined) sendHandshake(host, link, address!);
    }
  },

  lost(client, host, connection) {
    const { state } = client;
    if (state.master?.connection === connection) onMasterLost(client, host);
    else if (state.sentinel?.connection === connection) onSentinelFailed(client, host);
    else if (state.oldMasterCheck?.connection === connection) changeMaster(client, host);
    else state.listeners = state.listeners.filter((link) => link.connection !== connection);
  },

  receive(client, host, connection, message) {
    const { state } = client;
    if (state.master?.connection === connection) onMasterReply(client, host, message as Reply);
    else if (state.sentinel?.connection === connection) onSentinelReply(client, host, message as Reply);
    else if (state.oldMasterCheck?.connection === connection) changeMaster(client, host);
    else {
      const link = findListener(state, connection);
      if (link !== undefined) onSentinelEvent(client, host, link, message);
    }
  },

  keepsSilentConnection: ({ state, timers }) =>
    state.isReady && timers.every((dueUs, timer) => timer === TIMER.command || dueUs === NEVER),

  timers: [
    reconnect,
    onSentinelFailed,
    onMasterLost,
    (client, host) => reject(client, host, 'TIMEOUT'),
    refresh,
    changeMaster,
  ],
};

function findListener({ listeners }: LettuceState, connection: ConnectionId): LibraryLink | undefined {
  return listeners.find((link) => link.connection === connection);
}
