/** Tests how `sentinelsim explain` recognises its targets. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runExplain } from '../../../explain/runExplain.ts';
import { writeFiles } from '../../../support/inputFiles.ts';

const FULL_DISK = '1:M 09 Mar 2026 14:00:00.000 # Error writing to the AOF file: No space left on device\n';
const CRASH = '1:X 09 Mar 2026 14:00:01.000 # Redis 7.2.4 crashed by signal: 11, si_code: 1\n';

const causesOf = (json: string): string[] =>
  JSON.parse(json).findings.flatMap(({ causes = [] }: { causes?: string[] }) => causes);

test.each(['paste', 'report.md', 'output.json', 'values.yaml'])('a log named %s is a log', (name) => {
  expect(causesOf(runExplain(join(writeFiles({ [name]: FULL_DISK }), name), '--json').out)).toEqual([
    'disk-full',
  ]);
});

test('a folder gives its logs, and a named file that is no log is reported', () => {
  const folder = writeFiles({ 'a/0.log': FULL_DISK, 'b.txt': CRASH, 'notes.txt': 'nothing here\n' });
  expect(causesOf(runExplain(folder, '--json').out)).toEqual(['crash', 'disk-full']);
  const { out, err } = runExplain(join(folder, 'b.txt'), join(folder, 'notes.txt'), '--json');
  expect(causesOf(out)).toEqual(['crash']);
  expect(err).toMatch(/no log or reply was found in .*notes\.txt/);
});

test('a scenario that quotes a log is simulated', () => {
  const text = `# ${FULL_DISK}${readFileSync('examples/causes/no-sentinel.yaml', 'utf8')}`;
  expect(causesOf(runExplain(join(writeFiles({ 'a.yaml': text }), 'a.yaml'), '--json').out)).toEqual([
    'no-sentinel',
  ]);
});

test('options for the other kind of target are rejected', () => {
  const log = join(writeFiles({ 'a.log': FULL_DISK }), 'a.log');
  expect(() => runExplain(log, '--seed', '2')).toThrow('--seed does not apply to logs');
  expect(() => runExplain('examples/redis-ha', '--zone', 'Z')).toThrow('--zone applies only to logs');
});

test('- reads standard input', () => {
  const { stdout } = spawnSync(process.execPath, ['dist/cli.js', 'explain', '-', '--json'], {
    input: CRASH,
    encoding: 'utf8',
  });
  expect(causesOf(stdout)).toEqual(['crash']);
});

test('an option that a warning suggests does not read as the fix of the incident', () => {
  const log = '1:X 09 Mar 2026 14:00:01.000 # +sdown master m 10.0.0.1 6379\n';
  const { err } = runExplain(writeFiles({ 'a.log': log, 'b.log': log.replace('1:X', '2:X') }));
  expect(err).toMatch(/Pass\s+--name/);
  expect(err).not.toContain('Fix:');
});
