/** Plants a password and an odd name in the input of every command, and searches all output for them. */
import fc from 'fast-check';
import { SaxesParser } from 'saxes';
import { beforeAll, expect, test } from 'vitest';
import { sha256 } from '../../models/acl/sha256.ts';
import { ACTIVE_TEXT, oddNames } from '../support/oddNames.ts';
import { everyOutput } from './everyOutput.ts';

const PASSWORD = 'Zq7plant';
/** A file name has neither of these characters. */
const NAME = `=a\x1b[31m\n::error::b${fc.sample(oddNames, 2).join('').replace(/[\0/]/g, '')}z`;

let calls = [];
let files = [];
beforeAll(async () => {
  ({ calls, files } = await everyOutput(NAME, PASSWORD));
});

const outputsOf = () => [
  ...calls.map(({ line, out, err }) => [line, out + err]),
  ...files.map(({ file, text }) => [file, `${file}\n${text}`]),
];

test('the commands accept the input, apart from what is invalid on purpose', () => {
  expect(calls.filter(({ status }) => status > 1).map(({ line, status }) => [line, status])).toEqual([
    ['check invalid --verbose', 2],
    ['worker unknown://user:PASSWORD-queue@', 2],
  ]);
  expect(calls.find(({ line }) => line.includes('--fix')).out).toContain('+ masterauth ');
  expect(files.map(({ file }) => file)).toEqual(
    expect.arrayContaining([
      expect.stringMatching(/^found\/(worst|counterexample)-/),
      'session-1.yaml',
      'study.html',
      'lab.html',
    ]),
  );
});

test('no output has a password or its digest', () => {
  const secret = new RegExp(`[Zz]q7pla|${sha256(PASSWORD)}|${sha256(`${PASSWORD}-acl`)}`);
  const leaks = outputsOf().flatMap(([source, text]) => {
    // A terminal answers what its user asks.
    if (source.startsWith('shell ')) return [];
    const at = text.search(secret);
    return at < 0 ? [] : [[source, text.slice(Math.max(0, at - 60), at + 20)]];
  });
  expect(leaks).toEqual([]);
});

test('no name acts on a terminal or a CI runner, or begins a line of its own', () => {
  const isActive = (text) => ACTIVE_TEXT.test(text) || /^\s*\\u003a:error::b/m.test(text);
  const active = calls.filter(({ line, out, err }) => isActive(line.includes('--csv') ? err : out + err));
  expect(active.map(({ line }) => line)).toEqual([]);
});

test('JSON and XML parse, and have the name as it was given', () => {
  const stdoutOf = (pattern) => calls.filter(({ line }) => pattern.test(line)).map(({ out }) => out);
  for (const text of stdoutOf(/--json|--format (json|sarif)/)) JSON.parse(text);
  expect(JSON.parse(stdoutOf(/--format json/)[0]).target).toBe(NAME);
  expect(JSON.parse(stdoutOf(/--runs 2 --json/)[0]).runs[1].scenario).toBe(NAME);
  for (const xml of [...stdoutOf(/--format junit/), files.find(({ file }) => file === 'junit.xml').text]) {
    const classNames = [];
    const parser = new SaxesParser();
    parser.on('attribute', ({ name, value }) => name === 'classname' && classNames.push(value));
    parser.write(xml).close();
    expect(classNames[0]).toMatch(/^=a\\u001b\[31m\n::error::b.*z$/s);
  }
});
