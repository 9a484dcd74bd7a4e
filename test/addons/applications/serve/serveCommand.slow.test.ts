import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { promisify } from 'node:util';
import { afterEach, expect, test } from 'vitest';
import { runBuiltCli } from '../../../support/cli.ts';
import { hasProgram, hasPythonModule, SYSTEM_PYTHON } from '../../../support/programs.ts';
import { until } from './servedTestCluster.ts';

const run = promisify(execFile);
let child: ChildProcess;
afterEach(() => child?.kill('SIGKILL'));

async function startServing(readyText, ...args) {
  child = spawn(process.execPath, ['dist/cli.js', 'serve', 'examples/redis-ha', '--speed', '20', ...args], {
    env: {},
  });
  let out = '';
  child.stdout.on('data', (text) => {
    out += text;
  });
  const printed = (text) => until(() => out.includes(text) || child.exitCode !== null).then(() => out);
  return { screen: await printed(readyText), printed };
}

async function exitStatusAfter(signal) {
  child.kill(signal);
  const [status] = await once(child, 'close');
  return status;
}

test.skipIf(!hasPythonModule('redis'))('redis-py runs a script before and after a failover', async () => {
  const { screen, printed } = await startServing('\n', '--json');
  const { nodes, ...rest } = JSON.parse(screen);
  expect(rest).toEqual({
    sentinels: [1, 2, 3].map((number) => nodes[`redis-sentinel-${number}`]),
    masterName: 'mymaster',
    control: expect.stringMatching(/^http:\/\/127\.0\.0\.1:\d+$/),
  });
  const { stdout } = await run(SYSTEM_PYTHON, ['test/addons/applications/serve/serveFailover.py', screen]);
  const { before, after, count } = JSON.parse(stdout);
  expect([before, count]).toEqual([nodes['redis-master'].port, 2]);
  expect([nodes['redis-replica-1'].port, nodes['redis-replica-2'].port]).toContain(after);
  expect(await exitStatusAfter('SIGTERM')).toBe(0);
  expect(await printed('')).toBe(screen);
});

test.skipIf(!hasProgram('redis-cli'))('redis-cli follows a failover, which the screen shows', async () => {
  const { screen, printed } = await startServing('/status');
  expect(screen).toMatch(/^Serving redis-ha, simulated at 20 × real time/);
  expect(screen).not.toContain('odoo19_redis_pass');
  const cli = async (...args) =>
    (await run('redis-cli', args, { env: { PATH: process.env.PATH } })).stdout.trim();
  const lookup = /redis-cli (.*)/.exec(screen)[1].split(' ');
  const onMaster = async (...args) =>
    cli('-p', (await cli(...lookup)).split('\n')[1], '-a', 'odoo19_redis_pass', '-3', ...args);
  expect(await onMaster('SET', 'k', 'é')).toBe('OK');
  await fetch(/\S+\/inject/.exec(screen)[0], { method: 'POST', body: '{"kill":"@master","at":"1s"}' });
  expect(await printed('(+switch-master)')).toMatch(/redis-master crashes.*as down.*becomes a master/s);
  await until(async () => (await onMaster('GET', 'k').catch(() => '')) === 'é');
  const subscriber = spawn('redis-cli', [...lookup.slice(0, 2), 'SUBSCRIBE', 'x']);
  await once(subscriber.stdout, 'data');
  expect(await exitStatusAfter('SIGINT')).toBe(0);
  subscriber.kill();
});

test('a port in use ends the command with status 2', async () => {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address();
  const { status, out, err } = await runBuiltCli(['serve', 'examples/redis-ha', '--port', `${port}`]);
  server.close();
  expect([status, out]).toEqual([2, '']);
  expect(err).toContain(`error: port ${port} is in use.`);
});
