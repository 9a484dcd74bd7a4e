/** A comparison explains its own failure as `run` does, and tells what the files have anyway at its end. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { faultStudyPage } from '../../../src/commands/explore/faults/report/page.ts';
import { faultStudyMarkdown, faultStudyText } from '../../../src/commands/explore/faults/report/text.ts';
import { splitCommandLine } from '../../../src/input/compose/parser/commandLine.ts';
import { createPaint } from '../../../src/util/text/terminalColours.ts';
import { rowOf, unwrapped } from '../../diagnosis/screenRows.ts';
import { runCli } from '../../support/cli.ts';
import { onlyFaultsArgs } from '../../support/fewFaults.ts';
import { writeFiles } from '../../support/inputFiles.ts';

const outOf = async (line) => (await runCli(splitCommandLine(line).words)).out;
const compared = async (line) => JSON.parse(await outOf(`explore ${line} --workers 1 --json`));
const screenOf = (answer) => faultStudyText(answer, createPaint(false), 30);
const explainedRunOf = ({ variants }) => variants.find((each) => each.explainedRun).explainedRun;

test('a warning about the files has no row Fix, and follows the answer in every format', async () => {
  const answer = await compared('example:redis-ha --vary replicas=1,2 --fault "crash @master" --runs 1');
  const warning = 'cannot persist its role';
  const screen = faultStudyText(answer, createPaint(false), Infinity);
  expect(answer).toMatchObject({
    verdict: 'WARN',
    knownFailures: expect.arrayContaining([
      expect.objectContaining({ code: 'roles-not-kept', isOfFiles: true }),
    ]),
  });
  expect(rowOf(screen, 'Fix')).toBe('');
  for (const text of [screen, faultStudyMarkdown(answer), faultStudyPage(answer)].map(unwrapped))
    expect(text.indexOf(warning)).toBeGreaterThan(text.lastIndexOf('Downtime and lost writes are typical'));
});

test('a finding that only a variant has is charged to it', async () => {
  const { knownFailures } = await compared(
    'example:basic --vary quorum=2,3 --fault "crash @master" --runs 1',
  );
  expect(knownFailures).toMatchObject([{ code: 'quorum-needs-all', at: { file: '--change quorum=3' } }]);
  expect(knownFailures[0].text).toMatch(/^With quorum 3, /);
  expect(knownFailures[0].isOfFiles).toBeUndefined();
});

/** A copy of the basic example, with each file edited. */
const basicWith = (edit) =>
  writeFiles(
    Object.fromEntries(
      readdirSync('examples/basic').map((name) => [
        name,
        edit(readFileSync(`examples/basic/${name}`, 'utf8'), name),
      ]),
    ),
  );
const withoutCandidates = () =>
  basicWith((text, name) => (/^redis-[23]/.test(name) ? `${text}replica-priority 0\n` : text));

test('the defect of a second target is not charged to the first', { tags: 'long' }, async () => {
  const quorum3 = basicWith((text) => text.replace(/^(sentinel monitor .*) 2$/m, '$1 3'));
  const year = onlyFaultsArgs('crash').join(' ');
  const screen = await outOf(`explore ${withoutCandidates()} ${quorum3} ${year} --runs 12 --workers 1`);
  expect(rowOf(screen, 'Cause')).toMatch(/^Quorum 3/);
  expect(unwrapped(screen)).toMatch(/Warning The files fail .*replica-priority 0/);
});

test('a failed built-in check keeps its cause and its fix in the JSON', async () => {
  const { knownFailures } = await compared(
    `${withoutCandidates()} --vary hz=10,20 --fault "crash @master" --require "no failover" --runs 1`,
  );
  expect(knownFailures[0]).toMatchObject({
    cause: expect.stringContaining('replica-priority 0'),
    fix: expect.stringContaining('replica-priority'),
  });
});

test.each([
  [
    'a setting',
    'example:basic --change quorum=3 --vary hz=10,20 --fault "down host-1" --runs 1',
    /quorum 3 .*\(--change quorum=3\)/,
  ],
  [
    'a defect of the files',
    'examples/causes/priority-zero.yaml --vary hz=10,20 --runs 1 --require "downtime within 10s" --fault "crash s3"',
    /priority-zero.yaml:\d/,
  ],
])(
  'if all variants fail for %s, the current one gets the Cause and the Fix of run',
  async (_, line, reason) => {
    const answer = await compared(line);
    const { command, cause } = explainedRunOf(answer);
    const [screen, ofRun] = [screenOf(answer), await outOf(command.replace('sentinelsim ', ''))];
    expect(cause).toMatch(reason);
    expect(rowOf(screen, 'Cause')).toBe(`With the current configuration (seed 1): ${cause}.`);
    expect(rowOf(ofRun, 'Cause').toLowerCase()).toBe(`${cause}.`.toLowerCase());
    expect(rowOf(screen, 'Fix')).toBe(rowOf(ofRun, 'Fix'));
    expect(rowOf(screen, 'Fix')).not.toBe('');
  },
);

test('the Cause is that of a run in which writes do not resume, with its defect', async () => {
  const answer = await compared(
    'example:redis-ha --change hosts=1 --vary hz=10,20 --fault "down host-1 for 30s" --runs 6',
  );
  const { seed, cause } = explainedRunOf(answer);
  expect(answer.variants[0].figures[0].runs).toContainEqual(
    expect.objectContaining({ seed, isLowerBound: true }),
  );
  expect(cause).toMatch(/\.(?:yml|conf):\d+\)/);
});

test('the options of a client stay whole in a long headline', async () => {
  const clients = [
    'ioredis { failoverDetector: true }',
    'ioredis { commandTimeout: 2000, connectTimeout: 9000 }',
  ];
  const flags = clients.map((each) => `--client "${each}"`).join(' ');
  const answer = await compared(`example:redis-ha ${flags} --fault "pause @master for 60s" --runs 1`);
  expect(unwrapped(screenOf(answer).split('\n\n')[0])).toContain(answer.sentences[0]);
  for (const client of clients) expect(answer.sentences[0]).toContain(client);
});

test('the option that has set a wrong value does not read as its fix', async () => {
  const answer = await compared('example:basic --vary quorum=2,3 --fault "pause @master for 2s" --runs 1');
  expect(rowOf(screenOf(answer), 'Warning')).toContain('to 2 (instead of --change quorum=3)');
});
