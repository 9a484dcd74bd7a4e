import fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  defineCluster,
  loadDeployment,
  loadScenario,
  prepare,
  Simulation,
  simulate,
} from '../../src/index.ts';
import * as properties from '../../src/properties.ts';
import { clusterOf, evaluateRun, propertiesOf, runOf, violationOf } from '../../src/properties.ts';
import { explore, studyOf } from '../../src/study.ts';
import { forAllFaults, withCluster } from '../../src/testing.ts';

async function warningsOf(act) {
  const messages = [];
  const listen = ({ message }) => messages.push(message);
  process.on('warning', listen);
  act();
  await new Promise(setImmediate);
  process.off('warning', listen);
  return messages;
}

test.each([[{ quorum: 3 }], [['quorum=3']], [[{ name: 'quorum', value: '3' }]]])(
  'change takes %j',
  (change) => {
    expect(loadDeployment('example:basic', { change }).sentinels[0].config.masters[0].quorum).toBe(3);
  },
);

test.each(['example:basic', 'example:partition'])('change sets the conditions of %s', (path) => {
  const change = { socketTimeout: 900, client: 'ioredis', loss: '2%', data: '1m' };
  const { network, dataset, clients } = prepare(path, { change }).scenario;
  expect(network.lossPerMillion).toBe(20_000);
  expect(dataset.keys * dataset.valueBytes).toBe(1_000_000);
  expect(clients.find(({ discover }) => discover).library.options).toEqual({ socketTimeout: 900 });
});

test('an election takes a round trip of the changed latency', () => {
  const { failovers } = simulate(prepare('example:basic', { change: { latency: '80ms' } }), 1).document;
  const { electedAt, tryAt } = failovers.find((each) => each.electedAt !== null);
  expect(electedAt - tryAt).toBeGreaterThanOrEqual(160);
});

test.each([
  defineCluster(),
  prepare('example:basic'),
  loadScenario('example:partition'),
  loadDeployment('example:basic'),
])('every entry point takes target %#', (target) => {
  expect(propertiesOf(target, ['failover within 30s']).at(-1).name).toBe('failover within 30s');
  expect(studyOf(target, { vary: { loss: ['1%', '2%'] } }).varied).toEqual(['loss']);
  for (const { prepared } of fc.sample(runOf(target, { kinds: ['crash'], minFaults: 1 }), 10))
    expect(prepared.scenario.timeline[0].verb.do).toMatch(/kill|power-off/);
});

test.each([
  [() => prepare('example:partition', { profile: ['a'] }), '--profile has no effect'],
  [() => runOf('example:basic', { kinds: ['drain'] }), 'drain cannot happen'],
  [() => new Simulation('example:basic', 1).runTo(1e9), 'stops early'],
  [() => new Simulation('example:basic', 1).inject({ crash: 'redis-2', at: '1h' }), 'never happens'],
])('request %#, which is valid but has no effect, gets one warning', async (act, text) => {
  expect(await warningsOf(() => [act(), act()])).toEqual([expect.stringContaining(text)]);
});

test.each([
  [() => prepare('example:basic', { change: ['quorum'] }), 'change needs names with values'],
  [() => prepare('example:basic', { chnage: {} }), 'did you mean change?'],
  [() => prepare('example:basic', { asIfMended: true }), 'Unknown option'],
  [() => runOf('example:basic', { kinds: ['paus'] }), 'did you mean pause?'],
  [() => simulate('example:basic'), 'simulate: the seed'],
  [() => simulate('example:basic', { seed: 1 }), 'simulate: the seed'],
  [() => propertiesOf('example:basic', { maxFaults: 2 }), 'thresholds must be an array'],
  [() => runOf({}), 'runOf: the target'],
  [() => runOf('example:basic', { kinds: 'pause' }), 'kinds must be an array'],
  [() => clusterOf({ sentinels: 5 }), 'sentinels must be a range'],
  [() => studyOf('example:basic', { vary: { quorum: 2 } }), 'vary.quorum must be an array'],
  [() => violationOf(undefined, { prepared: prepare('example:basic'), seed: 1 }), 'defineProperty'],
])('request %# that cannot be served is named', (act, text) => expect(act).toThrow(text));

const unknown = { noSuchOption: 1 };
const TARGET = 'example:basic';

test.each(
  Object.entries({
    defineCluster: () => defineCluster(unknown),
    start: () => defineCluster().start(unknown),
    waitFor: () => defineCluster().start().waitFor('+sdown', unknown),
    prepare: () => prepare(TARGET, unknown),
    loadDeployment: () => loadDeployment(TARGET, unknown),
    runOf: () => properties.runOf(TARGET, unknown),
    phasedRunOf: () => properties.phasedRunOf(TARGET, unknown),
    faultsAround: () => properties.faultsAround(TARGET, unknown),
    protocolPropertiesOf: () => properties.protocolPropertiesOf(TARGET, unknown),
    clusterOf: () => properties.clusterOf(unknown),
    phasedClusterOf: () => properties.phasedClusterOf(unknown),
    deploymentOf: () => properties.deploymentOf(unknown),
    defineProperty: () => properties.defineProperty(unknown),
    propertiesOf: () => propertiesOf(TARGET, [], unknown),
    assertProperty: () =>
      properties.assertProperty(
        fc.property(fc.nat(), () => true),
        unknown,
      ),
    assertAsyncProperty: () =>
      properties.assertAsyncProperty(
        fc.asyncProperty(fc.nat(), async () => true),
        unknown,
      ),
    studyOf: () => studyOf(TARGET, unknown),
    explore: () => explore(studyOf(TARGET), unknown).next(),
    withCluster: () => withCluster(unknown, () => {}),
    forAllFaults: () => forAllFaults(unknown, () => {}),
  }),
)('%s throws for an unknown option', (_, act) =>
  expect(async () => act()).rejects.toThrow(/^Unknown option of .* noSuchOption/),
);

test('a deployment object has the same checks as its path', () => {
  const namesOf = (target) => propertiesOf(target).map(({ name }) => name);
  expect(namesOf(loadDeployment(TARGET))).toEqual(namesOf(TARGET));
});

test('what is not checked is data, and one warning', async () => {
  const cluster = defineCluster({ settings: { maxclients: 50 } });
  expect(cluster.knownFailures).toMatchObject([{ text: expect.stringContaining('maxclients') }]);
  const warnings = await warningsOf(() => {
    expect(cluster.start().knownFailures).toEqual(cluster.knownFailures);
    expect(evaluateRun(cluster, 1, []).knownFailures).toEqual(cluster.knownFailures);
    runOf(cluster);
  });
  expect(warnings).toEqual([expect.stringContaining('maxclients')]);
});
