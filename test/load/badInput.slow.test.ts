import { relative } from 'node:path';
import { describe, expect, test } from 'vitest';
import { loadScenarioOrDeployment, parseScenario } from '../../src/load/loadScenario.ts';
import { formatDiagnostic } from '../../src/util/parsing/diagnostic.ts';
import { diagnosticsOf, type Files, writeFiles } from '../support/inputFiles.ts';

/**
 * An invalid input and its expected diagnostics, each as `file:line:column` and a substring. `read` is the
 * path to load; it defaults to `s.yaml`.
 */
interface Case {
  readonly name: string;
  readonly files: Files;
  readonly read?: string;
  readonly expect: readonly (readonly [string, string])[];
}

const SENTINEL = ['sentinel resolve-hostnames yes', 'sentinel monitor m r1 6379 1'];

/** A scenario with the given configuration lines for r1, starting at line 4, column 9. */
function redisLines(...lines: string[]): Files {
  const items = lines.map((line) => `      - ${JSON.stringify(line)}`).join('\n');
  return {
    's.yaml': `topology:\n  redis:\n    r1:\n${items}\n  sentinels:\n    s1: ${JSON.stringify(SENTINEL)}\n`,
  };
}

/** A scenario with the given configuration lines for s1, starting at line 5, column 9. */
function sentinelLines(...lines: string[]): Files {
  const items = lines.map((line) => `      - ${JSON.stringify(line)}`).join('\n');
  return { 's.yaml': `topology:\n  redis: { r1: [] }\n  sentinels:\n    s1:\n${items}\n` };
}

const TOPOLOGY = `topology: { redis: { r1: [], r2: [replicaof r1 6379] }, sentinels: { s1: ${JSON.stringify(SENTINEL)} } }`;

/** A scenario with the topology on line 1 and `rest` from line 2. */
function scenario(rest: string): Files {
  return { 's.yaml': `${TOPOLOGY}\n${rest}\n` };
}

/** A compose project with a valid master and Sentinel, plus `service`. */
function compose(service: string, more: Files = {}, rest = ''): Files {
  return {
    'docker-compose.yml': `services:\n${service}  r1: { image: redis, command: redis-server }\n  s1:\n    image: redis\n    command: redis-sentinel /etc/sentinel/sentinel.conf\n    volumes: ["./s1:/etc/sentinel"]\n${rest}`,
    's1/sentinel.conf': `${SENTINEL.join('\n')}\n`,
    ...more,
  };
}

function redisLine(line: string, column: number, text: string, name = line): Case {
  return { name, files: redisLines(line), expect: [[`s.yaml:4:${column}`, text]] };
}

function sentinelLine(line: string, column: number, text: string): Case {
  const files = sentinelLines(...SENTINEL, line);
  return { name: line, files, expect: [[`s.yaml:7:${column}`, text]] };
}

function timeline(entry: string, column: number, text: string): Case {
  return { name: entry, files: scenario(`timeline:\n  - ${entry}`), expect: [[`s.yaml:3:${column}`, text]] };
}

function expectation(entry: string, column: number, text: string): Case {
  return { name: entry, files: scenario(`expect:\n  - ${entry}`), expect: [[`s.yaml:3:${column}`, text]] };
}

function confFile(conf: string | Uint8Array, more: Files = {}): Files {
  const service = `  r9:\n    image: redis\n    command: redis-server /conf/redis.conf\n    volumes: ["./conf:/conf"]\n`;
  const withMaster = typeof conf === 'string' ? `replicaof r1 6379\n${conf}` : conf;
  return compose(service, { 'conf/redis.conf': withMaster, ...more });
}

const CANNOT_OPEN = "Fatal error, can't open config file";

const DIRECTIVES: readonly Case[] = [
  redisLine('maxmemry 1gb', 10, 'did you mean maxmemory?', 'R-CONF-8: an unknown directive'),
  redisLine('maxmemory 1tb', 20, 'argument must be a memory value', 'R-CONF-6: an unknown unit'),
  redisLine('maxmemory 1.5gb', 20, 'argument must be a memory value', 'R-CONF-6: a fraction'),
  redisLine('maxmemory -1', 20, 'argument must be a memory value', 'R-CONF-6: a negative size'),
  redisLine(
    'repl-timeout 60s',
    23,
    "argument couldn't be parsed into an integer",
    'R-CONF-7: a unit on a time',
  ),
  redisLine(
    'repl-timeout 060',
    23,
    "argument couldn't be parsed into an integer",
    'R-CONF-7: a leading zero',
  ),
  redisLine(
    'repl-timeout 0',
    23,
    'argument must be between 1 and 2147483647 inclusive',
    'R-CONF-7: below the range',
  ),
  redisLine('port 70000', 15, 'argument must be between 0 and 65535 inclusive', 'R-CONF-7: port 70000'),
  redisLine('appendonly maybe', 21, "argument must be 'yes' or 'no'", 'R-CONF-8: an invalid boolean'),
  redisLine(
    'appendfsync sometimes',
    22,
    'must be one of the following: everysec, always, no',
    'R-CONF-8: an invalid enum value',
  ),
  redisLine('maxmemory 1gb 2gb', 10, 'wrong number of arguments', 'R-CONF-3: one argument too many'),
  redisLine('maxmemory', 10, 'wrong number of arguments', 'R-CONF-3: no argument'),
  redisLine(
    'maxmemory 1gb # comment',
    24,
    'does not allow trailing comments',
    'R-CONF-1: a trailing comment',
  ),
  redisLine('save 3600 1 # less', 22, 'Invalid save parameters', 'R-CONF-1: a trailing comment after save'),
  redisLine('save 900', 15, 'Invalid save parameters', 'R-CONF-8: save with an odd number of arguments'),
  redisLine('save 0 1', 15, 'Invalid save parameters', 'R-CONF-8: save every 0 seconds'),
  redisLine('replicaof r1 99999', 20, 'Invalid master port', 'R-CONF-8: a bad master port'),
  redisLine('replicaof r1', 10, 'wrong number of arguments', 'R-CONF-3: replicaof without a port'),
  redisLine(
    'client-output-buffer-limit replica 1 2',
    10,
    'Wrong number of arguments in buffer limit configuration.',
  ),
  redisLine(
    'client-output-buffer-limit slow 1 2 3',
    37,
    'Invalid client class specified in buffer limit configuration.',
  ),
  redisLine('client-output-buffer-limit pubsub a 2 3', 37, 'Error in hard, soft or soft_seconds'),
  redisLine('requirepass "abc', 10, 'Unbalanced quotes in configuration line', 'R-CONF-2: an unclosed quote'),
  redisLine(
    'requirepass "abc"d',
    10,
    'Unbalanced quotes in configuration line',
    'R-CONF-2: text after a quote',
  ),
  redisLine('sentinel monitor m r1 6379 2', 10, 'sentinel directive while not in sentinel mode'),
  redisLine('include more.conf', 18, CANNOT_OPEN, 'R-CONF-5: an include in a scenario'),
  redisLine('dbfilename /data/x.rdb', 21, "dbfilename can't be a path", 'dbfilename with a folder'),
  {
    name: 'all errors of a node at once',
    files: redisLines('port x', 'hz y'),
    expect: [
      ['s.yaml:4:15', 'integer'],
      ['s.yaml:5:13', 'integer'],
    ],
  },
];

const SENTINELS: readonly Case[] = [
  {
    name: 'a host name that is not resolved',
    files: sentinelLines('sentinel monitor m r1 6379 1'),
    expect: [['s.yaml:5:29', "Can't resolve instance hostname."]],
  },
  {
    name: 'S-CONF-2: quorum 0',
    files: sentinelLines('sentinel monitor m r1 6379 0'),
    expect: [['s.yaml:5:37', 'Quorum must be 1 or greater.']],
  },
  {
    name: 'S-CONF-2: port 70000',
    files: sentinelLines('sentinel monitor m r1 70000 1'),
    expect: [['s.yaml:5:32', 'Invalid port number.']],
  },
  {
    name: 'S-CONF-2: monitor without a quorum',
    files: sentinelLines('sentinel monitor m r1 6379'),
    expect: [['s.yaml:5:19', 'Unrecognized sentinel configuration statement.']],
  },
  sentinelLine('sentinel monitor m r1 6379 1', 27, 'Duplicate master name.'),
  sentinelLine('sentinel down-after-milliseconds x 5000', 43, 'No such master with specified name.'),
  sentinelLine('sentinel down-after-milliseconds m 0', 45, 'negative or zero time parameter.'),
  sentinelLine('sentinel failover-timeout m soon', 38, 'negative or zero time parameter.'),
  sentinelLine('sentinel down-after-miliseconds m 5000', 19, 'did you mean down-after-milliseconds?'),
  sentinelLine('sentinel parallel-syncs m 2 # more', 38, 'does not allow trailing comments'),
  sentinelLine('sentinel myid abc', 24, 'Malformed Sentinel id in myid option.'),
  sentinelLine(
    'sentinel announce-hostnames perhaps',
    38,
    'Please specify yes or no for the announce-hostnames option.',
  ),
  sentinelLine('sentinel master-reboot-down-after-period m -1', 53, 'negative time parameter.'),
  sentinelLine('down-after-milliseconds m 5000', 10, 'Bad directive or wrong number of arguments'),
  {
    name: 'S-CONF-5: a duplicate replica',
    files: sentinelLines(...SENTINEL, 'sentinel known-slave m r2 6379', 'sentinel known-replica m r2 6379'),
    expect: [['s.yaml:8:35', 'Duplicate hostname and port for replica.']],
  },
];

const STRUCTURE: readonly Case[] = [
  {
    name: 'replicaof a node that does not exist',
    files: redisLines('replicaof r2 6379'),
    expect: [
      ['s.yaml:4:20', 'r2 is not a Redis node'],
      ['s.yaml:3:5', 'no master'],
    ],
  },
  {
    name: 'a replication cycle',
    files: {
      's.yaml': `topology:\n  redis:\n    r1: [replicaof r2 6379]\n    r2: [replicaof r1 6379]\n  sentinels: { s1: ${JSON.stringify(SENTINEL)} }\n`,
    },
    expect: [['s.yaml:3:10', 'form a cycle: r1 -> r2 -> r1']],
  },
  {
    name: 'no Sentinel',
    files: { 's.yaml': 'topology: { redis: { r1: [] } }\n' },
    expect: [['s.yaml:1:1', 'no Sentinel was found, so no failover is possible']],
  },
  {
    name: 'no Redis node',
    files: { 's.yaml': 'topology: { redis: {}, sentinels: {} }\n' },
    expect: [['s.yaml:1:1', 'no Redis node']],
  },
  {
    name: 'a sentinel without a monitor line',
    files: sentinelLines('port 26380'),
    expect: [['s.yaml:4:5', 'monitors no master']],
  },
  {
    name: 'a monitored host that is not a node',
    files: sentinelLines('sentinel resolve-hostnames yes', 'sentinel monitor m r2 6379 1'),
    expect: [['s.yaml:6:29', 'did you mean r1?']],
  },
  {
    name: 'a name used twice',
    files: { 's.yaml': `topology:\n  redis: { r1: [] }\n  sentinels: { r1: ${JSON.stringify(SENTINEL)} }\n` },
    expect: [['s.yaml:3:16', 'the name r1 is already in use']],
  },
  {
    name: 'a host group with an unknown node',
    files: {
      's.yaml': `topology:\n  redis: { r1: [] }\n  sentinels: { s1: ${JSON.stringify(SENTINEL)} }\n  boxes: { a: [r1, s9] }\n`,
    },
    expect: [['s.yaml:4:20', 'unknown node s9']],
  },
];

const SCENARIOS: readonly Case[] = [
  timeline('{ at: 0s, kil: r1 }', 15, 'did you mean kill?'),
  timeline('{ at: 0s, kill: r7 }', 21, 'unknown target r7'),
  timeline('{ at: 0s, kill: [r1, "@masters"] }', 26, 'did you mean @master?'),
  timeline('{ at: 5000, kill: r1 }', 11, '5000 has no unit. Write 5000ms or 5s'),
  timeline('{ at: 5x, kill: r1 }', 11, 'is not a duration'),
  timeline('{ kill: r1 }', 5, 'at is missing'),
  timeline('{ at: 0s }', 5, 'the entry has no action'),
  timeline('{ at: 0s, kill: r1, start: r1 }', 5, 'the entry has more than one action: kill, start'),
  timeline('{ at: 0s, start: r1, for: 3s }', 26, 'unknown key for'),
  timeline('{ at: 0s, kill: r1, fro: 3s }', 25, 'unknown key fro'),
  timeline('{ at: 0s, kill: { a: b } }', 21, 'a name, a role'),
  timeline('{ at: 0s, pause: r1, for: -1s }', 31, '-1s is negative'),
  timeline('{ at: 0s, cut: [r1] }', 20, 'expected two groups'),
  timeline('{ at: 0s, command: [r1] }', 24, 'a node and a command'),
  timeline('{ at: 0s, network: { latncy: 5ms } }', 26, 'did you mean latency?'),
  timeline('{ at: 0s, network: { loss: 2 } }', 32, 'a probability from 0 to 1'),
  timeline('{ at: 0s, disk: { node: r1 } }', 21, 'full is missing'),
  timeline('kill r1', 5, 'a timeline entry must be a mapping'),
  expectation('{ refused: { atLeast: 9s } }', 16, 'kind is missing'),
  expectation('{ refused: { kind: NOREPLICAS, client: ap } }', 44, 'unknown client ap'),
  expectation('{ keys: { node: s1, atMost: 5 } }', 21, 'unknown Redis node s1'),
  expectation('{ keys: { node: r1, atMots: 5 } }', 25, 'did you mean atMost?'),
  expectation('{ elapsed: { from: +odown } }', 16, 'to is missing'),
  expectation('{ elapsed: { from: +odwn, to: +odown } }', 24, 'did you mean +odown?'),
  expectation('{ elapsed: { from: { event: ready, node: "@leadr" }, to: +odown } }', 46, 'unknown node'),
  {
    name: 'an unknown key',
    files: scenario('timelime: []'),
    expect: [['s.yaml:2:1', 'did you mean timeline?']],
  },
  {
    name: 'a reversed settle range',
    files: scenario('settle: 25s..15s'),
    expect: [['s.yaml:2:9', 'is not a valid range of durations']],
  },
  {
    name: 'a wrong type',
    files: scenario('clients: 5'),
    expect: [['s.yaml:2:10', 'expected a list of clients']],
  },
  {
    name: 'a client that connects to an unknown node',
    files: scenario('clients:\n  - { name: app, connect: r9 }'),
    expect: [['s.yaml:3:27', 'unknown Redis node r9']],
  },
  {
    name: 'a client that asks an unknown sentinel',
    files: scenario('clients:\n  - { name: app, discover: [s2] }'),
    expect: [['s.yaml:3:29', 'did you mean s1?']],
  },
  {
    name: 'a client with both discover and connect',
    files: scenario('clients:\n  - { name: app, discover: sentinel, connect: r1 }'),
    expect: [['s.yaml:3:28', 'cannot have both discover and connect']],
  },
  {
    name: 'a client with a node’s name',
    files: scenario('clients:\n  - { name: r1 }'),
    expect: [['s.yaml:3:13', 'the name r1 is already in use']],
  },
  {
    name: 'a write interval of zero',
    files: scenario('clients:\n  - { name: app, write: 0s }'),
    expect: [['s.yaml:3:25', 'interval cannot be zero']],
  },
  {
    name: 'an unknown expectation',
    files: scenario('expect:\n  - { failovr: true }'),
    expect: [['s.yaml:3:7', 'did you mean failover?']],
  },
  {
    name: 'an unknown event',
    files: scenario('expect:\n  - { event: +sdwn }'),
    expect: [['s.yaml:3:14', 'did you mean +sdown?']],
  },
  {
    name: 'neither deployment nor topology',
    files: { 's.yaml': 'name: x\n' },
    expect: [['s.yaml:1:1', 'no deployment and no topology']],
  },
  {
    name: 'both deployment and topology',
    files: scenario('deployment: x'),
    expect: [['s.yaml:2:13', 'cannot have both deployment and topology']],
  },
  {
    name: 'a missing deployment',
    files: { 's.yaml': 'deployment: ./nowhere.yml\n' },
    expect: [['s.yaml:1:13', 'No such file or directory']],
  },
  {
    name: 'several errors, each with its position',
    files: scenario('duration: 5\ntimeline:\n  - { at: 1, kill: r1 }\n  - { at: 1s, kil: r1 }'),
    expect: [
      ['s.yaml:2:11', '5 has no unit'],
      ['s.yaml:4:11', '1 has no unit'],
      ['s.yaml:5:15', 'unknown action kil'],
    ],
  },
];

const FILES: readonly Case[] = [
  { name: 'a missing file', files: {}, expect: [['s.yaml:1:1', 'No such file or directory']] },
  {
    name: 'a folder without a compose file',
    files: { 'x/readme': '' },
    read: 'x',
    expect: [['x:1:1', 'the folder has no Compose file and no Redis config files']],
  },
  {
    name: 'a folder in place of a file',
    files: { 's.yaml': 'deployment: d\n', 'd/docker-compose.yml/x': '' },
    expect: [['d:1:1', 'no Compose file and no Redis config files']],
  },
  { name: 'an empty file', files: { 's.yaml': '' }, expect: [['s.yaml:1:1', 'the file is not a scenario']] },
  {
    name: 'a file of over 8 MiB',
    files: { 's.yaml': `#${'x'.repeat(8 * 2 ** 20)}\n` },
    expect: [['s.yaml:1:1', 'too large']],
  },
  {
    name: 'binary junk',
    files: { 's.yaml': new Uint8Array([0x80, 0xff, 0x00]) },
    expect: [['s.yaml:1:1', 'not text']],
  },
  { name: 'a NUL byte', files: { 's.yaml': 'a: b\0\n' }, expect: [['s.yaml:1:1', 'NUL byte on line 1']] },
  {
    name: 'YAML with a tab',
    files: { 's.yaml': 'a:\n\tb: c\n' },
    expect: [['s.yaml:2:1', 'invalid YAML']],
  },
  {
    name: 'YAML with an open bracket',
    files: { 's.yaml': 'a: [1, 2\n' },
    expect: [['s.yaml:1:4', 'add the closing ]']],
  },
  {
    name: 'a duplicate key',
    files: { 's.yaml': 'name: a\nname: b\n' },
    expect: [['s.yaml:2:1', 'duplicate key']],
  },
  {
    name: 'an alias without an anchor',
    files: { 's.yaml': 'name: *x\n' },
    expect: [['s.yaml:1:7', 'there is no anchor of this name']],
  },
  {
    name: 'a YAML bomb',
    files: {
      's.yaml': `a0: &a0 [x, x, x, x, x, x, x, x, x]\n${Array.from({ length: 9 }, (_, i) => `a${i + 1}: &a${i + 1} [${`*a${i}, `.repeat(9)}]`).join('\n')}\n`,
    },
    expect: [['s.yaml:6:30', 'too large after alias expansion']],
  },
  { name: 'a list', files: { 's.yaml': '- a\n' }, expect: [['s.yaml:1:1', 'the file is not a scenario']] },
];

const COMPOSE: readonly Case[] = [
  {
    name: 'a configuration file that is not mounted',
    files: compose('  r9: { image: redis, command: redis-server /etc/x.conf }\n'),
    read: '.',
    expect: [['docker-compose.yml:2:32', `${CANNOT_OPEN} '/etc/x.conf': No such file or directory`]],
  },
  {
    name: 'R-CONF-5: a missing include',
    files: confFile('include /conf/more.conf\n'),
    read: '.',
    expect: [['conf/redis.conf:2:9', `${CANNOT_OPEN} '/conf/more.conf'`]],
  },
  {
    name: 'R-CONF-5: cyclic includes',
    files: confFile('include /conf/a.conf\n', { 'conf/a.conf': 'include /conf/redis.conf\n' }),
    read: '.',
    expect: [['conf/a.conf:1:9', 'include lines form a cycle']],
  },
  {
    name: 'a huge configuration file',
    files: confFile(`${'# x\n'.repeat(2_200_000)}`),
    read: '.',
    expect: [['docker-compose.yml:4:14', 'too large']],
  },
  {
    name: 'a binary configuration file',
    files: confFile(new Uint8Array([0x1f, 0x8b, 8, 0])),
    read: '.',
    expect: [['docker-compose.yml:4:14', 'not text']],
  },
  {
    name: 'R-CONF-1: a trailing comment in a file',
    files: confFile('\nrepl-backlog-size 16mb  # more\n'),
    read: '.',
    expect: [['conf/redis.conf:3:25', 'does not allow trailing comments']],
  },
  {
    name: 'a bad option on the command line',
    files: compose('  r9: { image: redis, command: redis-server --replicaof r1 6379 --port 70000 }\n'),
    read: '.',
    expect: [['docker-compose.yml:2:32', 'argument must be between 0 and 65535 inclusive']],
  },
  {
    name: 'S-PERSIST-8: a sentinel without a file',
    files: compose('  s9: { image: redis, command: redis-sentinel }\n'),
    read: '.',
    expect: [['docker-compose.yml:2:32', 'Sentinel needs config file on disk to save state. Exiting...']],
  },
  {
    name: 'a sentinel file that is mounted read-only',
    files: compose(
      '  s9: { image: redis, command: redis-sentinel /s.conf, volumes: ["./s1/sentinel.conf:/s.conf:ro"] }\n',
    ),
    read: '.',
    expect: [
      [
        'docker-compose.yml:2:66',
        'The Sentinel config file is mounted read-only. Sentinel must be able to write it, so s9 exits at startup',
      ],
    ],
  },
  {
    name: 'a service that is a scalar',
    files: compose('  r9: redis\n'),
    read: '.',
    expect: [['docker-compose.yml:2:3', 'the service r9 must be a mapping']],
  },
  {
    name: 'services that are a list',
    files: { 'docker-compose.yml': 'services: [a]\n' },
    read: '.',
    expect: [['docker-compose.yml:1:11', 'services cannot be a list']],
  },
  {
    name: 'a variable that must be set',
    files: compose(
      '  r9: { image: redis, command: "redis-server --replicaof r1 6379 --masterauth $\u007bPW:?set it}" }\n',
    ),
    read: '.',
    expect: [['docker-compose.yml:2:32', 'Docker Compose does not start without a value for PW']],
  },
  {
    name: 'a grace period without a unit',
    files: compose(
      '  r9: { image: redis, command: redis-server --replicaof r1 6379, stop_grace_period: 20 }\n',
    ),
    read: '.',
    expect: [['docker-compose.yml:2:85', 'write 20s']],
  },
  {
    name: 'cyclic extends',
    files: compose('  r9: { extends: r9, image: redis, command: redis-server --replicaof r1 6379 }\n'),
    read: '.',
    expect: [['docker-compose.yml:2:18', 'extends entries form a cycle']],
  },
  {
    name: 'an unknown inline config',
    files: compose('  r9: { image: redis, command: redis-server --replicaof r1 6379, configs: [x] }\n'),
    read: '.',
    expect: [['docker-compose.yml:2:76', 'x is not defined in the top-level configs']],
  },
  {
    name: 'two nodes at one address',
    files: compose(
      ['a', 'b']
        .map(
          (n) =>
            `  ${n}: { image: redis, command: redis-server --replicaof r1 6379, networks: { default: { ipv4_address: 10.0.0.2 } } }\n`,
        )
        .join(''),
      {},
      'networks: { default: { ipam: { config: [{ subnet: 10.0.0.0/24 }] } } }\n',
    ),
    read: '.',
    expect: [['docker-compose.yml:3:3', '10.0.0.2 is already the address of a']],
  },
];

const CASES = { DIRECTIVES, SENTINELS, STRUCTURE, SCENARIOS, FILES, COMPOSE };

describe('bad input gives a diagnostic with a position and an explanation', () => {
  for (const [group, cases] of Object.entries(CASES)) {
    test.each(cases.map((testCase) => [testCase.name, testCase] as const))(
      `${group.toLowerCase()}: %s`,
      (_name, testCase) => {
        const folder = writeFiles(testCase.files);
        const path = testCase.read === '.' ? folder : `${folder}/${testCase.read ?? 's.yaml'}`;
        const diagnostics = diagnosticsOf(() => loadScenarioOrDeployment(path));
        const positions = diagnostics.map(({ at }) => `${relative(folder, at.file)}:${at.line}:${at.column}`);
        expect(positions, diagnostics.map(formatDiagnostic).join('\n')).toEqual(
          testCase.expect.map(([position]) => position),
        );
        for (const [index, [, text]] of testCase.expect.entries()) {
          expect(formatDiagnostic(diagnostics[index]!)).toContain(text);
        }
      },
    );
  }
});

test.each([
  ['timeline: [{ at: 0s, cut: [r1] }]', 'at least 2 items'],
  ['name: ""', 'at least 1 character'],
])('a bound on a length has its unit: %s', (line, expected) => {
  const text = `topology: { redis: { r1: [] }, sentinels: {} }\n${line}`;
  expect(diagnosticsOf(() => parseScenario(text, 's.yaml'))).toMatchObject([{ expected }]);
});
