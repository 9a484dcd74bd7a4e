import { expect, test } from 'vitest';
import { parseRequirement } from '../../../src/experiment/requirements/parseRequirement.ts';

test.each([
  ['downtime within 30 s', 'downtime within 30s'],
  ['downtime within 30 seconds of app', 'downtime within 30s of app'],
  ['write downtime ≤ 1 minute 30 Seconds', 'downtime within 1m30s'],
  ['downtime<=500 ms', 'downtime within 500ms'],
  ['lost writes ≥1', 'lostWrites atLeast 1'],
  ['no failover when pause @master for 2 seconds', 'no failover when pause @master for 2s'],
])('%s means %s', (spelt, plain) => {
  const [one, other] = [spelt, plain].map((text) => parseRequirement(text));
  expect([one.yaml, one.when?.faults]).toEqual([other.yaml, other.when?.faults]);
});

test('a strict comparison is refused with the corrected form', () => {
  const problems = [];
  expect(parseRequirement('downtime < 30 s', problems)).toBeNull();
  expect(problems[0].message).toContain('write downtime <= 30s');
});
