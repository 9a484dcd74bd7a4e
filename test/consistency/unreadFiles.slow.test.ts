/** A file that was left out is named in every form of every verdict. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { runCli } from '../support/cli.ts';
import { onlyFaultsArgs } from '../support/fewFaults.ts';
import { shareOf } from '../support/share.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';

const LEFT_OUT = 'replica-2-compose.yml';

function project() {
  const folder = temporaryFolder();
  cpSync('test/deployments/a-file-for-each-replica', folder, { recursive: true });
  const file = join(folder, LEFT_OUT);
  writeFileSync(file, `${readFileSync(file, 'utf8').trimEnd()}\n    env_file: missing.env\n`);
  writeFileSync(join(folder, 'RUNBOOK.md'), '```sh\nredis-cli -p 1 ping\n```\n');
  return folder;
}

const CRASH = ['--fault', 'crash @master'];
const FEW = ['--runs', '2', '--workers', '1'];
const VARY = ['--vary', 'down-after-milliseconds=2s,4s'];
const STUDY_FORMS = ['', '--json', '--md', '--quiet', '--html out', '--csv'];
const COMMANDS = [
  [
    ['check', '.'],
    ['', '--json', '--format sarif', '--format junit', '--format github'],
  ],
  [
    ['run', '.'],
    ['', '--json', '--quiet', '--verbose'],
  ],
  [
    ['run', '.', ...CRASH],
    ['', '--json', '--quiet'],
  ],
  [
    ['run', '.', ...CRASH, '--runs', '2'],
    ['', '--json', '--quiet'],
  ],
  [
    ['test', '.', ...FEW],
    ['', '--json', '--quiet', '--junit out'],
  ],
  [
    ['test', '.', '--baseline', '.', ...FEW],
    ['', '--json', '--md', '--quiet', '--junit out'],
  ],
  [
    ['survive', '.', '--runs', '1'],
    ['', '--json', '--html out'],
  ],
  [['explore', '.', ...VARY, ...CRASH, ...FEW], STUDY_FORMS],
  [['explore', '.', ...VARY, ...onlyFaultsArgs('crash'), ...FEW], STUDY_FORMS],
  [
    ['explore', '.', '--require', 'downtime within 10m', '--workers', '1'],
    ['', '--json', '--md'],
  ],
  [
    ['alerts', resolve('examples/alerts/redis-sentinel.yml'), '.', '--runs', '1'],
    ['', '--json'],
  ],
  [
    ['rehearse', 'RUNBOOK.md', '.'],
    ['', '--json', '--md', '--quiet', '--html out'],
  ],
];
/** With the second, one replica is too few. */
const CHANGES = ['appendonly=yes', 'min-replicas-to-write=1'];

const CALLS = COMMANDS.flatMap(([args, forms]) =>
  forms.flatMap((form) => CHANGES.map((change) => [args.join(' '), form, change, args])),
);

test.for(shareOf(CALLS, 9))('%s %s, with %s', { tags: 'long' }, async ([, form, change, args]) => {
  const cwd = project();
  const { status, out, err } = await runCli([...args, '--change', change, ...(form.match(/\S+/g) ?? [])], {
    cwd,
  });
  expect(status, err).toBeLessThan(2);
  // A table has no place for it.
  const printed = form === '--csv' ? err : out;
  expect(form.endsWith(' out') ? readFileSync(join(cwd, 'out'), 'utf8') : printed).toContain(LEFT_OUT);
});
