/** A marker at any position of an input's files reaches no error, note or finding, and nothing that is stored. */
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { embedScenario } from '../../../src/lab/embeddedScenario.ts';
import { COMMON_RULES, FILE_RULES } from '../../../src/lint/allRules.ts';
import { findAll } from '../../../src/lint/runRules.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { InputError, readOrError } from '../../../src/util/parsing/diagnostic.ts';
import { loadLintContext } from '../../../src/verdict/check/loadLintContext.ts';
import { writeFiles } from '../../support/inputFiles.ts';
import { hasProgram } from '../../support/programs.ts';
import { shareOf } from '../../support/share.ts';
import { INPUTS } from './inputs.ts';
import { MARKER, withMarkers } from './markers.ts';

/** Where the reader has parsed a marker as the name of a service, a variable or function, a user, a value of a chart or a key. */
const AS_NAME =
  /(?:the service|variable|a function,|a filter,|the lookup|the value) [\w /]*(?:qvz|7391)[\w/]*|\w+: parameter not set|"AUTH","[^"]*","secret|\b(?:auth|replica|sentinel)\.[\w.]*qvz\w*|"(?:%\w+)?[~&][^"]*"/gi;

/** What the reports of all commands are made from. The law on every output covers the rest. */
function outputsOf(path) {
  const checked = readOrError(() => {
    const context = loadLintContext(path, {});
    return [context.problems, findAll(context, [...FILE_RULES, ...COMMON_RULES], () => true)].flat();
  });
  const prepared = readOrError(() => prepare(path));
  const told = [checked instanceof InputError ? checked.diagnostics : checked];
  if (prepared instanceof InputError) told.push(prepared.diagnostics);
  else told.push(prepared.scenario.deployment.notes);
  const texts = told
    .flat()
    .flatMap(({ message, found, expected, hint, quoted, notChecked, fix, allowId }) => [
      ...[message, found, expected, hint, quoted, notChecked, fix, allowId],
    ]);
  const isLoaded = !(prepared instanceof InputError);
  return { isLoaded, text: [...texts, isLoaded ? embedScenario(prepared).json : ''].join('\n') };
}

describe.each(INPUTS)('$kind', ({ files, target, names, program, planted = Object.keys(files) }) => {
  const isSkipped = program !== undefined && !hasProgram(program, '', 'version');

  test.skipIf(isSkipped)('load without a marker', () => {
    const path = join(writeFiles(files), target);
    expect(readOrError(() => prepare(path)).diagnostics).toBeUndefined();
  });

  test.skipIf(isSkipped).each(planted)(
    'show no marker in %s',
    (file) => {
      const leaks = shareOf(withMarkers(files[file], names), 23).flatMap(({ text, line }) => {
        const found = outputsOf(join(writeFiles({ ...files, [file]: text }), target))
          .text.replace(AS_NAME, '')
          .match(MARKER);
        return [...new Set(found)].map((each) => `${line}  =>  ${each}`);
      });
      expect(leaks).toEqual([]);
    },
    0,
  );
});
