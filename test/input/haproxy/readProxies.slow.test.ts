import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { counterexampleText } from '../../../src/input/scenarioWriter/counterexampleFile.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { checkDeployment } from '../../../src/verdict/check/findings.ts';
import { loadLintContext } from '../../../src/verdict/check/loadLintContext.ts';
import { runCli } from '../../support/cli.ts';
import { writeDeployment } from '../../support/composeDeployment.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const PASSWORD = 'tr0mb0ne-77';
const CONFIG = String.raw`
defaults
  mode tcp
  timeout connect 4s # a comment
  timeout client 1m
listen stats
  bind :9000
  mode http
frontend writes
  bind *:6380
  default_backend master
backend master
  option tcp-check
  tcp-check send "AUTH $SECRET"\r\n
  tcp-check expect string +OK
  tcp-check send info\ replication\r\n
  tcp-check expect string role:master
  default-server check inter 500 on-marked-down shutdown-sessions
  server one a1:6379
  server two a2:6379 fall 1
`;

function project(config = CONFIG) {
  const lines = [`requirepass ${PASSWORD}`, `masterauth ${PASSWORD}`];
  const folder = writeDeployment(temporaryFolder(), { replicas: 1, sentinels: 3, lines });
  for (const name of ['s1', 's2', 's3'])
    appendFileSync(join(folder, name, 'node.conf'), `sentinel auth-pass group-a ${PASSWORD}\n`);
  writeFileSync(join(folder, 'haproxy.cfg'), config);
  appendFileSync(
    join(folder, 'docker-compose.yml'),
    `  lb:\n    image: haproxy:2.8\n    environment: { SECRET: ${PASSWORD} }\n    volumes: ["./haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro"]\n`,
  );
  return folder;
}

test('only the frontend that leads to Redis is read, with its defaults and variables', () => {
  const [proxy, ...others] = prepare(project()).scenario.deployment.proxies;
  expect(others).toEqual([]);
  expect(proxy).toMatchObject({
    name: 'lb',
    endpoint: { host: 'lb', port: 6380 },
    config: { idleTimeoutUs: 60e6 },
  });
  const [backend] = proxy.config.backends;
  expect(backend.check[0].words).toEqual(['AUTH', PASSWORD]);
  expect(backend.connectTimeoutUs).toBe(4e6);
  expect(backend.servers.map(({ interUs, fall }) => [interUs, fall])).toEqual([
    [5e5, 3],
    [5e5, 1],
  ]);
});

test('a route to Redis in mode http is refused with its line', () => {
  expect(() => prepare(project(CONFIG.replace('mode tcp', 'mode http')))).toThrow(
    /haproxy\.cfg:3.*mode http/,
  );
});

test('check reports a file with which HAProxy does not start, without the words of a check', async () => {
  const { out, status } = await runCli([
    'check',
    project(CONFIG.replace('"AUTH $SECRET"', 'AUTH other-secret')),
  ]);
  expect(out).toMatch(/haproxy\.cfg:14[\s\S]*HAProxy does not start/);
  expect(out).not.toContain('other-secret');
  expect(status).toBe(1);
});

test('a keyword that is ignored is named', () => {
  const { proxies, notes } = prepare(project(CONFIG.replace('fall 1', 'slowstart 5s'))).scenario.deployment;
  expect(proxies).toHaveLength(1);
  expect(notes.map(({ message }) => message)).toContain(
    'HAProxy is simulated without the server option slowstart',
  );
});

test('run reports the downtime of a client behind HAProxy', async () => {
  const { out } = await runCli(['run', project()]);
  expect(out).toMatch(/Through HAProxy \(lb\): \d\.\d s of write downtime, \d+ lost writes?\./);
});

test('the idle time of a client behind HAProxy is no downtime, but the failover is', () => {
  const prepared = prepare(project());
  const often = prepared.scenario.clients.find(({ connect }) => connect === 'lb');
  const clients = [often, { ...often, name: 'rare', writeUs: 2_000_000 }];
  const timeline = [{ ...prepared.scenario.timeline[0], atUs: 5_000_000 }];
  const scenario = { ...prepared.scenario, clients, timeline };
  const { document } = simulate({ ...prepared, isDeployment: false, scenario }, 1);
  const [expected, measured] = document.clients.map(({ gaps }) => gaps);
  expect(measured).toHaveLength(1);
  expect(measured[0][0]).toBe(5000 - 100);
  // Either client may wait for its timeout once more.
  expect(Math.abs(measured[0][1] - expected[0][1])).toBeLessThan(often.timeoutUs / 1000);
});

test('a check with the wrong password lets no write through', async () => {
  const { out } = await runCli(['run', project(CONFIG.replace('$SECRET', 'other'))]);
  expect(out).toContain('Through HAProxy (lb) no write succeeds');
});

test.each([
  ['default_backend master', 'use_backend master if { src 10.0.0.0/8 }', 11, 'use_backend with a condition'],
  ['a2:6379', 'elsewhere.example:6379', 20, 'not a Redis node of this deployment'],
  ['inter 500', 'inter 500 send-proxy', 18, 'the default-server option send-proxy'],
  ['bind *:6380', 'bind 127.0.0.1:6380', 10, 'that other containers can reach'],
])('a frontend that cannot be simulated is left out with a warning: %s', (from, to, line, reason) => {
  const { proxies, notes } = prepare(project(CONFIG.replace(from, to))).scenario.deployment;
  expect(proxies).toBeUndefined();
  const warning = notes.find(({ message }) => message.startsWith('could not simulate HAProxy'));
  expect(warning.message).toContain(reason);
  expect(warning.at.line).toBe(line);
});

test('a saved scenario has the proxy but not its password, and runs the same', () => {
  const prepared = prepare(project());
  const folder = temporaryFolder();
  const text = counterexampleText(prepared.scenario, { kind: 'arbitrary' }, folder, {
    name: 'saved',
    about: '',
    expect: [],
    head: [],
  });
  writeFileSync(join(folder, 'saved.yaml'), text);
  expect(text).not.toContain(PASSWORD);
  const clientsOf = (each) => simulate({ ...each, isDeployment: false }, 3).document.clients;
  expect(clientsOf(prepare(join(folder, 'saved.yaml')))).toEqual(clientsOf(prepared));
});

test.each([
  ['check-ssl verify none', { checkTransport: 'tls-without-certificate' }],
  ['ssl verify none crt own.pem', { transport: 'tls', checkTransport: 'tls' }],
])('%s uses TLS, so no write reaches servers without it', (options, server) => {
  const prepared = prepare(project(CONFIG.replace('inter 500', options)));
  expect(prepared.scenario.deployment.proxies[0].config.backends[0].servers[0]).toMatchObject(server);
  expect(simulate(prepared, 1).document.clients.map(({ acked }) => acked)).toContain(0);
});

test.each([
  ['slowstart 5s', ['slowstart']],
  ['maxconn 1', ['maxconn']],
  ['maxconn 1000', []],
  ['ssl', ['haproxy']],
])('with %s, %j is not checked', (options, items) => {
  const { notes } = prepare(project(CONFIG.replace('inter 500', options))).scenario.deployment;
  expect(notes.flatMap(({ notChecked }) => notChecked ?? [])).toEqual(items);
});

test.each([
  ['Redis(host="lb", port=6380)', false],
  ['Sentinel([("s1", 26379)]).master_for("group-a")', true],
])('the client %s is advised to set Sentinel options: %s', (client, isAdvised) => {
  const folder = project();
  appendFileSync(join(folder, 'docker-compose.yml'), '  app: { build: app }\n');
  mkdirSync(join(folder, 'app'));
  writeFileSync(join(folder, 'app/Dockerfile'), 'FROM python\n');
  writeFileSync(join(folder, 'app/requirements.txt'), 'redis\n');
  writeFileSync(join(folder, 'app/app.py'), `import redis\ncache = redis.${client}\n`);
  const { findings } = checkDeployment(loadLintContext(folder, {}), () => true);
  expect(JSON.stringify(findings).includes('sentinel_kwargs')).toBe(isAdvised);
});
