import { expect, test } from 'vitest';
import { collectRequirements } from '../../../src/experiment/requirements/requirements.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { needsMoreSeeds } from '../../../src/verdict/search/moreSeeds.ts';

test.each([
  ['lostWrites atMost 45', [30, 40, 35], true],
  ['lostWrites atMost 45', [40, 40, 40], false],
  ['lostWrites atMost 45', [30, 46, 35], false],
  ['lostWrites atMost 45', [0, 30, 10], false],
  ['lostWrites atMost 45', [0, ...Array(10).fill(40)], false],
  ['p90 lostWrites atMost 45', [30, 40, 35], false],
  ['lostWrites atMost 0', [0, 0], false],
])('"%s" after the figures %j needs more seeds: %s', (text, figures, expected) => {
  const [requirement] = collectRequirements(prepare('example:basic'), [text], {
    hasFile: false,
    isOwnTimeline: false,
  });
  expect(needsMoreSeeds(requirement, figures)).toBe(expected);
});
