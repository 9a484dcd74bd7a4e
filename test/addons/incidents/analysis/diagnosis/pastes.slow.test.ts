/** Evidence of several kinds in one paste. */
import { expect, test } from 'vitest';
import { runCli } from '../../../../support/cli.ts';
import { writeFiles } from '../../../../support/inputFiles.ts';
import { explainPastes } from './explainPastes.ts';

const log = (...lines) => lines.map(([s, text]) => `1:X 09 Mar 2026 14:00:${s} # ${text}\n`).join('');
const monitor = (name, host) => ['00.000', `+monitor master ${name} 10.0.0.${host} 6379 quorum 2`];
const SILENT = log(monitor('m', 1), ['05.050', '+sdown master m 10.0.0.1 6379']);
const causesOf = (files) => explainPastes(files).findings[0]!.causes;

test.each([
  [
    'client-password',
    "redis.sentinel.MasterNotFoundError: No master found for 'm' : AuthenticationError('Authentication required.')",
  ],
  ['client-server-password', 'ReplyError: WRONGPASS invalid username-password pair'],
  ['client-password-unneeded', 'ReplyError: ERR AUTH <password> called without any password configured'],
  ['client-master-name', 'JedisException: Can connect to sentinel, but m seems to be not monitored...'],
  ['client-wrong-port', "redis.exceptions.ResponseError: unknown command 'SENTINEL'"],
  [
    'client-fixed-address',
    "RedisClient::ReadOnlyError: READONLY You can't write against a read only replica.",
  ],
  [
    'client-stale-connection',
    'io.lettuce.core.RedisCommandTimeoutException: Command timed out after 1 minute(s)',
  ],
  ['master-address-private', '[ioredis] Unhandled error event: Error: connect ECONNREFUSED 172.18.0.2:6379'],
  ['master-marked-down', "redis.sentinel.MasterNotFoundError: No master found for 'm'"],
  ['client-idle-timeout', 'redis.exceptions.ConnectionError: Connection closed by server.'],
  ['client-disconnected-by-failover', 'JedisConnectionException: Unexpected end of stream.'],
  ['min-replicas-too-high', 'ReplyError: NOREPLICAS Not enough good replicas to write.'],
  [
    'client-master-name',
    'RedisConnectionException: Master node is undefined! SENTINEL GET-MASTER-ADDR-BY-NAME',
  ],
  [
    'master-marked-down',
    'RedisConnectionException: Sentinel: Failed connecting to configured primary for service: m',
  ],
  ['master-address-private', 'RedisConnectionException: UnableToConnect on 172.18.0.2:6379/Interactive'],
  ['maxmemory-reached', 'role:master\nused_memory:900\nmaxmemory:800\nmaxmemory_policy:noeviction'],
  [
    'outside-control',
    log(...['01', '02', '03'].map((s) => [`${s}.000`, '+reset-master master m 10.0.0.1 6379'])),
  ],
])('%s is named', (cause, text) => {
  expect(causesOf({ text })).toContain(cause);
});

test('a config file narrows the causes, and its password is not shown', () => {
  const files = { s: SILENT, a: 'requirepass sesame77\n', b: 'sentinel monitor m 10.0.0.1 6379 2\n' };
  expect(causesOf(files)).toEqual(['sentinel-password']);
  expect(JSON.stringify(explainPastes(files))).not.toContain('sesame77');
});

test('a PONG on the master’s own host excludes nothing', () => {
  expect(causesOf({ s: SILENT, a: '$ redis-cli PING\nPONG\n' })).toContain('node-unreachable');
  expect(causesOf({ s: SILENT, a: '$ redis-cli -h 10.0.0.1 PING\nPONG\n' })).not.toContain(
    'node-unreachable',
  );
});

test('an address has one master name', () => {
  const first = log(monitor('a', 1));
  expect(causesOf({ first, second: log(monitor('b', 1)) })).toEqual(['master-names-differ']);
  const convert = ['09.000', '+convert-to-slave slave 10.0.0.1:6379 10.0.0.1 6379 @ b 10.0.0.2 6379'];
  expect(causesOf({ first, second: log(monitor('b', 2), convert) })).toEqual(['clusters-merged']);
  expect(causesOf({ first, second: log(monitor('b', 2)) })).toBeUndefined();
});

const DOWN = ['20.500', '+sdown master m 10.0.0.1 6379'];
const FAILOVER = log(DOWN, ['22.000', '+switch-master m 10.0.0.1 6379 10.0.0.2 6379']);
const NO_REPLICA = log(DOWN, ['21.000', '-failover-abort-no-good-slave master m 10.0.0.1 6379']);
const MASTERS =
  '$ redis-cli -h 10.0.1.1 -p 26379 SENTINEL MASTERS\nname\nm\nip\n10.0.0.1\nport\n6379\nflags\nmaster\nquorum\n2\n';
const firstOf = (files) => explainPastes(files).findings[0]!;
const replica = (host, master) => `slave 10.0.0.${host}:6379 10.0.0.${host} 6379 @ m 10.0.0.${master} 6379`;

test.each([
  ['[Mon Mar  9 14:00:15 2026] Out of memory: Killed process 7 (redis-server)', true],
  ['Mar  9 16:00:15 db kernel: Killed process 7 (redis-server)', true],
  ['Reason: OOMKilled\nExit Code: 137\nFinished: Mon, 09 Mar 2026 14:00:15 +0000', true],
  ['[Sat Mar  7 14:00:15 2026] Out of memory: Killed process 7 (redis-server)', false],
  ['[ 8123.456789] Out of memory: Killed process 7 (redis-server)', false],
])('an OOM kill explains only an SDOWN at its time: %s', (kernel, explains) => {
  expect(firstOf({ s: FAILOVER, kernel }).title.includes('ran out of memory')).toBe(explains);
});

test('a dmesg that fails excludes nothing', () => {
  const candidates = (kernel) => firstOf({ s: FAILOVER, kernel }).diagnosis!.candidates;
  expect(candidates('$ dmesg -T\ndmesg: read kernel buffer failed\n')).toContain('out-of-memory');
  expect(candidates('$ dmesg -T | grep -i kill\n')).not.toContain('out-of-memory');
});

test('the last candidate is no verdict without a fact that supports it', () => {
  const { title, causes, unknown } = firstOf({
    app: "ReplyError: READONLY You can't write against a read only replica.",
    settings: 'sentinels: [a, b]',
    reply: '$ redis-cli -p 26379 SENTINEL MASTER m\nname\nm\nnum-slaves\n2\nconfig-epoch\n0\n',
  });
  expect(causes).toEqual(['master-is-replica']);
  expect(title).not.toMatch(/cause:/i);
  expect(unknown[0]).toContain('nothing confirms it');
});

test.each(['', '\n', '(empty array)\n', '$ redis-cli -p 26379 SENTINEL REPLICAS m\n\n'])(
  'the empty answer %j leads to the next question',
  (answer) => {
    expect(explainPastes({ s: NO_REPLICA }).question).toContain('SENTINEL REPLICAS');
    expect(explainPastes({ s: NO_REPLICA, answer }).question).toContain('one of the replicas');
  },
);

test('a command that a post only mentions has no empty answer', () => {
  const post = 'I ran\n$ redis-cli -p 26379 SENTINEL REPLICAS m\n\nand it looked fine.\n';
  expect(explainPastes({ s: NO_REPLICA, post }).question).toContain('SENTINEL REPLICAS');
});

test('a PING that hangs is an answer', () => {
  expect(explainPastes({ s: SILENT, a: '$ redis-cli -h 10.0.0.1 PING\n^C\n' }).question).not.toContain(
    'PING',
  );
});

test.each([
  ['sentinel-cut-off', 'master', 5000],
  ['down-after-differs', 'master,disconnected', 90_000],
])('the views of the other Sentinels show %s', (cause, flags, downAfterMs) => {
  const view = (host, flags, ms) =>
    `10.0.1.${host}:26379> SENTINEL MASTERS\n${`name m ip 10.0.0.1 port 6379 flags ${flags} down-after-milliseconds ${ms} num-other-sentinels 2 quorum 2 `.replaceAll(' ', '\n')}`;
  const views = view(1, 's_down,master', 5000) + view(2, flags, downAfterMs) + view(3, flags, downAfterMs);
  expect(causesOf({ s: log(DOWN), views })).toEqual([cause]);
});

test('the order in bind matters only before Redis 7', () => {
  const config = 'bind 127.0.0.1 10.0.1.1\nsentinel monitor m 10.0.0.1 6379 2\n';
  expect(causesOf({ s: SILENT, config })).toEqual(['bind-order']);
  const s = log(['00.000', 'Redis version=7.2.4, bits=64, pid=1, just started']) + SILENT;
  expect(JSON.stringify(explainPastes({ s, config }))).not.toContain('bind-order');
});

test('the refusals of a snapshot are not evidence', () => {
  const acl = (command) =>
    `count 1 reason command context toplevel object ${command} username u client-info id=1 `.replaceAll(
      ' ',
      '\n',
    );
  expect(JSON.stringify(explainPastes({ a: acl('psync') }))).toContain('psync');
  expect(JSON.stringify(explainPastes({ a: acl('slowlog|get') }))).not.toContain('slowlog');
});

test.each([
  ['redis-0   1/2   CrashLoopBackOff   7', 'kubectl logs --previous'],
  ['RedisConnectionFailureException: Unable to connect to Redis', 'Caused by'],
  ['redis.FrobError: out of widgets', 'logs of the Sentinels'],
])('a post without logs gets a question: %s', (post, question) => {
  expect(explainPastes({ post }).question).toContain(question);
});

test('an unknown error is shown by its place', () => {
  const json = JSON.stringify(
    explainPastes({ post: 'ERROR cannot start with redis://:sesame88@cache:6379 as the URL' }),
  );
  expect(json).toContain('post:1');
  expect(json).not.toContain('sesame88');
});

test('the name in an error is compared with those of the Sentinels', () => {
  const app = "redis.sentinel.MasterNotFoundError: No master found for 'M'";
  expect(firstOf({ app, a: MASTERS }).title).toMatch(/^Likely cause: a client asks for a master name/);
});

test.each([
  ['REDIS_URL=redis://cache:6379', 'client-fixed-address'],
  ['spring.redis.sentinel.master=m', 'client-stale-connection'],
])('the settings of a client explain READONLY: %s', (settings, cause) => {
  const app = "ReplyError: READONLY You can't write against a read only replica.";
  expect(causesOf({ app, a: MASTERS, settings })).toEqual([cause]);
});

test('the lines that Redis adds to a config file do not hide a missing password', () => {
  const a = `requirepass sesame77\nlatency-tracking-info-percentiles 50 99 99.9\nuser default on #${'f'.repeat(64)} ~* +@all\n`;
  expect(causesOf({ s: SILENT, a, b: 'sentinel monitor m 10.0.0.1 6379 2\n' })).toEqual([
    'sentinel-password',
  ]);
});

test('a raw ACL LOG is read with a colon in a value, and if it is cut off', () => {
  expect(
    causesOf({ a: 'count\n4\nreason\nchannel\ncontext\ntoplevel\nobject\n__sentinel__:hello\n' }),
  ).toEqual(['hello-blocked']);
});

test('a failed login inside "Unable to connect" is no network failure', () => {
  const app =
    'RedisConnectionException: Unable to connect to cache:26379\nCaused by: RedisCommandExecutionException: NOAUTH Authentication required.';
  const causes = explainPastes({ app }).findings.flatMap((each) => each.causes);
  expect(causes).toContain('client-password');
  expect(causes).not.toContain('node-unreachable');
});

const serverLog = (...lines) => log(...lines).replaceAll('1:X', '1:M');

test('a SLOWLOG entry at the time of the SDOWN shows a stall', () => {
  const endedAtS = Date.UTC(2026, 2, 9, 14, 0, 24) / 1000;
  const reply = `$ redis-cli -h 10.0.0.1 SLOWLOG GET
1) 1) (integer) 0
   2) (integer) ${endedAtS}
   3) (integer) 9000000
   4) 1) "KEYS"
      2) "*"
   5) "10.0.2.1:40000"
   6) ""
`;
  expect(explainPastes({ s: FAILOVER, reply }).findings.map(({ causes }) => causes)).toContainEqual([
    'master-stalls',
  ]);
});

test('a changed password is a candidate if all servers go down after a switch', () => {
  const later = log(
    ['22.000', `+slave ${replica(3, 2)}`],
    ['27.000', '+sdown master m 10.0.0.2 6379'],
    ['27.000', `+sdown ${replica(3, 2)}`],
    ['28.000', '-failover-abort-no-good-slave master m 10.0.0.2 6379'],
  );
  expect(causesOf({ s: FAILOVER + later })).toContain('sentinel-password');
});

test('config files in the same post as the log narrow the causes', () => {
  const post = ['requirepass sesame77\n', 'sentinel monitor m 10.0.0.1 6379 2\n', SILENT]
    .map((text) => `We have\n\`\`\`\n${text}\`\`\`\n`)
    .join('');
  expect(causesOf({ post })).toEqual(['sentinel-password']);
});

test('the report gives the place of a warning without a signature', async () => {
  const text = serverLog(
    ['00.000', 'Running mode=standalone, port=6379.'],
    ['00.010', 'The widget table is corrupt'],
  );
  expect((await runCli(['explain', writeFiles({ 'redis.log': text })])).out).toContain('redis.log:2');
});

test('the report of two failovers says that each master was shut down', async () => {
  const shutdown = (s) =>
    serverLog(
      [`${s}.000`, 'User requested shutdown...'],
      [`${s}.100`, 'Redis is now ready to exit, bye bye...'],
    );
  const second = log(
    ['40.500', '+sdown master m 10.0.0.2 6379'],
    ['42.000', '+switch-master m 10.0.0.2 6379 10.0.0.3 6379'],
  );
  const files = { 's.log': FAILOVER + second, 'one.log': shutdown(15), 'two.log': shutdown(35) };
  const steps = explainPastes(files).findings.flatMap((finding) => finding.steps);
  expect(steps.filter(({ what }) => /shut/.test(what)).map(({ node }) => node)).toEqual(
    expect.arrayContaining(['one', 'two']),
  );
  expect((await runCli(['explain', writeFiles(files)])).out).toMatch(/shut\s+down/);
});

test('prose gives no finding, and a request for logs', async () => {
  const folder = writeFiles({ 'note.txt': 'We have no trouble with failover in Redis.' });
  expect((await runCli(['explain', `${folder}/note.txt`])).out).toMatch(/^No known symptom.*Add the logs/s);
});

test.each([
  ['other-1', true],
  ['sesame77', false],
  ['<password>', false],
])('check compares auth-pass %s with requirepass', (password, differs) => {
  const b = `sentinel monitor m 10.0.0.1 6379 2\nsentinel auth-pass m ${password}\n`;
  expect(firstOf({ s: SILENT, a: 'requirepass sesame77\n', b }).title.includes('rejects the login')).toBe(
    differs,
  );
});

test('an error of check that explains the symptom comes before any question', async () => {
  const folder = writeFiles({
    's.log': log(
      monitor('m', 1),
      ['00.010', `+slave ${replica(2, 1)}`],
      ['05.050', `+sdown ${replica(2, 1)}`],
    ),
    'conf/a.conf': 'bind 10.0.0.1\nrequirepass first-1\nmasterauth first-1\n',
    'conf/b.conf': 'bind 10.0.0.2\nreplicaof 10.0.0.1 6379\nrequirepass second-2\nmasterauth first-1\n',
    'conf/sentinel.conf': 'sentinel monitor m 10.0.0.1 6379 1\nsentinel auth-pass m first-1\n',
  });
  expect((await runCli(['explain', `${folder}/s.log`, `${folder}/conf`])).out).toMatch(
    /^Likely cause: a server rejects the login/,
  );
});

test.each([
  ['6.2', true],
  ['7.0', false],
])('check knows the order in bind of Redis %s', async (version, isReported) => {
  const folder = writeFiles({
    'redis.conf': 'bind 10.0.0.1\n',
    'sentinel.conf': 'bind 127.0.0.1 10.0.1.1\nsentinel monitor m 10.0.0.1 6379 1\n',
  });
  const { out } = await runCli(['check', folder, '--json', '--change', `server=redis:${version}`]);
  expect(out.includes('loopback address first in bind')).toBe(isReported);
});

test('a client that finds no replica under another name than the monitored one has the wrong name', () => {
  const files = {
    'app.log': "redis.sentinel.SlaveNotFoundError: No slave found for 'shop'",
    'info.txt':
      '# Sentinel\nsentinel_masters:1\nmaster0:name=m,status=ok,address=10.0.0.1:6379,slaves=2,sentinels=3\n',
  };
  expect(causesOf(files)).toEqual(['client-master-name']);
});
