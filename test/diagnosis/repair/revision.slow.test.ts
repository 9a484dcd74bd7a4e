import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { revertRepairs } from '../../../src/lint/repairs/reverts.ts';
import { instructionsFor } from '../../../src/lint/repairs/steps.ts';
import { lintDeployment } from '../../../src/verdict/check/findings.ts';
import { loadLintContext } from '../../../src/verdict/check/loadLintContext.ts';
import { writeFiles } from '../../support/inputFiles.ts';
import { BITNAMI, commandProject, SENTINEL_CONF } from './projects.ts';
import { withAllRepairs } from './repairedFiles.ts';

/** The text of the edited files. */
const edited = (path, ids, allowsUnsafe = true) =>
  [...withAllRepairs(path, {}, { ids, allowsUnsafe }).after.files.values()].join('');

function stepsText(path, ids) {
  const { before, after } = withAllRepairs(path, {}, { ids });
  const steps = after.repairs.flatMap(({ steps = [] }) => steps);
  return instructionsFor(before.context, after.context, steps)
    .map(({ text }) => text)
    .join(' ');
}

const findingOf = (path, id) =>
  lintDeployment(loadLintContext(path, {})).findings.find(({ rule }) => rule.id === id);

test('a password is copied as its variable', () => {
  const path = commandProject({
    options: ' --requirepass $SECRET',
    files: { '.env': 'SECRET=Xk29fjq7Lm\n' },
  });
  const text = edited(path, ['masterauth', 'auth-pass']);
  expect(text).toContain('redis-server --requirepass $SECRET --masterauth $SECRET\n');
  expect(text).toContain('auth-pass main $SECRET');
  expect(text).not.toContain('Xk29fjq7Lm');
});

test("Bitnami's variables are changed and added", () => {
  const text = edited(writeFiles({ 'compose.yaml': BITNAMI }), [
    'majority-quorum',
    'down-after',
    'min-replicas',
  ]);
  expect(text).toContain(
    'REDIS_SENTINEL_QUORUM: "2" # all\n      REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS: 5000\n',
  );
  expect(text).toContain(
    'REDIS_REPLICA_IP=db, REDIS_EXTRA_FLAGS=--min-replicas-to-write 1 --min-replicas-max-lag 3]',
  );
});

test('Helm values are changed under their parent key', () => {
  const values =
    'redis:\n  sentinel:\n    enabled: true\n  replica:\n    replicaCount: 2 # small\n    persistence: { enabled: false }\n';
  expect(
    edited(writeFiles({ 'values.yaml': values }), ['down-after', 'min-replicas', 'data-volumes']),
  ).toBe(`redis:
  sentinel:
    enabled: true
    downAfterMilliseconds: 5000
  replica:
    replicaCount: 3 # small
    persistence: { enabled: true }
    configuration: |
      min-replicas-to-write 1
      min-replicas-max-lag 3
`);
});

test('a ConfigMap is changed in place', () => {
  const sound = readFileSync('examples/kubernetes/redis.yaml', 'utf8');
  expect(
    edited(writeFiles({ 'redis.yaml': sound.replace('appendonly yes', 'appendonly no') }), ['enable-aof']),
  ).toBe(sound);
});

test('line ends stay', () => {
  const conf = SENTINEL_CONF.replaceAll('\n', '\r\n');
  expect(edited(commandProject({ files: { 'sentinel.conf': conf } }), ['down-after'])).toBe(
    conf.replace('2000', '5000'),
  );
});

test('a repair is left out whole if a part of it is unsafe', () => {
  const path = commandProject({ replicas: 1 });
  expect(edited(path, ['min-replicas', 'enable-aof', 'fixed-addresses', 'data-volumes'], false)).toBe('');
  expect(edited(path, ['min-replicas'])).toMatch(/db-2:[^#]*--min-replicas-to-write 1/);
});

test('advice names what must change with it', () => {
  expect(findingOf(commandProject({ replicas: 1 }), 'no-write-fence').fix).toMatch(
    /Add 1 replica.*announce-hostnames/,
  );
});

test('an argument on a line of its own is named', () => {
  const sentinelCommand =
    '>\n      sh -c "\n        cat\n          /seed.conf > /tmp/s.conf &&\n        redis-sentinel /tmp/s.conf"';
  expect(findingOf(commandProject({ sentinelCommand }), 'does-not-start')).toMatchObject({
    message: expect.stringContaining('Permission denied'),
    fix: expect.stringContaining('/seed.conf to the line before'),
  });
});

test('a Sentinel behind a server in the foreground is named', () => {
  const sentinelCommand = 'sh -c "redis-server --replicaof db 6379; redis-sentinel /seed.conf"';
  expect(findingOf(commandProject({ sentinelCommand }), 'no-sentinel').message).toContain('foreground');
});

test('an old server gets the old names of directives', () => {
  const text = readFileSync(`${commandProject({ sentinels: 0 })}/compose.yaml`, 'utf8');
  const path = writeFiles({
    'compose.yaml': text.replaceAll('7.2', '4.0').replaceAll('replicaof', 'slaveof'),
  });
  expect(edited(path, ['min-replicas'])).toContain('--min-slaves-to-write 1 --min-slaves-max-lag 3');
});

function changedProject(change, options = {}) {
  const path = commandProject({ sentinels: 1, ...options });
  writeFileSync(`${path}/compose.yaml`, change(readFileSync(`${path}/compose.yaml`, 'utf8')));
  return path;
}

test.each(['', '    profiles: [extra]\n'])(
  'a cache that shares the config still accepts writes: %j',
  (profile) => {
    const path = changedProject(
      (text) =>
        `${text}  cache:\n    image: redis:7.2\n    command: redis-server\n${profile}`.replaceAll(
          'command: redis-server',
          'volumes: ["./redis.conf:/redis.conf:ro"]\n    $& /redis.conf',
        ),
      { files: { 'redis.conf': 'hz 11\n' } },
    );
    const text = edited(path, ['min-replicas']);
    expect(text.match(/-*min-replicas-to-write/g)).toEqual(Array(3).fill('--min-replicas-to-write'));
  },
);

test("a service that extends a server does not get that server's address or data", () => {
  const path = changedProject((text) => `${text}  tool:\n    extends: db\n    command: sleep 1000\n`);
  expect(edited(path, ['fixed-addresses', 'data-volumes'])).toBe('');
});

test('an IPv6 subnet stays', () => {
  const path = changedProject(
    (text) => `${text}networks: {default: {ipam: {config: [{subnet: "fd00::/64"}]}}}\n`,
  );
  expect(edited(path, ['fixed-addresses']).match(/(?<=subnet: "?)[\w.:]+/g)).toEqual([
    'fd00::',
    expect.stringMatching(/^10\./),
  ]);
});

test('a file that merges an empty anchor is left alone', () => {
  expect(
    edited(
      changedProject((text) => `x-a: &a\nx-b: {<<: *a}\n${text}`),
      ['data-volumes'],
    ),
  ).toBe('');
});

test("an ACL user's password is not replaced", () => {
  const options = ' --requirepass Xk29fjq7Lm --masteruser sync --masterauth Pq81hd02Zs';
  expect(edited(commandProject({ options }), ['masterauth'])).toBe('');
});

test('it is unsafe to make more replicas writable', () => {
  const context = loadLintContext(
    changedProject((text) => text.replace('db 6379', '$& --replica-read-only no')),
    {},
  );
  const repairs = revertRepairs(context).map(({ plan }) => plan(context));
  expect(repairs.find((each) => each?.text.endsWith('read-only to no')).steps).toEqual(['review-access']);
});

test('a new replica does not replace an unrelated server', () => {
  const path = changedProject((text) => `${text}  db-2:\n    image: redis:6.2\n`, { replicas: 1 });
  expect(edited(path, ['add-replica'])).toContain('db-2:\n    image: redis:6.2\n  db-3:');
});

test('a new replica has its own data folder', () => {
  const path = changedProject(
    (text) => text.replace('db 6379', '$& --dir /store\n    volumes: ["./store:/store"]'),
    { replicas: 1 },
  );
  expect(edited(path, ['add-replica'])).toContain('db-2-data:/store');
});

test.each([
  [6390, false],
  [6391, true],
])('the announced port %i may be removed: %s', (port, isOffered) => {
  const announce = `$& --replica-announce-ip 192.168.7.7 --replica-announce-port ${port}\n    ports: ["6390:6379"]`;
  const context = loadLintContext(
    changedProject((text) => text.replace('db 6379', announce)),
    {},
  );
  const texts = revertRepairs(context).map(({ plan }) => plan(context)?.text);
  expect(texts.includes('Remove replica-announce-port from db-1')).toBe(isOffered);
});

test('a new subnet depends on the project, and avoids those in its files', () => {
  const subnetOf = (head) =>
    /subnet: (\S+)\s+ip_range/.exec(
      edited(
        changedProject((text) => `${head}\n${text}`),
        ['fixed-addresses'],
      ),
    )[1];
  const unused = (subnet) => `name: shop\nnetworks:\n  vpn: {ipam: {config: [{subnet: ${subnet}}]}}`;
  const subnet = subnetOf('name: shop');
  expect(subnetOf('name: shop')).toBe(subnet);
  expect(subnetOf('name: blog')).not.toBe(subnet);
  expect(subnetOf(unused(subnet))).not.toBe(subnet);
  expect(subnetOf(unused('10.0.0.0/8'))).toMatch(/^172\.16\./);
});

test.each([
  'image: redis:7.2',
  'image: redis:7.2\n    command: [redis-server, --replica-announce-ip, db]',
  'image: redis:7.2\n    command: sh -c "exec redis-server --requirepass Xk29fjq7Lm"',
  'image: redis:7.2\n    command: [sh, -c, "exec redis-server --hz 11"]',
  'image: bitnami/redis:7.2\n    environment: [REDIS_PASSWORD=Xk29fjq7Lm, REDIS_REPLICATION_MODE=master]',
])('a lone master gets two replicas: %j', (master) => {
  const path = changedProject((text) => text.replace(/image.*\n.*redis-server/, master), { replicas: 0 });
  const { groups } = withAllRepairs(path, {}, { ids: ['add-replica'] }).after.context;
  expect(groups[0].replicas.map(({ node }) => node.name)).toEqual(['db-2', 'db-3']);
  expect(groups[0].replicas.map(({ node }) => node.config.replicaAnnounceIp)).not.toContain('db');
});

test('servers that share a folder get their own before they get an AOF', () => {
  const path = changedProject((text) =>
    text.replaceAll('command: redis-server', 'volumes: ["./d:/data"]\n    $&'),
  );
  expect(edited(path, ['enable-aof']).match(/[^"]+(?=:\/data)/g)).toEqual(['./d', 'db-1-data', 'db-2-data']);
  expect(stepsText(path, ['enable-aof'])).toContain('on each server except db-1 and db-2');
});

test('new nodes start before a setting that needs them takes effect', () => {
  expect(stepsText(commandProject({ replicas: 0 }), ['min-replicas'])).toMatch(
    /Start the new nodes.*Restart one/,
  );
});

test('a revert names its risk, but not the arguments of a module', () => {
  const masterOptions = ' --protected-mode yes --loadmodule /m/a.so tulip';
  const context = loadLintContext(commandProject({ masterOptions }), {});
  const text = revertRepairs(context)
    .flatMap(({ plan }) => plan(context) ?? [])
    .map(({ text, cause }) => `${text} ${cause}`)
    .join('\n');
  expect(text).toContain('set loadmodule as on db');
  expect(text).not.toContain('tulip');
  expect(text).toMatch(/protected-mode to no .*anyone on the network/);
});

test('a repair names only the servers that lack it', () => {
  const path = changedProject((text) => text.replaceAll('db 6379', '$& --appendonly yes'));
  expect(withAllRepairs(path, {}, { ids: ['enable-aof'] }).after.repairs).toMatchObject([
    { text: 'Set appendonly yes on db' },
  ]);
});
