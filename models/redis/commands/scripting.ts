/**
 * EVAL and SCRIPT. As in Redis 7, replicas get the effects of a script and never the script, and the script cache is
 * not saved. So EVALSHA gets NOSCRIPT after a failover or a restart.
 */

import { errorReply, OK, type Reply } from '../../commands.ts';
import { notSimulated, reportUnsimulated } from '../../connection/notSimulated.ts';
import { ANY, runSubcommand, type Subcommands, unsimulated } from '../../connection/subcommands.ts';
import type { Host } from '../../process.ts';
import { array, bulk, integer, NOT_INTEGER } from '../../replies.ts';
import type { ScriptContext, ScriptEngine } from '../../scriptEngine.ts';
import { redisVersionOf } from '../../serverTraits.ts';
import { integerIn } from '../data/numbers.ts';
import { MASTERDOWN, OOM, refusesStaleData, refuseWrite } from '../refuse.ts';
import type { CachedScript, Client, RedisState } from '../state.ts';
import { refuseWordsByLimits } from '../syntax/commandChecks.ts';
import { specOf } from '../syntax/commandSpecs.ts';
import { type CommandHandler, runAsScript } from './scriptCalls.ts';

const NO_ENGINE = notSimulated('Lua scripts here, only in `sentinelsim serve` and `sentinelsim/testing`');
const NOSCRIPT = errorReply('NOSCRIPT No matching script. Please use EVAL.');
const SHEBANG_FLAGS = ['no-writes', 'allow-oom', 'allow-stale', 'no-cluster', 'allow-cross-slot-keys'];

/** The flags of a first line such as `#!lua flags=no-writes`. */
function shebangFlags(body: string): string[] | Reply {
  const end = body.indexOf('\n');
  if (end < 0) return errorReply('ERR Invalid script shebang');
  const [engine, ...options] = body.slice(0, end).trim().split(/\s+/);
  if (engine !== '#!lua') return errorReply(`ERR Unexpected engine in script shebang: ${engine}`);
  const flags: string[] = [];
  for (const option of options) {
    if (!option.startsWith('flags=')) return errorReply(`ERR Unknown lua shebang option: ${option}`);
    if (option !== 'flags=') flags.push(...option.slice('flags='.length).split(','));
  }
  const unknown = flags.find((flag) => !SHEBANG_FLAGS.includes(flag));
  return unknown === undefined ? flags : errorReply(`ERR Unexpected flag in script shebang: ${unknown}`);
}

/** Compiles a script and adds it to the cache. */
function load({ scripts }: RedisState, engine: ScriptEngine, body: string): CachedScript | Reply {
  const sha = engine.sha1(body);
  const known = scripts.get(sha);
  if (known !== undefined) return known;
  const flags = body.startsWith('#!') ? shebangFlags(body) : null;
  if (flags !== null && 'kind' in flags) return flags;
  const script = { sha, source: flags === null ? body : body.slice(body.indexOf('\n')), flags };
  const error = engine.syntaxError(script);
  if (error !== null) return errorReply(`ERR Error compiling script (new function): ${error}`);
  scripts.set(sha, script);
  return script;
}

/** A script with a shebang is refused before it starts; one without fails only at its first write. */
function refuseScript(state: RedisState, { flags }: CachedScript, isReadOnlyCommand: boolean): Reply | null {
  if (flags !== null && !flags.includes('no-writes')) {
    if (state.isFull && !flags.includes('allow-oom')) return OOM;
    const refusal = refuseWrite(state);
    if (refusal !== null) return refusal;
    if (isReadOnlyCommand)
      return errorReply('ERR Can not execute a script with write flag using *_ro command.');
  }
  return refusesStaleData(state) && !flags?.includes('allow-stale') ? MASTERDOWN : null;
}

function mayCall({ limits }: Client, words: readonly string[]): Reply {
  if (specOf(words) === undefined) return errorReply('ERR Invalid command passed to redis.acl_check_cmd()');
  return { kind: 'boolean', value: limits === null || refuseWordsByLimits(limits, words) === null };
}

/** Redis gives Lua the rand48 generator of POSIX, so that scripts draw the same numbers on every system. */
function drawRand48(state: RedisState): number {
  const next = BigInt.asUintN(48, BigInt(state.scriptRandom) * 0x5deece66dn + 0xbn);
  state.scriptRandom = Number(next);
  return Number(next >> 17n);
}

function evalCommand(given: 'body' | 'sha', isReadOnlyCommand: boolean): CommandHandler {
  return (state, host, client, [first, count, ...rest], execute) => {
    if (given === 'sha' && first!.length !== 40) return NOSCRIPT;
    const keyCount = integerIn(count);
    if (keyCount === null) return NOT_INTEGER;
    if (keyCount > rest.length) return errorReply("ERR Number of keys can't be greater than number of args");
    if (keyCount < 0) return errorReply("ERR Number of keys can't be negative");
    const engine = host.scriptEngine;
    if (engine === undefined) return given === 'sha' ? NOSCRIPT : NO_ENGINE;
    const script =
      given === 'sha' ? (state.scripts.get(first!.toLowerCase()) ?? NOSCRIPT) : load(state, engine, first!);
    if ('kind' in script) return script;
    const refusal = refuseScript(state, script, isReadOnlyCommand);
    if (refusal !== null) return refusal;
    const readOnly = isReadOnlyCommand || (script.flags?.includes('no-writes') ?? false);
    const allowOom = script.flags?.includes('allow-oom') ?? false;
    return runAsScript(state, host, client, { execute, readOnly, allowOom }, (call) => {
      const context: ScriptContext = {
        release: redisVersionOf(state.traits),
        hasServerAlias: state.traits.product === 'valkey',
        call,
        mayCall: (words) => mayCall(client, words),
        reportUnsimulated: (name) => reportUnsimulated(host, name),
        random: () => drawRand48(state),
        seedRandom(seed) {
          state.scriptRandom = (seed >>> 0) * 0x10000 + 0x330e;
        },
      };
      return engine.run(script, rest.slice(0, keyCount), rest.slice(keyCount), context);
    });
  };
}

const SCRIPT: Subcommands<{ readonly state: RedisState; readonly host: Host }> = {
  load: {
    least: 1,
    run({ state, host: { scriptEngine } }, [body]) {
      const script = scriptEngine === undefined ? NO_ENGINE : load(state, scriptEngine, body!);
      return 'kind' in script ? script : bulk(script.sha);
    },
  },
  exists: {
    least: 1,
    most: ANY,
    run: ({ state }, shas) => array(shas.map((sha) => integer(state.scripts.has(sha.toLowerCase()) ? 1 : 0))),
  },
  flush: {
    least: 0,
    most: ANY,
    run({ state }, args) {
      if (!/^(a?sync)?$/i.test(args.join(' ')))
        return errorReply('ERR SCRIPT FLUSH only support SYNC|ASYNC option');
      state.scripts.clear();
      return OK;
    },
  },
  ...unsimulated('debug', 'help'),
};

export const SCRIPTING_COMMANDS: Readonly<Record<string, CommandHandler>> = {
  eval: evalCommand('body', false),
  eval_ro: evalCommand('body', true),
  evalsha: evalCommand('sha', false),
  evalsha_ro: evalCommand('sha', true),
  script: (state, host, _client, args) => runSubcommand('script', SCRIPT, { state, host }, args),
};
