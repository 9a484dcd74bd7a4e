/** Compares the reader and the model with the real HAProxy, in front of real Redis servers on loopback. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { LINE_OPTIONS, PROXY_KEYWORDS, SUBKEYWORDS } from '../../../src/domain/haproxy/keywords.ts';
import { sectionsOf, splitCfgLines } from '../../../src/domain/haproxy/sections.ts';
import { findStartErrors } from '../../../src/domain/haproxy/startErrors.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { hasProgram } from '../../support/programs.ts';
import { type RealNode, startNode, stopAllNodes, stopNode, until } from '../../support/realNodes.ts';
import { temporaryFolder } from '../../support/temporaryFolder.ts';

const CONFIG = String.raw`defaults
  mode tcp
  timeout connect 1s
  timeout client 30s
  timeout server 30s
frontend writes
  bind FRONT
  default_backend servers
backend servers
  option tcp-check
  tcp-check send info\ replication\r\n
  tcp-check expect string role:master
  default-server inter 500ms fall 1 rise 1
  server one MASTER check
  server two REPLICA check
`;

function edited(from, to) {
  if (!CONFIG.includes(from)) throw new Error(`the configuration has no ${from}`);
  return CONFIG.replace(from, () => to);
}

const withAddresses = (config, addresses) =>
  config.replace(/FRONT|MASTER|REPLICA/g, (name) => addresses[name]);

function fileWith(name, text) {
  const file = join(temporaryFolder(), name);
  writeFileSync(file, text);
  return file;
}

const isInstalled = hasProgram('haproxy', 'version 2.6', '-v') && hasProgram('redis-server');

describe.skipIf(!isInstalled)('whether HAProxy starts', () => {
  const inBackend = (line) => ['  default-server', `  ${line}\n  default-server`];
  const atEnd = (text) => ['REPLICA check\n', `REPLICA check${text}`];
  const ADDRESSES = { FRONT: '127.0.0.1:7000', MASTER: '127.0.0.1:7001', REPLICA: '127.0.0.1:7002' };

  test.each([
    ...`option httplog; timeout sever 1s; timeout check 1.5s; timeout check 30; timeout check 30 s
      timeout check 30d; retries; balance; balance round-robin; balance source; mode TCP; option tcpcheck
      option tcp-check on; no option tcp-check; no option redispatch; tcp-check send PING now; tcp-check connect
      tcp-check expect role:master; tcp-check expect !string a; tcp-check send "PING; tcp-check send PING # it's fine
      server one 127.0.0.1:7003; server three 127.0.0.1 check; server three; use-server three if TRUE; use-server one
      contimeout 5000; stats enable; bind 127.0.0.1:7004; sever three 127.0.0.1:7003`
      .split(/; |\n +/)
      .map(inBackend),
    ...`inter; inter 0; inter 1sec; rise 0; weight 300; weight 0; chek; resolvers dns; init-addr last,libc,none
      init-addr dns; on-marked-down shutdown-session; maxconn 100 slowstart 1s`
      .split(/; |\n +/)
      .map((options) => atEnd(` ${options}\n`)),
    ...[
      '',
      '\r\n',
      '\n  ',
      '\nbackend servers\n',
      '\nlisten old 127.0.0.1:7005\n',
      '\nresolvers dns\n  holt valid 1s\n',
    ].map(atEnd),
    ...['maxconn 100', 'maxcon 100', 'mode tcp', 'nbproc 1', 'tune.bufsize 32768'].map((line) => [
      'defaults',
      `global\n  ${line}\ndefaults`,
    ]),
    ['defaults', '\ufeffdefaults'],
    ['defaults\n', ''],
    ['frontend', 'fronted'],
    ['default_backend servers', 'default_backend server'],
    ['default_backend', 'default-backend'],
    ['backend servers\n  option', 'backend servers\nfrontend other\n  option'],
    ['bind FRONT', 'bind 127.0.0.1'],
    ['bind FRONT', 'bind FRONT tfo name a'],
    ['bind FRONT', 'bind FRONT check'],
  ])('%j → %j', (from, to) => {
    const text = withAddresses(edited(from, to), ADDRESSES);
    const source = text
      .split('\n')
      .map((line, index, all) => ({ text: line, isUnterminated: index === all.length - 1 && line !== '' }));
    const lines = splitCfgLines(source, {});
    const errors = findStartErrors({
      lines,
      sections: sectionsOf(lines),
      isAtLeast: (version) => version <= '2.6',
    });
    const real = spawnSync('haproxy', ['-c', '-f', fileWith('haproxy.cfg', text)], { encoding: 'utf8' });
    expect(errors.length === 0, real.stderr).toBe(real.status === 0);
  });

  test('every keyword that it registers for a proxy, a server or a bind line is known', () => {
    const { stdout } = spawnSync('haproxy', ['-dKcfg', '-q', '-c', '-f', '/dev/null'], { encoding: 'utf8' });
    const lines = /^listen\n((?:\t.*\n)+)/m.exec(stdout)[1].trim().split(/\n\t/);
    const isKnown = (line) => {
      const [first, second, third] = line.split(' ').filter((word) => !/^[<+[]/.test(word));
      const alternatives = SUBKEYWORDS.get(first) ?? LINE_OPTIONS.get(first)?.[1];
      return alternatives && second
        ? alternatives.has(second) || alternatives.has(third)
        : PROXY_KEYWORDS.has(first);
    };
    expect(lines.length).toBeGreaterThan(100);
    expect(lines.filter((line) => !isKnown(line))).toEqual([]);
  });
});

describe.skipIf(!isInstalled)('what a client gets', () => {
  let master: RealNode;
  let replica: RealNode;
  beforeAll(async () => {
    master = await startNode('');
    replica = await startNode(`replicaof 127.0.0.1 ${master.port}`);
    await until(() => replica.cli('role').includes('connected'));
  });
  afterAll(stopAllNodes);

  /** The first bytes of the reply, or nothing if the connection fails or ends. */
  const ask = (socket, text) =>
    new Promise((done) => {
      if (socket.destroyed) done('');
      socket.once('data', (data) => done(String(data))).once('close', () => done(''));
      socket.on('error', () => {}).write(text);
    });

  async function askOnce(path, text) {
    const socket = connect(path);
    const reply = await ask(socket, text);
    socket.destroy();
    return reply;
  }

  /** Unix sockets need no free port. `waitFor` polls the states of the servers, such as `UP L7OK`. */
  async function startHaproxy(config) {
    const [front, stats] = ['front', 'stats'].map((name) => join(temporaryFolder(), name));
    const addresses = {
      FRONT: front,
      MASTER: `127.0.0.1:${master.port}`,
      REPLICA: `127.0.0.1:${replica.port}`,
    };
    const text = `global\n  nbthread 1\n  maxconn 50\n  stats socket ${stats}\n${withAddresses(config, addresses)}`;
    const child = spawn('haproxy', ['-db', '-f', fileWith('haproxy.cfg', text)], { stdio: 'ignore' });
    onTestFinished(() => stopNode({ child }));
    await once(child, 'spawn');
    const waitFor = async (isReached) => {
      for (; child.exitCode === null; await sleep(50)) {
        const [head, ...rows] = (await askOnce(stats, 'show stat\n'))
          .split('\n')
          .map((row) => row.split(','));
        const states = rows
          .filter(([, name]) => name === 'one' || name === 'two')
          .map((row) => `${row[head.indexOf('status')]} ${row[head.indexOf('check_status')]}`);
        if (head.length > 1 && isReached(states)) return;
      }
      throw new Error('HAProxy has ended');
    };
    await waitFor((states) => states.every((state) => !/INI|\d\/\d/.test(state)));
    return { front, waitFor };
  }

  const outcomeOf = (reply) =>
    reply.startsWith('+OK') ? 'acknowledged' : reply.startsWith('-READONLY') ? 'READONLY' : 'nothing';

  function simulatedClient(config, client, timeline = []) {
    const lines = withAddresses(config, { FRONT: ':6379', MASTER: 'r1:6379', REPLICA: 'r2:6379' }).split(
      '\n',
    );
    const scenario = {
      topology: {
        redis: { r1: [], r2: ['replicaof r1 6379'] },
        sentinels: {},
        proxies: { proxy: { config: lines } },
      },
      duration: '6s',
      clients: [{ name: 'app', connect: 'proxy', write: '100ms', ...client }],
      timeline,
    };
    return simulate(prepare(fileWith('scenario.yaml', JSON.stringify(scenario))), 1).document.clients[0];
  }

  function simulatedOutcomes(config) {
    try {
      const { acked, refused } = simulatedClient(config, { rediscover: 'always' });
      const outcomes = [
        ...('READONLY' in refused ? ['READONLY'] : []),
        ...(acked > 0 ? ['acknowledged'] : []),
      ];
      return outcomes.length > 0 ? outcomes : ['nothing'];
    } catch (error) {
      if (!/no Redis command gets through/.test(error.message)) throw error;
      return ['nothing'];
    }
  }

  const ROLE_CHECK = /option tcp-check[\s\S]*role:master/.exec(CONFIG)[0];

  test.each([
    ['mode tcp', 'mode tcp'],
    ['mode tcp', 'mode http'],
    ['  mode tcp\n', ''],
    ['  option tcp-check', '  mode http\n  option tcp-check'],
    ['  default_backend', '  disabled\n  default_backend'],
    ['  option tcp-check\n', ''],
    ['frontend', '  option httpchk\nfrontend'],
    ['  default-server', '  option redis-check\n  default-server'],
    [ROLE_CHECK, 'option redis-check\n  balance first'],
    [ROLE_CHECK, 'option redis-check\n  use-server two if { srv_is_up(two) }'],
    ['replication\\r\\n', 'replication'],
    ['replication\\r\\n', 'replication\\n'],
    ['info\\ replication\\r\\n', '"info replication\\r\\n"'],
    ['info\\ replication\\r\\n', "'info replication\\r\\n'"],
    ['role:master', 'role:slave'],
    ['role:master', 'role:Master'],
    ['string role:master', 'rstring role:(master|slave)'],
    ['string role:master', '!string role:slave'],
    ['\n  tcp-check expect string role:master', 'QUIT\\r\\n\n  tcp-check expect ! string role:slave'],
    ['  tcp-check send', '  tcp-check send AUTH\\ x\\r\\n\n  tcp-check expect string +OK\n  tcp-check send'],
    ['REPLICA check', 'REPLICA'],
    ['REPLICA check', 'REPLICA backup'],
    ['REPLICA check', 'REPLICA weight 0'],
    ['MASTER check', 'MASTER check weight 0'],
    ['MASTER check', 'MASTER check backup'],
    ['MASTER check', 'MASTER check disabled'],
    ['rise 1\n  server one MASTER', 'rise 1 disabled\n  server one MASTER enabled'],
  ])('on new connections, with %j → %j', async (from, to) => {
    const config = edited(from, to);
    const { front } = await startHaproxy(config);
    const outcomes = new Set();
    for (let count = 0; count < 4; count++)
      outcomes.add(outcomeOf(await askOnce(front, 'SET key value\r\n')));
    expect(simulatedOutcomes(config)).toEqual([...outcomes].sort());
  });

  test.each([
    ['', 'READONLY'],
    ['on-marked-down shutdown-sessions', 'nothing'],
  ])('on an old connection after a switch of roles, with "%s": %s', async (option, expected) => {
    const config = edited('rise 1', `rise 1 ${option}`);
    const { front, waitFor } = await startHaproxy(config);
    const old = connect(front);
    onTestFinished(() => void old.destroy());
    expect(outcomeOf(await ask(old, 'SET key value\r\n'))).toBe('acknowledged');
    replica.cli('replicaof', 'no', 'one');
    master.cli('replicaof', '127.0.0.1', String(replica.port));
    [master, replica] = [replica, master];
    await waitFor(([one, two]) => one.startsWith('DOWN') && two.startsWith('UP'));
    expect(outcomeOf(await ask(old, 'SET key value\r\n'))).toBe(expected);
    expect(outcomeOf(await askOnce(front, 'SET key value\r\n'))).toBe('acknowledged');

    const { gaps } = simulatedClient(config, {}, [
      { at: '0s', command: ['r2', 'REPLICAOF', 'NO', 'ONE'] },
      { at: '0s', command: ['r1', 'REPLICAOF', 'r2', '6379'] },
    ]);
    const staysRefused = gaps.at(-1)[1] > 5000;
    expect(staysRefused).toBe(expected === 'READONLY');
  });
});
