/** Each command gives one incident the same Cause. */
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { causeText } from '../../src/diagnosis/causeText.ts';
import { splitCommandLine } from '../../src/input/compose/parser/commandLine.ts';
import { runCli } from '../support/cli.ts';
import { diagnosisOf } from '../support/diagnosis.ts';
import { writeFiles } from '../support/inputFiles.ts';
import { shareOf } from '../support/share.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';
import { rowOf, unwrapped } from './screenRows.ts';
import { configFiles } from './smallDeployments.ts';

test('the loss of a host under a quorum of all Sentinels', { tags: 'long' }, async () => {
  const cwd = temporaryFolder();
  for (const name of ['old', 'new']) cpSync('examples/basic', join(cwd, name), { recursive: true });
  for (const file of readdirSync(join(cwd, 'new')).map((name) => join(cwd, 'new', name)))
    writeFileSync(file, readFileSync(file, 'utf8').replace('6379 2', '6379 3'));
  const causeOf = async (...args) => rowOf((await runCli(args, { cwd })).out, 'Cause').replace(/\.$/, '');
  const fault = ['--fault', 'down host-1 for 60s'];
  const once = ['--runs', '1', '--workers', '1'];
  const limit = [...fault, ...once, '--require', 'downtime within 20s'];

  const [cause] = /^Quorum 3 .*\)\. At 0\.0 s, redis-1 and sentinel-1 lose power/.exec(
    await causeOf('run', 'new', ...fault),
  );

  expect(await causeOf('explain', 'new', ...fault)).toContain(cause);
  expect(await causeOf('test', 'new', ...limit)).toContain(cause);
  // The headline of the gate states the defect.
  expect(await causeOf('test', 'new', '--baseline', 'old', ...limit)).toMatch(
    /quorum 3 .* sentinel-1 is down .* The edit of sentinel monitor/,
  );
  expect(await causeOf('survive', 'new', '--runs', '1')).toMatch(
    /quorum 3 .* sentinel-1 is down[^.]*\.0 s\) \(failure/,
  );
});

test('the double failures of survive', { tags: 'long' }, async () => {
  const table = unwrapped((await runCli(['survive', 'example:basic', '--runs', '1', '--verbose'])).out);
  for (const faults of [
    ['down host-1', 'down host-2'],
    ['down host-1', 'crash sentinel-2'],
    ['crash redis-2', 'crash redis-3'],
  ]) {
    const { out } = await runCli([
      'run',
      'example:basic',
      ...faults.flatMap((each) => ['--fault', `${each} at 0s`]),
    ]);
    expect(rowOf(out, 'Cause')).toContain(' needs ');
    // The runs of survive have another length and order of faults, which show in the replays without each.
    expect(table).toContain(rowOf(out, 'Cause').replace(/ Without .*/, ''));
  }
});

/** Each makes the outage of every fault below longer: three are defects, and one is a choice. */
const EDITS = [
  ['6379 2', '6379 3'],
  ['replicaof', 'replica-priority 0\nreplicaof'],
  ['replicaof', 'rename-command SLAVEOF ""\nrename-command REPLICAOF ""\nreplicaof'],
  ['m 5000', 'm 25000'],
];
const FAULTS = ['crash r1,s1 for 60s', 'pause r1,s2 for 40s', 'isolate r1,s1'];
const INCIDENTS = FAULTS.flatMap((fault) => EDITS.map((edit) => ({ edit, fault })));

function folderWith([from, to] = ['', '']) {
  const { files } = configFiles({
    server: 'appendonly yes\nmin-replicas-to-write 1\nmin-replicas-max-lag 3\n',
  });
  const edited = Object.entries(files).map(([name, text]) => [name, text.replace(from, to)]);
  return join(writeFiles(Object.fromEntries(edited)), 'd');
}

const jsonOf = async (...args) =>
  JSON.parse((await runCli([...args, '--runs', '1', '--workers', '1', '--json'])).out);

/** Of the run that a report tells its reader to repeat. */
const causeOfCommand = (command) => causeText(diagnosisOf(splitCommandLine(command).words.slice(2)).cause());

test.each(shareOf(INCIDENTS, 12))(
  'a comparison gives the Cause of run: $edit, $fault',
  async ({ edit, fault }) => {
    const question = ['--fault', fault, '--require', 'downtime within 20s'];
    const { variants } = await jsonOf('explore', folderWith(), folderWith(edit), ...question);
    const { cause, command } = variants[1].explainedRun;
    expect(cause).toMatch(/\.conf:\d+\)/);
    expect(cause).toBe(causeOfCommand(command));
  },
);

/** A saved run has the deployment in its own file. */
const withoutPlaces = (text) => text.replace(/ \(\S+:\d+\)/g, '').toLowerCase();

// The gate takes the Cause of `test` only if the baseline passes, which it does with the longer limit.
const GATED = ['20s', '1s'].flatMap((limit) => INCIDENTS.map((each) => ({ ...each, limit })));

test.each(shareOf(GATED, 12))(
  'the gate gives the Cause of run: $edit, $fault, $limit',
  { tags: 'long' },
  async ({ edit, fault, limit }) => {
    const question = ['--fault', fault, '--require', `downtime within ${limit}`, '--out', temporaryFolder()];
    const { baseline } = await jsonOf('test', folderWith(edit), '--baseline', folderWith(), ...question);
    const { cause, replay } = baseline.differences.find((each) => each.cause && each.replay);
    expect(cause).toMatch(/\.conf:\d+\)/);
    expect(withoutPlaces(cause)).toContain(withoutPlaces(causeOfCommand(replay)));
  },
);
