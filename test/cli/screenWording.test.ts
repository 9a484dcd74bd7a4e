import { expect, test } from 'vitest';
import { earlyFailureLine } from '../../src/cli/screen.ts';
import { forScreen } from '../../src/cli/screenWording.ts';

test.each([
  ['lost writes 37 → 0; write downtime 7.1 → 7.1 s.', 'lost writes 37 → 0; write downtime stays at 7.1 s.'],
  ['lost writes 1,200 → 1,200; full resyncs 1 → 0', 'lost writes stay at 1,200; full resyncs 1 → 0'],
  [
    'when a crashes, with a restart after 70 s: 5 min after the fault ended, b is down',
    'when a crashes and restarts after 70 s: even 5 min after the fault ended, b is down',
  ],
])('"%s" is reworded', (text, expected) => {
  expect(forScreen(text)).toBe(expected);
});

test.each(['lost writes 1 → 12', 'lost writes 1 → 1,200', 'write downtime 17.1 → 7.1 s'])(
  'a changed figure keeps both values: %s',
  (text) => {
    expect(forScreen(text)).toBe(text);
  },
);

test('an early failure drops a long fault instead of breaking off', () => {
  expect(earlyFailureLine(`data is lost when ${'a long name '.repeat(9)}crashes`)).toBe(
    'Found a failure: data is lost.',
  );
});
