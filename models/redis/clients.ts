/** Accepts, closes and kills client connections (R-ROLE-6). */

import { defaultLimits, needsNoAuth } from '../acl/access.ts';
import { rejectRemoteConnection } from '../acl/remoteAccess.ts';
import { DEFAULT_USER } from '../acl/user.ts';
import { errorReply, type Reply, type Request } from '../commands.ts';
import { isSubscriber } from '../connection/session.ts';
import { deleteEntry, entriesOf, entryOf, setEntry } from '../connectionTable.ts';
import type { ConnectionId, Host } from '../process.ts';
import { unixSeconds } from './clock.ts';
import { unwatchAll } from './commands/transactionState.ts';
import { unsubscribeAll } from './pubsub.ts';
import { loseMaster } from './replication/link.ts';
import { dropReplica } from './replication/replicas.ts';
import type { Client, RedisState } from './state.ts';

const TOO_MANY = errorReply('ERR max number of clients reached');

export function acceptClient(state: RedisState, host: Host, connection: ConnectionId): void {
  const { config } = state;
  if (rejectRemoteConnection(config, config, host, connection)) return;
  if (state.clients.size >= config.maxclients) {
    host.send(connection, TOO_MANY);
    host.close(connection);
    return;
  }
  setEntry(state.clients, connection, {
    connection,
    ip: host.peerAddress(connection),
    protocol: 2,
    name: '',
    libraryName: '',
    libraryVersion: '',
    user: DEFAULT_USER,
    database: 0,
    sinceSec: unixSeconds(host),
    last: null,
    authenticated: needsNoAuth(config),
    limits: defaultLimits(config),
    leaving: false,
    queued: null,
    queueRefused: false,
    watched: [],
    hasWatchedKeyChanged: false,
    channels: [],
    patterns: [],
    shardChannels: [],
    writeOffset: 0,
    lastInputSec: unixSeconds(host),
    blocked: 'no',
    pending: [],
    wait: null,
    announcedIp: '',
    announcedPort: 0,
    offer: null,
    replica: null,
  });
}

/** Removes a client whose peer has closed the connection. */
export function removeClient(state: RedisState, host: Host, client: Client): void {
  if (client.replica !== null) dropReplica(state, host, client.replica);
  forgetClient(state, client);
}

function forgetClient(state: RedisState, client: Client): void {
  unsubscribeAll(state, client);
  unwatchAll(state, client);
  state.outputBuffers.delete(client.connection);
  deleteEntry(state.clients, client.connection);
  if (client.wait !== null) state.waiting = state.waiting.filter((each) => each !== client.connection);
}

/** Closes a client's connection after its pending replies. */
export function closeClient(state: RedisState, host: Host, client: Client): void {
  if (client.replica !== null) {
    dropReplica(state, host, client.replica);
    return;
  }
  forgetClient(state, client);
  host.close(client.connection);
}

/** Closes the clients that a demotion has unblocked, or whose output buffer is over its limit. */
export function closeDismissed(state: RedisState, host: Host): void {
  for (const connection of state.dismissed.splice(0)) {
    const client = entryOf(state.clients, connection);
    if (client !== undefined) closeClient(state, host, client);
  }
}

type KillType = Extract<Request, { kind: 'CLIENT KILL' }>['type'];

function typeOf(client: Client): KillType {
  if (client.replica !== null) return 'replica';
  return isSubscriber(client) ? 'pubsub' : 'normal';
}

/** CLIENT KILL TYPE; a sender that kills itself still gets its reply. */
export function killClients(
  state: RedisState,
  host: Host,
  sender: Client,
  type: KillType,
  skipMe: boolean,
): Reply {
  let killed = 0;
  for (const client of entriesOf(state.clients)) {
    if (client === sender && skipMe) continue;
    if (type !== 'all' && typeOf(client) !== type) continue;
    if (client === sender) client.leaving = true;
    else {
      // A dismissed client loses the replies of this pass of the event loop.
      if (state.dismissed.includes(client.connection)) host.abandon(client.connection);
      closeClient(state, host, client);
    }
    killed++;
  }
  if (type === 'master' && state.link.phase === 'connected') {
    loseMaster(state, host);
    killed++;
  }
  return { kind: 'integer', value: killed };
}

/**
 * Closes the clients that have been idle for longer than `timeout`. Replicas, subscribers and blocked clients
 * are exempt.
 */
export function closeIdleClients(state: RedisState, host: Host): void {
  const limitSec = state.config.timeoutSec;
  if (limitSec === 0) return;
  const now = unixSeconds(host);
  for (const client of entriesOf(state.clients)) {
    const normal = client.replica === null && !isSubscriber(client) && client.blocked === 'no';
    if (normal && now - client.lastInputSec > limitSec) closeClient(state, host, client);
  }
}

export function unblockWithReply(
  state: RedisState,
  host: Host,
  connection: ConnectionId,
  reply: Reply,
): void {
  const client = entryOf(state.clients, connection);
  if (client === undefined) return;
  host.send(connection, reply);
  client.blocked = 'no';
  state.unblocked.push(connection);
}
