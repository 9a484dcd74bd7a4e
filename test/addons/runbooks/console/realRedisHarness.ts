/**
 * Helpers that run redis-cli against a real Redis 7.0.15 and a simulated one, and normalise the output for
 * comparison.
 */

import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { runRedisCli } from '../../../../src/addons/runbooks/console/redisCli.ts';
import type { Simulation } from '../../../../src/simulation/run/simulation.ts';
import { hasProgram } from '../../../support/programs.ts';
import { freePort } from '../../../support/realNodes.ts';

export interface CliOutput {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
}

export interface RealCluster {
  readonly master: number;
  readonly sentinel: number;
  readonly stop: () => void;
}

export function hasRedis(): boolean {
  return hasProgram('redis-server', 'v=7.0.15');
}

/** On a busy machine, any command can be slow. */
const NO_SLOW_LOG = ['--slowlog-log-slower-than', '-1'];

/** Starts a real master, a synced replica and a Sentinel that knows both, on the loopback interface. */
export async function startCluster(folder: string): Promise<RealCluster> {
  const [master, replica, sentinel] = [await freePort(), await freePort(), await freePort()];
  const started: ChildProcess[] = [];
  const start = (program: string, ...args: string[]) =>
    started.push(spawn(program, args, { cwd: folder, stdio: 'ignore' }));
  start(
    'redis-server',
    '--port',
    `${master}`,
    '--save',
    '900 1',
    '--repl-diskless-sync-delay',
    '0',
    ...NO_SLOW_LOG,
  );
  await waitUntil(() => runRealCli(master, ['PING']).exitCode === 0);
  start(
    'redis-server',
    '--port',
    `${replica}`,
    '--dbfilename',
    'r.rdb',
    '--replicaof',
    `127.0.0.1 ${master}`,
  );
  await waitUntil(() => runRealCli(master, ['INFO', 'replication']).stdout.includes('state=online'));
  const monitor = `sentinel monitor mymaster 127.0.0.1 ${master} 1`;
  writeFileSync(join(folder, 's.conf'), `port ${sentinel}\n${monitor}\nsentinel resolve-hostnames yes\n`);
  start('redis-sentinel', join(folder, 's.conf'));
  await waitUntil(() =>
    runRealCli(sentinel, ['SENTINEL', 'replicas', 'mymaster']).stdout.includes('master-host'),
  );
  return { master, sentinel, stop: () => started.map((each) => each.kill('SIGKILL')) };
}

async function waitUntil(condition: () => boolean): Promise<void> {
  for (let tries = 0; !condition(); tries++) {
    if (tries > 200) throw new Error('the real cluster does not get ready');
    await sleep(100);
  }
}

export function runSimulatedCli(
  simulation: Simulation,
  node: string,
  args: readonly string[],
  stdin = '',
): CliOutput {
  const { stdout, stderr, exitCode } = runRedisCli(simulation, node, args, { stdin, tty: false, env: {} });
  return { stdout, stderr, exitCode };
}

export function runRealCli(port: number, args: readonly string[], stdin = ''): CliOutput {
  const { REDISCLI_AUTH: _, ...env } = process.env;
  const real = spawnSync('redis-cli', ['-p', `${port}`, ...args], { input: stdin, encoding: 'utf8', env });
  return { stdout: real.stdout, stderr: real.stderr, exitCode: real.status ?? -1 };
}

/** INFO fields whose values depend on the machine. */
const MACHINE_FIELDS = /\b(redis_build_id|os|gcc_version|executable|config_file|mem_allocator):[^\r\n\\]*/g;

/**
 * Masks values that differ between clusters (numbers, ids, addresses, times), keeping field names and all
 * other text.
 */
function maskValues(text: string): string {
  return (
    text
      .replace(MACHINE_FIELDS, '$1:')
      .replace(/\b\d+(\.\d+)?[BKMG]\b/g, 'SIZE')
      .replace(/\b[0-9a-f]{40}\b/g, 'ID')
      .replace(/\bsentinel-[0-9a-f]{8}-/g, 'sentinel-ID-')
      // The last command of another client depends on timing.
      .replace(/ cmd=(ping|info|publish|replconf) /g, ' cmd=LAST ')
      .replace(/\b\d{1,3}(\.\d{1,3}){3}\b/g, 'ADDRESS')
      .replace(/-?\d+(\.\d+)?/g, '#')
  );
}

export function normalizeOutput({ stdout, stderr, exitCode }: CliOutput): CliOutput {
  return { stdout: maskValues(stdout), stderr: maskValues(stderr), exitCode };
}
