import { describe, expect, test } from 'vitest';
import { studyText } from '../../../../src/ui/report/study/text.ts';
import { createPaint } from '../../../../src/util/text/terminalColours.ts';
import { answerWith, variantAt } from './answerFixtures.ts';

const FAULT_TEXT = 'the machine of redis-master is down for 51 s while all others of its zone stay up';
const COST_TEXT = 'no writes for 13 s, 112 acknowledged writes lost and two masters for 0.9 s';

const variants = [0, 1].map((index) => {
  const variant = variantAt(index, 2000);
  return {
    ...variant,
    name: `variant ${index} with a name that says each of its many settings`,
    emptied: { value: 0.02, low: 0.01, high: 0.04 },
    worst: { ...variant.worst!, happened: FAULT_TEXT, cost: COST_TEXT },
  };
});

describe('1 master, 2 replicas, 3 Sentinels, two variants with long names', () => {
  const lines = studyText(answerWith(variants), createPaint(false)).split('\n');

  test('no line is longer than 100 columns', () => {
    expect(lines.filter((line) => line.length > 100)).toEqual([]);
  });

  test('lists the assumed faults with their names and shares', () => {
    expect(lines).toContain('rests on   a year with 20 × stall (100 % of the time without writes)');
  });
});
