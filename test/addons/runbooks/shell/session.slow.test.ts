import { expect, test } from 'vitest';
import { openHost } from '../../../../src/addons/runbooks/host/openHost.ts';
import { BUILTIN_COMMANDS } from '../../../../src/addons/runbooks/shell/builtinCommands.ts';
import { completionsOf } from '../../../../src/addons/runbooks/shell/completion.ts';
import { Drill } from '../../../../src/addons/runbooks/shell/drill.ts';
import { PromptSession } from '../../../../src/addons/runbooks/shell/session.ts';
import { prepare } from '../../../../src/load/prepare.ts';
import { createPaint } from '../../../../src/util/text/terminalColours.ts';
import { composeProject } from '../../../platforms/runtime/clusters.ts';

const PATH = 'examples/redis-ha';
const MASTER = 'odoo19_redis_master';
const QUERY_MASTER =
  'docker exec odoo19_redis_sentinel_1 redis-cli -p 26379 SENTINEL get-master-addr-by-name mymaster';

function newSession(drill?: Drill, path = PATH): PromptSession {
  return new PromptSession({
    open: () => openHost(prepare(path), 1),
    seed: 1,
    paint: createPaint(false),
    save: () => 'written\n',
    commands: BUILTIN_COMMANDS,
    ...(drill === undefined ? {} : { drill }),
  });
}

test('1 master, 2 replicas, 3 Sentinels: commands advance time and cluster events are reported', async () => {
  const session = newSession();
  expect(session.prompt).toBe('0.000 s $ ');
  const before = await session.enter(QUERY_MASTER);
  await session.enter(`docker kill ${MASTER}`);
  const output = await session.enter('when +switch-master');
  expect(output).toMatch(/now reports? redis-replica-\d as master\s+\(\+switch-master\)/);
  expect(session.nowUs).toBeGreaterThan(5_000_000);
  expect(session.nowUs).toBeLessThan(10_000_000);
  await session.enter('wait 5s');
  expect(await session.enter(QUERY_MASTER)).not.toBe(before);
  expect(await session.enter('why')).toMatch(
    /^Failover of mymaster .*: redis-replica-\d replaced redis-master/,
  );
});

test('back restores the earlier cluster state and discards later commands', async () => {
  const session = newSession();
  const before = await session.enter(QUERY_MASTER);
  await session.enter('wait 10s');
  await session.enter(`docker kill ${MASTER}`);
  await session.enter('wait 20s');
  expect(await session.enter('back 25s')).toMatch(/^Rewound to 5\.3\d\d s\n$/);
  expect(session.lines.map(({ text }) => text)).toEqual([QUERY_MASTER]);
  expect(await session.enter(QUERY_MASTER)).toBe(before);
  expect(await session.enter('wait 30s')).toBe('');
});

test.each([
  ['docker kill redis-master', `redis-master is a service; its container is ${MASTER}`],
  ['docker kill odoo19_redis_mastr', `did you mean ${MASTER}?`],
  ['docker compose stop redis-mastr', 'did you mean redis-master?'],
  [
    'redis-cli -h redis-master ping',
    `redis-master resolves only inside containers; use docker exec ${MASTER}`,
  ],
])('%s: the error is followed by a hint', async (line, hint) => {
  expect(await newSession().enter(line)).toContain(`\nhint: ${hint}`);
});

test('what is not simulated is said', async () => {
  expect(await newSession().enter(`docker exec ${MASTER} df`)).toBe(
    'note: sentinelsim does not simulate df\n',
  );
});

test('the hostname of a stopped container gets no hint', async () => {
  const session = newSession();
  await session.enter(`docker kill ${MASTER}`);
  const output = await session.enter('docker exec odoo19_redis_replica_1 redis-cli -h redis-master ping');
  expect(output).toContain('Name or service not known');
  expect(output).not.toContain('hint');
  expect(await session.enter('redis-cli -h redis-master ping')).not.toContain('hint');
});

test.each([
  ['wait', 'expected a duration'],
  ['wait soon', 'expected a duration'],
  ['back', 'expected a duration'],
  ['when', 'expected an event'],
  ['when +switch-mastr', '+switch-master'],
  ['save', 'expected a file name'],
  ['help', 'when +switch-master'],
])('%s: %s', async (line, text) => {
  expect(await newSession().enter(line)).toContain(text);
});

test('Tab completes commands, subcommands, containers and events', () => {
  const session = newSession();
  expect(completionsOf('wh', session)).toEqual([['when ', 'why '], 'wh']);
  expect(completionsOf('docker st', session)[0]).toEqual(['start ', 'stop ']);
  expect(completionsOf('docker stop odoo19_redis_m', session)[0]).toEqual([`${MASTER} `]);
  expect(completionsOf('when +sw', session)[0]).toEqual(['+switch-master ']);
});

test.each([1, 2, 3, 4, 5, 6, 7, 8])(
  'drill %i: injects a fault that restarting all containers in order fixes',
  async (seed) => {
    const drill = new Drill(seed);
    const session = newSession(drill);
    expect(drill.isResolved(session)).toBe(false);
    await session.enter('wait 5s');
    expect(drill.isResolved(session)).toBe(false);
    await session.enter('docker compose stop; docker compose start');
    for (let i = 0; i < 20 && !drill.isResolved(session); i++) await session.enter('wait 10s');
    expect(drill.isResolved(session)).toBe(true);
    expect(drill.debrief(session)).toMatch(/^Fault +\S.*\nFix +\S.*\nResult +Recovered after /s);
  },
);

test('compose run starts a new container on the network of the service, without its server', async () => {
  const session = newSession(undefined, composeProject({}));
  const run = (words) => session.enter(`docker compose run --rm ${words}`);
  expect(await run('r2 redis-cli -h r1 ping')).toBe('PONG\n');
  expect(await run('r2 redis-cli ping')).toContain('127.0.0.1:6379: Connection refused');
  expect(await run('--entrypoint redis-cli r2 -h r1 incr n')).toBe('(integer) 1\n');
  expect(await run('-T r2 redis-cli -h r1 incr n')).toBe('2\n');
  expect(await run('absent true')).toContain('no such service');
});

test('systemctl stops and starts a server on a host, and redis-server starts it from its file', async () => {
  const session = newSession(undefined, 'test/addons/runbooks/samples/hosts');
  const state = () => session.enter('systemctl is-active redis-a; echo $?');
  for (const start of ['sudo systemctl start redis-a', 'redis-server redis-a.conf']) {
    await session.enter('sudo systemctl stop redis-a');
    expect(await state()).toMatch(/^inactive\n3$/m);
    expect(await session.enter('redis-cli -h 10.0.0.1 ping')).toContain('Connection refused');
    expect(await session.enter('systemctl status redis-b')).toContain('active (running)');
    await session.enter(start);
    expect(await state()).toMatch(/^active\n0$/m);
  }
});

test('no other server answers for a stopped one whose address the files lack', async () => {
  const session = newSession(undefined, 'test/addons/runbooks/samples/hosts');
  await session.enter('sudo systemctl stop redis-b');
  expect(await session.enter('redis-cli -h 10.0.0.2 ping')).toContain('Connection refused');
});
