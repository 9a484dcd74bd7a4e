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

test.each(REPORTS)('%s has a verdict of at most three lines, and fits the screen', (name) => {
  const lines = readFileSync(`${SAVED}/${name}`, 'utf8').trimEnd().split('\n').slice(1);
  // The steps of explain follow its title without a blank line.
  expect([1, 2, 3]).toContain(lines.findIndex((line) => /^$|^ +-?\d+\.\d{3} s {2}/.test(line)));
  // check shows every error and every edit, however many there are.
  if (!['check-invalid.txt', 'check-fix.txt', 'check-unsafe-fixes.txt'].includes(name))
    expect(lines.filter((line) => !line.startsWith('--- ')).length).toBeLessThanOrEqual(30);
});

test('a verdict tells each clause once, and ends only after one', () => {
  const clauseOf = (id) =>
    fc
      .array(fc.tuple(fc.constantFrom(0, 3, 8, 40), fc.constantFrom('', '', ',', '.', ':', ' { a: b }')), {
        maxLength: 12,
      })
      .map((words) => `<${id}${words.map(([length, end]) => ` w${'x'.repeat(length)}${end}`).join('')}>`);
  const verdicts = fc.constantFrom('WARN', 'FAIL', 'INCONCLUSIVE', null);
  fc.assert(
    fc.property(verdicts, ...[...'abcdef'].map(clauseOf), (verdict, ...clauses) => {
      const [main, detail, further, reason, note, failure] = clauses;
      const { lines, rest } = warningOf([{ main, detail }, further], failure, {
        verdict,
        reason,
        notes: [note],
      });
      const head = lines.map((line) => line.trim()).join(' ');
      const told = [head, ...rest].flatMap((text) => text.match(/<[^<>]*>/g));
      expect(told.sort()).toEqual(verdict === 'WARN' ? clauses : clauses.slice(0, -1));
      expect(head).toContain(main);
      if (verdict === 'WARN') expect(head).toContain(failure);
      if (head.includes(detail) && verdict !== 'WARN' && !head.includes(reason))
        expect(lines.length).toBeLessThanOrEqual(2);
    }),
  );
});

test('a detail that does not fit becomes a sentence of the rest', () => {
  const detail = `writes ${'stop and '.repeat(12)}stop`;
  expect(warningOf([{ main: 'It passes', detail }, 'That is all.'], 'Beware.')).toEqual({
    lines: ['WARN  It passes.', '      Beware.'],
    rest: [`W${detail.slice(1)}. That is all.`],
  });
});
