import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { notCheckedOf } from '../../../src/domain/verdict/notChecked.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { runningSentinels } from '../../../src/simulation/run/nodeRoles.ts';
import { Simulation } from '../../../src/simulation/run/simulation.ts';
import { writeFiles } from '../../support/inputFiles.ts';

const image = 'redis:7.4';
const sentinel = (name) => ({ image, command: `redis-sentinel /s/${name}.conf`, volumes: ['./s:/s'] });

test.each([
  ['host.docker.internal', 1],
  ['172.17.0.1', 2],
])(
  'a master that is monitored at %s and announces a name from extra_hosts is listed %i times',
  (host, count) => {
    const hosts = { extra_hosts: ['host.docker.internal:host-gateway'] };
    const server = (port, role = '') => ({
      image,
      command: `redis-server --replica-announce-ip host.docker.internal --replica-announce-port ${port}${role}`,
      ports: [`${port}:6379`],
      ...hosts,
    });
    const services = {
      a: server(7001),
      b: server(7002, ' --replicaof a 6379'),
      s: { ...sentinel('s'), ...hosts },
    };
    const folder = writeFiles({
      'compose.yaml': JSON.stringify({ services }),
      's/s.conf': `sentinel resolve-hostnames yes\nsentinel announce-hostnames yes\nsentinel monitor m ${host} 7001 1\nsentinel down-after-milliseconds m 1000\n`,
      'run.yaml': 'deployment: .\nduration: 60s\ntimeline: [{ at: 0s, kill: a }, { at: 10s, start: a }]\n',
    });
    const simulation = new Simulation(prepare(`${folder}/run.yaml`), 1);
    simulation.runTo();
    const [{ state }] = runningSentinels(simulation.cluster);
    const master = state.instances[state.masterIds[0]];
    expect([master.address.port, master.replicaIds.length]).toEqual([7002, count]);
  },
);

test('a whole cluster on loopback is not merged with a project in a sibling folder', () => {
  const project = (name, host) => {
    const services = Object.entries({
      a: { image },
      b: { image, command: `redis-server --port 6380 --replicaof ${host} 6379` },
      s1: sentinel('s1'),
      s2: sentinel('s2'),
    }).map(([key, service]) => [key, { ...service, network_mode: 'host' }]);
    return {
      [`${name}/compose.yaml`]: stringify({ services: Object.fromEntries(services) }),
      [`${name}/s/s1.conf`]: `sentinel monitor m ${host} 6379 2\n`,
      [`${name}/s/s2.conf`]: `port 26380\nsentinel monitor m ${host} 6379 2\n`,
    };
  };
  const folder = writeFiles({ ...project('local', '127.0.0.1'), ...project('other', '10.1.2.3') });
  for (const name of ['local', 'other'])
    expect(prepare(`${folder}/${name}`).scenario.deployment.redis.map((node) => node.name)).toEqual([
      'a',
      'b',
    ]);
});

test.each([
  [[], ['not-checked/extra_hosts']],
  [['docker.lan:host-gateway'], []],
])('servers with the extra_hosts %j announce a name that the Sentinel has there', (entries, codes) => {
  const server = (port, role = '') => ({
    image,
    command: `redis-server --port ${port} --replica-announce-ip docker.lan${role}`,
    ports: [`${port}:${port}`],
    extra_hosts: entries,
  });
  const s = { ...sentinel('s'), extra_hosts: ['docker.lan:host-gateway'] };
  const folder = writeFiles({
    'compose.yaml': JSON.stringify({
      services: { a: server(7001), b: server(7002, ' --replicaof a 7001'), s },
    }),
    's/s.conf':
      'sentinel resolve-hostnames yes\nsentinel announce-hostnames yes\nsentinel monitor m docker.lan 7001 1\n',
  });
  expect(notCheckedOf(prepare(folder).scenario.deployment).map(({ code }) => code)).toEqual(codes);
});

test.each([
  ['sentinel monitor m r1 6379 1', false],
  ['SENTINEL  monitor "m" r1 6379 1', false],
  ['sentinel monitor m 172.17.0.1 6379 1', true],
])('if extra_hosts hides the master, the hint for "%s" has another monitor line: %s', (line, hasLine) => {
  const s = { ...sentinel('s'), extra_hosts: ['r1:host-gateway'] };
  const folder = writeFiles({
    'compose.yaml': stringify({ services: { r1: { image }, s } }),
    's/s.conf': `sentinel resolve-hostnames yes\n${line}\n`,
  });
  const notes = prepare(folder).scenario.deployment.notes.filter(({ at }) => at.line === 2);
  expect(notes.map(({ hint }) => hint.includes('sentinel monitor m r1'))).toEqual([hasLine]);
});
