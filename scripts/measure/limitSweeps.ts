/** Compares ten limits of `explore` with plain sweeps: `npx tsx scripts/measure/limitSweeps.ts [seeds] [steps]` */
import { tuneV8ForManyRuns } from '../../src/cli/v8Flags.ts';
import { compareLimits, QUESTIONS } from './shortcuts/limitSweep.ts';

const [seeds = 40, steps = 12] = process.argv.slice(2).map(Number);

tuneV8ForManyRuns();
for (const question of QUESTIONS) {
  const { ranges, differences } = await compareLimits(question, seeds, steps);
  const head = `${question.join(' | ')}: ${ranges.map(({ min, max }) => `${min}..${max}`)}, ${differences.length} differences`;
  process.stdout.write(`${[head, ...differences].join('\n  ')}\n`);
}
