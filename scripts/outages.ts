/**
 * How long applications could not write, recorded and simulated: `tsx scripts/outages.ts [--seeds N] [scenario...]` for recorded
 * scenarios, `tsx scripts/outages.ts <scenario.yaml> <recordings.jsonl>...` for what `npm run record` wrote. Exit 1 when a recorded
 * outage lies outside the simulated ones, or a median is another.
 */
import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { median } from '../src/domain/metrics/quantile.ts';
import type { Scenario } from '../src/domain/scenario/scenario.ts';
import { parseScenario } from '../src/input/load/load.ts';
import {
  type ComparedOutage,
  compareOutages,
  mediansAgree,
  type Outage,
  seedsFor,
} from '../test/conformance/outages.ts';
import { LIBRARY_SCENARIOS, type RecordedRun, readRuns, scenarioOf } from '../test/conformance/recordings.ts';

interface Source {
  readonly scenario: Scenario;
  readonly recordings: readonly RecordedRun[];
}

const fixture = (name: string): Source => ({ scenario: scenarioOf(name), recordings: readRuns(name) });

function fromFiles(scenarioFile: string, recordingFiles: readonly string[]): Source {
  const lines = recordingFiles.flatMap((file) => readFileSync(file, 'utf8').trim().split('\n'));
  return {
    scenario: parseScenario(readFileSync(scenarioFile, 'utf8'), scenarioFile),
    recordings: lines.map((line) => JSON.parse(line) as RecordedRun),
  };
}

const seconds = (ms: number) => (ms / 1000).toFixed(2).padStart(6);

/** The least, the median and the most, and the median of the lost writes. */
function cells(outages: readonly Outage[]): string {
  const waits = outages.map(({ waitMs }) => waitMs);
  const spread = [Math.min(...waits), median(waits), Math.max(...waits)].map(seconds).join(' ');
  return `${spread} s, ${String(median(outages.map(({ lost }) => lost))).padStart(3)} lost`;
}

function verdict(compared: ComparedOutage): string {
  const { outside } = compared;
  if (outside.length > 0) return `outside: ${outside.map(({ waitMs }) => seconds(waitMs).trim()).join(', ')}`;
  return mediansAgree(compared) ? '' : 'another median';
}

const { values, positionals } = parseArgs({
  options: { seeds: { type: 'string' } },
  allowPositionals: true,
});
const [first = '', ...others] = positionals;
const names = positionals.length > 0 ? positionals : LIBRARY_SCENARIOS;
const sources = first.endsWith('.yaml') ? [fromFiles(first, others)] : names.map(fixture);

for (const { scenario, recordings } of sources) {
  process.stdout.write(`${scenario.name.padEnd(28)}${'recorded'.padEnd(34)}simulated\n`);
  const seeds = Number(values.seeds ?? seedsFor(scenario.name));
  for (const compared of compareOutages(scenario, recordings, seeds)) {
    const { client, recorded, simulated } = compared;
    const found = verdict(compared);
    process.stdout.write(
      `  ${client.padEnd(24)}${cells(recorded)}   ${cells(simulated)}   ${found}`.trimEnd().concat('\n'),
    );
    if (found !== '') process.exitCode = 1;
  }
}
