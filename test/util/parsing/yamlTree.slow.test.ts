import { expect, test } from 'vitest';
import { formatDiagnostic } from '../../../src/util/parsing/diagnostic.ts';
import type { Problems } from '../../../src/util/parsing/problems.ts';
import { readYaml, toPlain } from '../../../src/util/parsing/yamlTree.ts';

function errorsOf(text: string): string[] {
  const problems: Problems = [];
  readYaml(text, 'f', problems);
  return problems.map(formatDiagnostic);
}

test.for([
  ['a:\n\tb: 1\n', '2:1', 'spaces instead of tabs'],
  ['a:\n  b: 1\n   c: 2\n', '3:4', 'indent this line'],
  ['a:\n    b: 1\n  c: 2\n', '3:', 'indent this line'],
  ['kill: @master\n', '1:7', 'single quotes'],
  ['about: test: one\n', '1:8', 'contains a colon'],
  ['a: 1\nb:2\nc: 3\n', '2:1', 'a space after the colon'],
  ['a: "x\nb: 1\nc: 2\n', '1:4', 'add the closing "'],
  ['a: { b: [1] \nc: 2\n', '1:4', 'add the closing }'],
  ['a: { b: 1 c: 2 }\n', '1:', 'commas'],
  ['path: "C:\\Users\\me"\n', '1:10', 'backslash'],
  ['files: *.yml\n', '1:8', 'in quotes'],
  ['a:\n  b: 1\n\u00a0\u00a0c: 2\n  d: 3\n', '3:1', 'non-breaking space'],
  ['a: 1\nb:\u00a02\nc: 3\n', '2:1', 'non-breaking space'],
  ['about: “a: b”\n', '1:8', 'curly quote'],
  ['a: 1\n<<<<<<< HEAD\nb: 1\n=======\nb: 2\n>>>>>>> other\n', '2:1', 'merge conflict'],
  ['```yaml\na: 1\n```\n', '1:1', 'Markdown fence'],
  ['a: 1\n---\nb: 2\n', '3:1', 'second YAML document'],
  [`${'- '.repeat(100_000)}a`, '1:', 'nested too deeply'],
  ['['.repeat(100_000), '1:', 'nested too deeply'],
  ['a: &a [*a]\n', '1:8', 'no anchor of this name'],
  [`a: &a ${'x'.repeat(100_000)}\nb: [${'*a, '.repeat(1_000)}]\n`, '2:', 'too large after alias expansion'],
  ['- a\n'.repeat(500_000), '400001:', 'too large'],
])('mistake %# gets one error that says what to change', ([text, position, advice]) => {
  const [error, ...others] = errorsOf(text!);
  expect(error).toContain(`f:${position}`);
  expect(error).toContain(advice);
  expect(others).toEqual([]);
});

test('brackets in strings are not nesting, and empty documents do not count', () => {
  expect(errorsOf(`---\n---\na: "${'['.repeat(5_000)}"\n---\n`)).toEqual([]);
});

test('a file of 3 MB is read completely', () => {
  const entries = Array.from({ length: 3_000 }, (_, index) => ({ id: index, list: [1, 'x'.repeat(1_000)] }));
  const text = entries
    .map(({ id, list }) => `- id: ${id} # a comment\n  list: [${list.join(', ')}]\n`)
    .join('');
  expect(toPlain(readYaml(text, 'f', [])!)).toEqual(entries);
});
