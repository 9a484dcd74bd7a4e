/** Finds and runs the handler of a command that arrives as a list of words, not as a typed request. */
import { errorReply, type Reply } from '../../commands.ts';
import { notSimulated } from '../../connection/notSimulated.ts';
import { lookUp } from '../../lookUp.ts';
import type { Host } from '../../process.ts';
import { SYNTAX, wrongArity } from '../../replies.ts';
import { DATA_COMMANDS } from '../data/commands.ts';
import { executeDataCommand } from '../data/execution.ts';
import type { Client, RedisState } from '../state.ts';
import { specOf } from '../syntax/commandSpecs.ts';
import { nameNewerOption } from '../syntax/newerOptions.ts';
import { refusalOfLaterOption } from '../syntax/olderVersions.ts';
import type { Execute } from './scriptCalls.ts';
import { SERVER_COMMANDS } from './serverCommands.ts';

const BAD_PORT = errorReply('ERR Invalid master port');

/** Errors for the commands that `parseRequest` knows, when it has rejected their arguments. */
const TYPED: Readonly<Record<string, Reply>> = {
  ping: wrongArity('ping'),
  replicaof: BAD_PORT,
  slaveof: BAD_PORT,
  ...Object.fromEntries(
    'auth info role flushall publish subscribe psubscribe multi exec discard save bgsave bgrewriteaof shutdown failover'
      .split(' ')
      .map((name) => [name, SYNTAX]),
  ),
};

/** Executes a command that `refuseWords` has accepted. Returns null if the reply comes later. */
export function executeWords(
  state: RedisState,
  host: Host,
  client: Client,
  words: readonly string[],
  inTransaction: boolean,
  execute: Execute,
): Reply | null {
  const { name } = specOf(words)!;
  const refusal = refusalOfLaterOption(state.traits, name, words);
  if (refusal !== null) return refusal === 'arity' ? wrongArity(name) : refusal;
  const reply =
    name in DATA_COMMANDS
      ? executeDataCommand(state, host, client, words, inTransaction)
      : executeServerCommand(state, host, client, name, words, execute);
  return reply && nameNewerOption(state.traits, words, reply);
}

/** @param fullName `echo`, or `slowlog|get` */
function executeServerCommand(
  state: RedisState,
  host: Host,
  client: Client,
  fullName: string,
  words: readonly string[],
  execute: Execute,
): Reply | null {
  const name = words[0]!.toLowerCase();
  const ofSubcommand = fullName === name ? undefined : lookUp(SERVER_COMMANDS, fullName);
  if (ofSubcommand !== undefined) return ofSubcommand(state, host, client, words.slice(2), execute);
  const run = lookUp(SERVER_COMMANDS, name);
  if (run !== undefined) return run(state, host, client, words.slice(1), execute);
  return lookUp(TYPED, name) ?? notSimulated(fullName.replace('|', ' ').toUpperCase());
}
