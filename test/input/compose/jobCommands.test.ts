import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { notCheckedOf } from '../../../src/domain/verdict/notChecked.ts';
import { keepsChangingRedis, mayChangeRedis } from '../../../src/input/compose/jobCommands.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { writeFiles } from '../../support/inputFiles.ts';

test.each([
  'redis-cli -h s1 -p 26379 sentinel reset main',
  'redis-cli -h info -a get client pause 9000',
  'redis-cli -h $(cat /master) debug sleep 9',
  'redis-cli --scan | xargs redis-cli del',
  'cat commands.txt | redis-cli -h r1',
  'redis-cli -h r1 < commands.txt',
  'redis-cli -h r1 $COMMAND',
  'CLI="valkey-cli -h r1"; $CLI ping; $CLI shutdown',
  'printf "SENTINEL RESET main\\r\\n" | nc s1 26379',
  `python -c "redis.Redis('s1', 26379).sentinel_reset('*')"`,
  `client.call('SENTINEL', 'FAILOVER', 'main')`,
  'CLI=/usr/bin/redis-cli; "$CLI" -h r1 flushall',
  'subprocess.run(["redis-cli", "-h", host, "flushall"])',
  'redis-cli -h $(redis-cli -p 26379 sentinel get-master-addr-by-name main | head -1) del jobs',
  'redis-cli -h `cat /master` del jobs',
  'redis-cli -a "a&b" del jobs',
  'CLI=$(command -v redis-cli); $CLI del jobs',
  'cat commands.txt |\n  redis-cli -h r1',
  '(echo "SENTINEL RESET main"; sleep 1) | nc s1 26379',
  'iredis -h s1 -p 26379 sentinel failover main',
  'run-command\nSENTINEL RESET main',
  `redis.Redis('r1').shutdown()`,
])('may change Redis: %s', (script) => expect(mayChangeRedis(script)).toBe(true));

test.each([
  'until redis-cli -h r1 -a "$PASSWORD" --no-auth-warning ping >/dev/null 2>&1; do sleep 1; done',
  'master=$(redis-cli $OPTIONS -p 26379 sentinel get-master-addr-by-name main | head -1)',
  'redis-cli -h r2 --rdb /backup/$(date +%F).rdb',
  'redis-cli -h r1 llen jobs; redis-cli -h s1 sentinel replicas main',
  'CLI="redis-cli -h r1"; $CLI info',
  'ask() { redis-cli -h r1 "$@"; }\nask role',
  '# redis-cli flushall\nsleep infinity',
  'command -v redis-cli || echo "redis-cli is missing"',
  'print("waiting for the sentinel failover"); master.set("a", 1)',
  'subprocess.run(["redis-cli", "-h", host, "info"])',
  'redis-cli -h $(redis-cli -p 26379 sentinel get-master-addr-by-name main | head -1) info',
  '"""\nSentinel failover demo\n"""',
  'replicaof r1 6379\nsentinel monitor main r1 6379 2\nsentinel failover-timeout main 9000',
  'executor.shutdown(wait=True)',
])('only reads: %s', (script) => expect(mayChangeRedis(script)).toBe(false));

const PROJECT = readFileSync(
  'test/conformance/docker/projects/sentinels-without-volumes/compose.yaml',
  'utf8',
);
const RESET = 'redis-cli -h s1 -p 26379 sentinel reset main';

test.each([
  [`while true; do redis-cli ping && break; done; while [ 1 ]; do ${RESET}; done`, true],
  [`while :; do for i in 1 2; do redis-cli ping && break; done; ${RESET}; done`, true],
  ['CLI="redis-cli -p 26379"; until false; do $CLI sentinel reset main; done', true],
  [`while true; do ${RESET} && break; done`, false],
  [`while sleep 9; do redis-cli info; done & for i in 1; do ${RESET}; done`, false],
])('%s keeps changing Redis: %s', (script, expected) => expect(keepsChangingRedis(script)).toBe(expected));

const SET = 'redis-cli -h r2 config set replica-priority 50';
const afterStart = (script) => ({ command: ['sh', '-c', script], depends_on: ['r1', 'r2'] });
const loop = (command) => ({ command: ['sh', '-c', `while true; do sleep 1; ${command}; done`] });

test.each([
  ['a loop', loop(RESET), ['not-checked/job']],
  ['a mounted script', { command: 'sh /job.sh', volumes: ['./job.sh:/job.sh'] }, ['not-checked/job']],
  [
    'a cron table',
    { command: 'crond -f', volumes: ['./tables:/etc/crontabs', './job.sh:/job.sh'] },
    ['not-checked/job'],
  ],
  ['a setting', afterStart(SET), []],
  ['a setting, and a late command', afterStart(`${SET}; sleep 3600; ${RESET}`), ['not-checked/job']],
  ['a loop that sets a role', loop('redis-cli -h r2 replicaof r1 6379'), ['not-checked/job']],
  ['a loop that detaches a replica', loop('redis-cli -h r2 replicaof no one'), ['not-checked/job']],
  [
    'a retry by its restart policy',
    { ...afterStart('redis-cli -h r2 replicaof r1 6379; exit 1'), restart: 'on-failure' },
    ['not-checked/job'],
  ],
  ['a loop that reads', loop('redis-cli -h r1 info'), []],
])('a service with %s', (_, service, codes) => {
  const job = JSON.stringify({ image: 'redis:7.0.15-alpine', ...service });
  const folder = writeFiles({
    'compose.yaml': PROJECT.replace('services:\n', `services:\n  job: ${job}\n`),
    'job.sh': RESET,
    'tables/root': '* * * * * sh /job.sh\n',
  });
  expect(notCheckedOf(prepare(folder).scenario.deployment).map(({ code }) => code)).toEqual(codes);
});

test.each([
  ['script-not-simulated', 'exec redis-sentinel', `(while true; do sleep 90; ${RESET}; done) & $&`],
  ['script-not-simulated', 'exec redis-server', 'rm -f /data/appendonlydir/*; $&'],
  ['not-checked/healthcheck', '\nservices:', `  healthcheck: { test: ${RESET} }$&`],
])("a job in a node's own container gives %s", (code, old, edited) => {
  const { deployment } = prepare(writeFiles({ 'compose.yaml': PROJECT.replace(old, edited) })).scenario;
  expect([...new Set(notCheckedOf(deployment).map((each) => each.code))]).toEqual([code]);
});
