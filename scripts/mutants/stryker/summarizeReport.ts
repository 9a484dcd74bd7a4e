/**
 * Summarizes the last Stryker report: every surviving mutant, and the score per folder of models/. The last
 * step of `npm run stryker`.
 */
import { readFileSync } from 'node:fs';

interface StrykerMutant {
  readonly mutatorName: string;
  readonly replacement?: string;
  readonly status:
    | 'Killed'
    | 'Timeout'
    | 'Survived'
    | 'NoCoverage'
    | 'Ignored'
    | 'RuntimeError'
    | 'CompileError'
    | 'Pending';
  readonly location: { readonly start: { readonly line: number; readonly column: number } };
}

interface StrykerReport {
  readonly files: Readonly<
    Record<string, { readonly source: string; readonly mutants: readonly StrykerMutant[] }>
  >;
}

const CAUGHT_STATUSES = ['Killed', 'Timeout', 'RuntimeError'];
const SURVIVED_STATUSES = ['Survived', 'NoCoverage'];

const report = JSON.parse(readFileSync('node_modules/.cache/stryker/report.json', 'utf8')) as StrykerReport;

function folderOf(path: string): string {
  const folders = path.split('/').slice(0, -1);
  return folders.join('/');
}

const countsByFolder = new Map<string, { caught: number; alive: number }>();
const survivors: string[] = [];
for (const [path, { source, mutants }] of Object.entries(report.files)) {
  const tally = countsByFolder.get(folderOf(path)) ?? { caught: 0, alive: 0 };
  countsByFolder.set(folderOf(path), tally);
  for (const { status, location, mutatorName, replacement } of mutants) {
    if (CAUGHT_STATUSES.includes(status)) tally.caught++;
    if (!SURVIVED_STATUSES.includes(status)) continue;
    tally.alive++;
    const line = source.split('\n')[location.start.line - 1]!.trim();
    survivors.push(`${path}:${location.start.line} ${mutatorName} → ${replacement ?? ''}\n    ${line}`);
  }
}

const row = (folder: string, caught: number, alive: number) =>
  `| ${folder} | ${caught + alive} | ${caught} | ${((100 * caught) / (caught + alive)).toFixed(0)} % |`;
const all = [...countsByFolder].filter(([, { caught, alive }]) => caught + alive > 0).sort();
const total = (key: 'caught' | 'alive') => all.reduce((sum, [, counts]) => sum + counts[key], 0);
process.stdout.write(
  [
    ...survivors.sort(),
    '',
    '| room | faults | caught | score |',
    '|---|---|---|---|',
    ...all.map(([folder, { caught, alive }]) => row(folder, caught, alive)),
    row('all', total('caught'), total('alive')),
    '',
  ].join('\n'),
);
