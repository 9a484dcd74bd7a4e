import { expect, it } from 'vitest';
import { eventDescription, glossaryText } from '../../../../src/cli/explanation/eventGlossary.ts';
import { formatDiagnostic } from '../../../../src/util/parsing/diagnostic.ts';
import {
  formatBytes,
  formatExactMs,
  formatList,
  formatMs,
  formatNumber,
  formatTime,
  formatTimeRange,
  pluralize,
} from '../../../../src/util/text/format.ts';
import { expectGolden } from './golden.ts';

const at = { file: 'sentinel.conf', line: 3, column: 10 };

it('formats a diagnostic with its position, found and expected values, and hint', () => {
  const texts = [
    formatDiagnostic({
      severity: 'error',
      at,
      message: 'Unrecognized sentinel configuration statement.',
      found: 'down-after-miliseconds',
      expected: 'a sentinel directive',
      hint: 'down-after-milliseconds',
    }),
    formatDiagnostic({
      severity: 'note',
      at,
      message: 'This directive has no effect here.',
      found: '',
      expected: '',
      hint: '',
    }),
  ];
  expectGolden('diagnostics', texts.join('\n'));
});

it('the glossary describes every event within the page width', () => {
  expectGolden('glossary', glossaryText(100));
  expect(eventDescription('no-such-event')).toBe('');
});

it.each([
  [formatMs(0.4), '0.4 ms'],
  [formatMs(42), '42 ms'],
  [formatMs(850), '0.85 s'],
  [formatMs(40_149), '40.1 s'],
  [formatMs(200_000), '3 min 20 s'],
  [formatExactMs(500), '500 ms'],
  [formatExactMs(2500), '2.5 s'],
  [formatExactMs(180_000), '3 min'],
  [formatTime(5056.21), '5.056 s'],
  [formatTime(-2000), '-2.000 s'],
  [formatTime(1_234_567), '1,234.567 s'],
  [formatTimeRange(-9, 6187), '0.0 to 6.2 s'],
  [formatNumber(1_234_567), '1,234,567'],
  [pluralize(1, 'write'), '1 write'],
  [pluralize(2418, 'write'), '2,418 writes'],
  [formatList(['a', 'b', 'c']), 'a, b and c'],
])('formats numbers and lists readably: %s', (actual, expected) => {
  expect(actual).toBe(expected);
});

it('rounds a size up to the next unit', () => {
  expect(formatBytes(2 ** 30 - 24)).toBe('1 GB');
});
