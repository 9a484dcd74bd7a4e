/**
 * Measures the cold-start cost of `sentinelsim run` in CPU time, which a busy machine distorts less than
 * wall-clock time.
 */
import { spawnSync } from 'node:child_process';

const REPEATS = 7;
/** Preloaded module that writes the CPU time of the process, in ms, to file descriptor 3 on exit. */
const CPU_METER = `data:text/javascript,${encodeURIComponent(`
  import { writeSync } from 'node:fs';
  process.on('exit', () => {
    const { user, system } = process.cpuUsage();
    writeSync(3, String((user + system) / 1000));
  });
`)}`;

function measureCpuMs(args: readonly string[]): number {
  const stdio = ['ignore', 'ignore', 'ignore', 'pipe'] as const;
  const { output, status } = spawnSync(process.execPath, ['--import', CPU_METER, ...args], {
    stdio: [...stdio],
    encoding: 'utf8',
  });
  if (status !== 0) throw new Error(`node ${args.join(' ')} ended with ${status}: has dist/ been built?`);
  return Number(output[3]);
}

/**
 * Returns the minimum CPU time of several runs, measured in alternation with an empty Node process as the
 * baseline.
 */
export function measureColdStart(target: string) {
  const runTimesMs: number[] = [];
  const emptyTimesMs: number[] = [];
  for (let repeat = 0; repeat < REPEATS; repeat++) {
    emptyTimesMs.push(measureCpuMs(['--eval', '0']));
    runTimesMs.push(measureCpuMs(['dist/cli.js', 'run', target]));
  }
  const runMs = Math.min(...runTimesMs);
  const emptyMs = Math.min(...emptyTimesMs);
  return {
    processorMs: Math.round(runMs),
    emptyProcessMs: Math.round(emptyMs),
    ratioToEmptyProcess: Number((runMs / emptyMs).toFixed(2)),
  };
}
