/** WATCH and UNWATCH. */
import { errorReply, OK } from '../../commands.ts';
import { nameOf } from '../data/keyNames.ts';
import type { CommandHandler } from './scriptCalls.ts';
import { unwatchAll } from './transactionState.ts';

const WATCH_IN_MULTI = errorReply('ERR WATCH inside MULTI is not allowed');

export const WATCH_COMMANDS: Readonly<Record<string, CommandHandler>> = {
  watch(state, _host, client, keys) {
    if (client.queued !== null) return WATCH_IN_MULTI;
    if (client.watched.length === 0) state.watching.push(client.connection);
    client.watched = [...new Set([...client.watched, ...keys.map((key) => nameOf(client.database, key))])];
    state.areKeysObserved = true;
    return OK;
  },
  unwatch(state, _host, client) {
    unwatchAll(state, client);
    return OK;
  },
};
