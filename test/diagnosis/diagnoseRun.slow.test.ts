import { expect, test } from 'vitest';
import { diagnoseRun } from '../../src/diagnosis/diagnoseRun.ts';
import { simulate } from '../../src/simulation/run/simulate.ts';
import { preparedRunOf } from '../support/diagnosis.ts';

test.each([
  [[], 'lostWrites'],
  [[{ kind: 'check', name: 'writes-go-on', text: 'writes go on' }], 'downtimeMs'],
])('with the expectations %j, the Cause of a loss and a shorter outage is about %s', (checks, figure) => {
  const faults = ['--fault', 'partition redis-1 for 150s', '--fault', 'pause redis-2,redis-3 at 60s for 90s'];
  const base = preparedRunOf(['examples/basic', '--change', 'min-replicas-to-write=0', ...faults]);
  const prepared = { ...base, scenario: { ...base.scenario, expect: checks } };
  expect(diagnoseRun(prepared, simulate(prepared, 1), () => prepared).advice().harm.figure).toBe(figure);
});
