/** `rehearse` judges a step by what it did, however its commands are written. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { rehearse } from '../../../src/addons/runbooks/rehearse.ts';
import { composeProject } from '../../platforms/runtime/clusters.ts';
import { writeFiles } from '../../support/inputFiles.ts';

const project = (volume: string) =>
  composeProject(
    {
      r1: {
        image: 'redis:7.0',
        container_name: 'r1',
        command: 'redis-server --enable-debug-command yes',
        volumes: [`${volume}:/data`],
      },
      vault: { image: 'redis:7.0', command: 'redis-server --requirepass right-one' },
      app: { image: 'nginx' },
    },
    { 'compose.override.yaml': 'volumes: { kept: {} }\n' },
  );
const [withVolume, withBind] = [project('kept'), project('./data')];

const block = (text: string) => `\`\`\`bash\n${text}\n\`\`\`\n`;
const typed = (opener: string, ...lines: string[]) =>
  block([`docker compose exec ${opener}`, ...lines.map((line) => `127.0.0.1:6379> ${line}`)].join('\n'));
const WIPES = 'This wipes all data:\n';

const EXEC = 'docker compose exec -T';
const IS_DOWN = `${EXEC} s1 redis-cli -p 26379 sentinel replicas main | grep s_down`;

test.each([
  ...[
    [`${EXEC} r1 redis-cli debug sleep 30 &\nsleep 15\n${IS_DOWN}`, /^ok failover/],
    [`${EXEC} -d r1 redis-cli debug sleep 30\nsleep 15\n${IS_DOWN}`, /^ok failover/],
    [`(sleep 9; ${EXEC} r1 redis-cli incr n) &\ndocker stop r1`, /^skip .*background job/],
    [`${EXEC} r1 sh -c 'kill -STOP 1'\nsleep 15\n${IS_DOWN}`, /^wrong no line/],
    [`${EXEC} r1 sh -c 'kill -9 $(pidof redis-server)'\nsleep 15\n${IS_DOWN}`, /^wrong no line/],
    [`docker pause r1\n${EXEC} r2 redis-cli -h r1 set a 1`, /^wrong redis-cli hangs/],
    [`${EXEC} r1 redis-cli --tls ping`, /^skip .*--tls/],
    ['docker exec r1 "redis-cli ping"', /^wrong the image does not contain/],
    ['docker exec -T r1 redis-cli ping', /^wrong unknown shorthand flag/],
    ['docker exec --env-file vars r1 redis-cli ping', /^skip .*env-file/],
    ['docker exec -w /nowhere r1 redis-cli ping', /^skip .*nowhere/],
    ['echo | docker exec -t -w /data r1 redis-cli ping', /^ok/],
  ].map(([text, verdict]) => [text, withVolume, [block(text)], verdict]),
  ['down', withVolume, [WIPES, block('docker compose down')], /^wrong without -v, the data stays in .*kept/],
  ['down -v', withVolume, [WIPES, block('docker compose down -v')], /^ok/],
  ['down, then down -v', withVolume, [WIPES, block('docker compose down\ndocker compose down -v')], /^ok/],
  ['down -v and up', withVolume, [WIPES, block('docker compose down -v && docker compose up -d')], /^ok/],
  [
    'volume rm',
    withVolume,
    [WIPES, block('docker compose down; docker volume rm $(docker volume ls -q)')],
    /^ok/,
  ],
  [
    'down -v with a bind mount',
    withBind,
    [WIPES, block('docker compose down -v')],
    /^wrong .* mounted folder data/,
  ],
  ['rm of the bind mount', withBind, [WIPES, block('docker compose down\nrm -rf data')], /^ok/],
  [
    'a wrong password and no command',
    withVolume,
    [typed('vault redis-cli -a wrong-one')],
    /^wrong the password is wrong/,
  ],
  [
    'a wrong password at the prompt',
    withVolume,
    [typed('vault redis-cli', 'AUTH wrong-one')],
    /^wrong the password is wrong/,
  ],
  [
    'the right password at the prompt',
    withVolume,
    [typed('vault redis-cli', 'AUTH right-one', 'PING')],
    /^ok/,
  ],
  [
    'a value that looks like an error',
    withVolume,
    [block('docker compose exec -T r1 redis-cli echo "ERR none"')],
    /^ok/,
  ],
  [
    'a key that was written at the prompt',
    withVolume,
    [
      typed('r1 redis-cli', 'SET a 1'),
      block('docker compose kill r1; docker compose start r1; sleep 1'),
      typed('r1 redis-cli', 'GET a'),
    ],
    /^wrong key a was written earlier/,
  ],
  ['a bare prompt of a server', withVolume, [block('127.0.0.1:6379> INCR n\n(integer) 1')], /^ok/],
  ['a bare prompt of a Sentinel', withVolume, [block('127.0.0.1:26379> SENTINEL ckquorum main')], /^ok/],
  ['a key of another database', withVolume, [typed('r1 redis-cli', 'SET a 1', 'SELECT 1', 'GET a')], /^ok/],
  [
    'a replica that is recreated',
    withVolume,
    [block('docker compose up -d --force-recreate r2'), 'Another node is now the master.\n'],
    /^wrong r2 was not the master/,
  ],
])('%s', async (_, folder, parts, expected) => {
  const file = join(writeFiles({ 'steps.md': parts.join('\n') }), 'steps.md');
  const { verdict, what } = (await rehearse(file, folder, {}, 1)).steps.at(-1)!;
  expect(`${verdict} ${what}`).toMatch(expected);
});
