import { describe, expect, test } from 'vitest';
import type { Answer } from '../../../../../src/commands/explore/shared/studyResult.ts';
import { studyMarkdown } from '../../../../../src/commands/explore/yearly/report/markdown.ts';
import { studyText } from '../../../../../src/commands/explore/yearly/report/text.ts';
import { createPaint } from '../../../../../src/util/text/terminalColours.ts';
import { answerWith, GRID_SETTINGS, gridAnswer, variantAt } from './answerFixtures.ts';

const FAULT_TEXT = 'the host of redis-master is down for 51 s while all others of its zone stay up';
const COST_TEXT = '13.0 s of write downtime, 112 lost writes and 0.9 s of split brain';

const variants = [0, 1].map((index) => {
  const variant = variantAt(index, 2000);
  return {
    ...variant,
    name: `variant ${index} with a name that says each of its many settings`,
    label: `variant ${index} with a name that says each of its many settings`,
    emptied: { value: 0.02, low: 0.01, high: 0.04 },
    worst: { ...variant.worst!, happened: FAULT_TEXT, cost: COST_TEXT },
  };
});

const linesOf = (answer: Answer, options = {}) => studyText(answer, createPaint(false), options).split('\n');

describe('1 master, 2 replicas, 3 Sentinels, two variants with long names', () => {
  const answer = answerWith(variants);

  test.each([false, true])(
    'no line is longer than 100 columns, and no name is cut (verbose: %s)',
    (isVerbose) => {
      const lines = linesOf(answer, { isVerbose });
      expect(lines.filter((line) => line.length > 100)).toEqual([]);
      for (const { label } of variants) expect(lines.join('\n')).toContain(label);
    },
  );

  test('--verbose lists the assumed faults with their rates and downtime', () => {
    expect(linesOf(answer, { isVerbose: true })).toContain(
      '  63 s from 20 × pause: the master stops responding',
    );
  });

  test('ends with the assumptions and the next steps', () => {
    expect(linesOf(answer).join('\n')).toMatch(
      /\nAssumes {2}Redis 7.0.15 · ioredis 6.2.* 3 hosts.*cloud-vm fault rates.*\nNext {5}--verbose/s,
    );
  });
});

describe.each([4, 9])('24 variants of %i settings', (count) => {
  const answer = gridAnswer(
    Array.from({ length: count }, (_, index) => GRID_SETTINGS[index] ?? `repl-setting-${index}`),
  );

  test.each([30, 25])(
    'the default report fits %i lines, with the current and the recommended variant',
    (maxLines) => {
      const lines = linesOf(answer, { maxLines });
      expect(lines.length).toBeLessThanOrEqual(maxLines);
      expect(lines.filter((line) => line.length > 100)).toEqual([]);
      const text = lines.join('\n');
      for (const value of answer.variants.slice(0, 2).flatMap(({ values }) => values))
        expect(text).toContain(value);
      expect(text).toMatch(/--verbose shows \d+ more variants/);
    },
  );

  test('--verbose and Markdown show every value of every variant in its own column', () => {
    const text = linesOf(answer, { isVerbose: true }).join('\n');
    for (const { values } of answer.variants) {
      for (const value of values) expect(text).toMatch(new RegExp(` {2}${value}( {2}|$)`, 'm'));
      expect(studyMarkdown(answer)).toContain(`| ${values.join(' | ')} |`);
    }
  });
});

test('every value of a single list has its row, however short the screen is', () => {
  const answer = gridAnswer(GRID_SETTINGS.slice(0, 1));
  const variants = answer.variants.map((each, index) => ({ ...each, values: [`value-${index}`] }));
  const rows = linesOf({ ...answer, variants }, { maxLines: 20 }).filter((line) => /value-\d/.test(line));
  expect(rows).toHaveLength(variants.length);
});
