/**
 * Whether the 95 % intervals of studies are honest: `tsx scripts/intervals.ts 200 stall,upgrade` plays as many small studies of the
 * example, each with luck of its own, and counts how many intervals hold the value of all of them together. Without faults: all.
 */
import { type Answer, explore, onCores, PRESETS, studyOf, type YearFigure } from '../src/study.ts';

const [studies = '200', names = ''] = process.argv.slice(2);
const faults = PRESETS['cloud-vm']!.filter(({ name }) => names === '' || names.split(',').includes(name));
const player = onCores(new URL('../dist/worker.js', import.meta.url));

async function answerWith(seed: number): Promise<Answer> {
  const options = { faults, seed, runs: 200, vary: { 'down-after-milliseconds': [5000] } };
  let last: Answer | null = null;
  for await (last of explore(studyOf('examples/redis-ha', options), { player }));
  return last!;
}

const answers: Answer[] = [];
for (let seed = 1; seed <= Number(studies); seed++) answers.push(await answerWith(seed));
await player.close();

for (const figure of [
  'withoutWrites',
  'needless',
  'lost',
  'twoMasters',
  'withoutReplicas',
] satisfies YearFigure[]) {
  const estimates = answers.map(({ variants }) => variants[0]!.year[figure]);
  const value = estimates.reduce((sum, each) => sum + each.value, 0) / estimates.length;
  const held = estimates.filter(({ low, high }) => low <= value && (high === null || high >= value)).length;
  const share = ((100 * held) / estimates.length).toFixed(1);
  process.stdout.write(`${figure.padEnd(14)} ${value.toFixed(2).padStart(12)} a year   held by ${share} %\n`);
}
