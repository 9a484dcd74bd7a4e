/** With a marker in each free text of an input that loads, nothing that a command prints or writes has one. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { mapKeys, mapValues } from 'es-toolkit';
import { expect, test } from 'vitest';
import { unpacked } from '../../cli/everyOutput.ts';
import { runCli } from '../../support/cli.ts';
import { writeFiles } from '../../support/inputFiles.ts';
import { hasProgram } from '../../support/programs.ts';
import { shareOf } from '../../support/share.ts';
import { INPUTS } from './inputs.ts';
import { MARKER } from './markers.ts';

/** The words of the inputs that are passwords, comments or other free text. */
const FREE_TEXT =
  /(?<!balance |-)\b(?:first|second|third|other|text|(?<!{ name: \w+, )value|option|cache|leaving|starting|wrong|missing|words|comment|Watches|Settings|Logins|Sets|Write)\b(?! tcp-check|:)/g;

const QUICK = '--runs 1 --workers 1';
const CRASH = ['--fault', 'crash @master for 2s'];

/** Later calls of a list read what earlier ones have written. */
const CALLS = [
  [
    'run TARGET CRASH --verbose --out run.json',
    'explain run.json --verbose',
    'lab run.json --export stored.html',
  ],
  ['run TARGET CRASH --trace messages', 'explain TARGET CRASH --json', 'lab TARGET --export lab.html'],
  [
    'check TARGET --verbose --save saved',
    ...['json', 'sarif', 'junit', 'github'].map((each) => `check TARGET --format ${each}`),
  ],
  ['check TARGET --fix --unsafe-fixes'],
  [`test TARGET ${QUICK} --verbose --junit junit.xml`, `test TARGET ${QUICK} --json`],
  [
    `test TARGET --baseline BASELINE CRASH ${QUICK} --verbose`,
    `test TARGET --baseline BASELINE CRASH ${QUICK} --md`,
  ],
  ['survive TARGET --runs 1 --verbose --html survive.html'],
  [`explore TARGET CRASH --vary appendonly=yes,no ${QUICK} --json --html study.html`],
];

const withMarkers = (files, version) =>
  mapValues(files, (text) => text.replace(FREE_TEXT, (word) => `qvz${version}${word.toLowerCase()}`));

const cases = INPUTS.flatMap((input) => CALLS.map((calls) => ({ ...input, calls, call: calls[0] })));

test.for(shareOf(cases, 27))(
  '$kind: $call',
  { tags: 'long', timeout: 0 },
  async ({ files, target, program, calls, kind }, { skip }) => {
    skip(program !== undefined && !hasProgram(program, '', 'version'));
    const given = {
      ...mapKeys(withMarkers(files, 'a'), (_, name) => `new/${name}`),
      ...mapKeys(withMarkers(files, 'b'), (_, name) => `old/${name}`),
    };
    const cwd = writeFiles(given);
    const words = { TARGET: join('new', target), BASELINE: join('old', target), CRASH };
    const texts = [];
    for (const call of calls) {
      const args = call.split(' ').flatMap((word) => words[word] ?? word);
      const { status, out, err } = await runCli(args, { cwd });
      // Not every command takes a scenario.
      if (kind !== 'scenario') expect(status, err).toBeLessThan(2);
      texts.push(out, err);
    }
    const written = readdirSync(cwd, { recursive: true })
      .filter((file) => !Object.hasOwn(given, file) && statSync(join(cwd, file)).isFile())
      .map((file) => readFileSync(join(cwd, file), 'utf8'));
    expect([...texts, ...written, ...written.flatMap(unpacked)].join('\n').match(MARKER) ?? []).toEqual([]);
  },
);
