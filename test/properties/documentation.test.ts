/** Checks that docs/reference/properties.md matches the property catalogue. */
import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Property } from '../../properties/definition/property.ts';
import { PRECONDITIONS, preconditionsOf } from '../../properties/definition/runPreconditions.ts';
import { catalogue, guarantees } from '../../properties/subjects/catalogue.ts';
import { describeProperty } from '../../src/commands/test/report/describeProperty.ts';

const PAGE = 'docs/reference/properties.md';
const BEGIN = '<!-- catalogue -->\n';
const END = '<!-- end -->';
const page = readFileSync(PAGE, 'utf8');

/** One table row per property. `sentinelsim test --property NAME --about` prints the details. */
function propertyTable(properties: readonly Property[]): string[] {
  const namesOf = (property) =>
    preconditionsOf(property)
      .map(({ name }) => name)
      .join(', ') || 'none';
  return [
    '| Property | Statement | [Preconditions](#preconditions) |',
    '|---|---|---|',
    ...properties.map((property) => `| ${property.name} | ${property.statement} | ${namesOf(property)} |`),
  ];
}

const declared = new Map(catalogue.flatMap(preconditionsOf).map(({ name, text }) => [name, text]));

const violated = catalogue.filter(({ holds }) => !holds);
const stepChecks = catalogue.filter((property) => property.holds && !guarantees.includes(property));

const CATALOGUE_TABLES = [
  '## Guarantees',
  '',
  'These are what an operator relies on.',
  '',
  ...propertyTable(guarantees),
  '',
  '## Properties that real Sentinel violates',
  '',
  ...propertyTable(violated),
  '',
  '## Checks of single steps',
  '',
  'These show that the models follow the protocols, and that the simulator is deterministic. `--about` gives the statement, limit and preconditions of each.',
  '',
  `${stepChecks.map(({ name }) => `\`${name}\``).join(', ')}.`,
  '',
  '## Preconditions',
  '',
  'Where a precondition is false, that node, step or run is not checked. It then does not count as exercised. `--about` defines each precondition of a property.',
  '',
  'A property of your own can name one of these as its `precondition`:',
  '',
  '| `precondition` | When the property is checked |',
  '|---|---|',
  ...Object.entries(PRECONDITIONS).map(([name, meaning]) => `| ${name} | ${meaning} |`),
  '',
].join('\n');

test('docs/reference/properties.md lists every property (UPDATE_GOLDEN=1 regenerates it)', () => {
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

test("--about prints a property's statement, formula, preconditions, witness and rules", () => {
  const property = catalogue.find(({ name }) => name === 'fenced-in-time')!;
  for (const part of [
    property.statement,
    property.formula!,
    ...property.assumptions,
    property.witness,
    'R-CLK-1',
  ])
    expect(describeProperty(property).replace(/\s+/g, ' ')).toContain(part);
});

test('a built-in property assumes nothing but its preconditions, and each name has one meaning', () => {
  for (const { assumptions, preconditions = [] } of catalogue)
    expect(assumptions).toEqual(preconditions.map(({ name }) => declared.get(name)));
});
