/**
 * The model of ioredis 6.2 and 5. Each connection attempt asks the next Sentinel for the master, connects,
 * checks the role and resends unanswered commands. Once connected, the library looks for another master only
 * when the connection closes, `socketTimeout` expires or `failoverDetector` reports a switch.
 */

import type { Message, Reply } from '../../../commands.ts';
import type { ConnectionId, Host } from '../../../process.ts';
import { type Library, type LibraryLink, reject, setTimer, settleWrite } from '../application.ts';
import { credentialsOr } from '../credentials.ts';
import { resolveOptions } from '../options.ts';
import { listen, onListenerLost } from './failoverDetector.ts';
import {
  checkReadiness,
  destroyStream,
  endStream,
  onStreamClosed,
  onStreamConnected,
  onStreamReply,
  transmit,
} from './masterConnection.ts';
import {
  askNextSentinel,
  connect,
  onSentinelConnected,
  onSentinelReply,
  skipSentinel,
} from './masterLookup.ts';
import { OPTIONS, OPTIONS_5 } from './options.ts';
import { createState, type IoredisClient, type IoredisState, TIMER } from './state.ts';

/**
 * The client-side limit for a blocking command; null unless `blockingTimeout` is set. If the command has a
 * server-side timeout, the limit is that timeout plus the grace period.
 */
function blockingLimitUs({ task, state }: IoredisClient): number | null {
  const { blockingTimeout, blockingTimeoutGrace } = state.options;
  if (blockingTimeout === null || task.command !== 'BLPOP') return null;
  return task.timeoutMs === 0 ? blockingTimeout : task.timeoutMs * 1000 + blockingTimeoutGrace;
}

function write(client: IoredisClient, host: Host): void {
  const { state, sequence } = client;
  const limitUs = state.options.commandTimeout ?? blockingLimitUs(client);
  if (limitUs !== null) setTimer(client, host, TIMER.command, limitUs);
  if (state.status === 'ready') transmit(client, host, sequence);
  else if (state.status === 'given-up' || !state.options.enableOfflineQueue) reject(client, host, 'CLOSED');
  else state.offline.push(sequence);
}

const NO_ITEM: Reply = { kind: 'array', items: null };

/**
 * After `commandTimeout` the command fails. After `blockingTimeout` it returns null, as if Redis had found
 * nothing. The connection stays open in both cases.
 */
function onCommandTimeout(client: IoredisClient, host: Host): void {
  if (client.state.options.commandTimeout !== null) settleWrite(client, host, client.sequence, 'TIMEOUT');
  else {
    client.lastMessage = NO_ITEM;
    settleWrite(client, host, client.sequence, NO_ITEM);
  }
}

/**
 * Handles +switch-master (`<name> <old address> <old port> <new address> <new port>`). Disconnects only once
 * per failover.
 */
function onListenerMessage(client: IoredisClient, host: Host, message: Message): void {
  if (message.kind !== 'message' || typeof message.payload !== 'string') return;
  const name = message.payload.split(' ').slice(0, -4).join(' ');
  if (name === client.spec.masterName && client.state.status !== 'ending') endStream(client, host);
}

const hasConnection = (link: LibraryLink | null, connection: ConnectionId) => link?.connection === connection;

export const ioredis: Library<IoredisState> = {
  versions: { 5: OPTIONS_5, '6.2': OPTIONS },
  bareVersion: '6.2',
  create: createState,

  credentials(options, given) {
    const { username, password, sentinelUsername, sentinelPassword } = resolveOptions(OPTIONS, options);
    return {
      server: credentialsOr(username, password, given.server),
      sentinel: credentialsOr(sentinelUsername, sentinelPassword, given.sentinel),
    };
  },

  sentinelQueries: (options) => [
    'GET-MASTER-ADDR-BY-NAME',
    ...(resolveOptions(OPTIONS, options).updateSentinels ? ['SENTINELS'] : []),
  ],

  start: connect,
  write,

  connected(client, host, connection) {
    if (hasConnection(client.state.sentinelLink, connection)) onSentinelConnected(client, host);
    else if (hasConnection(client.state.stream, connection)) onStreamConnected(client, host);
  },

  lost(client, host, connection, reason) {
    const { state } = client;
    if (hasConnection(state.sentinelLink, connection)) skipSentinel(client, host);
    else if (hasConnection(state.stream, connection)) onStreamClosed(client, host, reason);
    else {
      const index = state.listeners.findIndex((link) => hasConnection(link, connection));
      if (index >= 0) onListenerLost(client, host, index);
    }
  },

  receive(client, host, connection, message) {
    const { state } = client;
    if (hasConnection(state.stream, connection)) onStreamReply(client, host, message as Reply);
    else if (hasConnection(state.sentinelLink, connection)) onSentinelReply(client, host, message as Reply);
    else onListenerMessage(client, host, message);
  },

  timers: [
    connect,
    askNextSentinel,
    skipSentinel,
    destroyStream,
    destroyStream,
    destroyStream,
    checkReadiness,
    onCommandTimeout,
    listen,
  ],
};
