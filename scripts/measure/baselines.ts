/** Runs `test --baseline` on ten regressions and ten harmless edits of the examples. Arguments select pairs by their number. */
import { cpSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { printRow, SEED_COUNT, scratch, timed } from './goals/commandLine.ts';

type Edit = readonly [example: string, find: RegExp, replacement: string];

const REGRESSIONS: readonly Edit[] = [
  ['basic', /mymaster 5000/, 'mymaster 8000'],
  ['basic', /6379 2/, '6379 3'],
  ['basic', /appendonly yes/, 'appendonly no'],
  ['basic', /min-replicas-to-write 1/, ''],
  ['basic', /min-replicas-to-write 1/, 'min-replicas-to-write 2'],
  ['basic', /max-lag 3/, 'max-lag 6'],
  ['basic', /mymaster 20000/, 'mymaster 60000'],
  ['basic', /^replicaof.*/m, '$&\nreplica-priority 0'],
  ['basic', /^dir.*/m, '$&\nrepl-diskless-sync-delay 20'],
  ['recommended', /sentinel-1\](\s+host-2: \[redis-2), sentinel-2/, 'sentinel-1, sentinel-2]$1'],
];
const HARMLESS: readonly Edit[] = [
  ['basic', /^bind/m, '# A comment\nbind'],
  ['basic', /mymaster/g, 'orders'],
  ['basic', /10\.0\.0\./g, '10.7.3.'],
  ['basic', /^dir.*/m, '$&\nloglevel warning'],
  ['basic', /64mb/, '128mb'],
  ['basic', /^dir.*/m, '$&\nhz 12'],
  ['basic', /mymaster 20000/, 'mymaster 18000'],
  ['recommended', /redis-1/g, 'store'],
  ['recommended', /sentinel-(\d)/g, 'monitor-$1'],
  ['redis-ha', /redis-master(?!\.conf)/g, 'redis-main'],
];
const SEEDS = Array.from({ length: SEED_COUNT }, (_, index) => 1 + 100 * index);

function copyOf(example: string, name: string, edit = (text: string) => text): string {
  const folder = join(scratch, name);
  cpSync(join('examples', example), folder, { recursive: true });
  for (const file of readdirSync(folder, { recursive: true }).map((each) => join(folder, String(each))))
    if (statSync(file).isFile()) writeFileSync(file, edit(readFileSync(file, 'utf8')));
  if (example === 'recommended') writeFileSync(join(folder, '.env'), 'REDIS_PASSWORD=for-this-measurement\n');
  return folder;
}

const selected = process.argv.slice(2).map(Number);
for (const [index, [example, find, replacement]] of [...REGRESSIONS, ...HARMLESS].entries()) {
  if (selected.length > 0 && !selected.includes(index + 1)) continue;
  const before = copyOf(example, `before-${index}`);
  const after = copyOf(example, `after-${index}`, (text) => text.replace(find, replacement));
  const results = [];
  for (const seed of SEEDS)
    results.push(await timed(['test', after, '--baseline', before, '--seed', String(seed)]));
  const plain = await timed(['test', before, '--seed', String(SEEDS.at(-1))]);
  const wrong = results.filter(({ status }) => status !== Number(index < REGRESSIONS.length));
  const cost = `${(results.at(-1)!.cpuMs / plain.cpuMs).toFixed(1)} tests`;
  printRow(
    index + 1,
    `${wrong.length} of ${SEEDS.length} wrong`,
    cost,
    (wrong[0] ?? results[0]!).out.split('\n')[0],
  );
}
