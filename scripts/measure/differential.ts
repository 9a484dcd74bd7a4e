/** `npm run differential`: compares predictions for random inputs with real servers (docs/contributing/recording.md). */

import { spawnSync } from 'node:child_process';
import { setMaxListeners } from 'node:events';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { Command } from 'commander';
import { integerParser } from '../../src/cli/options/integerOptions.ts';
import { canCreateNamespaces } from '../record/namespaceNetwork.ts';
import { requestRealTimePriority } from '../record/recordAll.ts';
import { findBinaries } from '../record/redisBinaries.ts';
import { predict, record, resultOf, type Trial } from './differential/batch.ts';
import { batchReport, nameOf } from './differential/figures.ts';
import { RESTART_COUNT } from './differential/restarts.ts';
import { GENERATORS, type Kind, writeBatch } from './differential/storedBatch.ts';

interface Options {
  readonly out: string;
  readonly server: readonly string[];
  readonly seed: number;
  readonly faults: number;
  readonly configurations: number;
  readonly load: number;
  readonly restarts: number;
  readonly parallel: number;
  readonly minutes: number;
}

const count = integerParser(0, 1_000_000_000);
const command = new Command('npm run differential --')
  .requiredOption('--out <folder>', 'where results are kept; a second call resumes')
  .option('--server <programs...>', 'the servers to take in turn, each with its Sentinel beside it', [
    'redis-server',
  ])
  .option('--seed <n>', 'the seed of the first input of each kind', count, 1)
  .option('--faults <n>', 'the number of scenarios', count, 40)
  .option('--configurations <n>', 'the number of configurations', count, 60)
  .option('--load <n>', 'the number of scenarios with data and a write load', count, 30)
  .option(
    '--restarts <n>',
    'the number of restarts with 1 to 2 GB; use --parallel 2',
    integerParser(0, RESTART_COUNT),
    0,
  )
  .option('--parallel <n>', 'clusters side by side', integerParser(1, 8), 8)
  .option('--minutes <n>', 'start no recording after this time; 0 only predicts', count, 120)
  .exitOverride(({ exitCode }) => process.exit(exitCode && 2));
const options = command.parse().opts<Options>();

const SIZE_FACTOR = options.restarts > 0 ? 16 : 1;
const LIMITS = ['prlimit', `--as=${SIZE_FACTOR * 2 ** 31}`, `--fsize=${SIZE_FACTOR * 2 ** 28}`, '--core=0'];

/** Runs this script again as the first process of namespaces without an outside link. They end with it. */
async function runInNamespaces(): Promise<number> {
  if (!(await canCreateNamespaces())) command.error('error: this needs Linux, root, iproute2 and util-linux');
  const namespaces = ['--net', '--pid', '--mount-proc', '--kill-child'];
  const withOwnRunFolder = ['sh', '-c', 'mount -t tmpfs tmpfs /run && exec "$@"', 'sh'];
  const self = [process.execPath, ...process.execArgv, ...process.argv.slice(1)];
  const env = { ...process.env, DIFFERENTIAL_IN_NAMESPACES: '1' };
  return (
    spawnSync('unshare', [...namespaces, ...withOwnRunFolder, ...self], { stdio: 'inherit', env }).status ?? 2
  );
}

async function main(): Promise<number> {
  const controller = new AbortController();
  setMaxListeners(0, controller.signal);
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => controller.abort());
  const servers = options.server.map((path) => ({
    ...findBinaries(path, path.replace(/server$/, 'sentinel')),
    wrapper: LIMITS,
  }));
  const trials = (Object.keys(GENERATORS) as Kind[]).flatMap((kind) =>
    Array.from({ length: options[kind] }, (_, index): Trial => {
      const seed = options.seed + index;
      const programs = servers[seed % servers.length]!;
      return {
        kind,
        seed,
        programs,
        folder: join(options.out, nameOf({ kind, seed, server: programs.version })),
      };
    }),
  );
  for (const trial of trials) {
    await predict(trial);
    await setImmediate();
    if (controller.signal.aborted) return 130;
  }
  // At real-time priority, long saves would starve the Sentinels.
  if (options.minutes > 0 && options.restarts === 0) requestRealTimePriority();
  await record(trials, options.parallel, 60_000 * options.minutes, controller.signal);
  const results = (await Promise.all(trials.map(resultOf))).filter((result) => result !== null);
  writeBatch(join(options.out, 'batch.jsonl'), results);
  process.stdout.write(`${results.length} of ${trials.length} inputs are recorded.\n`);
  if (results.length > 0) process.stdout.write(batchReport(results));
  return controller.signal.aborted ? 130 : Number(results.some(({ blind }) => blind.length > 0));
}

process.exitCode = await (process.env.DIFFERENTIAL_IN_NAMESPACES ? main() : runInNamespaces());
