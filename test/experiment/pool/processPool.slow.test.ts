import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { describe, expect, test } from 'vitest';
import { runJob } from '../../../src/commands/explore/jobs/runJob.ts';
import { fixedJobsOf } from '../../../src/commands/explore/yearly/shards.ts';
import { ProcessPool } from '../../../src/experiment/pool/processPool.ts';
import { exampleStudy } from '../../commands/explore/exampleStudy.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const childrenFile = (pid: number) => `/proc/${pid}/task/${pid}/children`;
const childrenOf = (pid: number) => readFileSync(childrenFile(pid), 'utf8').split(' ').filter(Boolean);

/** A process that has exited may remain as a zombie, with an empty command line. */
function isRunning(pid: string): boolean {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, 'utf8') !== '';
  } catch {
    return false;
  }
}

/** Polls until the condition is true. Only the test timeout limits the wait. */
async function waitUntil(isTrue: () => boolean): Promise<void> {
  while (!isTrue()) await sleep(20);
}

/** Starts a study in its own process group, as a shell does. */
function startStudy(): ChildProcess {
  const args = ['explore', 'examples/redis-ha', '--vary', 'down-after-milliseconds=1s,5s'];
  const options = ['--runs', '50000', '--shard', '1/1', '--workers', '2', '--out', temporaryFolder()];
  return spawn(process.execPath, ['dist/cli.js', ...args, ...options], {
    detached: true,
    stdio: ['ignore', 'pipe', 'ignore'],
  });
}

describe.skipIf(!existsSync(childrenFile(process.pid)))('a study in two processes (needs /proc)', () => {
  test('Ctrl-C prints the partial result and leaves no process behind', async () => {
    const study = startStudy();
    let output = '';
    study.stdout!.on('data', (text) => {
      output += text;
    });
    await waitUntil(() => childrenOf(study.pid!).length === 2);
    const children = childrenOf(study.pid!);
    await sleep(1000);
    process.kill(-study.pid!, 'SIGINT');
    expect(await once(study, 'close')).toEqual([130, null]);
    expect(output).toMatch(/^Inconclusive: the study ended before/);
    await waitUntil(() => !children.some(isRunning));
  });

  test('SIGKILL leaves no process behind', async () => {
    const study = startStudy();
    await waitUntil(() => childrenOf(study.pid!).length === 2);
    const children = childrenOf(study.pid!);
    study.kill('SIGKILL');
    await waitUntil(() => !children.some(isRunning));
  });
});

test.skipIf(!existsSync(childrenFile(process.pid)))(
  'the tests of a search for a setting share two processes, which end with the command (needs /proc)',
  async () => {
    const args = ['explore', 'example:basic', '--require', 'no failover when pause @master for 8s'];
    const options = ['--workers', '2', '--out', temporaryFolder()];
    const command = spawn(process.execPath, ['dist/cli.js', ...args, ...options], { stdio: 'ignore' });
    const children = new Set<string>();
    await waitUntil(() => {
      if (command.exitCode !== null) return true;
      for (const pid of childrenOf(command.pid!)) children.add(pid);
      return false;
    });
    expect(command.exitCode).toBe(0);
    expect(children.size).toBe(2);
    expect([...children].filter((pid) => existsSync(`/proc/${pid}`))).toEqual([]);
  },
);

test('an error in a worker process reaches the caller, and the next task still runs', async () => {
  const worker = pathToFileURL(resolve('dist/worker.js'));
  const pool = new ProcessPool(worker, 1);
  const setup = { name: 'explore', data: null };
  const [job] = fixedJobsOf(exampleStudy(['down-after-milliseconds=5s'], {}, 1));
  await expect(pool.run(setup, { ...job!, cluster: '{' })).rejects.toThrow('JSON');
  expect(await pool.run(setup, job!)).toEqual(runJob(job!));
  pool.close();
});
