/** Measures the heap before and after 10,000 runs, to find leaks. Usage: `npx tsx --expose-gc bench/heap.ts`. */
import { prepare } from '../src/load/prepare.ts';
import { simulate } from '../src/simulation/run/simulate.ts';

const RUNS = 10_000;

function heapMb(): number {
  globalThis.gc?.();
  return Math.round(process.memoryUsage().heapUsed / 2 ** 20);
}

const prepared = prepare('bench/sixty-seconds.yaml');
const heapBeforeMb = heapMb();
for (let seed = 0; seed < RUNS; seed++) simulate(prepared, seed);
process.stdout.write(`${JSON.stringify({ runs: RUNS, heapBeforeMb, heapAfterMb: heapMb() })}\n`);
