/** `exec`, the start scripts, the servers and the host all use the files and processes of one runtime. */

import { relative } from 'node:path';
import { expect, test } from 'vitest';
import { clusterSnapshotOf } from '../../../../src/addons/runbooks/host/containers/clusterSnapshot.ts';
import { openHost } from '../../../../src/addons/runbooks/host/openHost.ts';
import { prepare } from '../../../../src/load/prepare.ts';
import { composeProject } from '../../../platforms/runtime/clusters.ts';

const GENERATE = `[ -e /state/s.conf ] || printf 'sentinel resolve-hostnames yes\\nsentinel monitor main r1 6379 2\\n' > /state/s.conf
  echo started >> /tmp/starts; exec redis-sentinel /state/s.conf`;
const PAIR =
  'redis-server --port 7001 --daemonize yes; redis-server --port 7002 --daemonize yes; tail -f /dev/null';

const prepared = prepare(
  composeProject(
    {
      r1: {
        image: 'redis:7.0',
        command: 'redis-server /conf/r1.conf',
        volumes: ['./conf:/conf', 'data:/data'],
      },
      r3: {
        image: 'redis:7.0',
        command: 'redis-server --replicaof r1 6379',
        healthcheck: { test: 'curl localhost' },
      },
      s3: {
        image: 'redis:7.0-alpine',
        command: ['sh', '-c', GENERATE],
        volumes: ['state:/state'],
        healthcheck: { test: 'grep -q known-replica /state/s.conf && test ! -e /tmp/sick', interval: '1s' },
      },
      pair: { image: 'redis:7.0', command: ['sh', '-c', PAIR] },
      app: { image: 'nginx', volumes: ['data:/seen'] },
    },
    {
      'conf/r1.conf': 'maxmemory 100mb\n',
      'compose.override.yaml': 'name: p\nvolumes: { data: {}, state: {} }\n',
    },
  ),
  { keepsUnmonitored: true },
);

const EXEC = 'docker compose exec -T';
const MAXMEMORY = `sleep 1; ${EXEC} r1 redis-cli config get maxmemory | tail -1`;

test.each([
  ['a file of the start script', `${EXEC} s3 cat /tmp/starts`, 'started'],
  ['a restart keeps the layer', `docker compose restart s3; sleep 1; ${EXEC} s3 grep -c . /tmp/starts`, '2'],
  [
    'a new container has a new layer',
    `${EXEC} r2 touch /a; docker compose up -d --force-recreate r2; ${EXEC} r2 test -e /a; echo $?`,
    '1',
  ],
  ["the host sees Sentinel's rewrite", 'grep -c known-replica s1/s.conf', '2'],
  ['the container sees the host', `echo hello > conf/new; ${EXEC} -w /conf r1 cat new`, 'hello'],
  [
    'an edit in the container',
    `${EXEC} r1 sed -i s/100mb/1kb/ /conf/r1.conf; docker compose restart r1; ${MAXMEMORY}`,
    '1024',
  ],
  [
    'an edit on the host',
    `echo maxmemory 2kb > conf/r1.conf; docker compose restart r1; ${MAXMEMORY}`,
    '2048',
  ],
  [
    'an edit that Redis refuses',
    `echo nonsense 1 >> conf/r1.conf; docker compose restart r1; docker inspect -f '{{.State.ExitCode}}' p-r1-1`,
    '1',
  ],
  [
    'CONFIG REWRITE outlives the container',
    `${EXEC} r1 sh -c 'redis-cli config set maxmemory 9; redis-cli config rewrite' >/dev/null; docker compose up -d --force-recreate r1; ${MAXMEMORY}`,
    '9',
  ],
  [
    'a shared volume',
    `${EXEC} r1 sh -c 'echo x > /data/f'; ${EXEC} app cat /seen/f; docker run --rm -v p_data:/d alpine cat /d/f`,
    'x\nx',
  ],
  [
    'down -v empties a volume',
    `${EXEC} s3 touch /state/old; docker compose down -v; docker compose up -d; sleep 1; ${EXEC} s3 ls /state`,
    's.conf',
  ],
  [
    'docker cp',
    `docker cp p-s3-1:/tmp/starts .; docker cp starts p-r2-1:/tmp; ${EXEC} r2 cat /tmp/starts`,
    'started',
  ],
  [
    'a health check reads the files',
    `${EXEC} s3 touch /tmp/sick; docker ps -q -f health=healthy | wc -l; sleep 5; docker ps -q -f health=healthy | wc -l`,
    '1\n0',
  ],
  ['a health check without its program', "docker inspect -f '{{.State.Health.Status}}' p-r3-1", 'unhealthy'],
  [
    'a command ends with its container',
    `${EXEC} r2 sh -c 'redis-cli shutdown nosave; sleep 5; echo late'; echo $?`,
    '137',
  ],
  ['timeout', `${EXEC} r2 timeout 1 sleep 5; echo $? $SECONDS`, '124 1'],
  ['a command that never ends', `${EXEC} r2 tail -f /dev/null; echo $?`, '130'],
  ['kill of a job spares the server', `${EXEC} r2 sh -c 'sleep 9 & kill $!; redis-cli ping'`, 'PONG'],
  [
    'one of two servers',
    `${EXEC} pair sh -c 'redis-cli -p 7001 shutdown nosave; redis-server --port 7001; redis-cli -p 7001 ping'`,
    'PONG',
  ],
])('%s', async (_, text, expected) => {
  const { stdout } = await openHost(prepared, 1).shell.runInput(text);
  expect(stdout.trim()).toBe(expected);
});

test.each(['bitnami', 'image-built-with-arguments/deploy'])(
  'new containers of %s have their original roles',
  async (name) => {
    const host = openHost(prepare(`test/deployments/${name}`), 1);
    const roles = () => [...clusterSnapshotOf(host.runtime).nodes.values()].map(({ role }) => role);
    const original = roles();
    const master = host.runtime.containerOf(host.master())!.name;
    await host.shell.runInput(`docker stop ${master}; sleep 70; docker start ${master}; sleep 20`);
    expect(roles()).not.toEqual(original);
    await host.shell.runInput('docker compose down; docker compose up -d; sleep 5');
    expect(roles()).toEqual(original);
  },
);

test('a bind mount has its files if the project has a relative path', async () => {
  const { shell } = openHost(prepare(relative('.', composeProject({}))), 1);
  expect((await shell.runInput(`${EXEC} s1 ls /s`)).stdout).toBe('s.conf\n');
});

test('a health check can use redis-cli -t', async () => {
  const healthcheck = { test: 'redis-cli -t 1 ping', interval: '1s' };
  const { shell } = openHost(
    prepare(
      composeProject({
        r3: { image: 'redis:8.2', command: 'redis-server --replicaof r1 6379', healthcheck },
      }),
    ),
    1,
  );
  expect((await shell.runInput('sleep 5; docker compose ps r3')).stdout).toContain('(healthy)');
});
