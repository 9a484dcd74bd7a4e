/** Channels and patterns of this server's subscribers. */
import type { Payload, Reply, StreamCommand } from '../commands.ts';
import { notSimulated } from '../connection/notSimulated.ts';
import { addSubscription, removeSubscriptions, type SubscriptionKind } from '../connection/subscriptions.ts';
import { matchesGlob } from '../glob.ts';
import type { ConnectionId, Host } from '../process.ts';
import { propagateMessage } from './propagate.ts';
import type { Client, RedisState } from './state.ts';
import { sendToSubscriber } from './subscriberOutput.ts';

type PublishCommand = Extract<StreamCommand, { kind: 'PUBLISH' }>;

/** Redis puts the confirmations into the reply to EXEC without counting them, which no typed reply can express. */
const IN_TRANSACTION = notSimulated('SUBSCRIBE and UNSUBSCRIBE inside MULTI');

/** PUBLISH and SPUBLISH. The reply counts only this server's subscribers, not those of its replicas. */
export function publish(state: RedisState, host: Host, publication: PublishCommand): Reply {
  const receivers = deliver(state, host, publication);
  propagateMessage(state, host, publication);
  return { kind: 'integer', value: receivers };
}

/** Delivers a message to this server's own subscribers, and returns their number. */
export function deliver(
  state: RedisState,
  host: Host,
  { channel, payload, sharded }: Omit<PublishCommand, 'kind'>,
): number {
  let receivers = 0;
  const subscribers = (sharded ? state.shardChannels : state.channels).get(channel);
  if (subscribers !== undefined) {
    const message = sharded
      ? ({ kind: 'message', channel, payload, sharded } as const)
      : ({ kind: 'message', channel, payload } as const);
    receivers = subscribers.length;
    for (let i = 0; i < receivers; i++) sendToSubscriber(state, host, subscribers[i]!, message);
  }
  if (sharded || state.patterns.size === 0) return receivers;
  return receivers + deliverToPatterns(state, host, channel, payload);
}

function deliverToPatterns(state: RedisState, host: Host, channel: string, payload: Payload): number {
  let receivers = 0;
  for (const [pattern, subscribers] of state.patterns) {
    if (!matchesGlob(pattern, channel)) continue;
    const message = { kind: 'message', channel, payload, pattern } as const;
    for (const connection of subscribers) sendToSubscriber(state, host, connection, message);
    receivers += subscribers.length;
  }
  return receivers;
}

/** Subscribes to channels or patterns. Returns null on success, since each name is confirmed with a push. */
export function subscribe(
  state: RedisState,
  host: Host,
  client: Client,
  kind: SubscriptionKind,
  names: readonly string[],
): Reply | null {
  if (state.batch !== null) return IN_TRANSACTION;
  for (const name of names) {
    if (!addSubscription(host, client, kind, name)) continue;
    // The name may match the channels of keyspace notifications, which need the general path.
    if ((kind === 'patterns' ? /^[_*?[]/ : /^__key/).test(name)) state.areKeysObserved = true;
    const subscribers = state[kind].get(name);
    if (subscribers === undefined) state[kind].set(name, [client.connection]);
    else subscribers.push(client.connection);
  }
  return null;
}

/**
 * Unsubscribes from these names, or from all of this kind if there are none. Returns null on success, since
 * each is confirmed with a push.
 */
export function unsubscribe(
  state: RedisState,
  host: Host,
  client: Client,
  kind: SubscriptionKind,
  names: readonly string[],
): Reply | null {
  if (state.batch !== null) return IN_TRANSACTION;
  for (const name of removeSubscriptions(host, client, kind, names))
    remove(state[kind], name, client.connection);
  return null;
}

/** Removes all subscriptions without confirmations, when the client is gone or has sent RESET. */
export function unsubscribeAll(state: RedisState, client: Client): void {
  for (const kind of ['channels', 'patterns', 'shardChannels'] as const) {
    for (const name of client[kind].splice(0)) remove(state[kind], name, client.connection);
  }
}

function remove(index: Map<string, ConnectionId[]>, name: string, connection: ConnectionId): void {
  const subscribers = index.get(name);
  if (subscribers === undefined) return;
  const at = subscribers.indexOf(connection);
  if (at >= 0) subscribers.splice(at, 1);
  if (subscribers.length === 0) index.delete(name);
}
