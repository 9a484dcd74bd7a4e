/** Compares the simulated shell with bash, dash and BusyBox ash: `npx tsx scripts/verify/shells.ts [count] [first seed]`. */
import { compareShells, generatedSamples } from './shell/compareShells.ts';

const [count = 3000, firstSeed = 1] = process.argv.slice(2).map(Number);
const comparisons = await compareShells(generatedSamples(firstSeed, count));
const withVerdict = (wanted: string) => comparisons.filter(({ verdict }) => verdict === wanted);
for (const { seed, shell, script, real, simulated } of withVerdict('different'))
  process.stdout.write(
    `# seed ${seed}, ${shell}\n${script}real:      ${JSON.stringify(real)}\nsimulated: ${JSON.stringify(simulated)}\n\n`,
  );
for (const verdict of ['equal', 'not simulated', 'different'])
  process.stdout.write(`${verdict}: ${withVerdict(verdict).length} of ${count}\n`);
process.exitCode = withVerdict('different').length === 0 ? 0 : 1;
