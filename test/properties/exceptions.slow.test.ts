/**
 * The cases in which real Sentinel does not restore writes. recordedGaps.json has the last write gap of two runs of each
 * scenario on Redis 7.0.15, from `npm run record`.
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { checkRun, defineProperty } from '../../properties/index.ts';
import { majoritySideOf, obstaclesOf } from '../../properties/subjects/recovery/majoritySide.ts';
import { masterGroupsOf } from '../../src/simulation/run/masterGroups.ts';
import { propertiesNamed } from './propertiesNamed.ts';

const FOLDER = 'test/properties/exceptions';
const recorded = JSON.parse(readFileSync(`${FOLDER}/recordedGaps.json`, 'utf8'));

function check(name) {
  let obstacles = [];
  const observer = defineProperty({
    name: 'obstacles',
    check: (scope) =>
      scope.atEnd(() => {
        obstacles = obstaclesOf(
          scope,
          majoritySideOf(scope, masterGroupsOf(scope.cluster.scenario.deployment)[0]),
        );
      }),
  });
  const { document, judgements } = checkRun(`${FOLDER}/${name}.yaml`, 1, [
    ...propertiesNamed('writes-resume'),
    observer,
  ]);
  const [fromMs, untilMs] = document.clients[0].gaps.at(-1);
  for (const real of recorded[name]) {
    // One write interval, and one count of the good replicas.
    expect(Math.abs(real[0] - fromMs)).toBeLessThan(1500);
    expect([real[1], untilMs]).toEqual([document.durationMs, document.durationMs]);
  }
  return { obstacles, violation: judgements[0].verdict.violation };
}

test.each(Object.keys(recorded).filter((name) => name !== 'refused-commands'))(
  '%s: writes never resume, as on real servers, and the assumption says why',
  (name) => expect(check(name)).toEqual({ obstacles: expect.arrayContaining([name]), violation: null }),
);

test('a command that the user’s own files disable is no excuse', () => {
  expect(check('refused-commands').violation).toMatch(/still reports r1 as the master/);
});
