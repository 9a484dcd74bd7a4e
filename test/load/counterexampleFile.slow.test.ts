import { join } from 'node:path';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Deployment } from '../../src/domain/deployment/deployment.ts';
import type { PreparedRun } from '../../src/domain/scenario/preparedRun.ts';
import type { Scenario } from '../../src/domain/scenario/scenario.ts';
import { withoutSecrets } from '../../src/domain/secrets/withoutSecrets.ts';
import { counterexampleText, slug } from '../../src/input/scenarioWriter/counterexampleFile.ts';
import type { CounterexampleOrigin } from '../../src/input/scenarioWriter/savedSource.ts';
import { originOfRun } from '../../src/input/scenarioWriter/savedSource.ts';
import { parseScenario } from '../../src/load/loadScenario.ts';
import { prepare } from '../../src/load/prepare.ts';
import { writeFiles } from '../support/inputFiles.ts';
import { shortClusterOf } from '../support/shortRuns.ts';

const METADATA = {
  name: 'found',
  about: 'breaks x: y',
  expect: [],
  head: ['sentinelsim run found.yaml --seed 1'],
};

function textOf(scenario: PreparedRun['scenario'], origin: CounterexampleOrigin, folder = '.'): string {
  return counterexampleText(scenario, origin, folder, METADATA);
}

/**
 * The parts of a scenario that affect a run: everything except its name, description and source positions.
 */
function comparableParts({ deployment, ...scenario }: Scenario) {
  const { redis, sentinels, boxes, isRandom } = deployment;
  const plain = (nodes: Deployment['redis'] | Deployment['sentinels']) =>
    nodes.map(({ name, config, configFile, stopGraceMs }) => ({ name, config, configFile, stopGraceMs }));
  const { name: _name, about: _about, ...rest } = scenario;
  return { ...rest, redis: plain(redis), sentinels: plain(sentinels), boxes, isRandom };
}

it('a generated cluster (1 to 3 masters, 0 to 6 replicas, 1 to 9 Sentinels) round-trips through its file', () => {
  fc.assert(
    fc.property(shortClusterOf(), ({ prepared: { scenario } }) => {
      const read = parseScenario(textOf(scenario, { kind: 'arbitrary' }), 'found.yaml');
      const timeline = [...scenario.timeline].sort((a, b) => a.atUs - b.atUs);
      expect(comparableParts(read)).toEqual(
        comparableParts(withoutSecrets({ scenario: { ...scenario, timeline } }).scenario),
      );
    }),
    { numRuns: 150 },
  );
});

describe('a counterexample for a deployment', () => {
  const { scenario, path } = prepare('examples/redis-ha');
  const timeline = [
    { atUs: 1_500_000, verb: { do: 'isolate' as const, target: ['redis-master'], forUs: 20_000_000 } },
  ];

  it('refers to the deployment by a relative path and omits default values', () => {
    const text = textOf({ ...scenario, timeline }, { kind: 'deployment', path }, 'out');
    expect(text).toBe(
      [
        '# sentinelsim run found.yaml --seed 1',
        'name: found',
        'about: "breaks x: y"',
        'deployment: ../examples/redis-ha',
        'clients:',
        '  - { name: app, discover: sentinel, write: 100ms }',
        'duration: 60s',
        'timeline:',
        '  - { at: 1500ms, partition: redis-master, for: 20s }',
        '',
      ].join('\n'),
    );
  });

  it.each([
    { least: 0.57, most: 0.57 },
    { least: 0, most: 0.6 },
  ])('preserves the busy setting of a client: %o', (busy) => {
    const clients = [{ ...scenario.clients[0]!, library: { like: 'ioredis@6.2', options: {} }, busy }];
    const text = textOf({ ...scenario, clients }, { kind: 'deployment', path });
    expect(parseScenario(text, 'found.yaml').clients).toEqual(clients);
  });

  it.each([
    ['.', './examples/redis-ha'],
    ['examples/redis-ha', '.'],
    ['examples/ci', '../redis-ha'],
  ])('saved in %s, refers to the deployment as %s', (folder, expectedPath) => {
    expect(textOf(scenario, { kind: 'deployment', path }, folder)).toContain(
      `\ndeployment: ${expectedPath}\n`,
    );
  });
});

it('a counterexample for a scenario refers to its deployment, and has none of its comments', () => {
  const folder = writeFiles({
    'mine.yaml': '# tulip\ndeployment: example:basic # rose\nexpect: [{ failover: { within: 3s } }]\n',
  });
  const prepared = prepare(join(folder, 'mine.yaml'));
  const text = textOf(prepared.scenario, originOfRun(prepared), folder);
  expect(text).toContain('\ndeployment: example:basic\n');
  expect(text).not.toMatch(/tulip|rose|expect/);
});

it('slug turns a property or requirement into a file name', () => {
  expect(slug('p99 downtime within 15s')).toBe('p99-downtime-within-15s');
  expect(slug('{ event: { name: +tilt } }')).toBe('event-name-tilt');
});
