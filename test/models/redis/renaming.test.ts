/** rename-command at servers and Sentinels; every outcome is that of redis-server 7.0.15 with one Sentinel. */
import { describe, expect, test } from 'vitest';
import { parseLine } from '../../../src/domain/deployment/config/confFile.ts';
import { readSentinelLines } from '../../../src/domain/deployment/config/sentinelConf.ts';
import { parseScenario } from '../../../src/load/loadScenario.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import type { Problems } from '../../../src/util/parsing/problems.ts';
import { RedisLab } from '../../support/redisLab.ts';

const serverLines = (names: readonly string[]) => names.map((name) => `rename-command ${name} x-${name}`);
const sentinelLines = (names: readonly string[]) =>
  names.map((name) => `sentinel rename-command mymaster ${name} X-${name}`);

/** One master that is killed at 5 s, one replica, one Sentinel. */
function scenarioOf(servers: readonly string[], sentinel: readonly string[], timeline: object[] = []) {
  const text = JSON.stringify({
    name: 'renamed',
    topology: {
      redis: { r1: servers, r2: ['replicaof r1 6379', ...servers] },
      sentinels: {
        s1: [
          'sentinel resolve-hostnames yes',
          'sentinel monitor mymaster r1 6379 1',
          'sentinel down-after-milliseconds mymaster 1000',
          'sentinel failover-timeout mymaster 6000',
          ...sentinel,
        ],
      },
    },
    timeline: [...timeline, { at: '5s', kill: 'r1' }],
    duration: '13s',
  });
  return parseScenario(text, 'renamed.yaml');
}

const play = (...plan: Parameters<typeof scenarioOf>) =>
  simulate({ scenario: scenarioOf(...plan), isDeployment: false, path: '' }, 1).document;

const PROMOTES = '+switch-master';
const NEVER_OBEYS = '-failover-abort-slave-timeout';
const NOBODY_FIT = '-failover-abort-no-good-slave';

describe('1 master, 1 replica, 1 Sentinel: the master dies', () => {
  test.each([
    [['CONFIG'], ['CONFIG'], PROMOTES],
    [['CONFIG', 'CLIENT', 'MULTI', 'EXEC', 'SLAVEOF', 'INFO', 'PUBLISH'], 'all of them', PROMOTES],
    // The transaction is discarded.
    [['CONFIG'], [], NEVER_OBEYS],
    [['CLIENT'], [], NEVER_OBEYS],
    [['SLAVEOF'], [], NEVER_OBEYS],
    [[], ['CONFIG'], NEVER_OBEYS],
    [['EXEC'], [], NEVER_OBEYS],
    // Without MULTI each command is carried out by itself.
    [['MULTI'], [], PROMOTES],
    [['PUBLISH'], [], PROMOTES],
    [['PSYNC'], [], PROMOTES],
    // No replica is known, has a PONG, or has a subscription.
    [['INFO'], [], NOBODY_FIT],
    [['PING'], [], NOBODY_FIT],
    [['SUBSCRIBE'], [], NOBODY_FIT],
    // The replicas ask for PING themselves.
    [['PING'], ['PING'], NOBODY_FIT],
    [['REPLCONF'], [], NOBODY_FIT],
    [[], ['SUBSCRIBE'], PROMOTES],
  ])('servers rename %j, the Sentinel %j: %s (R-NAME-2, S-LINK-14)', (servers, sentinel, outcome) => {
    const renamed = typeof sentinel === 'string' ? servers : sentinel;
    const run = play(serverLines(servers), sentinelLines(renamed));
    const ends = run.events.filter(({ event }) => [PROMOTES, NEVER_OBEYS, NOBODY_FIT].includes(event));
    expect(ends[0]?.event).toBe(outcome);
  });
});

test('1 master, 1 replica, 1 Sentinel: an operator has to use the new names (R-NAME-1)', () => {
  const run = play(serverLines(['CONFIG', 'SET']), sentinelLines(['CONFIG']), [
    { at: '1s', command: ['r1', 'CONFIG', 'GET', 'port'] },
    { at: '1s', command: ['r1', 'x-config', 'get', 'port'] },
    { at: '1s', command: ['r1', 'X-Set', 'a', '1'] },
    { at: '2s', command: ['r2', 'EXISTS', 'a'] },
  ]);
  const replies = run.actions.map((action) => action.reply);
  expect(replies).toEqual([
    "ERR unknown command 'CONFIG', with args beginning with: …",
    ['port', '6379'],
    'OK',
    1,
    undefined,
  ]);
});

describe('1 master', () => {
  const open = (...lines: string[]) => new RedisLab({ r1: lines }).connect('r1');

  test('lines are carried out in their order: names can be exchanged (R-NAME-1)', () => {
    const session = open('rename-command GET a', 'rename-command SET get', 'rename-command A set');
    expect(session.ask('get k v')).toBe('OK');
    expect(session.ask('set k')).toBe('v');
    expect(session.ask('a k')).toContain('unknown command');
  });

  test('a renamed command that a pause holds is carried out afterwards (R-NAME-1, R-SHUT-7)', () => {
    const lab = new RedisLab({ r1: ['rename-command SET x-set'] });
    const session = lab.connect('r1');
    session.ask('CLIENT PAUSE 100 WRITE');
    expect(session.ask('x-set k v')).toBeNull();
    lab.run(0.3);
    expect(session.ask('GET k')).toBe('v');
  });
});

test('1 master, 1 replica, 1 Sentinel, SUBSCRIBE under another name for all: the Sentinel aborts at the first hello (S-LINK-19)', () => {
  const names = ['SUBSCRIBE'];
  const run = play(serverLines(names), sentinelLines(names), [{ at: '1s', start: 's1' }]);
  const [exited] = run.events.filter(({ node, event }) => node === 's1' && event === 'exited');
  expect(exited?.message).toBe('134');
  expect(exited?.t).toBeGreaterThan(2000);
});

test.each([
  [['CONFIG'], ['CONFIG'], []],
  [
    ['CONFIG'],
    [],
    ['s1 sends CONFIG under a name that r1 and r2 do not recognize. It cannot promote a replica'],
  ],
  [
    ['SUBSCRIBE'],
    ['SUBSCRIBE'],
    ['s1 renames SUBSCRIBE. It crashes on the first hello message from another Sentinel'],
  ],
  [['PUBLISH', 'MULTI'], [], []],
])('servers rename %j, the Sentinel %j: the warnings are %j', (servers, sentinel, warnings) => {
  const { notes } = scenarioOf(serverLines(servers), sentinelLines(sentinel)).deployment;
  expect(notes.filter(({ rule }) => rule === 'command-renamed').map(({ message }) => message)).toEqual(
    warnings,
  );
});

test('a disabled command is not said to have another name', () => {
  const { notes } = scenarioOf(['rename-command CONFIG ""'], []).deployment;
  expect(notes.map(({ message }) => message).join()).toContain('rename-command disables on r1 and r2');
});

test.each([
  ['rename-command CONFIG x', "Sentinel refuses the line: 'No such command in rename-command'"],
  [
    'rename-command PING ""',
    'rename-command on a Sentinel: other Sentinels and clients may need the command',
  ],
])('1 Sentinel with its own %s: %s (R-NAME-1)', (line, message) => {
  const problems: Problems = [];
  readSentinelLines([parseLine(line, { file: 's', line: 1, column: 1 }, problems)!], problems);
  expect(problems.map((problem) => problem.message)).toEqual([message]);
});
