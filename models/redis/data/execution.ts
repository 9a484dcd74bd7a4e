/** Runs data commands for clients, blocked ones included, and replays those of the replication stream or the AOF. */
import type { Limits } from '../../acl/access.ts';
import { errorReply, type Reply, type StreamCommand } from '../../commands.ts';
import type { Host } from '../../process.ts';
import { NULL_ARRAY } from '../../replies.ts';
import { requestWords } from '../../requestWords.ts';
import { memoryWith } from '../keyspace.ts';
import { noteRead, noteUse } from '../keyUsage.ts';
import { atomically, propagateWrite } from '../propagate.ts';
import type { Client, KeyWait, RedisState } from '../state.ts';
import { specOf } from '../syntax/commandSpecs.ts';
import { blockClient } from '../wait.ts';
import { DATA_COMMANDS } from './commands.ts';
import { type Blocking, Database, type Execution } from './database.ts';
import { streamCommandOf } from './effects.ts';
import { CommandError } from './errors.ts';
import { keyOf, nameOf } from './keyNames.ts';
import { typeOf } from './valueTypes.ts';

const STREAM_GONE = errorReply('UNBLOCKED the stream key no longer exists');
const GROUP_GONE = errorReply('NOGROUP the consumer group this client was blocked on no longer exists');

/** Commands that can use far more memory than the size of their arguments. */
const AMPLIFYING = /store$|^(copy|setrange|setbit|bit|h?incrbyfloat)/;

/** Commands that look at a key without counting as a use of it. */
const NO_TOUCH = /^(exists|type|p?ttl|p?expiretime|object\|.*)$/;

function run(
  execution: Execution,
  database: number,
  name: string,
  words: readonly string[],
): Reply | Blocking {
  try {
    return DATA_COMMANDS[name]!(new Database(execution, database), words.slice(1));
  } catch (error) {
    if (error instanceof CommandError) return error.reply;
    throw error;
  } finally {
    const note = execution.hasChanged ? noteUse : noteRead;
    if (!NO_TOUCH.test(name)) for (const key of execution.used) note(execution.state, execution.host, key);
  }
}

const createExecution = (
  state: RedisState,
  host: Host,
  mode: Execution['mode'],
  [commandName = '']: readonly string[],
  limits: Limits = null,
): Execution => ({
  state,
  host,
  mode,
  commandName,
  limits,
  used: new Set(),
  hasChanged: false,
  rewritten: null,
});

/** Runs a data command for a client, and replicates its effects. Returns null if it blocks the client. */
export function executeDataCommand(
  state: RedisState,
  host: Host,
  client: Client,
  words: readonly string[],
  inTransaction: boolean,
): Reply | null {
  const { database } = client;
  const { name, flags } = specOf(words)!;
  const execution = createExecution(state, host, flags.write ? 'write' : 'read', words, client.limits);
  const result = run(execution, database, name, words);
  if (execution.hasChanged) {
    if (state.config.maxmemoryBytes > 0) {
      state.roomBytes = AMPLIFYING.test(name) ? -1 : state.roomBytes - 2 * memoryWith(name, [...words]);
    }
    atomically(state, host, () => {
      for (const effect of execution.rewritten ?? [words])
        propagateWrite(state, host, streamCommandOf(effect, database), database);
    });
  }
  if (result.kind !== 'blocking') return result;
  if (inTransaction) return result.otherwise;
  const { type, keys, retries, timeoutMs } = result;
  state.areKeysObserved = true;
  blockClient(
    state,
    host,
    client,
    { for: 'keys', type, names: keys.map((key) => nameOf(database, key)), retries },
    timeoutMs,
  );
  return null;
}

/**
 * Retries a blocked client's command after a change of this key. Returns the reply, or null if it keeps
 * waiting.
 */
export function retryBlocked(
  state: RedisState,
  host: Host,
  client: Client,
  wait: KeyWait,
  name: string,
): Reply | null {
  const value = new Database(createExecution(state, host, 'read', []), client.database).peek(keyOf(name));
  const isGroup = wait.type === 'group';
  if (value === null || typeOf(value) !== (isGroup ? 'stream' : wait.type))
    return isGroup ? STREAM_GONE : null;
  const reply = executeDataCommand(state, host, client, wait.retries[wait.names.indexOf(name)]!, true);
  if (reply === NULL_ARRAY) return null;
  return isGroup && reply?.kind === 'error' ? GROUP_GONE : reply;
}

type DataWrite = Extract<StreamCommand, { kind: 'SET' | 'DEL' | 'RPUSH' | 'LPOP' | 'WORDS' }>;

/** Applies a write of the master or the AOF. False if it changes nothing. */
export function replayWrite(state: RedisState, host: Host, command: DataWrite): boolean {
  const [words, database] =
    command.kind === 'WORDS' ? [command.words, command.database] : [requestWords(command), 0];
  const execution = createExecution(state, host, 'replay', words);
  run(execution, database, specOf(words)!.name, words);
  return execution.hasChanged;
}
