/** Addresses, names, volumes and signals, as Docker 20.10 with Compose 5.5 handles them. */
import { expect, test } from 'vitest';
import { openHost } from '../../../../src/addons/runbooks/host/openHost.ts';
import { actionValue } from '../../../../src/domain/scenario/actionSyntax.ts';
import { topologyValue } from '../../../../src/input/scenarioWriter/writeTopology.ts';
import { parseScenario } from '../../../../src/load/loadScenario.ts';
import { prepare } from '../../../../src/load/prepare.ts';
import { writeFiles } from '../../../support/inputFiles.ts';

function open({ main = {}, top = {}, more = {}, seed = 1 } = {}) {
  const service = (name, command, rest) => ({
    image: 'redis:7.2',
    container_name: `c-${name}`,
    command,
    ...rest,
  });
  const services = {
    ...more,
    main: service('main', 'redis-server /etc/main.conf', {
      volumes: ['./main.conf:/etc/main.conf'],
      ...main,
    }),
    copy: service('copy', 'redis-server --replicaof main 6379', { depends_on: ['main'] }),
    watch: service('watch', 'redis-sentinel /w/s.conf', { volumes: ['./w:/w'], depends_on: ['copy'] }),
  };
  const folder = writeFiles({
    'compose.yaml': JSON.stringify({ name: 'p', services, ...top }),
    'main.conf': 'save 3600 1\n',
    'w/s.conf':
      'sentinel resolve-hostnames yes\nsentinel monitor m main 6379 1\nsentinel down-after-milliseconds m 4000\n',
  });
  const { shell, runtime } = openHost(prepare(folder), seed);
  const run = async (text) => (await shell.runInput(text)).stdout.trim().split('\n').at(-1);
  const inspect = (name, field) => run(`docker inspect -f '${field}' c-${name}`);
  return {
    run,
    runtime,
    inspect,
    address: (name) => inspect(name, '{{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}'),
    roles: () => run('echo $(for c in main copy; do docker exec c-$c redis-cli role | head -n 1; done)'),
    resolves: async (name) => (await run(`docker exec c-copy getent hosts ${name}`)) !== '',
  };
}

const SWAP = 'docker stop c-watch c-main; docker start c-watch c-main; sleep 40';
const FIXED = {
  main: { networks: { default: { ipv4_address: '10.4.0.50' } } },
  top: { networks: { default: { ipam: { config: [{ subnet: '10.4.0.0/24' }] } } } },
};
const onHosts = (hosts) => ({ top: { 'x-sentinelsim': { hosts } } });

test.each([
  ['assumed hosts', {}, 'watch', 'master master'],
  ['one declared host', onHosts({ a: ['main', 'copy', 'watch'] }), 'watch', 'master master'],
  ['several declared hosts', onHosts({ a: ['main', 'watch'], b: ['copy'] }), 'main', 'master slave'],
  ['a fixed address', FIXED, 'main', 'master slave'],
])("who gets the master's address, with %s", async (_, options, owner, expected) => {
  const { run, address, roles } = open(options);
  const first = await address('main');
  await run(SWAP);
  expect(await address(owner)).toBe(first);
  expect(await roles()).toBe(expected);
});

test('events name the server whose address a Sentinel has taken', async () => {
  const { run, runtime } = open();
  await run(SWAP);
  const { events } = runtime.simulation.document();
  expect(events.find(({ event }) => event === '+switch-master').message).toBe('m main 6379 copy 6379');
});

test.each([
  ['docker compose restart', 3, {}],
  ['docker compose down; docker compose up -d', 1, {}],
  ['docker compose down; docker compose up -d', 2, { web: { image: 'nginx' } }],
])('%s gives the master one of %i addresses, beside %j', async (commands, count, more) => {
  const seen = new Set();
  for (let seed = 1; seed <= 12; seed++) {
    const { run, address } = open({ seed, more });
    await run(commands);
    seen.add(await address('main'));
  }
  expect(seen.size).toBe(count);
});

test.each([
  ['docker network connect p_default c-main', false, 'master master'],
  ['docker network connect --alias main p_default c-main', true, 'slave master'],
  ['docker compose up -d', true, 'slave master'],
])('after a disconnect, %s', async (command, hasServiceName, expected) => {
  const { run, resolves, roles, address } = open();
  await run('docker network disconnect p_default c-main; sleep 20');
  expect([await resolves('c-main'), await address('main')]).toEqual([false, '']);
  await run(`${command}; sleep 45`);
  expect([await resolves('c-main'), await resolves('main')]).toEqual([true, hasServiceName]);
  expect(await roles()).toBe(expected);
});

test.each(['', '--ip 10.4.0.50'])('a fixed address returns only with --ip: "%s"', async (option) => {
  const { run, address, runtime } = open(FIXED);
  await run(`docker network disconnect p_default c-main; docker network connect ${option} p_default c-main`);
  expect((await address('main')) === '10.4.0.50').toBe(option !== '');

  const { deployment, timeline } = runtime.simulation.prepared.scenario;
  const entries = timeline.map(({ verb }) => ({ at: '1s', [verb.do]: actionValue(verb) }));
  const saved = parseScenario(
    JSON.stringify({ topology: topologyValue(deployment), timeline: entries }),
    's.yaml',
  );
  expect(saved.timeline.map(({ verb }) => verb)).toEqual(timeline.map(({ verb }) => verb));
  expect(saved.deployment.wiring.dynamicAddresses).toEqual(new Map([['default', [['copy'], ['watch']]]]));
});

const WRITE = 'docker stop c-watch; docker exec c-main redis-cli set k v';
const READ = 'sleep 2; docker exec c-main redis-cli exists k';

test.each([
  ['redis:7.2', 'redis-server', '137', '0'],
  ['redis:7.2', 'exec redis-server', '0', '1'],
  ['redis:7.2-alpine', 'redis-server', '0', '1'],
])('%s with sh -c "%s" stops with status %s', async (image, script, status, keys) => {
  const { run, inspect } = open({ main: { image, command: ['sh', '-c', script] } });
  await run(`${WRITE}; docker stop c-main`);
  expect(await inspect('main', '{{.State.ExitCode}}')).toBe(status);
  expect(await run(`docker start c-main; ${READ}`)).toBe(keys);
});

test.each([
  ['up -d --force-recreate main', '1'],
  ['up -d --force-recreate -V main', '0'],
  ['down; docker compose up -d', '0'],
])('compose %s leaves %s key in an anonymous volume', async (command, keys) => {
  expect(await open().run(`${WRITE}; docker compose ${command}; ${READ}`)).toBe(keys);
});

test('every start fails until a rejected file is corrected', async () => {
  const { run, inspect } = open({ main: { restart: 'always' } });
  await run('echo "apendonly yes" >>main.conf; docker restart c-main; sleep 15');
  expect(await inspect('main', '{{.State.Status}}')).toBe('restarting');
  expect(await run('sed -i s/apend/append/ main.conf; sleep 30; docker exec c-main redis-cli ping')).toBe(
    'PONG',
  );
});

test('compose start also starts the dependencies', async () => {
  const { run } = open();
  expect(
    await run('docker compose stop; docker compose start copy; echo $(docker compose ps --services)'),
  ).toBe('main copy');
});
