/** Checks that docs/reference/properties.md matches the property catalogue. */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Property } from '../../properties/definition/property.ts';
import { PRECONDITIONS } from '../../properties/definition/runPreconditions.ts';
import { catalogue } from '../../properties/subjects/catalogue.ts';
import { describeProperty } from '../../src/commands/test/report/describeProperty.ts';

const PAGE = 'docs/reference/properties.md';
const BEGIN = '<!-- catalogue -->\n';
const END = '<!-- end -->';
const page = readFileSync(PAGE, 'utf8');

/** One table row per property. `sentinelsim test --property NAME --about` prints the details. */
function propertyTable(properties: readonly Property[]): string[] {
  return [
    '| Property | Statement | Precondition |',
    '|---|---|---|',
    ...properties.map(({ name, statement, arena }) => `| ${name} | ${statement} | ${arena} |`),
  ];
}

const CATALOGUE_TABLES = [
  '| Precondition | When the property is checked |',
  '|---|---|',
  ...Object.entries(PRECONDITIONS).map(([name, meaning]) => `| ${name} | ${meaning} |`),
  '',
  '## Properties that no random run has violated',
  '',
  ...propertyTable(catalogue.filter(({ holds }) => holds)),
  '',
  '## Properties that real Sentinel violates',
  '',
  ...propertyTable(catalogue.filter(({ holds }) => !holds)),
  '',
].join('\n');

test('docs/reference/properties.md lists every property verbatim and in catalogue order (UPDATE_GOLDEN=1 regenerates it)', () => {
  const [introduction, rest] = page.split(BEGIN);
  const expected = `${introduction}${BEGIN}${CATALOGUE_TABLES}${rest!.slice(rest!.indexOf(END))}`;
  if (process.env.UPDATE_GOLDEN === '1') writeFileSync(PAGE, expected);
  expect(readFileSync(PAGE, 'utf8')).toBe(expected);
});

test('every rule that a property cites is in docs/reference/protocol-rules.md', () => {
  const rules = readFileSync('docs/reference/protocol-rules.md', 'utf8');
  for (const { name, rules: cited } of catalogue) {
    for (const rule of cited) expect(rules, `${name} cites ${rule}`).toContain(`**${rule}**`);
  }
});

test('names are unique, and only properties that do not hold have a counterexample', () => {
  expect(new Set(catalogue.map(({ name }) => name)).size).toBe(catalogue.length);
  for (const { holds, counterexample } of catalogue) expect(counterexample === undefined).toBe(holds);
});

test("--about prints a property's statement, formula, assumptions, witness, precondition and rules", () => {
  const property = catalogue.find(({ name }) => name === 'fenced-in-time')!;
  for (const part of [
    property.statement,
    property.formula!,
    ...property.assumptions,
    property.witness,
    PRECONDITIONS.always,
    'R-CLK-1',
  ])
    expect(describeProperty(property).replace(/\s+/g, ' ')).toContain(part);
});
