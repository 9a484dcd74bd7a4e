import { expect, test } from 'vitest';
import { prepare } from '../../src/load/prepare.ts';
import { writeFiles } from '../support/inputFiles.ts';
import { knownFailuresOf } from '../support/judging.ts';

const DUAL = 'dual-channel-replication-enabled yes';
const sentinelConf = (master, announces) =>
  `sentinel resolve-hostnames yes\nsentinel announce-hostnames ${announces}\nsentinel monitor m ${master} 6379 1\n`;

function isWarned(files, server = 'valkey:8.1.1') {
  const prepared = prepare(writeFiles(files), { change: [{ name: 'server', value: server }] });
  return knownFailuresOf(prepared).some(({ code }) => code === 'replica-listed-twice');
}

// Real Valkey 9.0.3 and 9.1.0 list a replica twice in the same cases.
test.each([
  [{}, true],
  [{ server: 'valkey:9.0.3' }, true],
  [{ server: 'valkey:9.1.0' }, false],
  [{ master: '' }, false],
  [{ replica: '' }, false],
  [{ master: `${DUAL}\nrepl-diskless-sync no` }, false],
  [{ announces: 'no' }, false],
  [{ host: '10.0.0.2' }, false],
  [{ host: '10.0.0.2\nbind 192.168.0.2' }, true],
])(
  'config files with %j: %s',
  ({ server, master = DUAL, replica = DUAL, announces = 'yes', host = 'b' }, expected) => {
    const files = {
      'a.conf': `protected-mode no\n${master}\n`,
      'b.conf': `protected-mode no\nreplicaof a 6379\nreplica-announce-ip ${host}\n${replica}\n`,
      'sentinel.conf': sentinelConf('a', announces),
    };
    expect(isWarned(files, server)).toBe(expected);
  },
);

const image = 'valkey/valkey:8.1.1';
const sentinelCommand = (...args) => [
  'sh',
  '-c',
  `echo '${sentinelConf(...args)}' > s.conf; valkey-sentinel s.conf`,
];

test.each([
  ['b', 'yes', true],
  ['b', 'no', false],
  ['$$(hostname -i)', 'yes', false],
  ['192.168.1.5', 'no', true],
])('a container that announces %s, with announce-hostnames %s: %s', (host, announces, expected) => {
  const services = {
    a: { image, command: `valkey-server --${DUAL}` },
    b: {
      image,
      ports: ['6379:6379'],
      command: ['sh', '-c', `valkey-server --${DUAL} --replicaof a 6379 --replica-announce-ip ${host}`],
    },
    s: { image, command: sentinelCommand('a', announces) },
  };
  expect(isWarned({ 'compose.yaml': JSON.stringify({ services }) })).toBe(expected);
});

test.each([
  ['db-1.db', 'yes', true],
  ['db-1.db', 'no', false],
  ['$(hostname -i)', 'yes', false],
  ['second', 'no', true],
  ['$SECOND_SERVICE_HOST', 'no', true],
])('a pod that announces %s, with announce-hostnames %s: %s', (host, announces, expected) => {
  const labels = { app: 'db' };
  const service = (name, spec) => ({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name },
    spec: { publishNotReadyAddresses: true, ports: [{ port: 6379 }], ...spec },
  });
  const script = `[ $HOSTNAME = db-0 ] || R="--replicaof db-0.db 6379 --replica-announce-ip ${host}"; valkey-server --${DUAL} $R`;
  const containers = [
    { name: 'server', image, command: ['bash', '-c', script] },
    { name: 'sentinel', image, command: sentinelCommand('db-0.db', announces) },
  ];
  const template = { metadata: { labels }, spec: { containers } };
  const items = [
    service('db', { clusterIP: 'None', selector: labels }),
    service('second', { selector: { 'statefulset.kubernetes.io/pod-name': 'db-1' } }),
    {
      apiVersion: 'apps/v1',
      kind: 'StatefulSet',
      metadata: { name: 'db' },
      spec: { serviceName: 'db', replicas: 2, selector: { matchLabels: labels }, template },
    },
  ];
  expect(isWarned({ 'db.yaml': JSON.stringify({ apiVersion: 'v1', kind: 'List', items }, null, 2) })).toBe(
    expected,
  );
});
