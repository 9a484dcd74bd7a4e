import { expect, test } from 'vitest';
import { unusedSettingsIn } from '../../../src/commands/explore/faults/movedParts.ts';
import type { Judged } from '../../../src/commands/explore/faults/searchRange.ts';

/** A value of a range, with one figure for the test of each seed. */
function judgedAt(value: string, figures: readonly number[]): Judged {
  const configuration = { source: { path: '.' }, settings: [{ name: 'repl-timeout', value }] };
  const results = figures.map((each) => ({
    outcomes: [{ index: 0, verdicts: [{ violation: null, value: each }] }],
  }));
  return { trial: { configuration, results } } as unknown as Judged;
}

test('a setting that changes only the runs of a later seed has played a part', () => {
  expect(unusedSettingsIn([judgedAt('5', [1, 2]), judgedAt('60', [1, 2, 3])])).toEqual(['repl-timeout']);
  expect(unusedSettingsIn([judgedAt('5', [1, 2]), judgedAt('60', [1, 9])])).toEqual([]);
});
