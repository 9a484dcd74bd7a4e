/** Checks the property catalogue on a few runs, as an extra test against Stryker's mutants. */
import { expect, test } from 'vitest';
import { catalogue } from '../../../properties/subjects/catalogue.ts';
import { checkRun } from '../../../src/library/properties/checkRun.ts';
import { defaultRuns } from '../defaultRuns.ts';

const RUNS = 12;
const properties = catalogue.filter(({ name, holds }) => holds && name !== 'same-seed-same-run');

test('no property is violated in the first default runs', () => {
  for (const { prepared, seed } of defaultRuns(RUNS).map((draw) => draw())) {
    for (const { property, verdict } of checkRun(prepared, seed, properties).judgements) {
      expect(verdict.violation, property.name).toBeNull();
    }
  }
});
