/**
 * Compares recordings of real clusters with the simulation: `tsx scripts/measure/conformance.ts [seeds]
 * [scenario...]`. Prints every difference; `--all` also prints the measures that agree. `--summary` prints
 * the figures and tables of the docs, with a row for every scenario, and `--write` updates them there.
 * Exits with 1 if a scenario agrees on less than 97 % of its measures, or all together on less than 98 %.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { agreeingShare, MIN_AGREEING_SHARE } from '../../src/addons/compare/compareRuns.ts';
import { shareText } from '../../src/addons/compare/report/comparisonText.ts';
import { measureTable } from '../../src/addons/compare/report/measureTable.ts';
import { createPaint } from '../../src/util/text/terminalColours.ts';
import { compareScenario, SCENARIOS } from '../../test/conformance/compareScenario.ts';
import { ACCURACY_PAGES, accuracySections, withSections } from './conformance/accuracySections.ts';

const MIN_OVERALL_SHARE = 0.98;

const flags = new Set(process.argv.slice(2).filter((arg) => arg.startsWith('--')));
const positionals = process.argv.slice(2).filter((arg) => !arg.startsWith('--'));
const seeds = /^[1-9]\d*$/.test(positionals[0] ?? '') ? Number(positionals.shift()) : 100;
const names = positionals.length > 0 ? positionals : SCENARIOS;
const wantsTable = flags.has('--summary') || flags.has('--write');

if (flags.has('--write') && positionals.length > 0) {
  process.stderr.write('--write states the totals of all scenarios. For some of them, use --summary.\n');
  process.exit(2);
}

const comparisons = names.map((name) => {
  const comparison = compareScenario(name, seeds);
  if (!wantsTable) {
    const { recordings, measures } = comparison;
    const shown = measures.filter(({ agreement }) => flags.has('--all') || !agreement.agrees);
    const agreeing = measures.filter(({ agreement }) => agreement.agrees).length;
    const heading = `${name}: ${agreeing} of ${measures.length} measures agree (${recordings} recordings, ${seeds} seeds)`;
    const table = measureTable(shown, { withReasons: true, paint: createPaint(false) });
    process.stdout.write(`${[heading, ...table].join('\n')}\n\n`);
  }
  return comparison;
});

const all = comparisons.flatMap(({ measures }) => measures);
const agreeing = all.filter(({ agreement }) => agreement.agrees);
if (wantsTable) {
  if (flags.has('--summary')) {
    const sections = accuracySections(comparisons, seeds, names);
    for (const [name, text] of Object.entries(sections)) process.stdout.write(`${name}: ${text}\n`);
  }
  if (flags.has('--write')) {
    const sections = accuracySections(comparisons, seeds);
    for (const page of ACCURACY_PAGES)
      writeFileSync(page, withSections(readFileSync(page, 'utf8'), sections));
  }
} else {
  process.stdout.write(
    `${agreeing.length} of ${all.length} measures of ${names.length} scenarios agree (${shareText(agreeing.length, all.length)}).\n`,
  );
}
const failing = comparisons.filter(({ measures }) => agreeingShare(measures) < MIN_AGREEING_SHARE);
for (const { name } of failing) process.stderr.write(`${name} agrees on less than 97 %\n`);
if (failing.length > 0 || agreeing.length < all.length * MIN_OVERALL_SHARE) process.exitCode = 1;
