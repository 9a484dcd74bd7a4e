/** The user, the permissions and the arguments that the entry point of each official image gives a server. */
import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { openHost } from '../../../src/addons/runbooks/host/openHost.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { lintDeployment } from '../../../src/verdict/check/findings.ts';
import { loadLintContext } from '../../../src/verdict/check/loadLintContext.ts';
import { withAllRepairs } from '../../diagnosis/repair/repairedFiles.ts';
import { writeFiles } from '../../support/inputFiles.ts';

function project(image, { server = {}, sentinel = {}, files = {} }) {
  const services = {
    a: { image, command: 'redis-server /data/r.conf', volumes: ['./a:/data'], ...server },
    b: { image, command: '--replicaof a 6379' },
    s: { image, command: 'redis-sentinel /s/s.conf', volumes: ['./s:/s'], ...sentinel },
  };
  return writeFiles({
    'compose.yaml': JSON.stringify({ services }),
    'a/r.conf': 'appendonly yes\n',
    's/s.conf': 'sentinel resolve-hostnames yes\nsentinel monitor m a 6379 1\n',
    ...files,
  });
}

const finds = (folder, id) =>
  lintDeployment(loadLintContext(folder, {})).findings.some(({ rule }) => rule.id === id);
const NEIGHBOUR = { 's/notes.txt': 'x' };

test.each([
  ['redis:7.4', 'redis-sentinel', NEIGHBOUR, [], false],
  ['redis:7.4', 'redis-server', {}, [], true],
  ['redis:7.4', '/usr/local/bin/redis-server', {}, [], false],
  ['redis:8.0.1', 'redis-server', {}, [], true],
  ['redis:8.0.2', 'redis-server', {}, [], false],
  ['redis:8', 'redis-sentinel', {}, [], false],
  ['redis:8', 'redis-sentinel', NEIGHBOUR, [], true],
  ['redis:8', 'redis-sentinel', NEIGHBOUR, ['SKIP_DROP_PRIVS=1'], false],
  ['redis:8', 'redis-sentinel', {}, ['SKIP_FIX_PERMS=1'], true],
  ['valkey/valkey:8.1', 'valkey-server', {}, [], true],
  ['valkey/valkey:8.1', 'redis-server', NEIGHBOUR, [], false],
  ['valkey/valkey:8.1', 'valkey-sentinel', NEIGHBOUR, [], false],
])(
  '%s, %s with %j and %j: a Sentinel cannot write its file: %s',
  (image, program, files, environment, fails) => {
    const sentinel = { command: `${program} /s/s.conf --sentinel`, environment };
    expect(finds(project(image, { sentinel, files }), 'sentinel-config-not-writable')).toBe(fails);
  },
);

test.each([
  ['redis:7.4', false],
  ['redis:8.2', true],
])('%s leaves a data folder with a config file to its owner: %s', (image, fails) => {
  expect(finds(project(image, {}), 'folder-not-writable')).toBe(fails);
});

test.each([
  ['valkey/valkey:8.1', 26400],
  ['redis:7.4', 26379],
])('VALKEY_EXTRA_FLAGS gives a Sentinel of %s the port %i', (image, port) => {
  const folder = project(image, { sentinel: { environment: ['VALKEY_EXTRA_FLAGS=--port 26400'] } });
  expect(prepare(folder).scenario.deployment.sentinels[0].config.port).toBe(port);
});

const script = (text) => ({ command: ['sh', '-c', text] });
const WITH_MODULE = 'redis-server /data/r.conf --loadmodule /m.so';

test.each([
  ['redis:8.0.0', {}, true],
  ['redis:alpine', {}, true],
  ['redis:7.4', {}, false],
  ['valkey/valkey:8.1', {}, false],
  ['redis:8.2', { entrypoint: [] }, false],
  ['redis:8.2', { volumes: ['./a/r.conf:/data/r.conf'] }, false],
  ['redis:8.2', script('exec redis-server /data/r.conf'), false],
  ['redis:8.2', script('exec docker-entrypoint.sh /data/r.conf'), true],
  ['redis:8.2', script('cp /data/r.conf /tmp; exec docker-entrypoint.sh /tmp/r.conf'), false],
  ['redis:8.2', script('sed -i /^loadmodule/d /data/r.conf; exec docker-entrypoint.sh /data/r.conf'), false],
  ['redis:8.2', script('sed -i /rejson/d /data/r.conf; exec docker-entrypoint.sh /data/r.conf'), true],
  ['redis:8.2', script('sed -i "/^#/d" /data/r.conf; exec docker-entrypoint.sh /data/r.conf'), true],
  ['redis:7.4', { command: WITH_MODULE }, true],
  ['redis:7.4', script(`exec ${WITH_MODULE}`), true],
  ['redis:6.2', { command: WITH_MODULE }, false],
])('%s with %j loads a module twice after a rewrite: %s', async (image, server, fails) => {
  const folder = project(image, { server: { user: '1000', ...server } });
  expect(finds(folder, 'module-loaded-twice')).toBe(fails);
  const { shell, runtime } = openHost(prepare(folder), 1);
  await shell.runInput('docker compose restart a; sleep 1');
  expect(runtime.isUp('a')).toBe(true);
  await shell.runInput(
    'docker compose exec -T a redis-cli config rewrite; docker compose restart a; sleep 1',
  );
  expect(runtime.isUp('a')).toBe(!fails);
});

test.each(['recommended', 'redis-ha', 'kubernetes'])('examples/%s can run on Redis 8', (name) => {
  const context = loadLintContext(`examples/${name}`, { change: [{ name: 'server', value: 'redis:8.2' }] });
  expect(context.draft.redis.map(({ node }) => node.addedModules)).toEqual([undefined, undefined, undefined]);
});

const repairedFiles = (folder, id) => withAllRepairs(folder, {}, { ids: [id] }).after.files;

const SAVED_MODULE = { 'a/r.conf': 'loadmodule /usr/local/lib/redis/modules//rejson.so\n' };

test.each([
  ['remove-saved-modules', { user: '1000' }, {}],
  ['remove-saved-modules', { user: '1000', command: '/data/r.conf' }, {}],
  ['remove-saved-modules', { user: '1000' }, SAVED_MODULE],
  ['server-config-volumes', { command: undefined, volumes: [] }, {}],
  ['server-config-volumes', { command: 'redis-server', volumes: ['./new:/data'] }, {}],
])('after %s, Redis 8 with %j and %j restarts from its rewritten file', async (id, server, files) => {
  const folder = project('redis:8.2', { server, files });
  for (const [path, text] of repairedFiles(folder, id)) writeFileSync(path, text);
  expect(['module-loaded-twice', 'folder-not-writable'].filter((rule) => finds(folder, rule))).toEqual([]);
  const { shell, runtime } = openHost(prepare(folder), 1);
  await shell.runInput(
    'docker compose exec -T a redis-cli config rewrite; docker compose restart a; sleep 1',
  );
  expect(runtime.isUp('a')).toBe(true);
  expect(prepare(folder).scenario.deployment.redis[0].configFile).toBe('writable');
});

test.each([
  [
    'remove-saved-modules',
    { user: '1000' },
    { 'a/r.conf': SAVED_MODULE['a/r.conf'].replace('.so', '.so OPTION 1') },
  ],
  ['server-config-volumes', { command: undefined, volumes: [], cap_drop: ['ALL'] }, {}],
  ['sentinel-config-volumes', {}, {}, { user: '1000', volumes: ['./s:/s:ro'] }],
])('%s is not written where it would harm: %j %j', (id, server, files, sentinel = {}) => {
  expect(repairedFiles(project('redis:8.2', { server, sentinel, files }), id).size).toBe(0);
});
