import { beforeAll, expect, test } from 'vitest';
import type { ScriptEngine } from '../../../models/scriptEngine.ts';
import { loadScriptEngine } from '../../../src/addons/applications/scripting/luaEngine.ts';
import { RedisLab } from '../../support/redisLab.ts';

let engine: ScriptEngine;
beforeAll(async () => {
  engine = await loadScriptEngine();
});

/** The names that a server reports for these commands of one client. */
function reportedFor(commands: readonly (string | string[])[]): string[] {
  const lab = new RedisLab({ r1: [] });
  lab.world.scriptEngine = engine;
  const session = lab.connect('r1');
  for (const each of commands)
    session.ask(typeof each === 'string' ? each : { kind: 'UNKNOWN', words: each });
  return lab.messages('r1', 'not-simulated');
}

const script = (source: string) => ['EVAL', source, '0'];

test.each([
  ['a command', ['PFADD visitors ada'], 'PFADD'],
  ['a subcommand', ['CLIENT TRACKING on'], 'CLIENT TRACKING'],
  ['a command in a transaction', ['MULTI', 'SET a 1', 'PFCOUNT visitors', 'EXEC'], 'PFCOUNT'],
  ['a command in a script', [script("return redis.call('PFCOUNT', 'v')")], 'PFCOUNT'],
  ['a command under redis.pcall', [script("redis.pcall('PFCOUNT', 'v') return 1")], 'PFCOUNT'],
  ['a command under pcall', [script("pcall(redis.call, 'PFCOUNT', 'v') return 1")], 'PFCOUNT'],
  ['a Lua function under pcall', [script('pcall(redis.set_repl, redis.REPL_NONE)')], 'redis.set_repl'],
  ['a command that is accepted without effect', ['MONITOR'], 'MONITOR'],
])('%s is reported once, by name', (_what, commands, name) => {
  expect(reportedFor(commands)).toEqual([name]);
});

test('what the real server refuses too is not reported', () => {
  const lookalike = script("return redis.error_reply('ERR sentinelsim does not simulate GET')");
  expect(reportedFor(['NOSUCH a', 'CLIENT NOSUCH', 'PFADD', 'WAITAOF 0 0 0', lookalike])).toEqual([]);
});
