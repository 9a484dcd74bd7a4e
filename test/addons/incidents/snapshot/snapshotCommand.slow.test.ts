/** `snapshot` against real Redis servers and Sentinels on loopback. */

import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { prepare } from '../../../../src/index.ts';
import { askNode } from '../../../../src/input/snapshot/askNode.ts';
import { runBuiltCli, runCli } from '../../../support/cli.ts';
import { hasProgram } from '../../../support/programs.ts';
import {
  freePort,
  type RealCluster,
  startCluster,
  startNode,
  stopAllNodes,
  stopNode,
  until,
} from '../../../support/realNodes.ts';
import { IN_EVERY_SHARE, runShareOfTests } from '../../../support/share.ts';
import { temporaryFolder } from '../../../support/temporaryFolder.ts';

runShareOfTests(12);

vi.setConfig({ testTimeout: 180_000, hookTimeout: 180_000 });

const [ADMIN, SERVER_PASSWORD, SENTINEL_PASSWORD] = ['adm1n-Pw-93', 'srv-Pw-71x', 'snt/Pw#55@y'];
const [SERVER_RULE, SENTINEL_RULE] = [
  ...readFileSync('docs/incidents.md', 'utf8').matchAll(/^ACL SETUSER (.*)/gm),
].map(([, rule]) => rule);
const LOGINS = {
  SENTINELSIM_REDIS_USER: 'sentinelsim',
  SENTINELSIM_REDIS_PASSWORD: SERVER_PASSWORD,
  SENTINELSIM_SENTINEL_USER: 'sentinelsim',
  SENTINELSIM_SENTINEL_PASSWORD: SENTINEL_PASSWORD,
};
/** Long enough for a busy machine. */
const PATIENT = ['--timeout', '60s'];

const urlOf = ({ port }) => `redis://127.0.0.1:${port}`;
const textIn = (folder) =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => readFileSync(join(parentPath, name), 'utf8'))
    .join('\n');

async function snapshot(url, args = PATIENT, env = {}) {
  const folder = join(temporaryFolder(), 'prod');
  const { status, out, err } = await runBuiltCli(
    ['snapshot', url, '--out', folder, '--verbose', ...args],
    env,
  );
  const saved = status === 0 ? JSON.parse(readFileSync(join(folder, 'snapshot.json'), 'utf8')) : null;
  return { status, err, folder, saved, text: out.replaceAll(/\s+/g, ' ') };
}

async function listen(onConnection) {
  const server = createServer((socket) => onConnection(socket.on('error', () => {}))).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  return server.address();
}

afterAll(stopAllNodes);

describe.skipIf(!hasProgram('redis-server', '7.0.15'))('a cluster with passwords and ACL users', () => {
  let cluster: RealCluster;
  beforeAll(async () => {
    cluster = await startCluster(
      `requirepass ${ADMIN}\nmasterauth ${ADMIN}\nuser ${SERVER_RULE.replace('PASSWORD', SERVER_PASSWORD)}`,
      `sentinel auth-pass orders ${ADMIN}\nrequirepass ${ADMIN}\nuser ${SENTINEL_RULE.replace('PASSWORD', SENTINEL_PASSWORD)}`,
      { cliOptions: ['-a', ADMIN] },
    );
  });

  test(
    'the documented rules are enough, every ACL LOG stays empty, and no password is written',
    IN_EVERY_SHARE,
    async () => {
      const { master, replicas, sentinels } = cluster;
      const { text, saved, folder } = await snapshot(urlOf(sentinels[0]), PATIENT, LOGINS);
      expect(text).toMatch(/^Saved a snapshot in .*: 3 servers and 3 Sentinels answered/);
      expect(text).toContain('cannot see what happens when a node restarts');
      expect(saved.nodes.flatMap(({ errors }) => errors)).toEqual([]);
      for (const { cli } of [master, ...replicas, ...sentinels]) expect(cli('acl', 'log').trim()).toBe('');
      for (const password of [ADMIN, SERVER_PASSWORD, SENTINEL_PASSWORD])
        expect(text + textIn(folder)).not.toContain(password);
    },
  );

  test(
    'without --out, the folder is named after the Sentinel, and check reads it',
    IN_EVERY_SHARE,
    async () => {
      const { port } = cluster.sentinels[0];
      const cwd = temporaryFolder();
      const { out } = await runCli(['snapshot', `redis://:${ADMIN}@127.0.0.1:${port}`, ...PATIENT], { cwd });
      const [, next] = /^Next +sentinelsim (check \S+)/m.exec(out);
      expect(next).toBe(`check snapshot-127-0-0-1-${port}`);
      expect(JSON.parse((await runCli([...next.split(' '), '--json'], { cwd })).out).notJudged).toBeDefined();
    },
  );

  test('test takes a URL with a password, and its saved scenario replays', async () => {
    const out = join(temporaryFolder(), 'found');
    const url = `redis://sentinelsim:${SENTINEL_PASSWORD}@127.0.0.1:${cluster.sentinels[1].port}`;
    const args = [
      '--require',
      'downtime within 1s',
      '--verbose',
      '--runs',
      '2',
      '--workers',
      '1',
      '--out',
      out,
      ...PATIENT,
    ];
    const result = await runBuiltCli(['test', url, ...args], { SENTINELSIM_REDIS_PASSWORD: SERVER_PASSWORD });
    expect(result.status).toBe(1);
    expect(result.out + result.err + textIn(out)).not.toMatch(/snt(?:\/|%2F)|srv-Pw|no reply/);
    const [, downtime] = /^✗ downtime within 1s of app$.*?failed writes in (\S+ s)/ms.exec(result.out);
    const [, replay] = /sentinelsim (run .*counterexample-downtime.*)/.exec(result.out);
    expect((await runBuiltCli(replay.split(' '))).out).toContain(`stopped for ${downtime}`);
  });

  test('a missing login and a server in the URL write nothing', async () => {
    const noLogin = await snapshot(urlOf(cluster.sentinels[0]));
    expect(noLogin).toMatchObject({
      status: 2,
      err: expect.stringMatching(/NOAUTH.*\nFix: Set REDISCLI_AUTH/),
    });
    const server = await snapshot(urlOf(cluster.master), PATIENT, { REDISCLI_AUTH: ADMIN });
    expect(server).toMatchObject({ status: 2, err: expect.stringContaining('is a master, not a Sentinel') });
    expect(existsSync(noLogin.folder) || existsSync(server.folder)).toBe(false);
  });

  test('a login that the servers refuse comes first', IN_EVERY_SHARE, async () => {
    const logins = { SENTINELSIM_SENTINEL_PASSWORD: ADMIN };
    const { status, text } = await snapshot(urlOf(cluster.sentinels[0]), PATIENT, logins);
    expect([status, text]).toEqual([
      0,
      expect.stringMatching(/^3 nodes refused the login\. Set REDISCLI_AUTH/),
    ]);
  });

  test('--map reaches a node through a forwarded port, and the files keep the address of the cluster', async () => {
    const { master, sentinels } = cluster;
    let connections = 0;
    const forwarded = await listen((socket) => {
      connections++;
      socket.pipe(connect(master.port, '127.0.0.1').on('error', () => {})).pipe(socket);
    });
    const args = [...PATIENT, '--map', `127.0.0.1:${master.port}=127.0.0.1:${forwarded.port}`];
    const { text, folder } = await snapshot(urlOf(sentinels[0]), args, { REDISCLI_AUTH: ADMIN });
    expect(text).toContain('3 servers and 3 Sentinels answered');
    // One for the state, and two that measure the load.
    expect(connections).toBe(3);
    expect(textIn(folder)).toContain(` ${master.port} 2\n`);
  });

  test('check reports a lagging replica, differing settings and a refused CONFIG GET from the folder', async () => {
    const { master, replicas, sentinels } = cluster;
    sentinels[2].cli('sentinel', 'set', 'orders', 'quorum', '3');
    master.cli('config', 'set', 'masterauth', '', 'appendfsync', 'always');
    replicas[0].cli('acl', 'setuser', 'sentinelsim', '-config');
    replicas[1].cli('client', 'pause', '170000', 'write');
    master.cli('set', 'key', 'value');
    const { folder, text } = await snapshot(urlOf(sentinels[0]), PATIENT, LOGINS);
    replicas[1].cli('client', 'unpause');
    expect(text).toContain(
      `127.0.0.1:${replicas[0].port}: CONFIG GET refused; the settings of 127.0.0.1:${replicas[1].port} are assumed`,
    );
    const { findings, notJudged } = JSON.parse((await runBuiltCli(['check', folder, '--json'])).out);
    const messages = findings.map(({ rule, message }) => `${rule}: ${message}`).join('\n');
    expect(messages).toContain(`live-replication: The replica 127.0.0.1:${replicas[1].port} lags behind`);
    expect(messages).toContain('live-settings: Settings differ between the Sentinels of orders: quorum.');
    expect(messages).toContain('live-settings: Settings differ between the servers: appendfsync.');
    expect(messages).toContain(`127.0.0.1:${master.port} has no masterauth`);
    expect(messages).toContain('snapshot-partial: The snapshot is partial: CONFIG GET was refused');
    expect(notJudged).toEqual(expect.arrayContaining(['data-loss-on-restart', 'open-to-network']));
  });
});

describe.skipIf(!hasProgram('redis-server', '7.0.15'))('other clusters', () => {
  test('the data and the load are measured, and simulations use them', async () => {
    const { master, sentinels } = await startCluster();
    master.cli('eval', "for i = 1, 2000 do redis.call('SET', i, string.rep('x', 10000)) end", '0');
    const idle = await snapshot(urlOf(sentinels[0]));
    expect(idle.saved.workload.loadBytesPerSecond).toBe(0);
    expect(idle.saved.workload.dataBytes / 20e6).toBeCloseTo(1, 1);
    expect(prepare(idle.folder).scenario.dataset.keys).toBe(2000);
    const { keyMemoryBytes, expiringPercent } = prepare(idle.folder).scenario.workload;
    const usedBytes = Number(/used_memory:(\d+)/.exec(master.cli('info', 'memory'))[1]);
    expect((1e6 + 2000 * keyMemoryBytes) / usedBytes).toBeCloseTo(1, 1);
    expect(expiringPercent).toBe(0);

    const words = ['-p', String(master.port), '-r', '10000', '-i', '0.01', 'set', '1', 'x'.repeat(10_000)];
    const writer = spawn('redis-cli', words, { stdio: 'ignore' });
    onTestFinished(() => void writer.kill());
    const { text, folder, saved } = await snapshot(urlOf(sentinels[0]));
    expect(text).toMatch(/MB of data and a load of [\d.]+ [kM]B\/s/);
    expect(prepare(folder).scenario.workload.loadBytesPerSecond).toBe(saved.workload.loadBytesPerSecond);
  });

  test.each([
    ['the default user is off', 'user default off'],
    ['the default user may do nothing', 'user default on nopass -@all'],
    ['HELLO is unknown', `requirepass ${ADMIN}\nrename-command HELLO ""`],
    [
      'HELLO is unknown, and the default user may only read INFO',
      'user default on nopass +info\nrename-command HELLO ""',
    ],
  ])('a server gets the login if %s', IN_EVERY_SHARE, async (_, lines) => {
    const server = await startNode(`${lines}\nuser ${SERVER_RULE.replace('PASSWORD', SERVER_PASSWORD)}`);
    const login = { user: 'sentinelsim', password: SERVER_PASSWORD };
    const options = { logins: { server: login }, tls: null, timeoutMs: 60_000 };
    const answer = await askNode({ host: '127.0.0.1', port: server.port }, 'server', options);
    expect(answer).toMatchObject({ errors: [], config: { appendonly: 'no' } });
    expect(answer.info.errorstat_NOPERM).toBeUndefined();
  });

  test('a Sentinel that is down and a paused replica give a partial snapshot that runs', async () => {
    const { replicas, sentinels } = await startCluster();
    await stopNode(sentinels[2]);
    for (const { cli } of sentinels.slice(0, 2))
      cli('sentinel', 'set', 'orders', 'quorum', '2', 'down-after-milliseconds', '5000');
    await until(() =>
      sentinels.slice(0, 2).every(({ cli }) => cli('sentinel', 'sentinels', 'orders').includes('s_down')),
    );
    replicas[0].child.kill('SIGSTOP');
    const { text, folder } = await snapshot(urlOf(sentinels[0]), ['--timeout', '10s']);
    expect(text).toMatch(
      /^Saved a partial snapshot .* 2 servers and 2 Sentinels answered, and 2 nodes did not/,
    );
    expect(text).toContain(`127.0.0.1:${sentinels[2].port} could not be asked: connection refused`);
    expect(text).toContain(`127.0.0.1:${replicas[0].port} could not be asked: no reply within 10 s`);
    expect(text).toContain(`simulations leave out 127.0.0.1:${sentinels[2].port}`);
    expect((await runBuiltCli(['explain', folder])).out).toContain(
      'down or stale count towards the majority',
    );
    expect((await runBuiltCli(['run', folder, '--verbose'])).out).toContain('2 votes, 2 required');
  });

  test.skipIf(spawnSync('openssl', ['version']).status !== 0)(
    'rediss:// with an authority and a client certificate, and two masters',
    async () => {
      const [key, cert] = ['key.pem', 'cert.pem'].map((name) => join(temporaryFolder(), name));
      const request =
        'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=redis.test';
      execFileSync('openssl', [...request.split(' '), '-keyout', key, '-out', cert], { stdio: 'ignore' });
      const listen = (port) =>
        `port 0\ntls-port ${port}\ntls-cert-file ${cert}\ntls-key-file ${key}\ntls-ca-cert-file ${cert}\ntls-replication yes`;
      const masters = await Promise.all([startNode('', { listen }), startNode('', { listen })]);
      const { port } = await startNode(
        masters.map((each, index) => `sentinel monitor m${index} 127.0.0.1 ${each.port} 1`).join('\n'),
        { listen },
      );
      const url = `rediss://127.0.0.1:${port}`;
      const { text } = await snapshot(url, [
        ...PATIENT,
        '--cacert',
        cert,
        '--cert',
        cert,
        '--key',
        key,
        '--sni',
        'redis.test',
      ]);
      expect(text).toContain('2 servers and 1 Sentinel answered');
      expect(text).not.toContain('Split brain');
      expect((await snapshot(url)).err).toMatch(/TLS failed.*\nFix: Give the authority with --cacert/);
    },
  );
});

test.each([
  ['an endless reply', `$900000000\r\n${'x'.repeat(5_000_000)}`, 'its replies are too large'],
  ['a huge array', '*30000000\r\n', 'its replies are too large'],
  ['a web server', 'HTTP/1.1 400 Bad Request\r\n\r\n', 'not in the protocol of Redis'],
])('%s is refused', async (_, reply, reason) => {
  const address = await listen((socket) => socket.once('data', () => socket.write(reply)));
  expect(await snapshot(urlOf(address))).toMatchObject({ status: 2, err: expect.stringContaining(reason) });
});

test.each(
  Object.entries({
    'an echo server': (data) => data,
    'a web server': () => 'HTTP/1.1 400 Bad Request\r\n\r\n',
    'a peer that agrees to everything': () => '+OK\r\n',
    'a mail server': () => '-ERR Unknown command.\r\n',
    'a peer that sends other text': () => '$5\r\nhello\r\n',
    'a silent peer': () => '',
  }),
)('%s gets no login', IN_EVERY_SHARE, async (_, replyTo) => {
  let heard = '';
  const address = await listen((socket) =>
    socket.on('data', (data) => {
      heard += data;
      socket.write(replyTo(data));
    }),
  );
  expect((await snapshot(urlOf(address), ['--timeout', '3s'], LOGINS)).status).toBe(2);
  expect(heard).toContain('HELLO');
  expect(heard).not.toContain('AUTH');
});

test(
  'bad input does not show the password, and a folder with other config files is left alone',
  IN_EVERY_SHARE,
  async () => {
    const folder = temporaryFolder();
    writeFileSync(join(folder, 'redis-1.conf'), 'port 1\n');
    const url = `redis://:a/b-Secret-1@127.0.0.1:${await freePort()}`;
    const results = await Promise.all(
      [
        ['check', url],
        ['check', `${url}x`],
        ['check', '.', url],
        ['snapshot', url, '--out', folder],
      ].map((args) => runBuiltCli(args)),
    );
    expect(results.map(({ status }) => status)).toEqual([2, 2, 2, 2]);
    expect(results.map(({ err }) => err).join()).not.toContain('Secret');
    expect(results[3].err).toContain('it has redis-1.conf');
  },
);
