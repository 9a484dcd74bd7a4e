/** Whether a threshold is met does not depend on the seed of `test`. */
import { expect, test } from 'vitest';
import { shareOf } from '../../support/share.ts';
import { testResultOf } from '../../support/stages.ts';

const FAST = ['example:basic', '--change', 'down-after-milliseconds=2s', '--change', 'failover-timeout=10s'];
const SEEDS = [1, 2, 3, 4, 5, 6];

const resultOf = (target, threshold, ...flags) =>
  testResultOf(...target, '--require', threshold, '--set', 'allow=survives-restarts', ...flags);

/** A partitioned master takes writes for 3 to 5 s, so only a few runs lose more than 44. */
const THRESHOLDS = [
  [FAST, 'lostWrites atMost 45', true],
  [['example:basic'], 'lostWrites atMost 44', true],
  [FAST, 'lostWrites atMost 44 when partition host-1 for 20s', true],
  [FAST, 'lostWrites atMost 55', false],
  [['example:basic'], 'downtime within 12s', true],
  [['example:recommended'], 'lostWrites atMost 44', true],
];
const CASES = THRESHOLDS.flatMap((row) => SEEDS.map((seed) => [...row, seed]));

test.each(shareOf(CASES, 11))(
  'on %j, "%s" fails: %s, with seed %i',
  { tags: 'long' },
  async (target, threshold, fails, seed) => {
    const { verdict } = await resultOf(target, threshold, '--seed', `${seed}`, '--workers', '1');
    expect(verdict === 'FAIL').toBe(fails);
  },
);
