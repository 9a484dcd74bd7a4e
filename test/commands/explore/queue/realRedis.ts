/** Starts real Redis servers and Sentinels for the queue tests. */

import { type ChildProcess, spawn } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { hasProgram } from '../../../support/programs.ts';
import { freePort } from '../../../support/realNodes.ts';
import { temporaryFolder } from '../../../support/temporaryFolder.ts';

const PROGRAMS = ['redis-server', 'redis-sentinel'];

export const hasRedis = PROGRAMS.every((program) => hasProgram(program));

const started: ChildProcess[] = [];

/** Starts a process that {@link killAll} ends after the test. */
export function startProcess(command: string, args: readonly string[]): ChildProcess {
  const child = spawn(command, args, { stdio: 'ignore' });
  started.push(child);
  return child;
}

export async function killAll(): Promise<void> {
  const running = started
    .splice(0)
    .filter(({ exitCode, signalCode }) => exitCode === null && signalCode === null);
  const exits = running.map((child) => new Promise((resolve) => child.once('exit', resolve)));
  for (const child of running) child.kill('SIGKILL');
  await Promise.all(exits);
}

export interface Server {
  readonly port: number;
  readonly child: ChildProcess;
}

/** Starts a server with `lines` in its config file. A real file is needed because Sentinel rewrites it. */
export async function startServer(program: string, lines: readonly string[]): Promise<Server> {
  const port = await freePort();
  const folder = join(temporaryFolder(), 'data');
  mkdirSync(folder);
  const file = join(folder, 'server.conf');
  writeFileSync(file, [`port ${port}`, 'bind 127.0.0.1', `dir ${folder}`, ...lines, ''].join('\n'));
  return { port, child: startProcess(program, [file]) };
}
