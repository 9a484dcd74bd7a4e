import { expect, test } from 'vitest';
import { parseOutsideRequest } from '../../../models/parseRequest.ts';
import { DEFAULT_TRAITS } from '../../../models/serverTraits.ts';
import { loadScriptEngine } from '../../../src/addons/applications/scripting/luaEngine.ts';
import { RedisLab } from '../../support/redisLab.ts';
import { FORMS_BY_SERIES, SET_UP } from './olderForms.ts';

function serverOf(release: string) {
  const lab = new RedisLab({ r1: [] }, { traits: { r1: { ...DEFAULT_TRAITS, release } } });
  const session = lab.connect('r1');
  const ask = (line) => session.ask(parseOutsideRequest(typeof line === 'string' ? line.split(' ') : line));
  for (const line of SET_UP) ask(line);
  return { lab, ask };
}

test.each(['3.2', '4.0', '5.0', '6.0', '6.2', '7.0'])('Redis %s refuses exactly what is newer', (release) => {
  const { lab, ask } = serverOf(release);
  for (const [series, lines] of Object.entries(FORMS_BY_SERIES)) {
    const refused = lines.filter((line) => String(ask(line)).startsWith('-ERR'));
    expect(refused).toEqual(series > release ? lines : []);
  }
  expect(lab.messages('r1', 'not-simulated')).toEqual([]);
});

test('data that is spelled like an option is not taken for one', () => {
  const { ask } = serverOf('5.0');
  for (const line of ['SET get keepttl', 'ZADD z 1 gt', 'SCAN 0 MATCH type', 'XADD x * nomkstream 1-*'])
    expect(String(ask(line))).not.toMatch(/^-/);
});

test('a newer command or arity discards a transaction, and another option fails by itself', () => {
  const { ask } = serverOf('6.2');
  const transaction = (line) => ['MULTI', 'INCR k', line, 'EXEC'].map(ask).at(-1);
  expect(transaction('LMPOP 1 l LEFT')).toMatch(/^-EXECABORT/);
  expect(transaction('EXPIRE k 60 NX')).toMatch(/^-EXECABORT/);
  expect(transaction('SET k 1 NX GET')).toEqual([2, '-ERR syntax error']);
});

test('scripts and COMMAND know only the commands of their version', async () => {
  const { lab, ask } = serverOf('6.2');
  lab.world.scriptEngine = await loadScriptEngine();
  const run = (source) => ask(['EVAL', source, '0']);
  expect(run("return redis.call('EXPIRETIME', 'k')")).toMatch(/Unknown Redis command/);
  expect(run("return redis.call('EXPIRE', 'k', 60, 'NX')")).toMatch(/Wrong number of args/);
  expect(run("return redis.call('SET', 'k', 1, 'NX', 'GET')")).toMatch(/syntax error/);
  expect(run('#!lua\nreturn 1')).toMatch(/Error compiling/);
  expect(ask('COMMAND INFO lmpop')).toEqual([null]);
});

test('replies about streams lack what Redis 7.0 added', () => {
  const [old, current] = ['6.2', '7.0'].map((release) => serverOf(release).ask);
  expect([old, current].map((ask) => ask('XINFO GROUPS x')[0].includes('lag'))).toEqual([false, true]);
  expect([old, current].map((ask) => ask('XAUTOCLAIM x g c 0 0').length)).toEqual([2, 3]);
});
