/**
 * `tsx scripts/measure/dockerConformance.ts [FIXTURE...]` counts the recordings of a real Docker whose outcome some seed gives.
 * With `--predict`, it takes `PROJECT:FAULT` and prints the outcomes of 20 seeds (docs/contributing/conformance.md).
 */
import { basename } from 'node:path';
import { parseArgs } from 'node:util';
import { groupBy } from '../../src/util/sorted.ts';
import {
  FIXTURES,
  outcomeOf,
  prepareProject,
  readFixture,
  simulateFault,
  unmatchedOf,
} from '../../test/conformance/docker/dockerRecordings.ts';
import { type Figures, isDockerFault } from '../record/docker/plan.ts';

const PREDICTED_SEEDS = 20;

const { values, positionals } = parseArgs({
  options: { predict: { type: 'boolean' } },
  allowPositionals: true,
});
const print = (line: string) => process.stdout.write(`${line}\n`);

async function compare(file: string): Promise<void> {
  const { project, recordings } = readFixture(file);
  const missed = await unmatchedOf(project, recordings);
  print(`${basename(file, '.json')}: ${recordings.length - missed.length} of ${recordings.length} outcomes`);
  for (const real of missed)
    print(`  missing: ${real.fault}, ${outcomeOf(real)}, CPU pressure ${real.cpuPressure}`);
}

async function predict(argument: string): Promise<void> {
  const [path = '', fault = ''] = argument.split(':');
  if (!isDockerFault(fault)) throw new Error(`${argument} is not PROJECT:FAULT`);
  const project = prepareProject(path);
  const runs: Figures[] = [];
  for (let seed = 1; seed <= PREDICTED_SEEDS; seed++)
    runs.push(await simulateFault(project, { fault, dns: 'nxdomain' }, seed));
  for (const [outcome, alike] of groupBy(runs, outcomeOf)) {
    const timesS = alike.map(({ downtimeS }) => Number(downtimeS.toFixed(1)));
    const downtimeS = [Math.min(...timesS), Math.max(...timesS)];
    print(JSON.stringify({ name: basename(path), fault, outcome, seeds: alike.length, downtimeS }));
  }
}

if (values.predict) for (const argument of positionals) await predict(argument);
else for (const file of positionals.length > 0 ? positionals : FIXTURES) await compare(file);
