/**
 * Signals a change of a key to the clients that WATCH it, are blocked on it, or subscribe to keyspace
 * notifications.
 */
import { entryOf } from '../../connectionTable.ts';
import type { Host } from '../../process.ts';
import { readKey } from '../keyspace.ts';
import { deliver } from '../pubsub.ts';
import type { RedisState } from '../state.ts';
import { databaseOf, keyOf } from './keyNames.ts';

/** The letter of `notify-keyspace-events` for each event; the first match counts. */
const EVENT_CLASSES: readonly (readonly [RegExp, string])[] = [
  [/^expired$/, 'x'],
  [/^evicted$/, 'e'],
  [/^keymiss$/, 'm'],
  [/^new$/, 'n'],
  [/^(set|incrby|append)/, '$'],
  [/^(l|rp|sortstore)/, 'l'],
  [/^s/, 's'],
  [/^h/, 'h'],
  [/^z/, 'z'],
  [/^x/, 't'],
];

export function notify(state: RedisState, host: Host, name: string, event: string): void {
  if (!state.areKeysObserved) return;
  const enabled = (state.config.unmodelled['notify-keyspace-events'] ?? '').replace('A', () => 'g$lshzxet');
  if (enabled === '' || !enabled.includes(EVENT_CLASSES.find(([events]) => events.test(event))?.[1] ?? 'g'))
    return;
  const [database, key] = [databaseOf(name), keyOf(name)];
  if (enabled.includes('K'))
    deliver(state, host, { channel: `__keyspace@${database}__:${key}`, payload: event });
  if (enabled.includes('E'))
    deliver(state, host, { channel: `__keyevent@${database}__:${event}`, payload: key });
}

/** Marks a key as ready, so that the clients blocked on it check it again after the current command. */
export function signalReady(state: RedisState, name: string): void {
  if (state.waiting.length > 0) state.readyKeys.add(name);
}

export function signalChange(state: RedisState, name: string): void {
  signalReady(state, name);
  for (const connection of state.watching) {
    const client = entryOf(state.clients, connection)!;
    if (client.watched.includes(name)) client.hasWatchedKeyChanged = true;
  }
}

/** Signals the removal of a key by expiry or eviction. */
export function signalRemoval(
  state: RedisState,
  host: Host,
  name: string,
  event: 'expired' | 'evicted',
): void {
  signalChange(state, name);
  notify(state, host, name, event);
}

/** Signals a change of every key that is watched or waited for. Call it before all keys are removed. */
export function signalFlush(state: RedisState): void {
  const observed = [...state.watching, ...state.waiting].flatMap((connection) => {
    const { watched, wait } = entryOf(state.clients, connection)!;
    return [...watched, ...(wait?.for === 'keys' ? wait.names : [])];
  });
  for (const name of observed) if (readKey(state.keyspace, name) !== null) signalChange(state, name);
}
