/** Serves blocked clients after the command, transaction or script that has changed their keys. */
import type { Reply } from '../../commands.ts';
import { entryOf } from '../../connectionTable.ts';
import type { Host } from '../../process.ts';
import { texts } from '../../replies.ts';
import { retryBlocked } from '../data/execution.ts';
import { take } from '../lists.ts';
import { needsGeneralPath, type RedisState } from '../state.ts';
import { unblockClient } from '../wait.ts';

function popFor(state: RedisState, host: Host, key: string): Reply | null {
  const item = take(state, host, key);
  return typeof item === 'string' ? texts([key, item]) : null;
}

/** The client that has waited longest is served first, even if it is unreachable (R-BLOCK-1). */
export function serveReadyKeys(state: RedisState, host: Host): void {
  // The loop also reaches the keys that serving a client adds, as BLMOVE does.
  for (const name of state.readyKeys) {
    state.readyKeys.delete(name);
    for (const connection of state.waiting) {
      const client = entryOf(state.clients, connection);
      const wait = client?.wait;
      if (wait?.for !== 'keys' || !wait.names.includes(name)) continue;
      const reply = needsGeneralPath(state, client!)
        ? retryBlocked(state, host, client!, wait, name)
        : popFor(state, host, name);
      if (reply !== null) unblockClient(state, host, client!, reply);
    }
  }
}
