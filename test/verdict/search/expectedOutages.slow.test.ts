import { expect, test } from 'vitest';
import { prepareScenario } from '../../../src/domain/scenario/preparedRun.ts';
import { withTestClients } from '../../../src/experiment/faults/testClients.ts';
import { defineCluster, parseScenario } from '../../../src/index.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { withExpectedOutages } from '../../../src/verdict/search/expectedOutages.ts';
import { judgeRun } from '../../../src/verdict/search/judgeRun.ts';
import { writeFleet } from '../../support/fleet.ts';

const CHECKS = { questions: ['writes-go-on'], properties: [], requirements: [] };
const WRONG_PASSWORD = { masterauth: 'not-the-password' };

test.each([
  ['two of three servers', {}, ['redis-1', 'redis-2'], true],
  ['the master and most Sentinels', {}, ['redis-1', 'sentinel-1', 'sentinel-2'], true],
  ['one host, with a quorum of all', { quorum: 3 }, ['redis-1', 'sentinel-1'], false],
  ['the only replica', { replicas: 1 }, ['redis-2'], false],
  [
    'two of four servers, of which another never syncs',
    { replicas: 3, nodes: { 'redis-4': WRONG_PASSWORD } },
    ['redis-1', 'redis-2'],
    false,
  ],
  [
    'all servers, which then cannot sync',
    { nodes: { 'redis-2': WRONG_PASSWORD, 'redis-3': WRONG_PASSWORD } },
    ['redis-1', 'redis-2', 'redis-3'],
    false,
  ],
])('whether an outage is expected in a pause of %s', (_, definition, nodes, isExpected) => {
  const run = defineCluster({ downAfter: '1s', failoverTimeout: '3s', ...definition }).start();
  run.inject({ pause: nodes, for: '20s' });
  run.advance('70s');
  const judged = judgeRun({ prepared: prepareScenario(parseScenario(run.toScenario())), seed: 1 }, CHECKS);
  expect(judged.verdicts[0]!.violation).toContain('writes stop');
  expect(withExpectedOutages(judged, CHECKS).verdicts[0]!.violation === null).toBe(isExpected);
});

test.each([
  ['', true],
  ['replica-priority 0', false],
])('the loss of one master\'s servers excuses no outage of another master, with "%s"', (line, isExpected) => {
  const base = withTestClients(prepare(writeFleet(2, { 'redis-2-2': line, 'redis-2-3': line })));
  const target = ['redis-1-1', 'redis-1-2', 'redis-1-3', 'redis-2-1'];
  const timeline = [{ atUs: 0, verb: { do: 'pause', target, forUs: 70e6 } }];
  const scenario = { ...base.scenario, failoverTest: undefined, timeline, durationUs: 120e6 };
  const judged = judgeRun({ prepared: { ...base, scenario }, seed: 1 }, CHECKS);
  expect(judged.verdicts[0]!.violation).toContain('writes stop');
  expect(withExpectedOutages(judged, CHECKS).verdicts[0]!.violation === null).toBe(isExpected);
});
