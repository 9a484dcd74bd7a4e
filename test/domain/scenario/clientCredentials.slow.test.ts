/** A client knows only the passwords that it is given, or those of its deployment. */

import { expect, test } from 'vitest';
import { LIBRARIES } from '../../../models/client/libraries/index.ts';
import { assumptionItems } from '../../../src/cli/footer.ts';
import { sentinelLoginProblem } from '../../../src/domain/scenario/clientCredentials.ts';
import { prepareScenario } from '../../../src/domain/scenario/preparedRun.ts';
import { assumptionsOf } from '../../../src/experiment/assumptions.ts';
import { explainRun } from '../../../src/explain/explain.ts';
import { scenarioText } from '../../../src/lab/filesBundle.ts';
import { loadScenario, parseScenario } from '../../../src/load/loadScenario.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { writeFiles } from '../../support/inputFiles.ts';

const sentinel = (password) => [
  'sentinel resolve-hostnames yes',
  'sentinel monitor m r1 6379 1',
  'sentinel auth-pass m data',
  `requirepass ${password}`,
];
const topology = { redis: { r1: ['requirepass data'] }, sentinels: { s1: sentinel('watch') } };

const inline = (client) =>
  parseScenario(
    JSON.stringify({ topology, duration: '2s', clients: [{ name: 'app', write: '100ms', ...client }] }),
    'a.yaml',
  );
const clientOf = (scenario) => simulate(prepareScenario(scenario), 1).document.clients[0];

test.each([undefined, ...Object.keys(LIBRARIES)])('%s needs the Sentinel password of a topology', (like) => {
  expect(clientOf(inline({ like, password: 'data', sentinelPassword: 'watch' })).acked).toBeGreaterThan(0);
  const { findings } = explainRun(prepareScenario(inline({ like, password: 'data' })), 1);
  expect(findings.map(({ title }) => title)).toEqual([
    expect.stringMatching(/Sentinel password is missing|rejects its Sentinel/),
  ]);
});

test.each([
  ['ioredis', { password: 'data', sentinelPassword: 'watch' }],
  ['node-redis', { nodeClientOptions: { password: 'data' }, sentinelClientOptions: { password: 'watch' } }],
  ['go-redis', { Password: 'data', SentinelPassword: 'watch' }],
  ['jedis', { clientConfig: { password: 'data' }, sentinelClientConfig: { password: 'watch' } }],
])('%s reads its own options', (like, options) => {
  expect(clientOf(inline({ like, options })).acked).toBeGreaterThan(0);
});

test('a client of a deployment has its passwords, also after an export with an inline topology', () => {
  const service = (lines) => ({ image: 'redis:7.0.15', command: `redis-server ${lines}` });
  const watcher = (name) => ({ ...service('/s.conf --sentinel'), volumes: [`./${name}.conf:/s.conf`] });
  const folder = writeFiles({
    'compose.yaml': JSON.stringify({
      services: { r1: service('--requirepass data'), s1: watcher('s1'), s2: watcher('s2') },
    }),
    's1.conf': sentinel('one').join('\n'),
    's2.conf': sentinel('two').join('\n'),
    'a.yaml': '{ deployment: ., duration: 2s, clients: [{ name: app, like: ioredis, write: 100ms }] }',
  });
  const scenario = loadScenario(`${folder}/a.yaml`);
  expect(clientOf(scenario).acked).toBeGreaterThan(0);
  expect(assumptionItems(assumptionsOf(scenario))).toContain("clients have the deployment's passwords");
  const exported = parseScenario(scenarioText(prepareScenario(scenario), 1), 'b.yaml');
  const [s1, s2] = exported.deployment.sentinels.map(({ config }) => config.requirepass);
  expect([s1, s2]).toEqual([expect.stringMatching(/^secret-/), expect.stringMatching(/^secret-/)]);
  expect(exported.clients[0].sentinelLogin.password).toEqual({ s1, s2 });
  expect(clientOf(exported)).toEqual(clientOf(scenario));
});

// Real ioredis 5.11 and 6.2, node-redis 6.4 and redis-py 4.3 write with these subcommands, and not without them.
test.each([
  ['ioredis', {}, ['get-master-addr-by-name', 'sentinels']],
  ['ioredis', { updateSentinels: false }, ['get-master-addr-by-name']],
  ['node-redis', {}, ['sentinels', 'master', 'replicas']],
  ['redis-py', {}, ['masters']],
])('%s with %j needs %j on the Sentinels', (like, options, queries) => {
  const scenarioWith = (allowed: string[]) => {
    const user = `user lookup on >ask +@connection ${allowed.map((each) => `+sentinel|${each}`).join(' ')}`;
    const login = { password: 'data', sentinelUser: 'lookup', sentinelPassword: 'ask' };
    return parseScenario(
      JSON.stringify({
        topology: { ...topology, sentinels: { s1: [...sentinel('watch'), user] } },
        duration: '2s',
        clients: [{ name: 'app', write: '100ms', like, options, ...login }],
      }),
      'a.yaml',
    );
  };
  expect(clientOf(scenarioWith(queries)).acked).toBeGreaterThan(0);
  for (const query of queries) {
    const scenario = scenarioWith(queries.filter((each) => each !== query));
    expect(clientOf(scenario).acked).toBe(0);
    expect(sentinelLoginProblem(scenario.clients[0]!, scenario.deployment)!.fix).toBe(
      `add these ACL rules to the user lookup on every Sentinel: +sentinel|${query}`,
    );
  }
});

// Real ioredis 5.11 and 6.2 and node-redis 6.4 reconnect after WRONGPASS, and never write.
test.each([
  ...Object.keys(LIBRARIES).flatMap((like) => (/stackexchange/i.test(like) ? [] : { like })),
  { discover: 'sentinel' },
  { connect: 'r1' },
])('%j does not carry on as an open default user after WRONGPASS', (client) => {
  const user = 'user shop on >right ~* &* +@all';
  const open = {
    redis: { r1: ['protected-mode no', user] },
    sentinels: { s1: [...sentinel('').slice(0, 2), user] },
  };
  const ackedWith = (login: object) => {
    const clients = [{ name: 'app', write: '100ms', ...client, ...login }];
    return clientOf(parseScenario(JSON.stringify({ topology: open, duration: '2s', clients }), 'a.yaml'))
      .acked;
  };
  expect(ackedWith({ user: 'shop', password: 'right' })).toBeGreaterThan(0);
  expect(ackedWith({ user: 'shop', password: 'wrong' })).toBe(0);
  const onSentinels = { user: 'shop', password: 'right', sentinelUser: 'shop', sentinelPassword: 'wrong' };
  if (!('connect' in client)) expect(ackedWith(onSentinels)).toBe(0);
});
