/** Renders a table of scenarios for docs/contributing/conformance.md. */

import type { ComparedMeasure } from '../../../src/addons/compare/compareRuns.ts';
import { shareText } from '../../../src/addons/compare/report/comparisonText.ts';
import { median } from '../../../src/domain/metrics/quantile.ts';
import type { ScenarioComparison } from '../../../test/conformance/compareScenario.ts';

const HEAD = `| scenario | recordings | first switch, recorded | simulated | client gap, recorded | simulated | lost writes, recorded | simulated | measures | agree |
|---|---|---|---|---|---|---|---|---|---|
`;

/**
 * Returns the Markdown table: per shown scenario, the medians of switch time, client gap and lost writes, and the
 * share of measures that agree. The last row has the totals of all scenarios.
 */
export function summaryTable(
  comparisons: readonly ScenarioComparison[],
  seeds: number,
  shown: readonly string[],
): string {
  const lines = comparisons.filter(({ name }) => shown.includes(name)).map(formatRow);
  const all = comparisons.flatMap(({ measures }) => measures);
  const runs = comparisons.reduce((sum, { recordings }) => sum + recordings, 0);
  const total = `| **all**, ${seeds} seeds each | ${runs} |${'  |'.repeat(6)} ${all.length} | **${formatAgreement(all)}** |\n`;
  return `${HEAD}${lines.join('')}${total}`;
}

function formatRow({ name, recordings, measures }: ScenarioComparison): string {
  const client = measures.find(({ subject }) => subject.kind === 'client')?.subject.name ?? '';
  const cells = [
    ...medianCells(measures, '+switch-master', 'first', formatSeconds),
    ...medianCells(measures, client, 'longest gap', formatSeconds),
    ...medianCells(measures, client, 'lost', String),
  ];
  return `| ${[name, recordings, ...cells, measures.length, formatAgreement(measures)].join(' | ')} |\n`;
}

export function formatAgreement(measures: readonly ComparedMeasure[]): string {
  return shareText(measures.filter((each) => each.agreement.agrees).length, measures.length);
}

function formatSeconds(ms: number): string {
  return `${(ms / 1000).toFixed(2)} s`;
}

function medianCells(
  measures: readonly ComparedMeasure[],
  name: string,
  part: string,
  format: (value: number) => string,
): [string, string] {
  const measure = measures.find((each) => each.subject.name === name && each.part === part);
  const cell = (values: readonly number[] | undefined) =>
    values === undefined || values.length === 0 ? '–' : format(median(values));
  return [cell(measure?.recorded.values), cell(measure?.simulated.values)];
}
