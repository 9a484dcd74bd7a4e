import { expect, test } from 'vitest';
import { isClusterLayout, layoutProblems, nodesOf } from '../../src/lab/layout/clusterLayout.ts';
import { addHost, addNode, addSite, removeNode, removeSite } from '../../src/lab/layout/layoutEdits.ts';
import { layoutOfScenario, layoutScenarioText } from '../../src/lab/layout/layoutScenario.ts';
import { PRESETS } from '../../src/lab/layout/presets.ts';
import { prepareLayout, withSettings } from '../support/labLayouts.ts';

const three = PRESETS['Three hosts'];

test.each([
  ['quorum 4 can never be reached with 3 Sentinels', withSettings(three, { quorum: 4 })],
  ['quorum is 0', withSettings(three, { quorum: 0 })],
  ['quorum is 1.5', withSettings(three, { quorum: 1.5 })],
  ['down-after-milliseconds is -5', withSettings(three, { downAfterMs: -5 })],
  ['failover-timeout is not a number', withSettings(three, { failoverTimeoutMs: Number.NaN })],
  [
    'min-replicas-to-write 3 refuses every write with 2 replicas',
    withSettings(three, { minReplicasToWrite: 3 }),
  ],
  ['There is no server', ['r1', 'r2', 'r3'].reduce(removeNode, three)],
  ['There is no Sentinel', ['s1', 's2', 's3'].reduce(removeNode, three)],
  ['host-4 runs only c1', addNode(addHost(three, 'site-1'), 'client', 'host-4')],
])('an impossible layout: %s', (message, layout) => {
  expect(layoutProblems(layout)).toEqual([expect.stringContaining(message)]);
});

test.each(['Three sites', 'Sentinels beside the clients'] as const)(
  '%s is read back from its file',
  (name) => {
    expect(layoutOfScenario(prepareLayout(PRESETS[name]).scenario)).toEqual(PRESETS[name]);
  },
);

test('empty hosts and sites are not saved', () => {
  expect(layoutScenarioText(addSite(three))).toBe(layoutScenarioText(three));
});

test('without the site of the master, the next server is the master and stays so', () => {
  const layout = addNode(removeSite(PRESETS['Three sites'], 'site-1'), 'server', 'host-3');
  expect(nodesOf(layout, 'server')).toEqual(['r2', 'r3', 'r4']);
  expect(layoutScenarioText(layout)).toContain('monitor mymaster r2 ');
});

test('a damaged layout from a link is recognised', () => {
  expect(isClusterLayout(three)).toBe(true);
  for (const damage of [{ sites: ['other'] }, { settings: { quorum: 2 } }, { hosts: null }])
    expect(isClusterLayout({ ...three, ...damage })).toBe(false);
});
