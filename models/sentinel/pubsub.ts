/** Pub/sub of a Sentinel's own events (S-EVENT-1, S-CMD-PUBSUB). */

import { isSubscriber } from '../connection/session.ts';
import { addSubscription, removeSubscriptions } from '../connection/subscriptions.ts';
import { deleteEntry, entriesOf } from '../connectionTable.ts';
import { matchesGlob } from '../glob.ts';
import type { Host } from '../process.ts';
import type { SentinelClient, SentinelState } from './state.ts';

/** Delivers an event to every subscriber, once for its channel and once for each matching pattern. */
export function publish(state: SentinelState, host: Host, channel: string, payload: string): void {
  if (state.subscribers === 0) return;
  for (const client of entriesOf(state.clients)) {
    if (client.channels.includes(channel)) {
      host.send(client.connection, { kind: 'message', channel, payload });
    }
    for (const pattern of client.patterns) {
      if (matchesGlob(pattern, channel)) {
        host.send(client.connection, { kind: 'message', channel, payload, pattern });
      }
    }
  }
}

/** Adds names to `client.channels` or `client.patterns` and confirms each. */
export function subscribe(
  state: SentinelState,
  host: Host,
  client: SentinelClient,
  table: 'channels' | 'patterns',
  names: readonly string[],
): void {
  if (!isSubscriber(client)) state.subscribers++;
  for (const name of names) addSubscription(host, client, table, name);
}

/** Removes names, or all when none is given, and confirms each. */
export function unsubscribe(
  state: SentinelState,
  host: Host,
  client: SentinelClient,
  table: 'channels' | 'patterns',
  names: readonly string[],
): void {
  const removed = removeSubscriptions(host, client, table, names);
  if (removed.length > 0 && !isSubscriber(client)) state.subscribers--;
}

/** Forgets a client that has gone. */
export function dropClient(state: SentinelState, client: SentinelClient): void {
  if (isSubscriber(client)) state.subscribers--;
  deleteEntry(state.clients, client.connection);
}
