/** Ending a client's transaction without running it. */
import type { Client, RedisState } from '../state.ts';

/** Forgets the queued commands and the watched keys. */
export function resetTransaction(state: RedisState, client: Client): void {
  client.queued = null;
  client.queueRefused = false;
  unwatchAll(state, client);
}

export function unwatchAll(state: RedisState, client: Client): void {
  if (client.watched.length === 0) return;
  client.watched = [];
  client.hasWatchedKeyChanged = false;
  state.watching = state.watching.filter((connection) => connection !== client.connection);
}
