/** With a marker in each free text of an input that loads, nothing that a command prints or writes has one. */
import { join, resolve } from 'node:path';
import { mapKeys, mapValues } from 'es-toolkit';
import { expect, test } from 'vitest';
import { runCli } from '../../support/cli.ts';
import { inEveryFormat } from '../../support/everyFormat.ts';
import { writeFiles } from '../../support/inputFiles.ts';
import { hasProgram } from '../../support/programs.ts';
import { shareOf } from '../../support/share.ts';
import { INPUTS } from './inputs.ts';
import { MARKER } from './markers.ts';

/** The words of the inputs that are passwords, comments or other free text. */
const FREE_TEXT =
  /(?<!balance |-)\b(?:first|second|third|other|text|(?<!{ name: \w+, )value|option|cache|leaving|starting|wrong|missing|words|comment|Watches|Settings|Logins|Sets|Write)\b(?! tcp-check|:)/g;

const RULES = resolve('examples/alerts/six-triggers.yml');
const QUICK = '--runs 1 --workers 1';
const CRASH = ['--fault', 'crash @master for 2s'];

/** Each runs in every format. Later calls of a list read what earlier ones have written. */
const CALLS = [
  ['run TARGET CRASH', 'explain run.json', 'lab run.json'],
  ['explain TARGET CRASH', 'lab TARGET'],
  ['check TARGET --save saved'],
  [`test TARGET ${QUICK}`],
  [`test TARGET --baseline BASELINE CRASH ${QUICK}`],
  ['survive TARGET --runs 1'],
  [`explore TARGET CRASH --vary appendonly=yes,no ${QUICK}`],
  ['alerts RULES TARGET --runs 1'],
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
    const words = { TARGET: join('new', target), BASELINE: join('old', target), CRASH, RULES };
    const texts = [];
    for (const call of calls) {
      const args = call.split(' ').flatMap((word) => words[word] ?? word);
      const { status, text } = await inEveryFormat(args, cwd);
      // Not every command takes a scenario.
      if (kind !== 'scenario') expect(status, text).toBeLessThan(2);
      texts.push(text);
    }
    if (calls[0].startsWith('check')) {
      const { out, err } = await runCli(['check', words.TARGET, '--fix', '--unsafe-fixes'], { cwd });
      texts.push(out, err);
    }
    expect(texts.join('\n').match(MARKER) ?? []).toEqual([]);
  },
);
