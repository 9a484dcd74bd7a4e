import fc from 'fast-check';
import { expect, test } from 'vitest';
import { fitSections, RANK } from '../../src/cli/runScreen/screenLayout.ts';

const entry = fc.record({
  rank: fc.constantFrom(...Object.values(RANK)),
  height: fc.integer({ min: 1, max: 3 }),
});

const page = fc.array(fc.array(entry, { maxLength: 4 }), { maxLength: 6 }).map((sections) =>
  sections.map((entries, section) => ({
    entries: entries.map(({ rank, height }, index) => ({
      rank,
      lines: Array.from({ length: height }, (_, line) => `${section}.${index}.${line}`),
    })),
  })),
);

test('a screen with room for its failures and one blank line shows them all, and fits', () => {
  fc.assert(
    fc.property(page, fc.nat(6), (sections, spare) => {
      const essential = sections
        .flatMap(({ entries }) => entries)
        .filter(({ rank }) => rank <= RANK.failure)
        .flatMap(({ lines }) => lines);
      const maxLines = essential.length + 1 + spare;
      const lines = fitSections(sections, maxLines).split('\n');
      expect(lines).toEqual(expect.arrayContaining(essential));
      expect(lines.length).toBeLessThanOrEqual(maxLines);
      // The first section, which is the headline, stays apart.
      const [first] = lines.join('\n').split('\n\n');
      expect(new Set(first.split('\n').map((line) => line.split('.')[0])).size).toBe(1);
    }),
    { numRuns: 1000 },
  );
});
