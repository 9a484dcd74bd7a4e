/** Tests the output that a fast-check user sees when a property fails. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { defineCluster } from '../../../src/index.ts';
import { parseScenario } from '../../../src/load/loadScenario.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { clusterOf, propertiesOf, runOf } from '../../../src/properties.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { InputError } from '../../../src/util/parsing/diagnostic.ts';

const SOURCES = [
  ['1 master, 2 replicas, 3 sentinels by their path', runOf('examples/redis-ha')],
  ['a built-in example', runOf('example:basic')],
  ['a scenario file', runOf('example:partition')],
  ['a deployment without its files', runOf(prepare('examples/redis-ha').scenario.deployment)],
  [
    'a defined cluster',
    runOf(defineCluster({ sentinels: 5, hosts: 2, settings: { loss: '1%', client: 'ioredis' } })),
  ],
  ['a cluster that was drawn', clusterOf({ masters: { min: 1, max: 2 } })],
] as const;

test.each(SOURCES)('%s: a failing run is printed as a scenario that replays it', (_topology, runs) => {
  const details = fc.check(
    fc.property(runs, ({ prepared }) => prepared.scenario.timeline.length < 2),
    { seed: 3, numRuns: 100 },
  );
  const [run] = details.counterexample!;
  const text = fc.stringify(run);
  expect(text).toContain(`sentinelsim run counterexample.yaml --seed ${run.seed}`);
  const scenario = parseScenario(text, 'counterexample.yaml');
  const { events } = simulate({ scenario, isDeployment: false, path: '' }, run.seed).document;
  expect(events.length).toBeGreaterThan(0);
  expect(events).toEqual(simulate(run.prepared, run.seed).document.events);
});

test('a missing path throws an InputError before any run', () => {
  expect(() => propertiesOf('examples/no-such-folder')).toThrow(InputError);
});
