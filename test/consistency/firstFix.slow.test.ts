/**
 * Follows the first Fix of `test` as a user would, and tests again.
 * @module-tag long
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import { expect } from 'vitest';
import { parse, stringify } from 'yaml';
import { prepare } from '../../src/load/prepare.ts';
import { failedWorstFirst } from '../../src/verdict/faultSummary.ts';
import { judgeTest } from '../support/judging.ts';
import { runInFormats } from '../support/stages.ts';
import { temporaryFolder } from '../support/temporaryFolder.ts';
import { cli, defective, law, WARNINGS, writeDeployment } from './laws.ts';

const namesIn = (list) => list.split(/, | and /);

/** The edits of the Compose file that `check --fix` does not make for a warning, by their printed words. */
const EDITS = [
  [
    /^Give (\S+) the master name (\w+)/,
    ({ services }, app, name) => Object.assign(services[app].environment, { REDIS_MASTER_NAME: name }),
  ],
  [
    /^Give (\S+) a client that asks (.*) for the master (\w+)/,
    ({ services }, app, sentinels, name) => {
      const REDIS_SENTINELS = namesIn(sentinels)
        .map((each) => `${each}:26379`)
        .join();
      services[app].environment = { REDIS_SENTINELS, REDIS_MASTER_NAME: name };
    },
  ],
  [
    /^Use ioredis\S* \{ (.*?) \}\. /,
    (compose, options) => {
      const app = Object.keys(compose.services).find((name) => name.startsWith('web'));
      compose['x-sentinelsim'] = {
        ...compose['x-sentinelsim'],
        clientOptions: { [app]: parse(`{ ${options} }`) },
      };
    },
  ],
  [
    /^Set restart: (\S+) on (.*?)\. /,
    ({ services }, restart, names) =>
      namesIn(names).map((name) => Object.assign(services[name], { restart })),
  ],
];

function applyWords(fix, folder) {
  const [words, edit] = EDITS.find(([each]) => each.test(fix)) ?? [];
  expect(edit, `an edit for "${fix}"`).toBeDefined();
  const file = join(folder, 'compose.yaml');
  const compose = parse(readFileSync(file, 'utf8'));
  edit(compose, ...words.exec(fix).slice(1));
  writeFileSync(file, stringify(compose));
}

/** What is not checked has no fix. A second finding gives the report something to confuse the first with. */
const warnings = fc.constantFrom(...Object.keys(WARNINGS).filter((name) => WARNINGS[name].edit));
const cases = fc.tuple(defective, warnings, fc.boolean()).map(([drawn, warning, fails]) => ({
  ...drawn,
  change: [fails ? drawn.change : 'no restart policy', warning],
}));

law(
  'the first Fix of test removes its headline, or the report says what remains',
  cases,
  2,
  async (drawn) => {
    const folder = writeDeployment(drawn);
    const args = ['test', folder, '--workers', '1', '--out', temporaryFolder()];
    const [{ out: screen }, { out: json }] = await runInFormats(args, [[], ['--json']]);
    const {
      advice,
      laws,
      knownFailures: [first],
    } = JSON.parse(json);
    const rows = [...screen.matchAll(/^Fix +(.*(?:\n {9}.*)*)/gm)].map(([, row]) => row);
    const fix = rows.join(' ').replace(/\s+/g, ' ');
    if (advice && !advice.fixFlags) return void expect(fix, screen).toMatch(/not simulated|None was found/);
    if (advice) await cli(['check', folder, ...advice.fixFlags, '--yes']);
    else applyWords(fix, folder);

    const { summary, knownFailures } = await judgeTest(prepare(folder));
    if (!advice)
      expect(
        knownFailures.map(({ code }) => code),
        screen,
      ).not.toContain(first.code);
    for (const { check } of failedWorstFirst(summary.findings))
      expect(fix.split(/still fails?:/)[1] ?? '', screen).toContain(
        laws.find(({ name }) => name === check.name).title,
      );
  },
);
