import { expect, test } from 'vitest';
import { nodeLogOf } from '../../../../src/addons/runbooks/console/nodeLog.ts';
import { type CliEnvironment, runRedisCli } from '../../../../src/addons/runbooks/console/redisCli.ts';
import { parseScenario } from '../../../../src/load/loadScenario.ts';
import { prepare } from '../../../../src/load/prepare.ts';
import { Simulation } from '../../../../src/simulation/run/simulation.ts';
import { createConsoleSimulation } from '../../../support/consoleSimulation.ts';

const example = prepare('examples/redis-ha');
const REDISCLI_AUTH = example.scenario.deployment.redis[0]!.config.requirepass;
const newSimulation = () => createConsoleSimulation(example, 1);
const runCli = (
  simulation: Simulation,
  from: string | undefined,
  line: string,
  terminal: Partial<CliEnvironment> = {},
) =>
  runRedisCli(simulation, from, line.split(' '), {
    stdin: '',
    tty: false,
    env: { REDISCLI_AUTH },
    ...terminal,
  });

// The expected output and exit codes are those of redis-cli 7.0.15.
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
  expect(runCli(newSimulation(), from, line)).toEqual({ stdout, stderr, exitCode });
});

test('a wrong password prints an AUTH error, and the command gets NOAUTH', () => {
  const env = { REDISCLI_AUTH: 'wrong' };
  expect(runCli(newSimulation(), 'redis-master', 'PING', { env })).toEqual({
    stdout: 'NOAUTH Authentication required.\n\n',
    stderr: 'AUTH failed: WRONGPASS invalid username-password pair or user is disabled.\n',
    exitCode: 0,
  });
});

test('simulated time advances during a command, and a command that blocks forever ends with Ctrl-C', () => {
  const simulation = newSimulation();
  expect(runCli(simulation, 'redis-master', 'BLPOP q 2').stdout).toBe('\n');
  expect(simulation.nowUs).toBeGreaterThan(2_000_000);
  expect(simulation.nowUs).toBeLessThan(2_200_000);
  expect(runCli(simulation, 'redis-master', 'BLPOP q 0', { timeoutMs: 5000 }).exitCode).toBe(130);
  expect(simulation.nowUs).toBeLessThan(7_300_000);
});

test('commands are read from stdin, and a command after SHUTDOWN fails to connect', () => {
  const stdin = 'SET a "x y"\nget a\nshutdown nosave\nping\n';
  const { stdout, stderr, exitCode } = runCli(newSimulation(), 'redis-master', '-n 0', { stdin });
  expect({ stdout, stderr, exitCode }).toEqual({
    stdout: 'OK\nx y\n',
    stderr: 'Could not connect to Redis at 127.0.0.1:6379: Connection refused\n',
    exitCode: 0,
  });
});

test('an expired key disappears from the master and its replicas (R-EXP-1)', () => {
  const simulation = newSimulation();
  runCli(simulation, 'redis-master', 'SET a 1 EX 5');
  runCli(simulation, 'redis-master', 'INCR n');
  simulation.runTo(4_000_000);
  expect(runCli(simulation, 'redis-replica-1', 'GET a').stdout).toBe('1\n');
  expect(runCli(simulation, 'redis-replica-1', 'GET n').stdout).toBe('1\n');
  simulation.runTo(6_000_000);
  expect(runCli(simulation, 'redis-replica-1', 'GET a').stdout).toBe('\n');
  expect(runCli(simulation, 'redis-replica-1', 'DBSIZE').stdout).toBe(
    runCli(simulation, 'redis-master', 'DBSIZE').stdout,
  );
});

test('INFO counts SAVE and BGSAVE, but not the RDB file that FLUSHALL writes', () => {
  const simulation = newSimulation();
  const saves = () =>
    /rdb_saves:(\d+)/.exec(runCli(simulation, 'redis-master', 'INFO persistence').stdout)?.[1];
  runCli(simulation, 'redis-master', 'SAVE');
  runCli(simulation, 'redis-master', 'BGSAVE');
  simulation.runTo(5_000_000);
  expect(saves()).toBe('2');
  runCli(simulation, 'redis-master', 'FLUSHALL');
  expect(saves()).toBe('2');
});

test('unsimulated options and commands are reported as such', () => {
  expect(runCli(newSimulation(), 'redis-master', '--bigkeys')).toMatchObject({
    unsimulated: '--bigkeys',
    exitCode: 1,
  });
  expect(runCli(newSimulation(), 'redis-master', 'PFADD s a').stdout).toBe(
    'ERR sentinelsim does not simulate PFADD\n\n',
  );
  expect(runCli(newSimulation(), 'redis-master', 'acl getuser bob').stdout).toBe(
    'ERR sentinelsim does not simulate ACL GETUSER\n\n',
  );
});

test('commands are added to the timeline, so a replay gives the same run', () => {
  const simulation = newSimulation();
  runCli(simulation, 'redis-sentinel-1', '-p 26379 SENTINEL FAILOVER mymaster', { env: {} });
  simulation.runTo(10_000_000);
  const replay = new Simulation(simulation.prepared, simulation.seed);
  replay.runTo(10_000_000);
  expect(replay.document()).toEqual(simulation.document());
  expect(simulation.document().failovers).toMatchObject([{ from: 'redis-master', outcome: 'completed' }]);
  expect(simulation.document().actions).toMatchObject([
    { do: 'command', args: ['redis-sentinel-1', 'SENTINEL', 'FAILOVER', 'mymaster'], reply: 'OK' },
  ]);
});

test('logs have the format of Redis and Sentinel', () => {
  const simulation = newSimulation();
  const stamp = /^\d+:[XMSC] \d\d [A-Z][a-z]{2} \d{4} \d\d:\d\d:\d\d\.\d{3} [*#] \S/;
  for (const node of ['redis-master', 'redis-sentinel-1']) {
    const lines = nodeLogOf(simulation, node);
    expect(lines.length).toBeGreaterThan(10);
    expect(lines.filter((line) => !stamp.test(line))).toEqual([]);
  }
  expect(nodeLogOf(simulation, 'redis-sentinel-1')).toContainEqual(
    expect.stringMatching(/^1:X .* # \+monitor master mymaster [\d.]+ 6379 quorum 2$/),
  );
});

test.each([
  ['[r1, --bogus, PING]', "Unrecognized option or bad number of args for: '--bogus'"],
  ['[r1, --scan]', 'redis-cli --scan is not simulated'],
])('redis-cli: %s is rejected when the scenario is parsed', (args, message) => {
  const text = `topology: { redis: { r1: [] }, sentinels: {} }\ntimeline:\n  - { at: 0s, redis-cli: ${args} }\n`;
  expect(() => parseScenario(text, 'typed.yaml')).toThrow(message);
});

test('text is stored as UTF-8, and other bytes are shown as escapes', () => {
  const simulation = newSimulation();
  const stdoutOf = (line: string) => runCli(simulation, 'redis-master', line).stdout;
  stdoutOf('SET café é€');
  expect(['STRLEN café', 'GET café', 'KEYS caf*', '--no-raw GETRANGE café 0 2'].map(stdoutOf)).toEqual([
    '5\n',
    'é€\n',
    'café\n',
    '"\\xc3\\xa9\\xe2"\n',
  ]);
});

test('a count before a line of input repeats it that often', () => {
  const simulation = newSimulation();
  runCli(simulation, 'redis-master', '--raw', { stdin: '3 incr n\n' });
  expect(runCli(simulation, 'redis-master', 'GET n').stdout).toBe('3\n');
});

test('-t limits connecting, and is refused by releases before 7.4', () => {
  const simulation = newSimulation();
  const run = (version, line) =>
    runCli(simulation, 'redis-replica-1', line, { version: { product: 'redis', version } });
  expect(run([7, 2, 11], '-t 1 PING').stderr).toContain("bad number of args for: '-t'");
  expect(run([7, 4, 0], '-t 1 -h redis-master BLPOP q 2').exitCode).toBe(0);
  simulation.do({ do: 'cut', groups: [['redis-master'], ['redis-replica-1']], forUs: null });
  const fromUs = simulation.nowUs;
  expect(run([7, 4, 0], '-t 1 -h redis-master PING').stderr).toContain('Connection timed out');
  expect((simulation.nowUs - fromUs) / 1e6).toBeCloseTo(1);
});

test.each(['-3', '--name', '--eval'])('%s is reported, not ignored', (option) => {
  expect(runCli(newSimulation(), 'redis-master', `${option} x PING`).unsimulated).toBe(option);
});

test('--json prints each kind of reply as redis-cli 7.0.15 does', () => {
  const simulation = newSimulation();
  for (const [line, json] of [
    ['ping', '"PONG"'],
    ['incr n', '1'],
    ['echo a"b', '"a\\"b"'],
    ['mget n none', '["1",null]'],
    ['get', `error:"ERR wrong number of arguments for 'get' command"`],
    ['config get port', '{"port":"6379"}'],
    ['-2 config get port', '["port","6379"]'],
  ])
    expect(runCli(simulation, 'redis-master', `--json ${line}`).stdout).toBe(`${json}\n`);
});
