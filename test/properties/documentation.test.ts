/** docs/properties.md says what the catalogue says. */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ARENAS } from '../../properties/arena.ts';
import { catalogue } from '../../properties/catalogue.ts';
import type { Property } from '../../properties/property.ts';
import { aboutProperty } from '../../src/ui/report/test/aboutProperty.ts';

const PAGE = 'docs/properties.md';
const BEGIN = '<!-- catalogue -->\n';
const END = '<!-- end -->';
const page = readFileSync(PAGE, 'utf8');

/** One line a law; `sentinelsim test --property NAME --about` tells the rest. */
function row({ name, statement, arena, holds, counterexample }: Property): string {
  const verdict = holds ? 'holds' : `[broken](../test/properties/counterexamples/${counterexample}.yaml)`;
  return `| ${name} | ${statement} | ${arena} | ${verdict} |`;
}

const CATALOGUE = [
  '| arena | where a law is judged |',
  '|---|---|',
  ...Object.entries(ARENAS).map(([name, meaning]) => `| ${name} | ${meaning} |`),
  '',
  '| law | what it says | arena | verdict |',
  '|---|---|---|---|',
  ...catalogue.map(row),
  '',
].join('\n');

test('docs/properties.md has every property of the catalogue, word for word and in order (UPDATE_GOLDEN=1 writes them)', () => {
  const [introduction, rest] = page.split(BEGIN);
  const whole = `${introduction}${BEGIN}${CATALOGUE}${rest!.slice(rest!.indexOf(END))}`;
  if (process.env.UPDATE_GOLDEN === '1') writeFileSync(PAGE, whole);
  expect(readFileSync(PAGE, 'utf8')).toBe(whole);
});

test('every rule that a property cites is in docs/rules.md', () => {
  const rules = readFileSync('docs/rules.md', 'utf8');
  for (const { name, rules: cited } of catalogue) {
    for (const rule of cited) expect(rules, `${name} cites ${rule}`).toContain(`**${rule}**`);
  }
});

test('names are unique, and only laws that do not hold have a counterexample', () => {
  expect(new Set(catalogue.map(({ name }) => name)).size).toBe(catalogue.length);
  for (const { holds, counterexample } of catalogue) expect(counterexample === undefined).toBe(holds);
});

test('about a law everything is told that its checker knows', () => {
  const law = catalogue.find(({ name }) => name === 'fenced-in-time')!;
  for (const part of [
    law.statement,
    law.formula!,
    ...law.assumptions,
    law.witness,
    ARENAS.unattended,
    'R-CLK-1',
  ])
    expect(aboutProperty(law).replace(/\s+/g, ' ')).toContain(part);
});
