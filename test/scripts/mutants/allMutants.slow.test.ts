/**
 * Checks that each mutant in scripts/mutants still applies to the models, and that verdicts.json records
 * its outcome.
 */
import { readFileSync } from 'node:fs';
import { transformSync } from 'esbuild';
import { describe, expect, test } from 'vitest';
import { catalogue } from '../../../properties/subjects/catalogue.ts';
import { MUTANTS } from '../../../scripts/mutants/allMutants.ts';
import { applyMutant, readMutatedFile } from '../../../scripts/mutants/applyMutant.ts';
import { MIN_CAUGHT_FRACTION } from '../../../scripts/mutants/outcome.ts';
import { formatScores, isSurvivor, readVerdicts } from '../../../scripts/mutants/savedVerdicts.ts';
import { SURVIVOR_EXPLANATIONS } from '../../../scripts/mutants/survivorExplanations.ts';

const page = readFileSync('docs/contributing/tools.md', 'utf8');
const verdicts = readVerdicts();

test.each(MUTANTS)(
  '$id: its search text occurs exactly once, and the mutated file still parses',
  (mutant) => {
    const code = readMutatedFile(mutant);
    expect(() => transformSync(code, { loader: 'ts' })).not.toThrow();
    expect(code).not.toBe(readFileSync(mutant.file, 'utf8'));
  },
);

test('a mutant that no longer applies is reported with its id, file and search text', () => {
  const mutant = { id: 'moved', file: 'models/x.ts', find: 'old', replace: 'new', rule: '', wrong: '' };
  expect(() => applyMutant(mutant, 'now')).toThrow(/^mutant moved: in models\/x\.ts this stands 0 times/);
  expect(() => applyMutant(mutant, 'old old')).toThrow(/stands 2 times, expected once.*\nold$/s);
  expect(applyMutant(mutant, 'an old way')).toBe('an new way');
});

describe('the mutant list', () => {
  test('has at least 100 mutants with unique ids, covering every folder of models/', () => {
    expect(MUTANTS.length).toBeGreaterThanOrEqual(100);
    expect(new Set(MUTANTS.map(({ id }) => id)).size).toBe(MUTANTS.length);
    const folders = new Set(MUTANTS.map(({ file }) => file.split('/')[1]));
    expect([...folders].sort()).toEqual(['client', 'network', 'redis', 'sentinel']);
  });

  test('every mutant names a rule in docs/reference/protocol-rules.md', () => {
    const rules = readFileSync('docs/reference/protocol-rules.md', 'utf8');
    for (const { id, rule } of MUTANTS) expect(rules, id).toContain(`**${rule}**`);
  });
});

describe('verdicts.json', () => {
  test('has a row for each mutant, and the docs give its total', () => {
    expect([...verdicts.keys()]).toEqual(MUTANTS.map(({ id }) => id));
    expect(page).toContain(formatScores([...verdicts.values()]));
  });

  test('at least 95 % are caught, and every survivor is explained', () => {
    const survivors = MUTANTS.filter(({ id }) => isSurvivor(verdicts.get(id) ?? '')).map(({ id }) => id);
    expect(survivors.length).toBeLessThanOrEqual(MUTANTS.length * (1 - MIN_CAUGHT_FRACTION));
    for (const id of survivors) expect(verdicts.get(id)).toBe(`survives: ${SURVIVOR_EXPLANATIONS[id]}`);
    for (const id of Object.keys(SURVIVOR_EXPLANATIONS)) expect(survivors).toContain(id);
  });

  test('names only existing properties', () => {
    const names = new Set(catalogue.map(({ name }) => name));
    for (const verdict of verdicts.values()) {
      if (isSurvivor(verdict) || verdict.startsWith('test ')) continue;
      for (const name of verdict.split(', '))
        expect(names.has(name) || name.startsWith('('), name).toBe(true);
    }
  });
});
