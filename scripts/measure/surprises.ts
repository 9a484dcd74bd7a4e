/**
 * Prints the measurements of every scenario in examples/surprises over many seeds: `npx tsx
 * scripts/measure/surprises.ts [seeds] [name]`.
 */

import { readdirSync } from 'node:fs';
import { median } from '../../src/domain/metrics/quantile.ts';
import { longestOutageMs } from '../../src/domain/metrics/writeOutage.ts';
import { prepare } from '../../src/load/prepare.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';

const FOLDER = 'examples/surprises';
const [seeds = '200', only = ''] = process.argv.slice(2);

for (const file of readdirSync(FOLDER).filter((name) => name.includes(only))) {
  const prepared = prepare(`${FOLDER}/${file}`);
  const observed = new Map<string, string[]>();
  let failedCount = 0;
  for (let seed = 1; seed <= Number(seeds); seed++) {
    const { expectations, clients } = simulate(prepared, seed).document;
    for (const { expect, held, observed: value } of expectations) {
      addValue(observed, expect, value);
      if (!held) failedCount++;
    }
    for (const client of clients) {
      const { name, lost } = client;
      addValue(
        observed,
        `${name}: longest gap`,
        `${(longestOutageMs.wholeGap(client.gaps) / 1000).toFixed(2)} s`,
      );
      addValue(observed, `${name}: lost writes`, lost === null ? 'unknown' : String(lost.count));
    }
  }
  process.stdout.write(`${file}   ${seeds} seeds, ${failedCount} broken expectations\n`);
  for (const [label, values] of observed)
    process.stdout.write(`  ${label.padEnd(60)} ${summarize(values)}\n`);
}

function addValue(all: Map<string, string[]>, label: string, value: string): void {
  const values = all.get(label);
  if (values === undefined) all.set(label, [value]);
  else values.push(value);
}

/** Formats the median and range of the numeric values, followed by the other values with their counts. */
function summarize(values: readonly string[]): string {
  const numbers = values
    .map((value) => Number.parseFloat(value.replace(/^at /, '')))
    .filter((value) => !Number.isNaN(value))
    .sort((a, b) => a - b);
  const nonNumeric = values.filter((value) => !/^(at )?-?\d/.test(value));
  const counts = [...new Set(nonNumeric)].map(
    (text) => `${text} (${nonNumeric.filter((each) => each === text).length})`,
  );
  if (numbers.length === 0) return counts.join(', ');
  return [`${median(numbers)} (${numbers[0]} to ${numbers.at(-1)})`, ...counts].join(', ');
}
