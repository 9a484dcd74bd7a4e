/** `explore` answers about the current configuration, and claims only what its runs show. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { sameRunsText } from '../../../src/commands/explore/shared/unusedSettings.ts';
import { statusOf } from '../../../src/commands/explore/yearly/report/variantRows.ts';
import { splitCommandLine } from '../../../src/input/compose/parser/commandLine.ts';
import { parseOutput, runCli } from '../../support/cli.ts';
import { onlyFaultsArgs } from '../../support/fewFaults.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

async function explored(line: string, ...more: string[]) {
  const out = join(temporaryFolder(), 'found');
  const words = [...splitCommandLine(line).words, ...more];
  return parseOutput(await runCli(['explore', ...words, '--workers', '1', '--json', '--out', out]));
}

test.each([
  ['downtime within 5s', 'FAIL', 1, /^The current configuration does not meet/],
  ['downtime within 9s', 'PASS', 0, /^The current configuration meets/],
])(
  'without variants, the current configuration decides "%s"',
  async (threshold, verdict, status, sentence) => {
    const answer = await explored(`example:basic --fault "crash @master" --require "${threshold}" --runs 2`);
    expect(new Set(answer.variants.map((each) => each.verdict))).toEqual(new Set(['PASS', 'FAIL']));
    expect(answer).toMatchObject({ verdict, status });
    expect(answer.sentences[0]).toMatch(sentence);
    expect(answer.question).toMatch(/^Does the current configuration meet/);
  },
);

test('a year without variants begins with the current configuration', async () => {
  const question = 'example:basic --require "downtime within 5s" --runs 1';
  const { sentences } = await explored(question, ...onlyFaultsArgs('crash'));
  expect(sentences[0]).toMatch(/^The current configuration does not meet/);
});

test.each([
  ['1mb..4mb', 'partition redis-3 for 30s', true],
  ['1mb,64mb', 'partition redis-3 for 30s', true],
  ['1mb,64mb', 'shutdown redis-3 for 10s', false],
])('the backlog of %s under "%s" is unused: %s', async (values, fault, isUnused) => {
  const { sentences } = await explored(
    `example:basic --change load=1mb/s --change appendonly=no --change "save=3600 1" --vary repl-backlog-size=${values} --fault "${fault}" --require "no full resync" --runs 1`,
  );
  expect(sentences.includes(sameRunsText('repl-backlog-size'))).toBe(isUnused);
});

test('a year says that a setting played no part', async () => {
  const { sentences } = await explored(
    'example:basic --vary repl-backlog-ttl=7200 --runs 1',
    ...onlyFaultsArgs('stall'),
  );
  expect(sentences).toContain(sameRunsText('repl-backlog-ttl'));
});

test('a variant is not marked for a check that the current configuration fails too', {
  tags: 'long',
}, async () => {
  const answer = await explored(
    'example:redis-ha --vary down-after-milliseconds=30s --runs 100',
    ...onlyFaultsArgs('stall'),
  );
  const variant = answer.variants.find(({ isCurrent }) => !isCurrent);
  expect(variant).toMatchObject({ testFailure: expect.any(String), sharesTestFailure: true });
  expect(statusOf(answer, variant)).toBe('better');
  expect(answer.knownFailures.filter(({ variantNames }) => variantNames)).toEqual([]);
});

test('a change is advised from assumed rates only if other rates do not reverse it', {
  tags: 'long',
}, async () => {
  const question = 'example:basic --vary down-after-milliseconds=10s --runs 100';
  const assumed = await explored(question);
  expect(assumed).toMatchObject({ decision: 'change', dependsOnRates: true });
  expect(assumed.sentences[0]).toMatch(/pause .* but a master crash/);
  const given = await explored(question, ...onlyFaultsArgs('stall'));
  expect(given.sentences[0]).toMatch(/^Set /);
});
