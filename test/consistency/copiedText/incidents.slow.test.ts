/** With a marker at any position of a log or a paste, nothing that `import` or `explain` prints or writes has it. */

import { expect, test } from 'vitest';
import { loadDocumentInput } from '../../../src/lab/runResultInput.ts';
import { runCli } from '../../support/cli.ts';
import { inEveryFormat } from '../../support/everyFormat.ts';
import { writeFiles } from '../../support/inputFiles.ts';
import { shareOf } from '../../support/share.ts';
import { MARKER, withMarkers } from './markers.ts';

const ID = 'a1b2c3d4'.repeat(5);
/** The word after `exec` and its options is the name of a container. */
const NAMES = [
  'exec',
  '--env',
  'shop',
  'app',
  'redis-1',
  'redis',
  'web',
  'redis-server',
  '6379',
  '26379',
  ID,
];

const stamped = (role, messages) =>
  messages.map((text, index) => `7:${role} 09 Feb 2026 08:14:${10 + index}.118 # ${text}`);
const CLIENT =
  'id=7 addr=10.0.0.5:6379 laddr=10.0.0.2:6379 fd=9 name=app age=1 idle=0 flags=S user=app cmd=replicaof';
const SERVER = stamped('S', [
  'Redis version=7.0.15, bits=64',
  `REPLICAOF 10.0.0.1:6379 enabled (user request from '${CLIENT}')`,
  'Unable to AUTH to MASTER: -WRONGPASS invalid username-password pair',
  "MASTER aborted replication with an error: ERR unknown command 'SYNC', with args beginning with: 'one'",
  'Partial resynchronization not accepted: Replication ID mismatch',
  'Error writing to the AOF file: No space left on device',
  'FAILOVER to 10.0.0.1:6379 aborted: Failover manually aborted',
  "Error trying to save the DB, can't exit.",
  'a script wrote this',
]);
const SENTINEL = stamped('X', [
  '+monitor master shop 10.0.0.1 6379 quorum 2',
  '+set master shop 10.0.0.1 6379 auth-pass one',
  '+set master shop 10.0.0.1 6379 rename-command CONFIG two',
  '+sdown master shop 10.0.0.1 6379',
  '+odown master shop 10.0.0.1 6379 #quorum 2/2',
  '+selected-slave slave 10.0.0.2:6379 10.0.0.2 6379 @ shop 10.0.0.1 6379',
  '+tilt #tilt mode entered',
  '-script-error /etc/notify.sh 0 2',
  'Next failover delay: I will not start a failover before Mon Feb  9 08:20:00 2026',
  'WARNING: Sentinel was not able to save the new configuration on disk!!!: Permission denied',
]);
const SHORT_LOG = [SERVER[2], SERVER[8], 'ERROR export TOKEN=one'];
const refused = (line) =>
  `*** FATAL CONFIG FILE ERROR (Redis 7.0.15) ***\nReading the configuration file, at line 4\n>>> '${line}'\nwrong number of arguments`;

/** In a log, what stands before the message is a time or the name of its source, and gets no marker. */
const LOGS = {
  server: [SERVER],
  sentinel: [SENTINEL],
  docker: [SHORT_LOG, (line) => `redis-1  | 2026-02-09T08:14:10.118000000Z ${line}`],
  journald: [SHORT_LOG, (line) => `Feb 09 08:14:10 web redis-server[7]: ${line}`],
  json: [SHORT_LOG, (log) => JSON.stringify({ log, stream: 'stdout', time: '2026-02-09T08:14:10.118Z' })],
};

const PASTES = {
  ioredis: `ReplyError: WRONGPASS invalid username-password pair { command: { name: 'auth', args: [ 'one' ] } }
Error: connect ECONNREFUSED for redis://app:one@10.0.0.1:6379`,
  'redis-py': `  File "/srv/sentinel.py", line 1, in sentinel_masters
redis.sentinel.MasterNotFoundError: No master found for 'shop' : Redis(password='one')`,
  java: `io.lettuce.core.RedisConnectionException: Unable to connect to redis://app:one@10.0.0.1:6379
    at redis.clients.jedis.JedisSentinelPool.initSentinels(with one)`,
  go: `redis: sentinel: GetMasterAddrByName with one master="shop" failed: NOAUTH
redis error: read tcp with one: i/o timeout`,
  monitor: `10.0.0.1:6379> MONITOR
1770624850.118 [0 10.0.0.5:6379] "AUTH" "one"
10.0.0.1:6379> SET key one
(error) READONLY You can't write against a read only replica.`,
  slowlog: `10.0.0.1:6379> SLOWLOG GET
1) 1) (integer) 1
   2) (integer) 1770624850
   3) (integer) 9000000
   4) 1) "SET"
      2) "one"`,
  info: `$ docker exec --env AUTH=one redis-1 redis-cli -a two INFO
redis_version:7.0.15
role:slave
master_host:10.0.0.1
master_port:6379
master_link_status:down
maxmemory_policy:noeviction
rdb_last_bgsave_status:err
slave0:ip=10.0.0.3,port=6379,state=online`,
  'config get': `$ redis-cli CONFIG GET requirepass
requirepass
one
$ redis-cli PING
ERR with one`,
  'acl log': `10.0.0.1:6379> ACL LOG
1) 1) "count"
   2) (integer) 1
   3) "reason"
   4) "command"
   5) "object"
   6) "psync"
   7) "username"
   8) "app"`,
  sentinel: `10.0.0.5:26379> SENTINEL CKQUORUM shop
(error) NOQUORUM 1 usable Sentinels. Not enough available Sentinels
10.0.0.5:26379> SENTINEL MASTER shop
name shop ip 10.0.0.1 port 6379 flags s_down,master role-reported master quorum 2`,
  config: `port 26379
sentinel monitor shop 10.0.0.1 6379 2
sentinel auth-pass shop one

$ cat redis.conf
port 6379
bind 127.0.0.1
requirepass two
rename-command SLAVEOF three`,
  host: `redis does not start
cp: cannot create one: Permission denied
Container redis failed liveness probe with one
kernel: oom-kill:constraint=one,task=redis-server,pid=7`,
  'refused password': refused('requirepass one two'),
  'refused login': refused('user app on >one ~* +@all'),
};

function plantedInLog([lines, wrap = (line) => line]) {
  return lines.flatMap((line, index) => {
    const [, stamp = '', message] = /^(.*?\.118 # )?(.*)$/.exec(line);
    return withMarkers(message, NAMES).map(({ text }) => ({
      line: text,
      text: lines
        .with(index, stamp + text)
        .map(wrap)
        .join('\n'),
    }));
  });
}

async function outputsOf(text) {
  const cwd = writeFiles({ 'input.txt': `${text}\n` });
  const imported = await inEveryFormat(['import', 'input.txt'], cwd);
  const explained = await inEveryFormat(['explain', 'input.txt'], cwd);
  return `${imported.text}\n${explained.text}`;
}

test.for([
  ...Object.entries(LOGS).map(([kind, log]) => [`${kind} log`, plantedInLog(log)]),
  ...Object.entries(PASTES).map(([kind, text]) => [kind, withMarkers(text, NAMES)]),
])('%s', async ([, planted]) => {
  const leaks = [];
  for (const { text, line } of shareOf(planted, 37)) {
    const [leak] = (await outputsOf(text)).match(MARKER) ?? [];
    if (leak !== undefined) leaks.push(`${line} => ${leak}`);
  }
  expect(leaks).toEqual([]);
});

test.for([
  ">>> 'requirepass first §'",
  `>>> 'masterauth "§'`,
  ">>> 'reqirepass § again'",
  ">>> 'sentinel auth-pass §'",
  ">>> 'sentinel auth-pass shop first §'",
  ">>> 'user app on § ~* +@all'",
  ">>> 'user app on >first § ~* +@all'",
  ">>> 'rename-command CONFIG first §'",
  ">>> '§'",
  "Error in user declaration '§': Syntax error",
  "/users.acl:2: Error in applying operation '-§': Unknown command or category name in ACL",
  "ERR Error in ACL SETUSER modifier '§': Syntax error",
  "ReplyError: WRONGPASS invalid username-password pair or user is disabled. { command: { name: 'auth', args: [ '§' ] } }",
  '§',
])('a log with the line %s', async (form) => {
  for (const password of ['Quartz77meadow', 'tulips']) {
    const log = [SERVER[0], '*** FATAL CONFIG FILE ERROR ***', form.replace('§', password), SERVER[2]];
    expect(await outputsOf(log.join('\n'))).not.toContain(password);
  }
});

test('an incident of an earlier release is explained and shown without the text that it has stored', async () => {
  const cwd = writeFiles({ 'a.log': SERVER.join('\n') });
  const { out: stored } = await runCli(['import', 'a.log', '--json'], { cwd });
  const old = writeFiles({ 'run.json': stored.replace('"text":"…"', '"text":"qvz"') });
  const { out } = await runCli(['explain', 'run.json', '--verbose'], { cwd: old });
  expect(out).toContain(`logs an unknown message at a.log:${SERVER.length}`);
  expect(JSON.stringify(loadDocumentInput(`${old}/run.json`, null))).not.toContain('qvz');
});
