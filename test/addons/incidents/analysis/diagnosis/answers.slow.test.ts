/** What becomes of a question once it is answered, however poorly. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { runCli } from '../../../../support/cli.ts';
import { explainPastes } from './explainPastes.ts';

const logOf = (role, ...lines) =>
  lines.map((text, s) => `1:${role} 09 Mar 2026 14:00:0${s}.000 # ${text}\n`).join('');
const MASTER = 'master m 10.0.0.1 6379';
const replica = (n) => `slave 10.0.0.${n}:6379 10.0.0.${n} 6379 @ m 10.0.0.1 6379`;
const SILENT = logOf('X', `+monitor ${MASTER} quorum 2`, `+sdown ${MASTER}`);
const UNCONFIRMED = logOf('X', `+selected-slave ${replica(2)}`, `-failover-abort-slave-timeout ${MASTER}`);
const NO_REPLICA = logOf(
  'X',
  `+slave ${replica(2)}`,
  `+slave ${replica(3)}`,
  `+sdown ${replica(3)}`,
  `-failover-abort-no-good-slave ${MASTER}`,
);
const CLOSED = 'redis.exceptions.ConnectionError: Connection closed by server.';
const NOREPLICAS = 'ReplyError: NOREPLICAS Not enough good replicas to write.';
const NO_MASTER = "MasterNotFoundError: No master found for 'm'";
const LOADING = 'ReplyError: LOADING Redis is loading the dataset in memory';
const firstOf = (files) => explainPastes(files).findings[0]!;
const requestOf = (files) =>
  /To settle it, add .*|[^.]* would settle it/.exec(explainPastes(files).question ?? '')?.[0];

describe.each(Object.entries({ SILENT, UNCONFIRMED, NO_REPLICA, CLOSED, NOREPLICAS, NO_MASTER, LOADING }))(
  '%s',
  (_, text) => {
    test.each([
      '',
      '(error) ERR unknown subcommand',
      'NOAUTH Authentication required.',
      'sh: redis-cli: not found',
    ])('no question returns if each answer is "%s"', (answer) => {
      const files = { text };
      const asked: string[] = [];
      for (let request = requestOf(files); request !== undefined; request = requestOf(files)) {
        expect(asked).not.toContain(request);
        Object.assign(files, { [`answer${asked.push(request)}`]: answer });
      }
      expect(asked).not.toEqual([]);
    });
  },
);

test.each([
  [UNCONFIRMED, '$ redis-cli -h 10.0.0.2 INFO\nSegmentation fault\n'],
  [UNCONFIRMED, '$ redis-cli -p 7000 INFO\nuptime_in_seconds:5\n'],
  [SILENT, '$ redis-cli -h cache PING\nPONG\n'],
  [LOADING, logOf('M', 'Ready to accept connections')],
  ['ERR No such master with that name', '$ redis-cli -p 26379 SENTINEL MASTERS\n(empty array)\n'],
])('an answer that gives no fact still ends its question: %#', (text, answer) => {
  const request = requestOf({ text })!;
  expect(request).toBeDefined();
  expect(JSON.stringify(explainPastes({ text, answer }))).not.toContain(request);
});

test('neither the reply of another node nor an unrelated file is an answer', () => {
  const others = { a: '$ redis-cli -h 10.0.0.9 PING\nPONG\n', 'b.log': 'KeyError: 7', 'c.log': '' };
  expect(requestOf({ SILENT, ...others })).toContain('-h 10.0.0.1 -p 6379 PING');
});

const entry = (n, flags, priority) =>
  `name\nr${n}\nip\n10.0.0.${n}\nport\n6379\nflags\n${flags}\nslave-priority\n${priority}\n`;

test.each([
  ['max-clients', CLOSED, 'PING', 'ERR max number of clients reached'],
  ['priority-zero', NO_REPLICA, 'SENTINEL REPLICAS', entry(2, 'slave', 0) + entry(3, 's_down,slave', 100)],
  [
    'required-replica-down',
    NOREPLICAS,
    'SENTINEL REPLICAS',
    entry(2, 'slave', 1) + entry(3, 's_down,slave', 1),
  ],
])('one answer leads to %s', (cause, text, question, answer) => {
  expect(requestOf({ text })).toContain(question);
  expect(firstOf({ text, answer }).causes).toEqual([cause]);
});

test('the error of an application does not hide the question about the failover', () => {
  expect(requestOf({ NO_MASTER, SILENT })).toContain('PING');
});

test('a short timeout in the settings is the first candidate', () => {
  expect(firstOf({ NO_MASTER, code: 'socket_timeout=0.05' }).causes![0]).toBe('client-timeout-short');
});

test.each([
  '---> 12   raise MasterNotFoundError(name)',
  'if (!m) throw new Error("No sentinels available");',
])('source code is no error: %s', (code) => {
  expect(explainPastes({ post: `My Redis client has\n${code}` }).findings).toEqual([]);
});

test('a sync before the failed attempts is only background', () => {
  const attempt = 'Connecting to MASTER 10.0.0.1:6379';
  const { steps } = firstOf({
    r: logOf('S', 'MASTER <-> REPLICA sync: Finished with success', attempt, attempt),
  });
  expect(steps.find(({ what }) => what.includes('completes'))!.importance).toBe('low');
});

test('the Compose file in a post explains its symptom, next to a file that is not understood', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'answers-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [post, other] = [join(folder, 'post.md'), join(folder, 'web.log')];
  const lines = [
    logOf('X', '+monitor master mymaster 127.0.0.1 6379 quorum 2', '+sdown master mymaster 127.0.0.1 6379'),
    '```yaml',
    'services:',
    '  cache: { image: "redis:7.0" }',
    '  watcher: { image: bitnami/redis-sentinel, environment: [REDIS_MASTER_HOST=127.0.0.1] }',
    '```',
  ];
  writeFileSync(post, lines.join('\n'));
  writeFileSync(other, 'GET /cart 500\n');
  const { out, err } = await runCli(['explain', post, other]);
  expect(out).toMatch(/^Likely cause: the configured address/);
  expect(out).toContain('post.md:7');
  expect(err).toContain('web.log');
});

test('an old version gets no question, cause or command that it lacks', () => {
  const info = '$ redis-cli -h 10.0.0.2 INFO\nredis_version:2.8.24\nuptime_in_seconds:9\n';
  expect(requestOf({ UNCONFIRMED, info })).not.toContain('ACL');
  expect(firstOf({ UNCONFIRMED, info }).causes).not.toContain('sentinel-rights');
  expect(firstOf({ NO_REPLICA, info }).toChange.join()).toContain('SLAVEOF NO ONE');
});

test('a log without role marks answers the request for the log of the master', () => {
  const s = logOf('X', `+sdown ${MASTER}`, '+switch-master m 10.0.0.1 6379 10.0.0.2 6379');
  const old = '[7] 09 Mar 13:00:00.000 * The server is now ready to accept connections on port 6379\r\n';
  expect(requestOf({ s })).toContain('the log of 10.0.0.1');
  expect(requestOf({ s, old })).not.toContain('the log of 10.0.0.1');
});

test('the report says what it takes an empty file for', () => {
  expect(explainPastes({ LOADING, a: '', b: '' }).replies!.assumptions).toEqual([
    'a is the empty answer to an earlier question',
    'b is empty and answers no question',
  ]);
});

test('the logo of a start is no gap that could hide a shutdown', () => {
  const lines = [
    '[7] 09 Mar 13:00:00.000 * The server is now ready to accept connections on port 6379',
    '    _._',
    "  .-`` .-```.  _.,_ ''-._",
    '[8] 09 Mar 13:05:00.000 # Server started, Redis version 2.8.24',
  ];
  expect(firstOf({ 'redis.log': lines.join('\n') }).causes).toContain('killed');
});
