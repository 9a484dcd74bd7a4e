/** The commands that a script calls: checked one by one as Redis does, and replicated together as their effects. */
import { CHANNEL_DENIED, KEY_DENIED } from '../../acl/access.ts';
import { errorReply, type Reply, type Request } from '../../commands.ts';
import { reported } from '../../connection/notSimulated.ts';
import { parseOutsideRequest } from '../../parseRequest.ts';
import type { Host } from '../../process.ts';
import { commandOf } from '../../renaming.ts';
import { bulk } from '../../replies.ts';
import { DATA_COMMANDS } from '../data/commands.ts';
import { atomically } from '../propagate.ts';
import { OOM, refusesStaleData, refuseWrite } from '../refuse.ts';
import type { Client, RedisState } from '../state.ts';
import { refuseNewerCommand, refuseWordsByLimits } from '../syntax/commandChecks.ts';
import { type CommandSpec, fitsArity, specOf } from '../syntax/commandSpecs.ts';
import { nameNewerOption } from '../syntax/newerOptions.ts';
import { predatesCommand, refusalOfLaterOption } from '../syntax/olderVersions.ts';

/** The signature of `execute`. Scripts get it as an argument, because importing it would make a cycle. */
export type Execute = (
  state: RedisState,
  host: Host,
  client: Client,
  request: Request,
  inTransaction: boolean,
) => Reply | null;

/** Runs a command that is not about keys. `args` follow its name. Null: the reply has been sent, or comes later. */
export type CommandHandler = (
  state: RedisState,
  host: Host,
  client: Client,
  args: readonly string[],
  execute: Execute,
) => Reply | null;

interface ScriptOptions {
  readonly execute: Execute;
  readonly readOnly: boolean;
  readonly allowOom: boolean;
}

const UNKNOWN_COMMAND = errorReply('ERR Unknown Redis command called from script');
const WRONG_ARITY = errorReply('ERR Wrong number of args calling Redis command from script');
const NOT_ALLOWED = errorReply('ERR This Redis command is not allowed from script');
const STALE = errorReply('ERR Can not execute the command on a stale replica');
const READ_ONLY_SCRIPT = errorReply('ERR Write commands are not allowed from read-only scripts.');

function refuseByUser({ limits }: Client, words: readonly string[]): Reply | null {
  const denial = limits === null ? null : refuseWordsByLimits(limits, words);
  if (denial === null) return null;
  let reason = "can't run this command or subcommand";
  if (denial === KEY_DENIED)
    reason = "can't access at least one of the keys mentioned in the command arguments";
  if (denial === CHANNEL_DENIED) reason = "can't publish to the channel mentioned in the command";
  return errorReply(`ERR The user executing the script ${reason}`);
}

function refuseCall(
  state: RedisState,
  client: Client,
  spec: CommandSpec,
  words: readonly string[],
): Reply | null {
  if (predatesCommand(state.traits, spec.name)) return UNKNOWN_COMMAND;
  if (refusalOfLaterOption(state.traits, spec.name, words) === 'arity') return WRONG_ARITY;
  if (spec.hasSubcommands && words.length > 1)
    return refuseNewerCommand(words, state.traits) ?? UNKNOWN_COMMAND;
  if (!fitsArity(spec, words)) return nameNewerOption(state.traits, words, WRONG_ARITY);
  if (spec.flagWords.includes('noscript')) return NOT_ALLOWED;
  if (!spec.flags.stale && refusesStaleData(state)) return STALE;
  return refuseByUser(client, words);
}

/** Runs `body`, which may `call` commands for the client. A failed call returns an error reply, and none blocks. */
export function runAsScript<Result>(
  state: RedisState,
  host: Host,
  client: Client,
  { execute, readOnly, allowOom }: ScriptOptions,
  body: (call: (words: readonly string[]) => Reply) => Result,
): Result {
  // A copy, because SELECT holds for the script only.
  const caller = { ...client };
  let hasWritten = false;
  const call = ([name = '', ...args]: readonly string[]): Reply => {
    const renamed = state.commandNames?.has(name.toUpperCase()) ? commandOf(state.commandNames, name) : name;
    const words = [renamed ?? '', ...args];
    const spec = specOf(words);
    if (spec === undefined) return refuseNewerCommand(words, state.traits) ?? UNKNOWN_COMMAND;
    const refusal = refuseCall(state, caller, spec, words);
    if (refusal !== null) return refusal;
    const { write, mayReplicate, denyOom } = spec.flags;
    if (readOnly && (write || mayReplicate)) return READ_ONLY_SCRIPT;
    // After its first write a script is not stopped half way.
    if (write && !hasWritten) {
      const denial = refuseWrite(state) ?? (denyOom && state.isFull && !allowOom ? OOM : null);
      if (denial !== null) return denial;
      hasWritten = true;
    }
    const request: Request =
      spec.name in DATA_COMMANDS ? { kind: 'UNKNOWN', words } : parseOutsideRequest(words);
    return execute(state, host, caller, request, true) ?? bulk(null);
  };
  state.isInScript = true;
  try {
    return atomically(state, host, () => body((words) => reported(host, call(words))));
  } finally {
    state.isInScript = false;
  }
}
