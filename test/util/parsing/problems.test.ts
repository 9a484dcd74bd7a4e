import { expect, test } from 'vitest';
import { z } from 'zod';
import {
  addError,
  fileStart,
  lookalikeWarnings,
  warnOfLookalike,
} from '../../../src/util/parsing/problems.ts';
import { validateYaml } from '../../../src/util/parsing/validateYaml.ts';
import { readYaml } from '../../../src/util/parsing/yamlTree.ts';

test.each([
  ['a\u00a0', 0],
  ['a', 1],
])('an error about %j leaves %i warnings of a lookalike on its line', (found, count) => {
  const problems = [];
  warnOfLookalike(problems, fileStart('f'), 'a\u00a0', 'the value', 'Redis');
  addError(problems, fileStart('f'), 'bad value', { found });
  expect(lookalikeWarnings(problems)).toHaveLength(count);
});

test('the hint for an unknown key does not repeat the expected keys', () => {
  const problems = [];
  validateYaml(
    z.strictObject({ port: z.number().optional() }),
    readYaml('colour: 1', 'f', problems)!,
    problems,
  );
  expect(problems).toMatchObject([
    { expected: 'one of port', hint: 'use one of these keys, or remove this one' },
  ]);
});
