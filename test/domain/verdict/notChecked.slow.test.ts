import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { assumptionItems } from '../../../src/cli/footer.ts';
import { notCheckedOf } from '../../../src/domain/verdict/notChecked.ts';
import { assumptionsOf } from '../../../src/experiment/assumptions.ts';
import { loadDeployment } from '../../../src/load/loadDeployment.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { soundProject } from '../../support/soundProject.ts';

const itemsOf = (change, options = {}) =>
  notCheckedOf(loadDeployment(soundProject(change), options)).map(({ code }) =>
    code.replace('not-checked/', ''),
  );
const CONFIG = './redis-1:/etc/redis';

test.each([
  ['loadmodule', { replica: ['loadmodule /data/own.so'] }],
  ['databases', { replica: ['databases 2'] }],
  ['rename-command', { replica: ['rename-command HSET ""'] }],
  ['user', { replica: ['user shop on >s3cret-of-shop ~* +@read'] }],
  ['maxmemory', { servers: ['maxmemory 2gb'], replica: ['maxmemory 200mb'] }],
  ['client-output-buffer-limit', { servers: ['client-output-buffer-limit normal 1kb 0 0'] }],
  ['aof-load-truncated', { servers: ['aof-load-truncated no'] }],
  ['unixsocket', { replica: ['unixsocket /run/nowhere/redis.sock'] }],
  ['dir', { replica: ['dir /etc'] }],
  ['lookahead', { replica: ['lookahead 0'], service: { image: 'redis:8.8' } }],
  ['maxmemory-samples', { replica: ['maxmemory-samples 100'], service: { image: 'redis:8.8' } }],
  ['stream-idmp-maxsize', { replica: ['stream-idmp-maxsize 5'], service: { image: 'redis:8.8' } }],
  [
    'oom_kill_disable',
    { service: { oom_kill_disable: true, mem_limit: '2g' }, servers: ['maxmemory 512mb'] },
  ],
  ['cluster-announce-hostname', { replica: ['cluster-announce-hostname a/b'] }],
  ['maxclients', { sentinel: ['maxclients 1'] }],
  ['rename-command', { sentinel: ['rename-command SENTINEL ""'] }],
  ['mem_limit', { service: { mem_limit: '6m' } }],
  ['mem_limit', { service: { mem_limit: '6MiB' } }],
  ['mem_reservation', { servers: ['maxmemory 512mb'], service: { mem_limit: '1g', mem_reservation: '2g' } }],
  ['memswap_limit', { service: { memswap_limit: '1g' } }],
  ['cpus', { service: { cpus: 500 } }],
  ['platform', { service: { platform: 'windows/amd64' } }],
  ['ulimits.nofile', { service: { ulimits: { nofile: { soft: 65535, hard: 4096 } } } }],
  ['ulimits.fsize', { service: { ulimits: { fsize: 10 } } }],
  ['cap_drop', { service: { cap_drop: ['ALL'] } }],
  ['cap_add', { service: { cap_add: ['SYS_RESOURCES'] } }],
  ['ipc', { service: { ipc: 'container:other' } }],
  ['domainname', { service: { domainname: 'lab.example' } }],
  ['group_add', { service: { group_add: ['backups'] } }],
  ['mounted-data-file', { service: { volumes: [CONFIG, 'redis-1:/data', './seed.rdb:/data/dump.rdb'] } }],
  ['stop_signal', { service: { stop_signal: 'SIGKILL' } }],
  ['user', { service: { user: '1234' } }],
  ['LD_PRELOAD', { service: { environment: { LD_PRELOAD: '/lib/other.so' } } }],
  ['mount.read_only', { service: { volumes: [CONFIG, 'redis-1:/data:ro'] } }],
  [
    'volume.driver_opts',
    { edit: ({ volumes }) => (volumes['redis-1'] = { driver_opts: { type: 'tmpfs', device: 'tmpfs' } }) },
  ],
  [
    'network.driver_opts',
    {
      edit: ({ networks }) =>
        (networks.main.driver_opts = { 'com.docker.network.bridge.enable_icc': 'false' }),
    },
  ],
  [
    'tidy',
    { edit: ({ services }) => (services.tidy = { image: 'example/tidy', volumes: ['redis-1:/files'] }) },
  ],
  ['does-not-start', { edit: ({ services }) => (services.shop = { build: './missing' }) }],
])('%s is not checked: %j', (item, change) => {
  expect(itemsOf(change)).toEqual([item]);
});

test.each([
  {
    replica: [
      'databases 16',
      'aof-load-truncated yes',
      'repl-disable-tcp-nodelay no',
      'cluster-enabled no',
      'maxclients 10000',
    ],
  },
  {
    replica: [
      'tcp-keepalive 60',
      'io-threads 4',
      'unixsocket /tmp/redis.sock',
      'dbfilename shop.rdb',
      'rename-command KEYS ""',
    ],
  },
  { servers: ['databases 2', 'maxmemory 1gb', 'maxclients 500'], service: { mem_limit: '2g', cpus: 0.5 } },
  {
    service: {
      platform: 'linux/amd64',
      ulimits: { nofile: 65535 },
      deploy: { resources: { reservations: { cpus: '1', memory: '1g' } } },
    },
  },
  {
    replica: ['stream-idmp-maxsize 100', 'maxmemory-samples 10'],
    service: { image: 'redis:8.8', oom_kill_disable: true },
  },
  { sentinel: ['dir /tmp', 'loglevel warning'] },
  {
    service: {
      ulimits: { nofile: { soft: 65535, hard: 65535 } },
      sysctls: ['net.core.somaxconn=1024'],
      labels: { a: 'b' },
    },
  },
  {
    service: {
      user: 'redis',
      cap_drop: ['ALL'],
      read_only: true,
      tmpfs: '/tmp',
      security_opt: ['no-new-privileges:true'],
    },
  },
])('default and harmless values are not reported: %j', (change) => {
  expect(itemsOf(change)).toEqual([]);
});

test('--change adds and removes items', () => {
  const change = (value) => ({ change: [{ name: 'aof-load-truncated', value }] });
  expect(itemsOf({}, change('no'))).toEqual(['aof-load-truncated']);
  expect(itemsOf({ replica: ['aof-load-truncated no'] }, change('yes'))).toEqual([]);
});

test('allow accepts one item, in each notation', () => {
  const replica = ['databases 2', 'loadmodule /data/own.so'];
  const id = 'not-checked/databases';
  expect(itemsOf({ replica }, { set: [{ key: 'allow', value: id }] })).toEqual(['loadmodule']);
  expect(itemsOf({ replica, edit: (file) => (file['x-sentinelsim'] = { allow: [id] }) })).toEqual([
    'loadmodule',
  ]);
  expect(itemsOf({ replica: [...replica, `# sentinelsim: allow ${id}, we use one`] })).toEqual([
    'loadmodule',
  ]);
  expect(itemsOf({ replica: ['# sentinelsim: allow not-checked', ...replica] })).toEqual(['loadmodule']);
});

test('a Sentinel in the network namespace of a server is not checked', () => {
  const edit = ({ services }) =>
    Object.assign(services['sentinel-1'], { networks: undefined, network_mode: 'service:redis-1' });
  expect(itemsOf({ edit })).toEqual(['network_mode']);
});

test.each([
  [['valid'], ['valid', 'expired'], []],
  [['valid', 'expired'], ['valid'], ['/etc/redis/node.crt']],
  [['valid'], ['expired'], ['/etc/redis/ca.crt']],
])('the certificates %j with the authorities %j', (chain, authorities, expired) => {
  const files = { cert: 'node.crt', key: 'node.crt', 'ca-cert': 'ca.crt' };
  const replica = Object.entries(files).map(([name, file]) => `tls-${name}-file /etc/redis/${file}`);
  const folder = soundProject({ replica: ['tls-port 6380', ...replica] });
  const pemOf = (names) => names.map((name) => readFileSync(`test/load/fixtures/${name}.crt`)).join('');
  writeFileSync(`${folder}/redis-1/node.crt`, pemOf(chain));
  writeFileSync(`${folder}/redis-1/ca.crt`, pemOf(authorities));
  const { scenario } = prepare(folder);
  expect(notCheckedOf(scenario.deployment).map((each) => JSON.stringify(each))).toEqual(
    expired.map((path) => expect.stringContaining(`${path} of redis-1 expired on 2019-03-01`)),
  );
  expect(assumptionItems(assumptionsOf(scenario))).toContain('valid certificates (not checked)');
});
