import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { ImportRequest } from '../../../../src/addons/incidents/import/arguments.ts';
import { importCommand } from '../../../../src/addons/incidents/import/command.ts';
import { UsageError } from '../../../../src/cli/usageError.ts';
import type { RunDocument } from '../../../../src/domain/runResult/runDocument.ts';
import { parseArguments } from '../../../../src/main.ts';
import { runCli } from '../../../support/cli.ts';
import { commandHost } from '../../../support/commandHost.ts';
import { diagnosticsOf, writeFiles } from '../../../support/inputFiles.ts';

const FOLDER = 'test/addons/incidents/logs/fixtures/one-host';
const LOGS = ['s17011', 's17012', 's17013'].map((name) => `${FOLDER}/${name}/sentinel.log`);

function runImport(...args: string[]) {
  const host = commandHost();
  const request = parseArguments(['import', ...args]) as ImportRequest;
  return { status: importCommand(request, host), ...host.printed };
}

describe('sentinelsim import', () => {
  it('prints a summary and suggests how to save the run result', () => {
    const { status, out, err } = runImport(...LOGS);
    expect(status).toBe(0);
    expect(out).toMatch(
      /^Imported 1 failover attempt: 127.0.0.1:17003 replaced 127.0.0.1:17001 as master.\n/,
    );
    expect(out).toContain('Time 0   23 Nov 2026 21:14:40.103 (first +sdown of a master, on s17012)');
    expect(out).toMatch(
      /1 {2}0\.082 s +mymaster: 127\.0\.0\.1:17001 to 127\.0\.0\.1:17003, completed at 2\.23\d s \(by s17013,\s+epoch\s+1\)/,
    );
    expect(out).toContain('--out run.json');
    expect(err).toBe('');
  });

  it('--json prints only the run result, and --out writes the same single line', async () => {
    const file = join(writeFiles({}), 'run.json');
    const { out } = await runCli(['import', ...LOGS, '--json', '--out', file]);
    expect(JSON.parse(out)).toMatchObject({ schema: 'sentinelsim/run/1', failovers: [{ leader: 's17013' }] });
    expect(readFileSync(file, 'utf8')).toBe(out);
    expect((await runCli(['import', ...LOGS, '--out', file])).out).toContain(`Saved    ${file}`);
  });

  it('takes names from --name and --names, and warns about one that matches nothing', () => {
    const folder = writeFiles({ 'names.yaml': '127.0.0.1:17001: red\n127.0.0.1:17009: grey\n' });
    const names = join(folder, 'names.yaml');
    const { out, err } = runImport(...LOGS, '--json', '--names', names, '--name', '127.0.0.1:17003=blue');
    expect((JSON.parse(out) as RunDocument).failovers).toMatchObject([{ from: 'red', to: 'blue' }]);
    expect(err).toContain(`${names}:2:1: warning: 127.0.0.1:17009 matches nothing in the logs`);
    expect(err).toContain('did you mean 127.0.0.1:17001?');
  });

  it('reads --zero as local time, and --from and --to as offsets from it', () => {
    const zero = ['--zero', '23 Nov 2026 21:14:40.000'];
    const { out } = runImport(...LOGS, '--json', ...zero, '--from', '-1s', '--to', '1s');
    const { events, failovers } = JSON.parse(out) as RunDocument;
    expect(failovers).toMatchObject([{ tryAt: 185, outcome: 'unfinished' }]);
    expect(events.every(({ t }) => t >= -1000 && t < 1000)).toBe(true);
    const same = ['--zone', '+02:00', '--zero', '2026-11-23T19:14:40Z'];
    expect((JSON.parse(runImport(...LOGS, '--json', ...same).out) as RunDocument).failovers[0]!.tryAt).toBe(
      185,
    );
  });

  it('states the time zone and clock offsets that it assumed', () => {
    const { out } = runImport(...LOGS, '--zone', '+02:00', '--offset', 's17011=-5ms');
    expect(out).toContain('Assumes  times in UTC+02:00 · synchronised clocks after shifting s17011 by -5 ms');
  });

  it('asks for the log of the leader if only its peers saw the failover', () => {
    expect(runImport(LOGS[0]!).out).toContain('Add the leader’s log');
    expect(runImport(...LOGS).out).not.toContain('Add the leader’s log');
  });

  it('fits one screen with many logs, attempts and warnings, and --verbose shows them all', () => {
    const logOf = (index: number) =>
      ['+new-epoch 1', `+try-failover master master-${index} 10.0.${index}.1 6379`]
        .map((message) => `1:X 23 Nov 2026 21:15:${10 + index}.000 # ${message}\n`)
        .join('');
    const files = Object.fromEntries(
      Array.from({ length: 40 }, (_, index) => [`production-redis-sentinel-${index}.log`, logOf(index)]),
    );
    const folder = writeFiles(files);
    const paths = Object.keys(files).map((name) => join(folder, name));
    const { out, err } = runImport(...paths);
    const lines = (out + err).trimEnd().split('\n');
    expect(out).toMatch(/^Imported 40 failover attempts; none completed/);
    expect(lines.length).toBeLessThanOrEqual(30);
    expect(lines.filter((line) => line.length > 100)).toEqual([]);
    expect(runImport(...paths, '--verbose').out).toContain('master-39: ');
  });

  it('--verbose lists unrecognised lines', () => {
    const folder = writeFiles({
      's1.log': `${readFileSync(LOGS[0]!, 'utf8')}9:X 23 Nov 2026 21:15:00.000 # what is this\n`,
    });
    const { out, err } = runImport(join(folder, 's1.log'), '--verbose');
    expect(out).toContain('1 unrecognised line');
    expect(err).toContain('s1.log:33: not recognised');
  });
});

describe('sentinelsim import with invalid input', () => {
  const folder = writeFiles({
    'notes.log': '\nhello\n',
    'packed.log.gz': new Uint8Array([0x1f, 0x8b, 8, 0]),
    'names.yaml': '10.0.0.2:6379: two words\n',
    'list.yaml': '- a\n',
  });
  const path = (name: string) => join(folder, name);
  const errorsOf = (...args: string[]) => diagnosticsOf(() => runImport(...args));

  it('reports files that are not logs, missing or compressed, and writes nothing', () => {
    expect(errorsOf(path('notes.log'), LOGS[0]!, '--out', path('run.json'))).toMatchObject([
      { at: { file: path('notes.log'), line: 2, column: 1 }, found: '' },
    ]);
    expect(errorsOf(path('absent.log'), path('packed.log.gz'))).toMatchObject([
      { message: 'cannot read the file: No such file or directory' },
      { message: 'the log is compressed' },
    ]);
    expect(existsSync(path('run.json'))).toBe(false);
  });

  it('accepts the log of a server alone', () => {
    expect(runImport(`${FOLDER}/redis-17001.log`).out).toContain('Redis    redis-17001');
  });

  it('rejects an invalid names file', () => {
    expect(errorsOf(LOGS[0]!, '--names', path('names.yaml'))).toMatchObject([
      { at: { line: 1, column: 16 }, found: '' },
    ]);
    expect(errorsOf(LOGS[0]!, '--names', path('list.yaml'))).toMatchObject([
      { message: 'the names file must be a YAML mapping' },
    ]);
  });

  it.each([
    [['--zero', 'yesterday'], 'Expected a time'],
    [['--offset', 's1.log=5'], '5 has no unit'],
    [['--offset', 's1.log'], 'Expected a log and an offset'],
    [['--name', 'redis-1'], 'Expected an address and a name'],
    [['--zone', 'Mars'], 'Expected Z or a UTC offset'],
    [['--failover', '0'], 'Expected a whole number from 1'],
    [['--offset', 's9.log=5ms'], '--offset s9.log: no log has this name'],
  ])('rejects %j', (args, message) => {
    expect(() => runImport(LOGS[0]!, ...args)).toThrow(UsageError);
    expect(() => runImport(LOGS[0]!, ...args)).toThrow(message);
  });
});
