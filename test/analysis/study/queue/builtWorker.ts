import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { QueueAddress } from '../../../../src/analysis/study/queue/address.ts';
import { buildIdOf } from '../../../../src/ui/cli/buildId.ts';
import { startProcess } from './realRedis.ts';

const CLI = resolve('dist/cli.js');
export const WORKER = pathToFileURL(resolve('dist/worker.js'));
export const build = buildIdOf(WORKER);
export const ignoreLog = () => {};
export const stop = new AbortController().signal;

export const startWorker = (address: QueueAddress) =>
  startProcess(process.execPath, [CLI, 'worker', address.text, '--workers', '1']);
