import { expect, test } from 'vitest';
import { printConfigWarnings } from '../../src/cli/printing.ts';

function printedLines(notes, ...rest) {
  let text = '';
  const stream = {
    write: (part) => {
      text += part;
      return true;
    },
    once: () => {},
  };
  printConfigWarnings({ out: stream, err: stream, colour: false }, notes, 'my folder', ...rest);
  return text.trimEnd().split('\n');
}

const note = (found, rule) => ({
  severity: 'note',
  at: { file: 'a.conf', line: 1, column: 1 },
  message: 'not simulated',
  found,
  expected: '',
  hint: 'remove it',
  rule,
});

test('reduces findings of check to one line, with a command that has the load options', () => {
  expect(printedLines([note('', 'a'), note('', 'b'), note('', 'a')], false, { file: ['more.yml'] })).toEqual([
    "The configuration has warnings. See: sentinelsim check 'my folder' --file more.yml",
  ]);
  const many = Array.from({ length: 20 }, (_, index) => note('', `a-long-rule-id-${index}`));
  expect(printedLines(many)).toEqual(["The configuration has warnings. See: sentinelsim check 'my folder'"]);
});

test('prints three other notes and counts the rest, unless verbose', () => {
  const notes = ['v', 'w', 'x', 'y', 'z'].map((found) => note(found));
  expect(printedLines(notes)).toEqual([
    'a.conf:1:1: note: not simulated (v)',
    'a.conf:1:1: note: not simulated (w)',
    'a.conf:1:1: note: not simulated (x)',
    'and 2 more (--verbose shows all)',
  ]);
  expect(printedLines(notes, true).filter((line) => line.includes('remove it'))).toHaveLength(5);
});
