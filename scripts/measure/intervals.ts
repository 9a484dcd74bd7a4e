/**
 * Checks the coverage of the 95% confidence intervals that studies report. `tsx scripts/measure/intervals.ts 200
 * stall,upgrade` runs 200 small studies of the example deployment, each with its own seed, and counts how
 * many intervals contain the mean of all studies. If no fault kinds are given, all are used.
 */

import { createWorkerExecutor } from '../../src/commands/explore/jobs/localExecutor.ts';
import type { YearFigure } from '../../src/experiment/runner/outcome.ts';
import { type Answer, explore, PRESETS, studyOf } from '../../src/study.ts';

const [studies = '200', names = ''] = process.argv.slice(2);
const faults = PRESETS['cloud-vm']!.filter(({ name }) => names === '' || names.split(',').includes(name));
const player = createWorkerExecutor(new URL('../../dist/worker.js', import.meta.url));

async function runStudy(seed: number): Promise<Answer> {
  const options = { faults, seed, runs: 200, vary: { 'down-after-milliseconds': [5000] } };
  let last: Answer | null = null;
  for await (last of explore(studyOf('examples/redis-ha', options), { player }));
  return last!;
}

const answers: Answer[] = [];
for (let seed = 1; seed <= Number(studies); seed++) answers.push(await runStudy(seed));
await player.close();

for (const figure of [
  'withoutWrites',
  'needless',
  'lost',
  'twoMasters',
  'withoutReplicas',
] satisfies YearFigure[]) {
  const estimates = answers.map(({ variants }) => variants[0]!.year[figure]);
  const mean = estimates.reduce((sum, each) => sum + each.value, 0) / estimates.length;
  const covering = estimates.filter(({ low, high }) => low <= mean && (high === null || high >= mean)).length;
  const share = ((100 * covering) / estimates.length).toFixed(1);
  process.stdout.write(
    `${figure.padEnd(14)} ${mean.toFixed(2).padStart(12)} per year   inside ${share} % of the intervals\n`,
  );
}
