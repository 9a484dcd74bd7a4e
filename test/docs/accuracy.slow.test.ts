import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { accuracySections, withSections } from '../../scripts/measure/conformance/accuracySections.ts';
import { EXCLUSIONS } from '../../scripts/measure/conformance/excludedScenarios.ts';

const excluded = EXCLUSIONS.flatMap(({ scenarios }) => scenarios);
const sectionOf = (file, name) =>
  readFileSync(file, 'utf8').split(`<!-- ${name} -->`)[1].split('<!-- end -->')[0];

test('the headline leaves out scenarios that were fitted or recorded again', () => {
  const comparison = (name, recordings, results) => ({
    name,
    recordings,
    measures: results.map((agrees) => ({ subject: '+sdown', agreement: { agrees } })),
  });
  const sections = accuracySections(
    [
      comparison('master-kill', 2, [true, false]),
      comparison('priority', 3, [true, true]),
      comparison('clients-crash', 8, [true]),
      comparison('valkey9-resync', 5, [true]),
    ],
    100,
  );
  expect(withSections('<!-- agreement -->old<!-- end --> <!-- other -->kept<!-- end -->', sections)).toBe(
    '<!-- agreement -->75.0 % of 4 measures agree with 5 recordings of 2 scenarios<!-- end --> <!-- other -->kept<!-- end -->',
  );
  expect(sections['excluded agreement']).toBe('100 % of 2 measures agree with 13 recordings of 2 scenarios');
});

test('every excluded scenario is recorded, and is not in the table behind the headline', () => {
  const table = sectionOf('docs/contributing/conformance.md', 'conformance');
  expect(excluded.filter((name) => !existsSync(`test/conformance/fixtures/${name}.json`))).toEqual([]);
  expect(excluded.filter((name) => new RegExp(`^\\| ${name}[ :]`, 'm').test(table))).toEqual([]);
});

test('docs/accuracy.md states the totals of the conformance table', () => {
  const totals = sectionOf('docs/contributing/conformance.md', 'conformance').trim().split('\n').at(-1);
  const [, recordings, measures, share] = totals.match(/\d[\d.]*/g);
  expect(sectionOf('docs/accuracy.md', 'agreement').replaceAll(',', '')).toContain(
    `${share} % of ${measures} measures agree with ${recordings} recordings`,
  );
});
