/** What each command does once nothing refuses it. */

import { errorReply, OK, type Reply, type Request } from '../commands.ts';
import { authenticate, ping, setClientName } from '../connection/session.ts';
import type { Host } from '../process.ts';
import { WRONG_TYPE } from '../replies.ts';
import { requestWords } from '../requestWords.ts';
import { startBackgroundSave, startRewrite } from './child.ts';
import { killClients } from './clients.ts';
import { stall } from './clock.ts';
import { executeWords } from './commands/commandLookup.ts';
import { configGet, configSet } from './commands/configCommands.ts';
import { buildInfo } from './commands/info.ts';
import { infoInFull } from './commands/infoInFull.ts';
import { roleReply } from './commands/roleReply.ts';
import { configRewrite } from './config/configRewrite.ts';
import { signalFlush } from './data/signals.ts';
import { clearKeyspace, databaseSize, deleteKeys, populate, readKey, writeText } from './keyspace.ts';
import { noteRead, noteUse } from './keyUsage.ts';
import { pop, popOrWait, push } from './lists.ts';
import { pauseClients, unpauseClients } from './pause.ts';
import { saveAfterFlush, saveCommand } from './persistence/foregroundSave.ts';
import { shutdownCommand } from './persistence/shutdown.ts';
import { propagateWrite } from './propagate.ts';
import { publish, subscribe } from './pubsub.ts';
import { failoverCommand } from './replication/failover.ts';
import { replicaOf } from './replication/role.ts';
import { psync, replconf } from './replication/syncCommands.ts';
import { type Client, needsGeneralPath, type RedisState } from './state.ts';
import { waitForReplicas } from './wait.ts';

const ON_KEYS: ReadonlySet<Request['kind']> = new Set([
  'GET',
  'SET',
  'DEL',
  'RPUSH',
  'LPOP',
  'BLPOP',
  'DBSIZE',
]);

const EXEC_WITHOUT_MULTI = errorReply('ERR EXEC without MULTI');
const DISCARD_WITHOUT_MULTI = errorReply('ERR DISCARD without MULTI');
const NOT_BUSY = errorReply('NOTBUSY No scripts in execution right now.');
const SAVE_RUNNING = errorReply('ERR Background save already in progress');
const CHILD_RUNNING = errorReply(
  "ERR Another child process is active (AOF?): can't BGSAVE right now. Use BGSAVE SCHEDULE in order to schedule a BGSAVE whenever possible.",
);
const REWRITE_RUNNING = errorReply('ERR Background append only file rewriting already in progress');
const SAVE_STARTED: Reply = { kind: 'status', text: 'Background saving started' };
const REWRITE_STARTED: Reply = { kind: 'status', text: 'Background append only file rewriting started' };
const REWRITE_SCHEDULED: Reply = { kind: 'status', text: 'Background append only file rewriting scheduled' };

/** Executes one command; null when its reply comes later, or never. */
export function execute(
  state: RedisState,
  host: Host,
  client: Client,
  request: Request,
  inTransaction: boolean,
): Reply | null {
  if (needsGeneralPath(state, client) && ON_KEYS.has(request.kind)) {
    return executeWords(state, host, client, requestWords(request), inTransaction, execute);
  }
  switch (request.kind) {
    case 'PING':
      return ping(client, request.text);
    case 'PUBLISH':
      return publish(state, host, request);
    case 'SET':
      writeText(state.keyspace, request.key, request.value);
      if (request.exactKeys) noteUse(state, host, request.key);
      propagateWrite(state, host, request);
      return OK;
    case 'REPLCONF':
      return replconf(state, host, client, request);
    case 'INFO':
      stall(state, host, state.machine.infoUs);
      if (request.inFull === true)
        return { kind: 'verbatim', text: infoInFull(state, host, request.sections), addressesIn: 'text' };
      return { kind: 'info', info: buildInfo(state, host), sections: request.sections };
    case 'GET':
      if (request.exactKeys) noteRead(state, host, request.key);
      return get(state, request.key);
    case 'RPUSH': {
      const reply = push(state, host, request);
      if (request.exactKeys) noteUse(state, host, request.key);
      return reply;
    }
    case 'LPOP':
      if (request.exactKeys) noteUse(state, host, request.key);
      return pop(state, host, request);
    case 'BLPOP':
      if (request.exactKeys) for (const key of request.keys) noteUse(state, host, key);
      return popOrWait(state, host, client, request, inTransaction);
    case 'DEL':
      return del(state, host, request);
    case 'FLUSHALL':
      if (state.areKeysObserved) signalFlush(state);
      clearKeyspace(state.keyspace);
      saveAfterFlush(state, host);
      propagateWrite(state, host, request, client.database);
      return OK;
    case 'DBSIZE':
      return { kind: 'integer', value: databaseSize(state.keyspace) };
    case 'ROLE':
      return roleReply(state);
    case 'AUTH':
      return authenticate(state.config, client, request);
    case 'WAIT':
      return waitForReplicas(state, host, client, request.replicas, request.timeoutMs, inTransaction);
    case 'SUBSCRIBE':
      return subscribe(state, host, client, 'channels', request.channels);
    case 'PSUBSCRIBE':
      return subscribe(state, host, client, 'patterns', request.patterns);
    case 'MULTI':
      client.queued = [];
      return OK;
    case 'EXEC':
      return EXEC_WITHOUT_MULTI;
    case 'DISCARD':
      return DISCARD_WITHOUT_MULTI;
    case 'UNKNOWN':
      return executeWords(state, host, client, request.words, inTransaction, execute);
    case 'PSYNC':
      return psync(state, host, client, request.replId, request.offset, request.failover);
    case 'SYNC':
      return psync(state, host, client, '?', -1, false);
    default:
      return administer(state, host, client, request);
  }
}

type ClientCommandKind =
  | 'PING'
  | 'PUBLISH'
  | 'SET'
  | 'REPLCONF'
  | 'INFO'
  | 'GET'
  | 'RPUSH'
  | 'LPOP'
  | 'BLPOP'
  | 'DEL'
  | 'FLUSHALL'
  | 'DBSIZE'
  | 'ROLE'
  | 'AUTH'
  | 'WAIT'
  | 'SUBSCRIBE'
  | 'PSUBSCRIBE'
  | 'MULTI'
  | 'EXEC'
  | 'DISCARD'
  | 'UNKNOWN'
  | 'PSYNC'
  | 'SYNC';

/** Commands of operators and Sentinels. */
function administer(
  state: RedisState,
  host: Host,
  client: Client,
  request: Exclude<Request, { kind: ClientCommandKind }>,
): Reply | null {
  switch (request.kind) {
    case 'REPLICAOF':
      return replicaOf(state, host, client, request.to);
    case 'CONFIG GET':
      return configGet(state, request.patterns);
    case 'CONFIG SET':
      return configSet(state, host, request.pairs);
    case 'CONFIG REWRITE':
      return configRewrite(state, host);
    case 'CLIENT KILL':
      return killClients(state, host, client, request.type, request.skipMe);
    case 'CLIENT SETNAME':
      return setClientName(client, request.clientName);
    case 'CLIENT PAUSE':
      pauseClients(state, host, request.timeoutMs, request.writesOnly);
      return OK;
    case 'CLIENT UNPAUSE':
      unpauseClients(state, host);
      return OK;
    case 'SCRIPT KILL':
      return NOT_BUSY;
    case 'SAVE':
      if (state.child?.kind === 'rdb-disk' || state.child?.kind === 'rdb-socket') return SAVE_RUNNING;
      return saveCommand(state, host, client);
    case 'BGSAVE':
      return backgroundSave(state, host);
    case 'BGREWRITEAOF':
      return rewrite(state, host);
    case 'DEBUG SLEEP':
      stall(state, host, Math.round(request.seconds * 1_000_000));
      return OK;
    case 'DEBUG POPULATE':
      populate(state.keyspace, request.keys, request.valueBytes);
      return OK;
    case 'SHUTDOWN':
      return shutdownCommand(state, host, client, request);
    case 'FAILOVER':
      return failoverCommand(state, host, request);
    case 'IS-MASTER-DOWN-BY-ADDR':
    case 'SENTINEL':
    case 'RENAMED':
      return null;
  }
}

function get({ keyspace, counts }: RedisState, key: string): Reply {
  const value = readKey(keyspace, key);
  if (value === null) counts.misses++;
  else counts.hits++;
  return value === null || typeof value === 'string' ? { kind: 'bulk', text: value } : WRONG_TYPE;
}

function del(state: RedisState, host: Host, request: Extract<Request, { kind: 'DEL' }>): Reply {
  const value = deleteKeys(state.keyspace, request.keys);
  if (value > 0) propagateWrite(state, host, request);
  return { kind: 'integer', value };
}

function backgroundSave(state: RedisState, host: Host): Reply {
  if (state.child?.kind === 'aof') return CHILD_RUNNING;
  if (state.child !== null) return SAVE_RUNNING;
  startBackgroundSave(state, host);
  return SAVE_STARTED;
}

function rewrite(state: RedisState, host: Host): Reply {
  if (state.child?.kind === 'aof') return REWRITE_RUNNING;
  if (state.child !== null) {
    state.persistence.rewriteScheduled = true;
    return REWRITE_SCHEDULED;
  }
  startRewrite(state, host);
  return REWRITE_STARTED;
}
