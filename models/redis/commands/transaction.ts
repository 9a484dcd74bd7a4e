/** MULTI, EXEC and DISCARD. */
import { errorReply, OK, QUEUED, type Reply, type Request } from '../../commands.ts';
import { reported } from '../../connection/notSimulated.ts';
import type { Host } from '../../process.ts';
import { bulk, NULL_ARRAY } from '../../replies.ts';
import { execute } from '../execute.ts';
import { atomically } from '../propagate.ts';
import type { Client, RedisState } from '../state.ts';
import { flagsOf } from '../syntax/requestFlags.ts';
import { resetTransaction } from './transactionState.ts';

const EXEC_ABORT = errorReply('EXECABORT Transaction discarded because of previous errors.');
const NOT_IN_MULTI = errorReply('ERR Command not allowed inside a transaction');
const NESTED_MULTI = errorReply('ERR MULTI calls can not be nested');

/** Handles a request between MULTI and EXEC. */
export function inMulti(state: RedisState, host: Host, client: Client, request: Request): Reply | null {
  const kind = request.kind;
  if (kind === 'EXEC') return exec(state, host, client);
  if (kind === 'MULTI') return NESTED_MULTI;
  if (kind === 'DISCARD') {
    resetTransaction(state, client);
    return OK;
  }
  if (kind === 'UNKNOWN' && /^(watch|quit|reset)$/i.test(request.words[0]!)) {
    return execute(state, host, client, request, false);
  }
  if (flagsOf(request).noMulti) {
    client.queueRefused = true;
    return NOT_IN_MULTI;
  }
  client.queued!.push(request);
  return QUEUED;
}

/** Runs the queue without further checks; its writes reach the stream as one block. */
function exec(state: RedisState, host: Host, client: Client): Reply {
  const { queued, queueRefused, hasWatchedKeyChanged } = client;
  resetTransaction(state, client);
  if (queueRefused) return EXEC_ABORT;
  if (hasWatchedKeyChanged) return NULL_ARRAY;
  const run = (request: Request) => reported(host, execute(state, host, client, request, true) ?? bulk(null));
  return { kind: 'array', items: atomically(state, host, () => queued!.map(run)) };
}
