/** One request: refused, held, queued or executed, in this order (R-ROLE-1, R-ROLE-2). */

import { errorReply, OK, type Reply, type Request } from '../commands.ts';
import { reported } from '../connection/notSimulated.ts';
import { replyIn } from '../connection/protocol.ts';
import { entryOf } from '../connectionTable.ts';
import type { Host } from '../process.ts';
import { requestByName } from '../renaming.ts';
import { closeClient } from './clients.ts';
import { serveReadyKeys } from './commands/readyKeys.ts';
import { addToSlowlog, SLOW_US } from './commands/slowlog.ts';
import { inMulti } from './commands/transaction.ts';
import { resetTransaction } from './commands/transactionState.ts';
import { dropExpired } from './data/activeExpiry.ts';
import { execute } from './execute.ts';
import { hasExpiries } from './keyspace.ts';
import { makeRoom } from './memory/memory.ts';
import { holdClient, mustHold } from './pause.ts';
import { refuse } from './refuse.ts';
import type { Client, RedisState } from './state.ts';
import { flagsOf } from './syntax/requestFlags.ts';

/** Handles a request that has just arrived, or that was held until now. */
export function handleRequest(state: RedisState, host: Host, client: Client, sent: Request): void {
  if (client.blocked !== 'no') {
    client.pending.push(sent);
    return;
  }
  client.last = sent;
  state.counts.commands++;
  if (hasExpiries(state.keyspace)) dropExpired(state, host);
  const request = state.commandNames === null ? sent : requestByName(state.commandNames, sent);
  const flags = flagsOf(request);
  if (state.config.maxmemoryBytes > 0) makeRoom(state, host, request);
  else state.isFull = false;
  const refusal = refuse(state, client, request, flags);
  if (refusal !== null) {
    reject(state, host, client, request, refusal);
    return;
  }
  if (mustHold(state, client, request)) {
    holdClient(state, client, sent);
    return;
  }
  const sinceUs = host.nowUs;
  const { protocol } = client;
  const reply =
    client.queued === null
      ? execute(state, host, client, request, false)
      : inMulti(state, host, client, request);
  if (state.readyKeys.size > 0) serveReadyKeys(state, host);
  if (host.nowUs - sinceUs >= SLOW_US) addToSlowlog(state, host, client, request, sinceUs);
  if (reply !== null) answer(state, host, client, replyIn(protocol, reply));
  if (client.leaving) closeClient(state, host, client);
  if (client.blocked === 'no') client.writeOffset = state.offset;
}

/**
 * Sends a refusal. A refused EXEC discards its transaction, and a command refused while queueing makes the
 * EXEC fail (R-ROLE-2).
 */
function reject(state: RedisState, host: Host, client: Client, request: Request, refusal: Reply): void {
  // A replica that would get a reply is disconnected.
  if (client.replica !== null) {
    closeClient(state, host, client);
    return;
  }
  let reply = refusal;
  const isExec = request.kind === 'UNKNOWN' ? /^exec$/i.test(request.words[0]!) : request.kind === 'EXEC';
  if (isExec && refusal.kind === 'error') {
    resetTransaction(state, client);
    reply = errorReply(`EXECABORT Transaction discarded because of: ${refusal.text.replace(/^ERR /, '')}`);
  } else if (client.queued !== null) client.queueRefused = true;
  answer(state, host, client, reply);
}

/** Sends a reply, and counts an error by its first word, for INFO. */
function answer({ counts: { errors } }: RedisState, host: Host, client: Client, reply: Reply): void {
  if (reply !== OK && reply.kind === 'error') {
    const end = reply.text.indexOf(' ');
    const word = end < 0 ? reply.text : reply.text.slice(0, end);
    errors.set(word, (errors.get(word) ?? 0) + 1);
    reported(host, reply);
  }
  host.send(client.connection, reply);
}

/** Handles the requests that unblocked clients have sent while they were blocked. */
export function servePending(state: RedisState, host: Host): void {
  while (state.unblocked.length > 0 && state.save === undefined) {
    const client = entryOf(state.clients, state.unblocked.shift()!);
    if (client === undefined) continue;
    const pending = client.pending;
    client.pending = [];
    for (const request of pending) {
      if (entryOf(state.clients, client.connection) !== client) break;
      handleRequest(state, host, client, request);
    }
  }
}
