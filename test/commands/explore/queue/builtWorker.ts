import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { buildIdOf } from '../../../../src/cli/buildId.ts';
import type { QueueAddress } from '../../../../src/commands/explore/queue/address.ts';
import { startProcess } from './realRedis.ts';

const CLI = resolve('dist/cli.js');
export const WORKER = pathToFileURL(resolve('dist/worker.js'));
export const build = buildIdOf(WORKER);
export const ignoreLog = () => {};
export const stop = new AbortController().signal;

export const startWorker = (address: QueueAddress) =>
  startProcess(process.execPath, [CLI, 'worker', address.text, '--workers', '1']);
