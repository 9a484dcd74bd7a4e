/** A command suspends only what it invalidates. */
import { expect, test } from 'vitest';
import { defineCluster, parseScenario } from '../../src/index.ts';
import { catalogue, checkRun, defineProperty } from '../../src/properties.ts';

function verdictsAfter(command, properties = catalogue.filter(({ holds }) => holds)) {
  const run = defineCluster({ downAfter: '1s', failoverTimeout: '3s' }).start();
  if (command) run.inject({ command });
  run.advance('15s');
  run.inject({ crash: '@master', for: '10s' });
  run.advance('140s');
  const { judgements } = checkRun(parseScenario(run.toScenario()), run.seed, properties);
  expect(judgements.flatMap(({ verdict }) => verdict.violation ?? [])).toEqual([]);
  return new Map(
    judgements
      .filter(({ verdict }) => verdict.witnessed)
      .map(({ property, verdict }) => [property.name, verdict]),
  );
}

test.each([
  'redis-2 PING',
  'redis-2 CONFIG SET replica-priority 10',
  '@sentinels SENTINEL SET mymaster quorum 3',
  '@sentinels SENTINEL RESET mymaster',
  'sentinel-1 SENTINEL FAILOVER mymaster',
])('after %s, the next failover is checked', (command) => {
  expect([...verdictsAfter(command.split(' ')).keys()]).toEqual(
    expect.arrayContaining([
      'dead-are-down',
      'odown-needs-quorum',
      'election-needs-majority',
      'one-leader-an-epoch',
      'promoted-soon',
      'convergence',
    ]),
  );
});

test('a limit follows SENTINEL SET', () => {
  const boundOf = (command) => verdictsAfter(command).get('sdown-within').observed.bound;
  expect(
    boundOf('@sentinels SENTINEL SET mymaster down-after-milliseconds 4000'.split(' ')) - boundOf(),
  ).toBe(3000);
});

test('a command that only reads does not end the precondition of a user’s property', () => {
  const check = ({ on, markExercised }) => on('+odown', markExercised);
  const own = [defineProperty({ name: 'own', precondition: 'unattended', check })];
  expect(verdictsAfter(['redis-2', 'INFO'], own).size).toBe(1);
  expect(verdictsAfter(['sentinel-1', 'SENTINEL', 'RESET', '*'], own).size).toBe(0);
});

test('a failover of Sentinels whose checks are suspended exercises none of those checks', () => {
  const names = ['majority-elects', 'odown-within'];
  expect([...verdictsAfter().keys()]).toEqual(expect.arrayContaining(names));
  const exercised = verdictsAfter('@sentinels SENTINEL DEBUG info-period 9000'.split(' '));
  expect(names.filter((name) => exercised.has(name))).toEqual([]);
});
