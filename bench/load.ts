/** Whether the cost of `test` depends on the rate of the load: `npx tsx bench/load.ts [rounds]`. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buildCheckout } from './comparison/builds.ts';

const PRINT_USAGE =
  'data:text/javascript,process.on("exit",()=>console.log(JSON.stringify(process.resourceUsage())))';
const cli = join(buildCheckout(), 'dist/cli.js');
const cwd = mkdtempSync(join(tmpdir(), 'sentinelsim-bench-'));

/** Throws unless the test passes. */
function usageOf(load: string): { cpuUs: number; memoryKb: number } {
  const args = [
    '--import',
    PRINT_USAGE,
    cli,
    'test',
    'example:basic',
    '--workers',
    '1',
    '--change',
    'maxmemory=0',
    '--change',
    `load=${load}`,
  ];
  const output = execFileSync(process.execPath, args, { cwd, encoding: 'utf8' });
  const usage: NodeJS.ResourceUsage = JSON.parse(output.trimEnd().split('\n').at(-1)!);
  return { cpuUs: usage.userCPUTime + usage.systemCPUTime, memoryKb: usage.maxRSS };
}

try {
  for (let round = 0; round < Number(process.argv[2] ?? 3); round++) {
    const [low, high] = [usageOf('1mb/s'), usageOf('50mb/s')];
    const [time, memory] = [high.cpuUs / low.cpuUs, high.memoryKb / low.memoryKb].map((ratio) =>
      ratio.toFixed(2),
    );
    process.stdout.write(
      `50 MB/s against 1 MB/s: ${time} times the processor time, ${memory} times the memory\n`,
    );
  }
} finally {
  rmSync(cwd, { recursive: true });
}
