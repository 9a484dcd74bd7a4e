import { expect, test } from 'vitest';
import { outageCauseOf } from '../../../src/simulation/run/builtInChecks.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { preparedRunOf } from '../../support/diagnosis.ts';

test('an outage is charged to min-replicas-to-write, unless the refusals are only at its start or end', () => {
  const prepared = preparedRunOf(['examples/basic', '--fault', 'crash redis-2,redis-3 for 120s']);
  const { document } = simulate(prepared, 1);
  expect(outageCauseOf(document, prepared.scenario)).toBe('min-replicas');
  for (const refusedAt of [{}, { NOREPLICAS: [0, 2000] }, { NOREPLICAS: [118_000, 120_000] }]) {
    const clients = document.clients.map((client) => ({ ...client, refusedAt }));
    expect(outageCauseOf({ ...document, clients }, prepared.scenario)).toBeNull();
  }
});
