/**
 * Compares recorded and simulated write outages of applications. Use `tsx scripts/measure/outages.ts [--seeds N]
 * [scenario...]` for the fixtures, or `tsx scripts/measure/outages.ts <scenario.yaml> <recordings.jsonl>...` for the
 * output of `npm run record`. Exits with 1 if a recorded outage is outside the simulated range or the medians
 * disagree.
 */
import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { median } from '../../src/domain/metrics/quantile.ts';
import type { Scenario } from '../../src/domain/scenario/scenario.ts';
import { parseScenario } from '../../src/load/loadScenario.ts';
import {
  type ComparedOutage,
  compareOutages,
  mediansAgree,
  type Outage,
} from '../../test/conformance/compareOutages.ts';
import {
  LIBRARY_SCENARIOS,
  type RecordedRun,
  readRuns,
  SEEDS,
  scenarioOf,
} from '../../test/conformance/recordings.ts';

interface Source {
  readonly scenario: Scenario;
  readonly recordings: readonly RecordedRun[];
}

const fromFixture = (name: string): Source => ({ scenario: scenarioOf(name), recordings: readRuns(name) });

function fromFiles(scenarioFile: string, recordingFiles: readonly string[]): Source {
  const lines = recordingFiles.flatMap((file) => readFileSync(file, 'utf8').trim().split('\n'));
  return {
    scenario: parseScenario(readFileSync(scenarioFile, 'utf8'), scenarioFile),
    recordings: lines.map((line) => JSON.parse(line) as RecordedRun),
  };
}

const formatSeconds = (ms: number) => (ms / 1000).toFixed(2).padStart(6);

/** Formats the minimum, median and maximum outage, and the median number of lost writes. */
function formatOutages(outages: readonly Outage[]): string {
  const waits = outages.map(({ waitMs }) => waitMs);
  const spread = [Math.min(...waits), median(waits), Math.max(...waits)].map(formatSeconds).join(' ');
  return `${spread} s, ${String(median(outages.map(({ lost }) => lost))).padStart(3)} lost`;
}

function describeMismatch(compared: ComparedOutage): string {
  const { outside } = compared;
  if (outside.length > 0)
    return `outside: ${outside.map(({ waitMs }) => formatSeconds(waitMs).trim()).join(', ')}`;
  return mediansAgree(compared) ? '' : 'another median';
}

const { values, positionals } = parseArgs({
  options: { seeds: { type: 'string' } },
  allowPositionals: true,
});
const [first = '', ...others] = positionals;
const names = positionals.length > 0 ? positionals : LIBRARY_SCENARIOS;
const sources = first.endsWith('.yaml') ? [fromFiles(first, others)] : names.map(fromFixture);

for (const { scenario, recordings } of sources) {
  process.stdout.write(`${scenario.name.padEnd(28)}${'recorded'.padEnd(34)}simulated\n`);
  const seeds = Number(values.seeds ?? SEEDS);
  for (const compared of compareOutages(scenario, recordings, seeds)) {
    const { client, recorded, simulated } = compared;
    const mismatch = describeMismatch(compared);
    process.stdout.write(
      `  ${client.padEnd(24)}${formatOutages(recorded)}   ${formatOutages(simulated)}   ${mismatch}`
        .trimEnd()
        .concat('\n'),
    );
    if (mismatch !== '') process.exitCode = 1;
  }
}
