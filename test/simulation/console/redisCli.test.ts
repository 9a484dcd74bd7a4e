import { expect, test } from 'vitest';
import { parseScenario } from '../../../src/input/load/load.ts';
import { prepare } from '../../../src/input/load/prepare.ts';
import { consolePlay } from '../../../src/simulation/console/consolePlay.ts';
import { logOf } from '../../../src/simulation/console/logs.ts';
import { redisCli, type Terminal } from '../../../src/simulation/console/redisCli.ts';
import { Simulation } from '../../../src/simulation/run/simulation.ts';

const example = prepare('examples/redis-ha');
const REDISCLI_AUTH = example.scenario.deployment.redis[0]!.config.requirepass;
const open = () => consolePlay(example, 1);
const type = (play: Simulation, from: string | undefined, line: string, terminal: Partial<Terminal> = {}) =>
  redisCli(play, from, line.split(' '), { stdin: '', tty: false, env: { REDISCLI_AUTH }, ...terminal });

// Texts and exit statuses as redis-cli 7.0.15 has them.
test.each([
  ['redis-master', 'PING', 'PONG\n', '', 0],
  ['redis-master', '-p 1 PING', '', 'Could not connect to Redis at 127.0.0.1:1: Connection refused\n', 1],
  [
    'redis-master',
    '-h nobody PING',
    '',
    'Could not connect to Redis at nobody:6379: Name or service not known\n',
    1,
  ],
  [undefined, 'PING', '', 'Could not connect to Redis at 127.0.0.1:6379: Connection refused\n', 1],
  [
    undefined,
    '-h redis-master PING',
    '',
    'Could not connect to Redis at redis-master:6379: Name or service not known\n',
    1,
  ],
  ['redis-replica-1', 'SET a 1', "READONLY You can't write against a read only replica.\n\n", '', 0],
  ['redis-replica-1', '-e SET a 1', '', "READONLY You can't write against a read only replica.\n", 1],
  ['redis-replica-1', '-h redis-master --no-raw SET a 1', 'OK\n', '', 0],
])('1 master, 2 replicas, 3 Sentinels: at %s, redis-cli %s', (from, line, stdout, stderr, exitCode) => {
  expect(type(open(), from, line)).toEqual({ stdout, stderr, exitCode });
});

test('a wrong password is told, and asked again for', () => {
  const env = { REDISCLI_AUTH: 'wrong' };
  expect(type(open(), 'redis-master', 'PING', { env })).toEqual({
    stdout: 'NOAUTH Authentication required.\n\n',
    stderr: 'AUTH failed: WRONGPASS invalid username-password pair or user is disabled.\n',
    exitCode: 0,
  });
});

test('time passes as long as a command takes; whoever waits in vain presses Ctrl-C', () => {
  const play = open();
  expect(type(play, 'redis-master', 'BLPOP q 2').stdout).toBe('\n');
  expect(play.nowUs).toBeGreaterThan(2_000_000);
  expect(play.nowUs).toBeLessThan(2_200_000);
  expect(type(play, 'redis-master', 'BLPOP q 0', { patienceMs: 5000 }).exitCode).toBe(130);
  expect(play.nowUs).toBeLessThan(7_300_000);
});

test('lines are read where no command is given, and a server that was shut down is missed', () => {
  const stdin = 'SET a "x y"\nget a\nshutdown nosave\nping\n';
  const { stdout, stderr, exitCode } = type(open(), 'redis-master', '-n 0', { stdin });
  expect({ stdout, stderr, exitCode }).toEqual({
    stdout: 'OK\nx y\n',
    stderr: 'Could not connect to Redis at 127.0.0.1:6379: Connection refused\n',
    exitCode: 0,
  });
});

test('what expires is gone at the master, and at its replicas (R-EXP-1)', () => {
  const play = open();
  type(play, 'redis-master', 'SET a 1 EX 5');
  type(play, 'redis-master', 'INCR n');
  play.runTo(4_000_000);
  expect(type(play, 'redis-replica-1', 'GET a').stdout).toBe('1\n');
  expect(type(play, 'redis-replica-1', 'GET n').stdout).toBe('1\n');
  play.runTo(6_000_000);
  expect(type(play, 'redis-replica-1', 'GET a').stdout).toBe('\n');
  expect(type(play, 'redis-replica-1', 'DBSIZE').stdout).toBe(type(play, 'redis-master', 'DBSIZE').stdout);
});

test('INFO counts saves, but not the file that FLUSHALL writes', () => {
  const play = open();
  const saves = () => /rdb_saves:(\d+)/.exec(type(play, 'redis-master', 'INFO persistence').stdout)?.[1];
  type(play, 'redis-master', 'SAVE');
  type(play, 'redis-master', 'BGSAVE');
  play.runTo(5_000_000);
  expect(saves()).toBe('2');
  type(play, 'redis-master', 'FLUSHALL');
  expect(saves()).toBe('2');
});

test('what is not simulated is said', () => {
  expect(type(open(), 'redis-master', '--bigkeys')).toMatchObject({ unsimulated: '--bigkeys', exitCode: 1 });
  expect(type(open(), 'redis-master', 'XADD s * a 1').stdout).toBe(
    'ERR sentinelsim does not simulate XADD\n\n',
  );
  expect(type(open(), 'redis-master', 'acl setuser bob on').stdout).toBe(
    'ERR sentinelsim does not simulate ACL SETUSER\n\n',
  );
});

test('what was typed joins the timeline: it gives the same run again', () => {
  const play = open();
  type(play, 'redis-sentinel-1', '-p 26379 SENTINEL FAILOVER mymaster', { env: {} });
  play.runTo(10_000_000);
  const again = new Simulation(play.prepared, play.seed);
  again.runTo(10_000_000);
  expect(again.document()).toEqual(play.document());
  expect(play.document().failovers).toMatchObject([{ from: 'redis-master', outcome: 'completed' }]);
  expect(play.document().actions).toMatchObject([
    { do: 'command', args: ['redis-sentinel-1', 'SENTINEL', 'FAILOVER', 'mymaster'], reply: 'OK' },
  ]);
});

test('logs have the format of Redis and Sentinel', () => {
  const play = open();
  const stamp = /^\d+:[XMSC] \d\d [A-Z][a-z]{2} \d{4} \d\d:\d\d:\d\d\.\d{3} [*#] \S/;
  for (const node of ['redis-master', 'redis-sentinel-1']) {
    const lines = logOf(play, node);
    expect(lines.length).toBeGreaterThan(10);
    expect(lines.filter((line) => !stamp.test(line))).toEqual([]);
  }
  expect(logOf(play, 'redis-sentinel-1')).toContainEqual(
    expect.stringMatching(/^1:X .* # \+monitor master mymaster [\d.]+ 6379 quorum 2$/),
  );
});

test.each([
  ['[r1, --bogus, PING]', "Unrecognized option or bad number of args for: '--bogus'"],
  ['[r1, --scan]', 'redis-cli --scan is not simulated here'],
])('redis-cli: %s in a scenario is refused when it is read', (typed, message) => {
  const text = `topology: { redis: { r1: [] }, sentinels: {} }\ntimeline:\n  - { at: 0s, redis-cli: ${typed} }\n`;
  expect(() => parseScenario(text, 'typed.yaml')).toThrow(message);
});
