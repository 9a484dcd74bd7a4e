import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { describe, expect, test } from 'vitest';
import type { Job, JobResult } from '../../../src/analysis/study/jobs.ts';
import { jobsOf } from '../../../src/analysis/study/parts.ts';
import { runJob } from '../../../src/analysis/study/work.ts';
import { Pool } from '../../../src/experiment/pool/pool.ts';
import { studyOf } from '../../analysis/study/asking.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const childrenFile = (pid: number) => `/proc/${pid}/task/${pid}/children`;
const childrenOf = (pid: number) => readFileSync(childrenFile(pid), 'utf8').split(' ').filter(Boolean);

/** One that has ended may stay in the list of processes, without words. */
function isRunning(pid: string): boolean {
  const file = `/proc/${pid}/cmdline`;
  return existsSync(file) && readFileSync(file, 'utf8') !== '';
}

/** Ends when it is true; the test's own limit is the only one. */
async function until(isTrue: () => boolean): Promise<void> {
  while (!isTrue()) await sleep(20);
}

/** In a process group of its own, as a shell starts it. */
function startStudy(): ChildProcess {
  const words = ['explore', 'examples/redis-ha', '--vary', 'down-after-milliseconds=1s,5s'];
  const extent = ['--runs', '50000', '--shard', '1/1', '--workers', '2', '--out', temporaryFolder()];
  return spawn(process.execPath, ['dist/cli.js', ...words, ...extent], {
    detached: true,
    stdio: ['ignore', 'pipe', 'ignore'],
  });
}

describe.skipIf(!existsSync(childrenFile(process.pid)))('a study in two processes (needs /proc)', () => {
  test('Ctrl-C: it says what it knows, and no process is left', async () => {
    const study = startStudy();
    let said = '';
    study.stdout!.on('data', (text) => {
      said += text;
    });
    await until(() => childrenOf(study.pid!).length === 2);
    const children = childrenOf(study.pid!);
    await sleep(1000);
    process.kill(-study.pid!, 'SIGINT');
    expect(await once(study, 'close')).toEqual([130, null]);
    expect(said).toContain('stopped');
    await until(() => !children.some(isRunning));
  });

  test('SIGKILL: no process is left', async () => {
    const study = startStudy();
    await until(() => childrenOf(study.pid!).length === 2);
    const children = childrenOf(study.pid!);
    study.kill('SIGKILL');
    await until(() => !children.some(isRunning));
  });
});

test('an error in another process reaches whoever asked, and the next task is carried out', async () => {
  const worker = pathToFileURL(resolve('dist/worker.js'));
  const pool = new Pool<Job, JobResult>(worker, { name: 'study', data: null }, 1);
  const [job] = jobsOf(studyOf(['down-after-milliseconds=5s'], {}, 1));
  await expect(pool.run({ ...job!, cluster: '{' })).rejects.toThrow('JSON');
  expect(await pool.run(job!)).toEqual(runJob(job!));
  pool.close();
});
