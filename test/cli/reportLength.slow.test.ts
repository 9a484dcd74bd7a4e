import { expect, test } from 'vitest';
import { briefDiagnosticLines } from '../../src/cli/briefDiagnostics.ts';
import { linesLeftAfter } from '../../src/cli/reportLength.ts';

const diagnostic = (severity, message, hint = '') => ({
  at: { file: 'a.conf', line: 1, column: 1 },
  ...{ severity, message, hint, found: '', expected: '' },
});

test('a warning takes as many lines as the terminal shows', () => {
  expect(linesLeftAfter([])).toBe(30);
  expect(linesLeftAfter(['one\ntwo', 'x'.repeat(100), 'x'.repeat(101)])).toBe(25);
  expect(linesLeftAfter(['one'], true)).toBe(Number.POSITIVE_INFINITY);
});

test('brief diagnostics show warnings before notes, and shorten one that is too long', () => {
  const lines = briefDiagnosticLines([diagnostic('note', 'a'), diagnostic('warning', 'word '.repeat(99))], 3);
  expect(lines[0]).toContain('warning: word');
  expect(lines.slice(2)).toEqual(['  … (--verbose shows the rest)', 'and 1 more (--verbose shows all)']);
});

test.each([
  ['add the logs', 'Add the logs'],
  ['--name a=b', '--name a=b'],
  ['redis-1 needs a password', 'redis-1 needs a password'],
])('the hint "%s" is shown as "Fix: %s"', (hint, fix) => {
  const lines = briefDiagnosticLines([diagnostic('warning', 'a', hint)], 3, { withHints: true });
  expect(lines[1]).toBe(`  Fix: ${fix}`);
});
