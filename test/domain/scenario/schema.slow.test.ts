import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { scenarioJsonSchema } from '../../../scripts/generate/scenarios/jsonSchema.ts';
import {
  describeInvalidDuration,
  parseDuration,
  parseDurationRange,
} from '../../../src/util/text/durations.ts';

test('scenario.schema.json is up to date (npx tsx scripts/generate/schema.ts writes it)', () => {
  expect(readFileSync('scenario.schema.json', 'utf8')).toBe(scenarioJsonSchema());
});

test.each([
  ['500us', 500],
  ['20ms', 20_000],
  ['1.5s', 1_500_000],
  ['3m', 180_000_000],
  ['1h', 3_600_000_000],
  ['-2s', -2_000_000],
  ['5', null],
  ['5 s', 5_000_000],
  ['-1 Minute 30 sec', -90_000_000],
  ['50 µs', 50],
  ['1 5s', null],
  ['5 months', null],
  ['1e3s', null],
  ['9999999h', null],
])('parses the duration %s as %s us', (text, expected) => {
  expect(parseDuration(text)).toBe(expected);
});

test.each([
  ['15s..25s', { min: 15_000_000, max: 25_000_000 }],
  ['3s', { min: 3_000_000, max: 3_000_000 }],
  ['3s..1s', null],
  ['1s..2s..3s', null],
  ['..', null],
])('parses the range %s', (text, expected) => {
  expect(parseDurationRange(text)).toEqual(expected);
});

test.each([
  [5_000, '5000 has no unit. Write 5000ms or 5s'],
  ['20', '20 has no unit. Write 20ms or 20s'],
  ['1,5s', '1,5s is not a duration. Write 1.5s'],
  ['5x', '… is not a duration. Write us, ms, s, m or h after the number'],
  [null, 'an empty value is not a duration'],
])('explains why %s is not a duration', (input, text) => {
  expect(describeInvalidDuration(input)).toBe(text);
});
