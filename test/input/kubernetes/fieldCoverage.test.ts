import { expect, test } from 'vitest';
import { API_FIELDS } from '../../../src/input/kubernetes/apiFields.ts';
import { coverageKeyOf, FIELD_COVERAGE } from '../../../src/input/kubernetes/fieldCoverage.ts';
import { KIND_COVERAGE } from '../../../src/input/kubernetes/otherObjects.ts';
import { RISKY_VALUES } from '../../../src/input/kubernetes/riskyValues.ts';

test('the table has exactly the fields that are not read in full', () => {
  const keys = [...API_FIELDS].flatMap(([type, fields]) =>
    [...fields].flatMap(([name, { use }]) => coverageKeyOf(type, name, use === 'read') ?? []),
  );
  expect([...FIELD_COVERAGE.keys()].sort()).toEqual([...new Set(keys)].sort());
});

test('every entry has a reason', () => {
  for (const [name, { reason }] of [...FIELD_COVERAGE, ...KIND_COVERAGE])
    expect(reason, name).toMatch(/\w+ \w+/);
});

test('only a field that is not checked has risky values', () => {
  const unchecked = [...FIELD_COVERAGE].flatMap(([key, entry]) =>
    entry.class === 'not-checked' ? key.split('.').at(-1) : [],
  );
  expect(Object.keys(RISKY_VALUES).filter((name) => !unchecked.includes(name))).toEqual([]);
});

test('exactly the simulated kinds have their fields listed', () => {
  for (const [kind, entry] of KIND_COVERAGE)
    expect(API_FIELDS.get(kind)?.has('kind') ?? false, kind).toBe(entry.class === 'simulated');
});
