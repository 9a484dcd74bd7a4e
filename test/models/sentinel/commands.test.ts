import { describe, expect, test } from 'vitest';
import type { Request } from '../../../models/commands.ts';
import { parseRequest } from '../../../models/parseRequest.ts';
import { scriptedCluster } from '../../support/settledClusters.ts';
import { helloOf, plain } from '../../support/wire.ts';

describe('1 Sentinel: commands that it has', () => {
  test('are 15; everything else is unknown, with the beginning of its arguments (S-CMD-1)', () => {
    const harness = scriptedCluster({ peers: 0 });
    expect(harness.ask('s1', 'COMMAND', 'COUNT')).toBe(15);
    for (const name of [
      'GET',
      'SELECT',
      'QUIT',
      'CONFIG',
      'MONITOR',
      'PUBSUB',
      'SlaveOf',
      'DBSIZE',
      'WAIT',
      'EXEC',
    ]) {
      expect(harness.ask('s1', name, 'first', 'second')).toBe(
        `-ERR unknown command '${name}', with args beginning with: 'first' 'second' `,
      );
    }
    expect(harness.ask('s1', 'nonsense')).toBe("-ERR unknown command 'nonsense', with args beginning with: ");
    expect(harness.ask('s1', 'x'.repeat(200), 'y'.repeat(200), 'z')).toBe(
      `-ERR unknown command '${'x'.repeat(128)}', with args beginning with: '${'y'.repeat(128)}' `,
    );
  });

  // Each as a Sentinel of Redis 7.0.15 replied.
  test.each([
    "GET 'k' ",
    "SET 'k' 'v' ",
    "SET 'k' 'v' 'EX' '5' ",
    "DEL 'a' 'b' 'c' ",
    'DBSIZE ',
    'FLUSHALL ',
    "WAIT '1' '100' ",
    'MULTI ',
    'EXEC ',
    'DISCARD ',
    "REPLICAOF 'NO' 'ONE' ",
    "REPLICAOF '1.2.3.4' '6379' ",
    "SLAVEOF '1.2.3.4' '6379' ",
    "CONFIG 'GET' 'maxmemory' ",
    "CONFIG 'SET' 'maxmemory' '1' ",
    "CONFIG 'REWRITE' ",
    "SCRIPT 'KILL' ",
    'SAVE ',
    'BGSAVE ',
    'BGREWRITEAOF ',
    "DEBUG 'SLEEP' '0' ",
    'FAILOVER ',
    "FAILOVER 'TO' '1.2.3.4' '6379' 'FORCE' 'TIMEOUT' '50' ",
    "FAILOVER 'ABORT' ",
  ])('%s is unknown to it, quoted as it was sent (S-CMD-1)', (quoted) => {
    const [name, ...rest] = quoted.trim().replaceAll("'", '').split(' ');
    const harness = scriptedCluster({ peers: 0, settleMs: 5 });
    expect(harness.ask('s1', name!, ...rest)).toBe(
      `-ERR unknown command '${name}', with args beginning with: ${quoted.slice(name!.length + 1)}`,
    );
  });

  test.each<[Request, string]>([
    [{ kind: 'REPLCONF', option: 'ACK', offset: 5 }, "'REPLCONF', with args beginning with: 'ACK' '5' "],
    [
      { kind: 'REPLCONF', option: 'listening-port', port: 6379 },
      "'REPLCONF', with args beginning with: 'listening-port' '6379' ",
    ],
    [
      { kind: 'REPLCONF', option: 'ip-address', address: '192.0.2.1' },
      "'REPLCONF', with args beginning with: 'ip-address' '192.0.2.1' ",
    ],
    [
      { kind: 'REPLCONF', option: 'capa', capabilities: ['eof', 'psync2'] },
      "'REPLCONF', with args beginning with: 'capa' 'eof' 'capa' 'psync2' ",
    ],
    [
      { kind: 'PSYNC', replId: '?', offset: -1, failover: false },
      "'PSYNC', with args beginning with: '?' '-1' ",
    ],
    [{ kind: 'SYNC' }, "'SYNC', with args beginning with: "],
  ])('a replica that takes it for a master is refused: %j (S-CMD-1)', (request, quoted) => {
    expect(plain(scriptedCluster({ peers: 0, settleMs: 5 }).request('s1', request))).toBe(
      `-ERR unknown command ${quoted}`,
    );
  });

  test('of the commands for clients it takes those that concern its own clients (S-CMD-1)', () => {
    const harness = scriptedCluster({ peers: 0, settleMs: 5 });
    for (const line of ['CLIENT PAUSE 100 WRITE', 'CLIENT UNPAUSE', 'CLIENT SETNAME me']) {
      expect(harness.ask('s1', ...line.split(' '))).toBe('+OK');
    }
    expect(harness.ask('s1', 'CLIENT', 'KILL', 'TYPE', 'normal', 'SKIPME', 'no')).toBe(1);
    expect(harness.ask('s1', 'PING', 'hello')).toBe('hello');
    expect(harness.ask('s1', 'PUBLISH', 'x', 'y')).toBe(
      '-ERR Only HELLO messages are accepted by Sentinel instances.',
    );
  });

  test('INFO: its sections in order, those asked for, every line (S-CMD-INFO)', () => {
    const harness = scriptedCluster({ peers: 1, settleMs: 2500 });
    const lines = (...sections: string[]) => String(harness.ask('s1', 'INFO', ...sections)).split('\r\n');
    const titles = (...sections: string[]) => lines(...sections).filter((line) => line.startsWith('#'));
    const own = [
      ...['# Sentinel', 'sentinel_masters:1', 'sentinel_tilt:0', 'sentinel_tilt_since_seconds:-1'],
      ...[
        'sentinel_running_scripts:0',
        'sentinel_scripts_queue_length:0',
        'sentinel_simulate_failure_flags:0',
      ],
      ...['master0:name=mymaster,status=ok,address=10.0.2.1:6379,slaves=2,sentinels=2', ''],
    ];
    const all = ['# Server', '# Clients', '# Stats', '# CPU', '# Sentinel'];
    const server = ['redis_version:7.0.15', 'redis_mode:sentinel', 'tcp_port:26379', 'configured_hz:10'];
    expect(lines('server')).toEqual(expect.arrayContaining(server));
    expect(titles('Sentinel', 'nothing', 'SERVER')).toEqual(['# Server', '# Sentinel']);
    expect(lines('sentinel')).toEqual(own);
    for (const words of [[], ['default'], ['ALL'], ['everything', 'server']])
      expect(titles(...words)).toEqual(all);
    expect(lines('nothing')).toEqual(['']);
    harness.mute('n1').untilEvent('s1', '+sdown', 'master mymaster');
    expect(lines('sentinel')).toContain(
      'master0:name=mymaster,status=sdown,address=10.0.2.1:6379,slaves=2,sentinels=2',
    );
  });

  test.each([
    ['CKQUORUM'],
    ['CKQUORUM', 'a', 'b'],
    ['CONFIG'],
    ['FAILOVER'],
    ['FLUSHCONFIG', 'x'],
    ['GET-MASTER-ADDR-BY-NAME'],
    ['HELP', 'x'],
    ['INFO-CACHE'],
    ['IS-MASTER-DOWN-BY-ADDR', 'a', '1', '1'],
    ['MASTER'],
    ['MASTERS', 'x'],
    ['MONITOR', 'a', 'b', 'c'],
    ['MYID', 'x'],
    ['PENDING-SCRIPTS', 'x'],
    ['REMOVE'],
    ['REPLICAS'],
    ['SLAVES', 'a', 'b'],
    ['RESET'],
    ['SENTINELS'],
    ['SET', 'mymaster', 'quorum'],
    ['SIMULATE-FAILURE'],
  ])('SENTINEL %s %s %s: wrong number of arguments (S-CMD-2)', (...words) => {
    const given = words.filter((word) => word !== undefined);
    expect(scriptedCluster({ peers: 0, settleMs: 5 }).ask('s1', 'SENTINEL', ...given)).toBe(
      `-ERR wrong number of arguments for 'sentinel|${given[0]!.toLowerCase()}' command`,
    );
  });

  test('SENTINEL alone, unknown subcommands and unknown masters are errors; letters of subcommands do not matter (S-CMD-2)', () => {
    const harness = scriptedCluster({ peers: 0 });
    expect(harness.ask('s1', 'SENTINEL')).toBe("-ERR wrong number of arguments for 'sentinel' command");
    expect(harness.ask('s1', 'SENTINEL', 'NoSuch', 'x')).toBe(
      "-ERR unknown subcommand 'NoSuch'. Try SENTINEL HELP.",
    );
    for (const subcommand of [
      'MASTER',
      'REPLICAS',
      'SLAVES',
      'SENTINELS',
      'CKQUORUM',
      'FAILOVER',
      'REMOVE',
    ]) {
      expect(harness.ask('s1', 'SENTINEL', subcommand, 'MyMaster')).toBe(
        '-ERR No such master with that name',
      );
    }
    expect(harness.ask('s1', 'SENTINEL', 'SET', 'x', 'quorum', '1')).toBe(
      '-ERR No such master with that name',
    );
    expect(harness.ask('s1', 'sentinel', 'mYiD')).toBe(harness.sentinel('s1').myId);
  });

  test('maps are flat lists of texts, numbers included (S-CMD-3)', () => {
    const harness = scriptedCluster({ peers: 1 });
    const maps = [
      harness.ask('s1', 'SENTINEL', 'MASTER', 'mymaster'),
      ...(harness.ask('s1', 'SENTINEL', 'MASTERS') as unknown[]),
      ...(harness.ask('s1', 'SENTINEL', 'REPLICAS', 'mymaster') as unknown[]),
      ...(harness.ask('s1', 'SENTINEL', 'SENTINELS', 'mymaster') as unknown[]),
      harness.ask('s1', 'SENTINEL', 'DEBUG'),
      harness.ask('s1', 'SENTINEL', 'CONFIG', 'GET', '*'),
    ] as unknown[][];
    for (const map of maps) {
      expect(map.length % 2).toBe(0);
      expect(map.every((word) => typeof word === 'string')).toBe(true);
    }
  });

  test('GET-MASTER-ADDR-BY-NAME of an unknown name is null, no error (S-CMD-2)', () => {
    expect(scriptedCluster({ peers: 0 }).ask('s1', 'SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'x')).toBeNull();
  });

  test('INFO-CACHE: a pair for the master and each replica, unknown names skipped (S-CMD-4)', () => {
    const harness = scriptedCluster({ replicas: 1, peers: 0 });
    harness.run(2000);
    const [name, lines] = harness.ask('s1', 'SENTINEL', 'INFO-CACHE', 'nobody', 'mymaster') as [
      string,
      unknown[][],
    ];
    expect(name).toBe('mymaster');
    expect(lines).toHaveLength(2);
    for (const [ageMs, info] of lines) {
      expect(ageMs).toBeGreaterThan(2000);
      expect(ageMs).toBeLessThan(2600);
      expect(info).toMatchObject({ kind: 'info' });
    }
    expect(harness.ask('s1', 'SENTINEL', 'INFO-CACHE', 'nobody')).toEqual([]);
  });

  test('INFO-CACHE: age 0 if the master was never polled, the clock if only the replica was not (S-CMD-4)', () => {
    const harness = scriptedCluster({ replicas: 1, peers: 0 });
    harness
      .script('n2', { INFO: null })
      .tell('s1', helloOf('p1', 'n1', { masterIp: '10.0.2.9', masterConfigEpoch: 1 }));
    const [, lines] = harness.ask('s1', 'SENTINEL', 'INFO-CACHE', 'mymaster') as [string, unknown[][]];
    expect(lines[1]).toEqual([
      Math.floor((harness.nowUs + harness.sentinel('s1').clockOffsetUs) / 1000),
      null,
    ]);
    harness.ask('s1', 'SENTINEL', 'MONITOR', 'fresh', '10.0.2.8', '6379', '1');
    expect(harness.ask('s1', 'SENTINEL', 'INFO-CACHE', 'fresh')).toEqual(['fresh', [[0, null]]]);
  });

  test('PENDING-SCRIPTS is empty, as scripts are not run (S-CMD-6)', () => {
    expect(scriptedCluster({ peers: 0 }).ask('s1', 'SENTINEL', 'PENDING-SCRIPTS')).toEqual([]);
  });

  test('HELP begins and ends as it should (S-CMD-7)', () => {
    const help = scriptedCluster({ peers: 0 }).ask('s1', 'SENTINEL', 'HELP') as string[];
    expect(help[0]).toBe('+SENTINEL <subcommand> [<arg> [value] [opt] ...]. Subcommands are:');
    expect(help.slice(-2)).toEqual(['+HELP', '+    Prints this help.']);
  });
});

describe('1 Sentinel of Valkey 8', () => {
  const names = [
    ['PRIMARIES', 'MASTERS'],
    ['PRIMARY mymaster', 'MASTER mymaster'],
    ['GET-PRIMARY-ADDR-BY-NAME mymaster', 'GET-MASTER-ADDR-BY-NAME mymaster'],
    ['IS-PRIMARY-DOWN-BY-ADDR 1.2.3.4 6379 0 *', 'IS-MASTER-DOWN-BY-ADDR 1.2.3.4 6379 0 *'],
    [
      'SET mymaster primary-reboot-down-after-period 1000',
      'SET mymaster master-reboot-down-after-period 1000',
    ],
  ].map(([later, old]) => [later!.split(' '), old!.split(' ')] as const);

  test('has names with primary beside the old ones', () => {
    const harness = scriptedCluster({ peers: 0, saysPrimary: true });
    for (const [later, old] of names) {
      expect(harness.fork().ask('s1', 'SENTINEL', ...later)).toEqual(
        harness.fork().ask('s1', 'SENTINEL', ...old),
      );
    }
    expect(harness.ask('s1', 'SENTINEL', 'PRIMARY')).toBe(
      "-ERR wrong number of arguments for 'sentinel|primary' command",
    );
  });

  test('Redis knows none of them', () => {
    const harness = scriptedCluster({ peers: 0 });
    for (const [later] of names) expect(harness.ask('s1', 'SENTINEL', ...later)).toMatch(/^-ERR [Uu]nknown/);
  });
});

describe('1 Sentinel: MONITOR', () => {
  test.each([
    [['x', '10.0.2.2', '6379', 'two'], 'ERR Invalid quorum'],
    [['x', '10.0.2.2', 'port', '0'], 'ERR Invalid port'],
    [['x', 'no.name', '99999', '0'], 'ERR Quorum must be 1 or greater.'],
    [['x', 'no.name', '99999', '1'], 'ERR Invalid IP address or hostname specified'],
    [['mymaster', '10.0.2.2', '65536', '1'], 'ERR Invalid port number.'],
    [['x', '10.0.2.2', '-1', '1'], 'ERR Invalid port number.'],
    [['mymaster', '10.0.2.2', '6379', '1'], 'ERR Duplicate master name.'],
  ])('%j: %s (S-CMD-5)', (words, error) => {
    expect(scriptedCluster({ peers: 0, settleMs: 20 }).ask('s1', 'SENTINEL', 'MONITOR', ...words)).toBe(
      `-${error}`,
    );
  });

  test('adds a master with the defaults in force, saves and announces it (S-CMD-5)', () => {
    const harness = scriptedCluster({ peers: 0 });
    harness.ask('s1', 'SENTINEL', 'DEBUG', 'default-down-after', '7000');
    expect(harness.ask('s1', 'SENTINEL', 'MONITOR', 'new', '10.0.2.2', '6379', '3')).toBe('+OK');
    expect(harness.lines('s1', '+monitor').map(({ message }) => message)).toEqual([
      'master new 10.0.2.2 6379 quorum 3',
    ]);
    expect(
      harness
        .saved('s1')!
        .masters.map(({ name }) => name)
        .sort(),
    ).toEqual(['mymaster', 'new']);
    expect(harness.askFields('s1', 'SENTINEL', 'MASTER', 'new')).toMatchObject({
      ...{
        quorum: '3',
        'down-after-milliseconds': '7000',
        'failover-timeout': '180000',
        'parallel-syncs': '1',
      },
    });
    harness.run(200);
    expect(harness.heard('n2', 'PING').length).toBeGreaterThan(1);
    expect(harness.ask('s1', 'SENTINEL', 'MONITOR', 'zero', '10.0.2.2', '0', '1')).toBe('+OK');
  });
});

describe('1 Sentinel: the commands of every server', () => {
  test('PING: pong, or its argument; for subscribers a list; in TILT too (S-CMD-PING)', () => {
    const harness = scriptedCluster({ peers: 0 });
    harness.jumpClock('s1', 5000).run(100);
    expect([harness.ask('s1', 'PING'), harness.ask('s1', 'PING', 'text')]).toEqual(['+PONG', 'text']);
    const subscriber = harness.open('s1', { kind: 'SUBSCRIBE', channels: ['+sdown'] });
    harness.send(subscriber, { kind: 'PING', text: 'x' }).send(subscriber, { kind: 'PING' }).run(1);
    expect(
      harness
        .arrived(subscriber)
        .slice(1)
        .map((message) => plain(message as never)),
    ).toEqual([
      ['pong', 'x'],
      ['pong', ''],
    ]);
  });

  test('ROLE: sentinel, and the names of the masters (S-CMD-ROLE)', () => {
    const harness = scriptedCluster({
      peers: 0,
      nodeLines: { s1: ['sentinel monitor other 10.0.2.2 6379 1'] },
    });
    const [role, masters] = harness.ask('s1', 'ROLE') as [string, string[]];
    expect([role, ...masters.sort()]).toEqual(['sentinel', 'mymaster', 'other']);
  });

  test('subscriptions: channels, patterns, and back (S-CMD-PUBSUB)', () => {
    const harness = scriptedCluster({ replicas: 0, peers: 0 });
    const client = harness.open('s1', { kind: 'SUBSCRIBE', channels: ['+set', '+tilt'] });
    harness.send(client, { kind: 'PSUBSCRIBE', patterns: ['+s*'] }).run(1);
    const received = () =>
      harness.arrived(client).map((message) => ('count' in message ? message.count : message.kind));
    expect(received()).toEqual([1, 2, 3]);
    harness.ask('s1', 'SENTINEL', 'SET', 'mymaster', 'quorum', '1');
    harness.run(1);
    const payload = 'master mymaster 10.0.2.1 6379 quorum 1';
    expect(harness.arrived(client).slice(3)).toEqual([
      { kind: 'message', channel: '+set', payload },
      { kind: 'message', channel: '+set', payload, pattern: '+s*' },
    ]);
    const leave = (...words: string[]) => {
      harness.send(client, { kind: 'UNKNOWN', words }).run(1);
      return plain(harness.arrived(client).at(-1) as never);
    };
    harness.send(client, { kind: 'ROLE' }).run(1);
    expect(plain(harness.arrived(client).at(-1) as never)).toBe(
      "-ERR Can't execute 'role': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context",
    );
    expect(leave('UNSUBSCRIBE', '+set')).toEqual(['unsubscribe', '+set', 2]);
    expect(leave('UNSUBSCRIBE')).toEqual(['unsubscribe', '+tilt', 1]);
    expect(leave('PUNSUBSCRIBE')).toEqual(['punsubscribe', '+s*', 0]);
    expect(leave('PUNSUBSCRIBE')).toEqual(['punsubscribe', null, 0]);
    harness.ask('s1', 'SENTINEL', 'SET', 'mymaster', 'quorum', '1');
    harness.send(client, { kind: 'ROLE' }).run(1);
    expect(harness.arrived(client).at(-1)).toMatchObject({ kind: 'array' });
  });

  test('a subscriber gets what it has asked for, once for each way, until it has gone (S-CMD-PUBSUB, S-EVENT-1)', () => {
    const harness = scriptedCluster({ replicas: 0, peers: 0 });
    const none = harness.open('s1', { kind: 'PSUBSCRIBE', patterns: ['-*', '+s', '*SET', '[^+]*'] });
    const twice = harness.open('s1', { kind: 'PSUBSCRIBE', patterns: ['+s?t', '+[r-t]*'] });
    const other = harness.open('s1', { kind: 'SUBSCRIBE', channels: ['+tilt', '+reset-master'] });
    harness.run(1).ask('s1', 'SENTINEL', 'SET', 'mymaster', 'quorum', '1');
    const pushed = (client: number) =>
      harness
        .arrived(client)
        .flatMap((message) => (message.kind === 'message' ? [message.pattern ?? ''] : []));
    expect([none, twice, other].map((client) => pushed(client))).toEqual([[], ['+s?t', '+[r-t]*'], []]);
    expect(harness.sentinel('s1').subscribers).toBe(3);
    harness.ask('s1', 'CLIENT', 'KILL', 'TYPE', 'pubsub');
    expect(harness.sentinel('s1').subscribers).toBe(0);
    harness.ask('s1', 'SENTINEL', 'SET', 'mymaster', 'quorum', '2');
    expect(pushed(twice)).toHaveLength(2);
  });

  test.each([
    ['SENTINEL masters', 'sentinel|masters'],
    ['SENTINEL is-master-down-by-addr 10.0.2.1 6379 0 *', 'sentinel|is-master-down-by-addr'],
    ['CLIENT SETNAME x', 'client|setname'],
    ['INFO', 'info'],
  ])('a subscriber may not send %s, which is %s (S-CMD-PUBSUB)', (line, name) => {
    const harness = scriptedCluster({ replicas: 0, peers: 0, settleMs: 5 });
    const client = harness.open(
      's1',
      { kind: 'SUBSCRIBE', channels: ['+set'] },
      parseRequest(line.split(' ')),
    );
    harness.run(1);
    expect(plain(harness.arrived(client).at(-1) as never)).toBe(
      `-ERR Can't execute '${name}': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context`,
    );
  });

  test('requirepass: nothing without AUTH; unknown commands are named all the same (S-CMD-AUTH)', () => {
    const harness = scriptedCluster({ peers: 0, lines: ['requirepass secret'] });
    expect(harness.ask('s1', 'PING')).toBe('-NOAUTH Authentication required.');
    expect(harness.ask('s1', 'SENTINEL', 'MYID')).toBe('-NOAUTH Authentication required.');
    expect(harness.ask('s1', 'GET', 'x')).toMatch(/^-ERR unknown command/);
    expect(harness.ask('s1', 'AUTH', 'wrong')).toMatch(/^-WRONGPASS/);
    const client = harness.open('s1', { kind: 'AUTH', user: null, password: 'secret' }, { kind: 'PING' });
    harness.run(1);
    expect(harness.arrived(client).map((message) => plain(message as never))).toEqual(['+OK', '+PONG']);
    expect(harness.ask('s1', 'AUTH', 'default', 'secret')).toBe('+OK');
    expect(harness.ask('s1', 'AUTH', 'eve', 'secret')).toMatch(/^-WRONGPASS/);
    expect(scriptedCluster({ peers: 0 }).ask('s1', 'AUTH', 'x')).toMatch(
      /^-ERR AUTH <password> called without any password/,
    );
  });

  test('SHUTDOWN, and SIGTERM at the next tick, end the process with status 0 and save nothing (S-CMD-SHUTDOWN)', () => {
    const harness = scriptedCluster({ peers: 0 });
    const saved = harness.saved('s1');
    const bySignal = harness.fork();
    harness.open('s1', { kind: 'SHUTDOWN', save: null, now: false, force: false, abort: false });
    harness.run(1);
    expect([harness.isRunning('s1'), harness.lines('s1', 'exited')[0]!.message]).toEqual([false, '0']);
    expect(harness.saved('s1')).toBe(saved);
    bySignal.world.signal(bySignal.process('s1'), 'TERM');
    bySignal.run(101);
    expect(bySignal.lines('s1', 'exited')[0]!.message).toBe('0');
    expect(scriptedCluster({ peers: 0 }).ask('s1', 'SHUTDOWN', 'ABORT')).toBe(
      '-ERR No shutdown in progress.',
    );
  });
});
