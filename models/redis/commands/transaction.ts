/** MULTI, EXEC and DISCARD. */
import { CHANNEL_DENIED, KEY_DENIED } from '../../acl/access.ts';
import { errorReply, OK, QUEUED, type Reply, type Request } from '../../commands.ts';
import { reported } from '../../connection/notSimulated.ts';
import type { Host } from '../../process.ts';
import { bulk, NULL_ARRAY } from '../../replies.ts';
import { execute } from '../execute.ts';
import { atomically } from '../propagate.ts';
import { refuseByUser } from '../refuse.ts';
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

/** The user may have lost a permission since the request was queued (R-ACL-2). */
function refuseQueued({ limits }: Client, request: Request): Reply | null {
  const denial = limits === null ? null : refuseByUser(limits, request);
  if (denial === null) return null;
  let reason = 'execute the command or subcommand';
  if (denial === KEY_DENIED) reason = 'touch the specified keys';
  if (denial === CHANNEL_DENIED) reason = 'access one of the channels used as arguments';
  return errorReply(
    `NOPERM ACLs rules changed between the moment the transaction was accumulated and the EXEC call. This command is no longer allowed for the following reason: no permission to ${reason}`,
  );
}

/** Runs the queue, and checks only the permissions again; its writes reach the stream as one block. */
function exec(state: RedisState, host: Host, client: Client): Reply {
  const { queued, queueRefused, hasWatchedKeyChanged } = client;
  resetTransaction(state, client);
  if (queueRefused) return EXEC_ABORT;
  if (hasWatchedKeyChanged) return NULL_ARRAY;
  const run = (request: Request) =>
    refuseQueued(client, request) ??
    reported(host, execute(state, host, client, request, true) ?? bulk(null));
  return { kind: 'array', items: atomically(state, host, () => queued!.map(run)) };
}
