/** Commands about the server itself. */

import { unixSec, unixUs } from '../../calendar.ts';
import { errorReply, OK, type Reply } from '../../commands.ts';
import { notSimulated, reportUnsimulated } from '../../connection/notSimulated.ts';
import { subcommandSyntax } from '../../connection/subcommands.ts';
import { isLoopback } from '../../network/address.ts';
import type { Host } from '../../process.ts';
import { array, bulk, integer, NOT_INTEGER, SYNTAX, texts } from '../../replies.ts';
import { stall } from '../clock.ts';
import { getDirectives } from '../config/directives.ts';
import { integerIn } from '../data/numbers.ts';
import { populate } from '../keyspace.ts';
import { memoryAccountOf, usedMemory } from '../memory/memoryAccount.ts';
import type { Client, RedisState } from '../state.ts';
import { commandSpecs } from '../syntax/commandSpecs.ts';
import { predatesCommand } from '../syntax/olderVersions.ts';
import { commandCommand } from './commandCommand.ts';
import { CONNECTION_COMMANDS } from './connectionCommands.ts';
import type { CommandHandler } from './scriptCalls.ts';
import { SCRIPTING_COMMANDS } from './scripting.ts';
import { WATCH_COMMANDS } from './watchCommands.ts';

const NONE = array([]);

const OUT_OF_RANGE = errorReply('ERR DB index is out of range');
const NO_CLUSTER = errorReply('ERR This instance has cluster support disabled');
const DEBUG_DENIED = errorReply(
  'ERR DEBUG command not allowed. If the enable-debug-command option is set to "local", you can run it from a local connection, otherwise you need to set this option in the configuration file, and then restart the server.',
);
const NO_MEMORY_TROUBLE =
  "Hi Sam, this instance is empty or is using very little memory, my issues detector can't be used in these conditions. Please, leave for your mission on Earth and fill it with some data. The new Sam and I will be back to our programming as soon as I finished rebooting.\n";
const NO_LATENCY_WATCHED =
  "I'm sorry, Dave, I can't do that. Latency monitoring is disabled in this Redis instance. You may use \"CONFIG SET latency-monitor-threshold <milliseconds>.\" in order to enable it. If we weren't in a deep space mission I'd suggest to take a look at https://redis.io/topics/latency-monitor.\n";

const always =
  (reply: Reply): CommandHandler =>
  () =>
    reply;

function select(state: RedisState, _host: Host, client: Client, [text]: readonly string[]): Reply {
  const database = integerIn(text);
  if (database === null) return NOT_INTEGER;
  if (database < 0 || database >= Number(getDirectives(state.config, 'databases')[0]![1]))
    return OUT_OF_RANGE;
  client.database = database;
  return OK;
}

function debug(state: RedisState, host: Host, client: Client, args: readonly string[]): Reply {
  const [[, allowed = 'no'] = []] = getDirectives(state.config, 'enable-debug-command');
  if (allowed === 'no' || (allowed === 'local' && !isLoopback(client.ip))) return DEBUG_DENIED;
  const [sub = '', first = '', , size] = args;
  switch (sub.toUpperCase()) {
    case 'SLEEP':
      stall(state, host, Math.max(0, Math.round(Number(first) * 1_000_000)) || 0);
      return OK;
    case 'POPULATE':
      populate(state.keyspace, integerIn(first) ?? 0, integerIn(size) ?? 10);
      state.roomBytes = -1;
      return OK;
    default:
      return notSimulated(`DEBUG ${sub.toUpperCase()}`);
  }
}

function slowlogEntries(state: RedisState, [text = '10']: readonly string[]): Reply {
  const count = integerIn(text);
  if (count === null || count < -1) return errorReply('ERR count should be greater than or equal to -1');
  const entries = count < 0 ? state.slowlog : state.slowlog.slice(0, count);
  return array(
    entries.map(({ id, wallSec, tookUs, words, address, name }) =>
      array([
        integer(id),
        integer(unixSec(wallSec)),
        integer(tookUs),
        texts(words),
        bulk(address),
        bulk(name),
      ]),
    ),
  );
}

function memoryStats(state: RedisState): Reply {
  const { keyspace } = state;
  const used = usedMemory(memoryAccountOf(state));
  const fields: readonly (readonly [string, number])[] = [
    ['peak.allocated', used],
    ['total.allocated', used],
    ['keys.count', keyspace.map.size + keyspace.populatedKeys],
  ];
  return { kind: 'nestedMap', items: fields.flatMap(([name, value]) => [bulk(name), integer(value)]) };
}

function resetSlowlog({ slowlog }: RedisState): Reply {
  slowlog.splice(0);
  return OK;
}

function time(_state: RedisState, host: Host): Reply {
  const us = unixUs(host.wallUs);
  return texts([String(Math.floor(us / 1_000_000)), String(us % 1_000_000)]);
}

/** MONITOR streams nothing. A runbook can go on without that output, but an application would wait for it for ever. */
function monitor(_state: RedisState, host: Host, { last }: Client): Reply {
  if (last?.kind === 'UNKNOWN' && last.isFromApplication) return notSimulated('MONITOR');
  reportUnsimulated(host, 'MONITOR');
  return OK;
}

/**
 * The handlers, by the name of a subcommand or of a whole command. The arity has been checked before they
 * run.
 */
export const SERVER_COMMANDS: Readonly<Record<string, CommandHandler>> = {
  ...CONNECTION_COMMANDS,
  ...SCRIPTING_COMMANDS,
  ...WATCH_COMMANDS,
  select,
  echo: (_state, _host, _client, [text]) => bulk(text!),
  monitor,
  time,
  lastsave: ({ persistence }) => integer(unixSec(persistence.lastSaveSec)),
  debug,
  command: ({ traits }, _host, _client, args) =>
    commandCommand(
      [...commandSpecs().values()].filter(({ name }) => !predatesCommand(traits, name)),
      args,
    ),
  'config|resetstat': always(OK),
  // `parseRequest` accepts an even number of arguments, so only an odd one gets here.
  'config|set': always(SYNTAX),
  'slowlog|get': (state, _host, _client, args) =>
    args.length > 1 ? subcommandSyntax('slowlog', 'get') : slowlogEntries(state, args),
  'slowlog|len': ({ slowlog }) => integer(slowlog.length),
  'slowlog|reset': resetSlowlog,
  'memory|stats': memoryStats,
  'memory|doctor': always({ kind: 'verbatim', text: NO_MEMORY_TROUBLE }),
  'memory|purge': always(OK),
  'latency|latest': always(NONE),
  'latency|history': always(NONE),
  'latency|reset': always(integer(0)),
  'latency|doctor': always({ kind: 'verbatim', text: NO_LATENCY_WATCHED }),
  'module|list': always(NONE),
  cluster: always(NO_CLUSTER),
  readonly: always(NO_CLUSTER),
};
