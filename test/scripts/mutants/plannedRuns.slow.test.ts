import { expect, test } from 'vitest';
import { checkRun } from '../../../properties/runner/checkRun.ts';
import { catalogue } from '../../../properties/subjects/catalogue.ts';
import { plannedRuns } from '../../../scripts/mutants/plannedRuns.ts';

const properties = catalogue.filter(({ holds }) => holds);

test('the unmodified models violate no property and do not throw in the planned mutation runs', () => {
  const violations = plannedRuns().flatMap(({ prepared, seed }) =>
    checkRun(prepared, seed, properties).judgements.flatMap(({ property, verdict }) =>
      verdict.violation === null ? [] : [`${property.name} with seed ${seed}: ${verdict.violation}`],
    ),
  );
  expect(violations).toEqual([]);
});
