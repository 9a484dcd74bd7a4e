/** The runs and events of each analysis. Unlike times they never vary, so a table of them is committed. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { countWork } from './measure.ts';
import { commandsOf } from './workloads.ts';

const TABLE_FILE = 'bench/counts.md';

/** These have nine tenths of the events. A change to the models shows in the other counts too. */
const LONG_ANALYSIS = /^(survive|alerts|explore)/;

/** Row title → figure. With `share`, only one of the long analyses is counted. */
export function countsOf(
  build: string,
  inputs: string,
  scratch: string,
  share?: number,
): Record<string, number> {
  const commands = Object.entries(commandsOf(join(inputs, 'examples')));
  const long = commands.map(([title]) => title).filter((title) => LONG_ANALYSIS.test(title));
  const rows = commands.flatMap(([title, args]) => {
    if (share !== undefined && long.includes(title) && title !== long[share % long.length]) return [];
    const { runs, events } = countWork(build, args, scratch);
    return [
      [`${title}: runs`, runs],
      [`${title}: events`, events],
    ];
  });
  return Object.fromEntries(rows);
}

function tableLines(counts: Readonly<Record<string, number>>): string[] {
  return [
    'Written by `npm run bench -- --counts --write`.',
    '',
    '| workload | count |',
    '|---|--:|',
    ...Object.entries(counts).map(([title, count]) => `| ${title} | ${count.toLocaleString('en')} |`),
    '',
  ];
}

/** Prints the counts of this checkout. Returns false if the committed table has others. */
export function checkCounts(build: string, scratch: string, writes: boolean, share?: number): boolean {
  const lines = tableLines(countsOf(build, build, scratch, share));
  if (writes) writeFileSync(TABLE_FILE, lines.join('\n'));
  process.stdout.write(lines.slice(2).join('\n'));
  const titles = lines.map((line) => line.split('|')[1]);
  const isCompared = (line: string) => share === undefined || titles.includes(line.split('|')[1]);
  const committed = readFileSync(TABLE_FILE, 'utf8').split('\n').filter(isCompared);
  const differences = [
    ...committed.filter((line) => !lines.includes(line)).map((line) => `- ${line}`),
    ...lines.filter((line) => !committed.includes(line)).map((line) => `+ ${line}`),
  ];
  if (differences.length === 0) return true;
  const fix = 'Fix: If that is intended, run npm run bench -- --counts --write.';
  process.stderr.write(`\nThe counts differ from ${TABLE_FILE}:\n${differences.join('\n')}\n${fix}\n`);
  return false;
}
