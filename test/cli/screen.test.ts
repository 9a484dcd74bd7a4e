import { readdirSync, readFileSync } from 'node:fs';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { headlineOf } from '../../src/cli/screen.ts';
import { createPaint } from '../../src/util/text/terminalColours.ts';

const paint = createPaint(false);
const warningOf = (result, text, more = {}) =>
  headlineOf(
    { verdict: 'WARN', result, knownFailures: [{ source: 'run', code: 'a', text }], ...more },
    paint,
  );

const SAVED = 'test/cli/savedOutputs';
const REPORTS = readdirSync(SAVED).filter((name) => !/json|help|shell|run-invalid/.test(name));

test.each(REPORTS)('%s has a verdict of at most two lines, and fits the screen', (name) => {
  const lines = readFileSync(`${SAVED}/${name}`, 'utf8').trimEnd().split('\n').slice(1);
  // The steps of explain follow its title without a blank line.
  expect([1, 2]).toContain(lines.findIndex((line) => /^$|^ +-?\d+\.\d{3} s {2}/.test(line)));
  // check shows every error and every edit, however many there are.
  if (!['check-invalid.txt', 'check-fix.txt', 'check-unsafe-fixes.txt'].includes(name))
    expect(lines.filter((line) => !line.startsWith('--- ')).length).toBeLessThanOrEqual(30);
});

test('any verdict has at most two lines, and loses no word', () => {
  const textOf = (id) =>
    fc
      .array(fc.tuple(fc.constantFrom(0, 3, 8, 60, 120), fc.constantFrom('', '', ',', '.', ':', ' (a: b)')), {
        minLength: 1,
        maxLength: 30,
      })
      .map((words) =>
        words.map(([length, end], index) => `${index}${id}${'x'.repeat(length)}${end}`).join(' '),
      );
  const verdicts = fc.constantFrom('WARN', 'FAIL', 'INCONCLUSIVE', null);
  fc.assert(
    fc.property(verdicts, ...['a', 'b', 'c', 'd'].map(textOf), (verdict, result, failure, reason, note) => {
      const { lines, rest } = warningOf(result, failure, { verdict, reason, notes: [note] });
      const wordsOf = (...texts) => texts.join(' ').match(/\d+[a-d]x*/g);
      expect(lines.length).toBeLessThanOrEqual(2);
      expect(wordsOf(...lines, ...rest)).toEqual(
        expect.arrayContaining(wordsOf(result, reason, note, verdict === 'WARN' ? failure : '')),
      );
    }),
  );
});

test.each([
  ['Writes stop (a.conf:1: twice) for a day:', /^ {6}Writes stop for a day\.$/],
  ['With quorum 3, not checked (a.conf:1):', /^ {6}With quorum 3, not checked: word .* …$/],
])('a long warning that starts with "%s" is shown in brief, then in full', (start, brief) => {
  const text = `${start}${' word'.repeat(30)}.`;
  expect(warningOf('Passed.', text)).toEqual({
    lines: ['WARN  Passed.', expect.stringMatching(brief)],
    rest: [text],
  });
});
