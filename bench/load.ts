/** How the cost grows with the duration, the load and the data: `npx tsx bench/load.ts [rounds]`. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buildCheckout } from './comparison/builds.ts';

const PRINT_USAGE =
  'data:text/javascript,process.on("exit",()=>console.log(JSON.stringify(process.resourceUsage())))';
const cli = join(buildCheckout(), 'dist/cli.js');
const cwd = mkdtempSync(join(tmpdir(), 'sentinelsim-bench-'));

const changes = (...settings: string[]): string[] =>
  ['maxmemory=0', ...settings].flatMap((setting) => ['--change', setting]);
const testWith = (...settings: string[]): string[] => [
  'test',
  'example:basic',
  '--workers',
  '1',
  ...changes(...settings),
];

function runFor(duration: string): string[] {
  const scenario = { deployment: 'example:basic', clients: [{ name: 'app', write: '100ms' }], duration };
  writeFileSync(join(cwd, `${duration}.yaml`), JSON.stringify(scenario));
  return ['run', `${duration}.yaml`, ...changes('load=20mb/s')];
}

const PAIRS: Record<string, readonly [string[], string[]]> = {
  'run, 60 against 6 minutes at 20 MB/s': [runFor('60m'), runFor('6m')],
  'test, 50 against 1 MB/s': [testWith('load=50mb/s'), testWith('load=1mb/s')],
  'test, 4 GB against no data': [testWith('data=4gb'), testWith()],
};

/** Throws unless the command exits with 0. */
function usageOf(args: readonly string[]): { cpuUs: number; memoryKb: number } {
  const output = execFileSync(
    process.execPath,
    ['--import', PRINT_USAGE, cli, ...args, '--fail-on', 'never'],
    {
      cwd,
      encoding: 'utf8',
    },
  );
  const usage: NodeJS.ResourceUsage = JSON.parse(output.trimEnd().split('\n').at(-1)!);
  return { cpuUs: usage.userCPUTime + usage.systemCPUTime, memoryKb: usage.maxRSS };
}

try {
  for (let round = 0; round < Number(process.argv[2] ?? 3); round++) {
    for (const [name, [largeArgs, smallArgs]] of Object.entries(PAIRS)) {
      const [large, small] = [usageOf(largeArgs), usageOf(smallArgs)];
      const ratio = (large.cpuUs / small.cpuUs).toFixed(2);
      process.stdout.write(
        `${name}: ${ratio} times the processor time, in ${Math.round(large.memoryKb / 1024)} MB\n`,
      );
    }
  }
} finally {
  rmSync(cwd, { recursive: true });
}
