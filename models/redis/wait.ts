/** Clients that wait: in WAIT (R-WAIT-1 to R-WAIT-4), or for data in a key. */

import { errorReply, type Reply } from '../commands.ts';
import { replyIn } from '../connection/protocol.ts';
import { entryOf } from '../connectionTable.ts';
import type { Host } from '../process.ts';
import { NULL_ARRAY } from '../replies.ts';
import { requestAcks } from './propagate.ts';
import { type Client, isReplica, type RedisState, type Waiting } from './state.ts';

const ON_REPLICA = errorReply(
  'ERR WAIT cannot be used with replica instances. Please also note that since Redis 4.0 if a replica is configured to be writable (which is not the default) writes to replicas are just local and are not propagated.',
);
const UNBLOCKED = errorReply(
  'UNBLOCKED force unblock from blocking operation, instance state changed (master -> replica?)',
);

/** Replies at once, or blocks the client and asks the replicas for their offsets. */
export function waitForReplicas(
  state: RedisState,
  host: Host,
  client: Client,
  replicas: number,
  timeoutMs: number,
  inTransaction: boolean,
): Reply | null {
  if (isReplica(state)) return ON_REPLICA;
  const reached = countAcked(state, client.writeOffset);
  if (reached >= replicas || inTransaction) return { kind: 'integer', value: reached };
  blockClient(state, host, client, { for: 'replicas', target: client.writeOffset, replicas }, timeoutMs);
  requestAcks(state, host);
  return null;
}

type Without<T, Key extends PropertyKey> = T extends unknown ? Omit<T, Key> : never;

/** Blocks the client until it has what it waits for. A timeout of 0 is no limit. */
export function blockClient(
  state: RedisState,
  host: Host,
  client: Client,
  what: Without<Waiting, 'deadlineUs'>,
  timeoutMs: number,
): void {
  client.blocked = 'wait';
  const deadlineUs: number = timeoutMs === 0 ? Number.POSITIVE_INFINITY : host.nowUs + timeoutMs * 1000;
  client.wait = { deadlineUs, ...what };
  state.waiting.push(client.connection);
  state.rescheduleNeeded = true;
}

/** Unblocks a client with this reply, when its wait is satisfied or has timed out. */
export function unblockClient(state: RedisState, host: Host, client: Client, reply: Reply): void {
  host.send(client.connection, replyIn(client.protocol, reply));
  client.wait = null;
  client.blocked = 'no';
  state.waiting = state.waiting.filter((connection) => connection !== client.connection);
  state.unblocked.push(client.connection);
}

/** R-WAIT-3: online replicas that have acknowledged the target. */
function countAcked(state: RedisState, target: number): number {
  let count = 0;
  for (const replica of state.replicas) {
    if (replica.phase === 'online' && replica.ackOffset >= target) count++;
  }
  return count;
}

/** Answers the clients whose WAIT is satisfied, and those whose time has run out. */
export function settleWaiters(state: RedisState, host: Host): void {
  for (const connection of state.waiting) {
    const client = entryOf(state.clients, connection);
    const reply = client === undefined ? null : answerNow(state, host, client.wait!);
    if (reply !== null) unblockClient(state, host, client!, reply);
  }
}

/** Returns null if the client keeps waiting. */
function answerNow(state: RedisState, host: Host, wait: Waiting): Reply | null {
  const isOver = host.nowUs >= wait.deadlineUs;
  if (wait.for === 'keys') return isOver ? NULL_ARRAY : null;
  const value = countAcked(state, wait.target);
  return isOver || value >= wait.replicas ? { kind: 'integer', value } : null;
}

/** R-DEMOTE-1, R-WAIT-4: blocked clients get an error and are disconnected. */
export function unblockWaitersForDemotion(state: RedisState, host: Host): void {
  for (const connection of state.waiting) host.send(connection, UNBLOCKED);
  state.dismissed.push(...state.waiting);
  state.waiting = [];
}
