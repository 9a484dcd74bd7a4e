/** Test scenarios for explain: one for each obstacle to a failover and for each kind of client wait. */

import type { PreparedRun } from '../../src/domain/scenario/preparedRun.ts';
import { parseScenario } from '../../src/load/loadScenario.ts';

/** Server name → its configuration lines. */
type Lines = Readonly<Record<string, readonly string[]>>;

export interface ClusterSetting {
  /** The version of all nodes. */
  readonly server?: string;
  /** The server that the Sentinels monitor as master. */
  readonly monitoredNode?: string;
  /** The host in the `sentinel monitor` line. Default: the name of the monitored server. */
  readonly host?: string;
  readonly sentinels?: number;
  readonly replicas?: number;
  readonly quorum?: number;
  readonly redis?: Lines;
  readonly sentinel?: readonly string[];
  readonly durationS?: number;
  readonly keys?: number;
  readonly wait?: number;
  readonly clients?: readonly object[];
  /** The network topology. Default: one flat network. */
  readonly wiring?: object;
}

/**
 * Builds a scenario with master r1, its replicas, and Sentinels with down-after 5 s and failover-timeout 10
 * s.
 */
export function scenario(timeline: readonly object[], setting: ClusterSetting = {}): PreparedRun {
  const {
    monitoredNode = 'r1',
    host = monitoredNode,
    sentinels = 3,
    replicas = 2,
    quorum = 2,
    redis = {},
    sentinel = [],
    durationS = 60,
    keys = 0,
    clients = [{ name: 'app', discover: 'sentinel', write: '100ms' }],
    wiring,
  } = setting;
  const numberedNames = (prefix: string, count: number) =>
    Array.from({ length: count }, (_, index) => `${prefix}${index + 1}`);
  const text = JSON.stringify({
    name: 'explained',
    topology: {
      server: setting.server,
      redis: Object.fromEntries(
        numberedNames('r', replicas + 1).map((name) => [
          name,
          [...(name === 'r1' ? [] : ['replicaof r1 6379']), ...(redis[name] ?? [])],
        ]),
      ),
      sentinels: Object.fromEntries(
        numberedNames('s', sentinels).map((name) => [
          name,
          [
            'sentinel resolve-hostnames yes',
            `sentinel monitor mymaster ${host} 6379 ${quorum}`,
            'sentinel down-after-milliseconds mymaster 5000',
            'sentinel failover-timeout mymaster 10000',
            ...sentinel,
          ],
        ]),
      ),
      wiring,
    },
    ...(keys === 0 ? {} : { dataset: { keys, valueBytes: 100 } }),
    wait: setting.wait,
    duration: `${durationS}s`,
    clients,
    timeline,
  });
  return { scenario: parseScenario(text, 'explained.yaml'), isDeployment: false, path: 'explained.yaml' };
}

const ALL = ['r1', 'r2', 'r3'];

function everywhere(...lines: string[]): Lines {
  return Object.fromEntries(ALL.map((name) => [name, lines]));
}

function onReplicas(...lines: string[]): Lines {
  return { r2: lines, r3: lines };
}

const NONEXISTENT_SENTINELS = [1, 2, 3, 4].map(
  (n) => `sentinel known-sentinel mymaster 10.77.9.${n} 26379 ${String(n).repeat(40)}`,
);

/** A network in which the host publishes the port of r1. */
const PUBLISHED_MASTER = { published: { '10.0.0.9:6379': 'r1' }, gateway: '172.18.0.1' };

const OLD_USER = ['user watcher on >pw allchannels +@all -failover'];
const WITHOUT_FAILOVER_RIGHT: ClusterSetting = {
  server: 'valkey:9.0.0',
  redis: { r1: OLD_USER, r2: OLD_USER, r3: OLD_USER },
  sentinel: ['sentinel auth-user mymaster watcher', 'sentinel auth-pass mymaster pw'],
};

/**
 * For each permanent blocker: a setting that causes it, the same setting with the suggested fix, and part of
 * the expected reason.
 */
export const PERMANENT_BLOCKER_CASES: Readonly<
  Record<string, readonly [ClusterSetting, ClusterSetting, string]>
> = {
  'few-sentinels': [
    { sentinels: 1 },
    { sentinels: 1, quorum: 1 },
    'quorum is 2, but only one Sentinel monitors mymaster',
  ],
  'stale-sentinels': [{ sentinel: NONEXISTENT_SENTINELS }, {}, 'raise the majority to 4'],
  'duplicate-id': [{ sentinel: [`sentinel myid ${'1'.repeat(40)}`] }, {}, 'the same myid'],
  'undiscovered-sentinels': [
    { redis: everywhere('rename-command PUBLISH ""') },
    {},
    'cannot discover each other',
  ],
  'sentinels-protected': [{ sentinel: ['protected-mode yes'] }, {}, 'protected mode without a password'],
  'sentinels-local': [
    { sentinel: ['bind 127.0.0.1'], quorum: 1 },
    { quorum: 1 },
    'accept only local connections',
  ],
  'sentinels-locked-out': [
    { sentinel: ['requirepass secret', 'sentinel sentinel-pass other'] },
    { sentinel: ['requirepass secret'] },
    's1 cannot authenticate to s2',
  ],
  'sentinels-may-not-ask': [
    { sentinel: ['user default on nopass &* +@all -sentinel|is-master-down-by-addr'] },
    { sentinel: ['user default on nopass &* +@all'] },
    'lacks +sentinel|is-master-down-by-addr',
  ],
  'sentinels-elsewhere': [
    { sentinel: ['sentinel announce-port 7000'] },
    {},
    'not reachable at their announced addresses',
  ],
  refused: [
    { redis: everywhere('requirepass secret', 'masterauth secret') },
    {
      redis: everywhere('requirepass secret', 'masterauth secret'),
      sentinel: ['sentinel auth-pass mymaster secret'],
    },
    'have no auth-pass',
  ],
  'user-refused': [
    {
      redis: everywhere('requirepass secret', 'masterauth secret'),
      sentinel: ['sentinel auth-user mymaster watchman', 'sentinel auth-pass mymaster secret'],
    },
    {
      redis: everywhere('requirepass secret', 'masterauth secret'),
      sentinel: ['sentinel auth-user mymaster default', 'sentinel auth-pass mymaster secret'],
    },
    'logs in as watchman',
  ],
  'auth-disabled': [
    {
      redis: { r1: ['requirepass secret', 'rename-command AUTH ""'] },
      sentinel: ['sentinel auth-pass mymaster secret'],
    },
    {},
    'get no valid reply from the master at r1:6379',
  ],
  'no-free-connection': [
    { redis: everywhere('maxclients 2') },
    {},
    'maxclients of r1 is below the 8 connections',
  ],
  unreachable: [{ redis: everywhere('bind 127.0.0.1') }, {}, 'r3 accept only local connections'],
  'wrong-master-address': [{ host: '127.0.0.1' }, {}, 'port 6379 of 127.0.0.1'],
  'watches-replica': [{ monitoredNode: 'r2' }, {}, 'it is a replica'],
  'no-replica': [{ replicas: 0 }, { replicas: 1 }, 'r1 has no replica'],
  'wrong-master-address-on-replicas': [
    { redis: onReplicas('replicaof r9 6379') },
    {},
    'r9 is not a Redis node',
  ],
  'replicas-locked-out': [
    { redis: everywhere('requirepass secret'), sentinel: ['sentinel auth-pass mymaster secret'] },
    {
      redis: everywhere('requirepass secret', 'masterauth secret'),
      sentinel: ['sentinel auth-pass mymaster secret'],
    },
    'r2 has no masterauth',
  ],
  'replicas-unknown': [{ redis: everywhere('rename-command INFO ""') }, {}, 'needs INFO'],
  'replicas-by-name': [
    {
      redis: { r2: ['replica-announce-ip r2'], r3: ['replica-announce-ip r3'] },
      host: '10.77.118.187',
      sentinel: ['sentinel resolve-hostnames no'],
    },
    { redis: { r2: ['replica-announce-ip r2'], r3: ['replica-announce-ip r3'] } },
    'accept only IP addresses',
  ],
  'replicas-elsewhere': [{ redis: onReplicas('replica-announce-port 7000') }, {}, 'r2 announces port 7000'],
  'replicas-behind-host': [
    { redis: onReplicas('replicaof 10.0.0.9 6379'), wiring: PUBLISHED_MASTER },
    { wiring: PUBLISHED_MASTER },
    'through a published port',
  ],
  'replicas-refuse': [{ redis: onReplicas('requirepass secret') }, {}, 'r2 requires a password'],
  'priority-0': [
    { redis: onReplicas('replica-priority 0') },
    { redis: { r3: ['replica-priority 0'] } },
    'replica-priority 0',
  ],
  'rights-missing': [
    WITHOUT_FAILOVER_RIGHT,
    { ...WITHOUT_FAILOVER_RIGHT, server: 'valkey:9.0.1' },
    'which lacks +failover',
  ],
  'renamed-command': [{ redis: onReplicas('rename-command SLAVEOF ""') }, {}, 'needs SLAVEOF'],
};

const kill = (at: string, ...nodes: string[]) => nodes.map((node) => ({ at, kill: node }));

/** Scenarios in which something prevents or delays a failover, by name. */
export const OBSTACLE_SCENARIOS: Readonly<Record<string, () => PreparedRun>> = {
  'two of five votes': () =>
    scenario(kill('0s', 's3', 's4', 's5', 'r1'), { sentinels: 5, quorum: 2, durationS: 45 }),
  'quorum 1 and one vote': () => scenario(kill('0s', 's1', 's2', 'r1'), { quorum: 1, durationS: 45 }),
  'no quorum': () => scenario([{ at: '0s', cut: [['s1'], ['r1']], for: '30s' }]),
  'one-way partition': () =>
    scenario([{ at: '0s', 'cut-one-way': [['r1'], ['s1']], for: '10s' }], { durationS: 20 }),
  'no quorum, sentinels dead': () => scenario(kill('0s', 's1', 's2', 'r1'), { durationS: 45 }),
  'master loads': () =>
    scenario([...kill('0s', 'r1'), { at: '1s', start: 'r1' }], {
      redis: { r1: ['appendonly yes', 'key-load-delay 15000', 'loading-process-events-interval-bytes 1024'] },
      keys: 1000,
    }),
  'reboot within down-after': () => scenario([...kill('0s', 'r1'), { at: '3s', start: 'r1' }]),
  'sentinels started after the death': () =>
    scenario([
      ...kill('0s', 's1', 's2', 's3'),
      ...kill('1s', 'r1'),
      ...['s1', 's2', 's3'].map((start) => ({ at: '20s', start })),
    ]),
  'no replica up': () => scenario([...kill('0s', 'r2', 'r3'), ...kill('10s', 'r1')]),
  'priority 0': () =>
    scenario(kill('0s', 'r1'), { redis: { r2: ['replica-priority 0'], r3: ['replica-priority 0'] } }),
  'replica cut off from the master for long': () =>
    scenario([{ at: '0s', cut: [['r2'], ['r1']] }, ...kill('120s', 'r1')], {
      durationS: 150,
    }),
  'replica of an old version without a link since its start': () =>
    scenario([...kill('0s', 'r1', 'r2'), { at: '1s', start: 'r2' }], { server: 'redis:6.2.1' }),
  'a box without power': () =>
    scenario(
      [
        { at: '0s', 'power-off': ['r1', 's1'] },
        { at: '30s', start: ['r1', 's1'] },
      ],
      { redis: { r2: ['replica-priority 0'], r3: ['replica-priority 0'] } },
    ),
  'a full disk': () =>
    scenario([
      { at: '0s', disk: { node: 'r1', full: true } },
      { at: '1s', command: ['r1', 'BGSAVE'] },
    ]),
  'a full disk under an AOF': () =>
    scenario([{ at: '0s', disk: { node: 'r1', full: true } }], {
      redis: { r1: ['appendonly yes'] },
      durationS: 20,
    }),
  'no auth-pass': () => scenario(kill('0s', 'r1'), { redis: { r1: ['requirepass secret'] }, durationS: 20 }),
  'two Sentinels, one dead': () => scenario(kill('0s', 's1', 'r1'), { sentinels: 2, durationS: 20 }),
  'paused replica': () => scenario([...kill('0s', 'r1'), { at: '1s', pause: 'r2' }]),
  tilt: () =>
    scenario([
      ...['s1', 's2', 's3'].map((node) => ({ at: '0s', clock: { node, by: '10s' } })),
      ...kill('1s', 'r1'),
      { at: '20s', start: 'r1' },
    ]),
  'look-ups that stop the Sentinels': () =>
    scenario([{ at: '0s', names: { unresolvable: 'r1', after: '2s' } }, ...kill('0s', 'r1')]),
  'a second death while a name is gone': () =>
    scenario(
      [{ at: '0s', names: { unresolvable: 'r1' } }, ...kill('0s', 'r1'), { at: '40s', kill: '@master' }],
      { durationS: 80 },
    ),
  'too soon after the last': () =>
    scenario([...kill('0s', 'r1'), { at: '8s', kill: '@master' }], { durationS: 50 }),
  'sleeping master': () => scenario([{ at: '0s', command: ['r1', 'DEBUG', 'SLEEP', '3'] }]),
  'too soon after a failed attempt': () =>
    scenario(
      [...kill('0s', 'r1'), { at: '8s', start: 'r1' }, ...kill('12s', 'r1'), { at: '20s', start: 'r1' }],
      { redis: { r2: ['replica-priority 0'], r3: ['replica-priority 0'] }, durationS: 40 },
    ),
  'one Sentinel, quorum 2': () => scenario(kill('0s', 'r1'), { sentinels: 1, durationS: 20 }),
  'one Sentinel and no replica': () =>
    scenario(kill('0s', 'r1'), { sentinels: 1, quorum: 1, replicas: 0, durationS: 20 }),
  'two of five, quorum 3': () =>
    scenario(kill('0s', 's3', 's4', 's5', 'r1'), { sentinels: 5, quorum: 3, durationS: 20 }),
  'quorum of all': () => scenario(kill('0s', 'r1'), { quorum: 3, replicas: 1, durationS: 20 }),
  'hung replicas': () =>
    scenario([...kill('0s', 'r1'), { at: '1s', pause: ['r2', 'r3'] }], { durationS: 20 }),
  'hung replicas, long down-after': () =>
    scenario([...kill('0s', 'r1'), { at: '2s', pause: ['r2', 'r3'] }], {
      sentinel: ['sentinel down-after-milliseconds mymaster 9000'],
      durationS: 20,
    }),
  'replicas without INFO': () =>
    scenario(kill('0s', 'r1'), {
      redis: { r2: ['rename-command INFO ""'], r3: ['rename-command INFO ""'] },
      durationS: 20,
    }),
  'another master for one Sentinel': () =>
    scenario(
      [
        { at: '0s', command: ['s3', 'SENTINEL', 'REMOVE', 'mymaster'] },
        { at: '0s', command: ['s3', 'SENTINEL', 'MONITOR', 'mymaster', 'r2', '6379', '2'] },
        ...kill('1s', 'r1'),
        { at: '4s', start: 'r1' },
      ],
      { durationS: 6 },
    ),
  'a slow restart, noticed': () =>
    scenario([...kill('0s', 'r1'), { at: '1s', start: 'r1' }], {
      redis: { r1: ['appendonly yes', 'key-load-delay 15000', 'loading-process-events-interval-bytes 1024'] },
      sentinel: ['sentinel master-reboot-down-after-period mymaster 3000'],
      keys: 1000,
    }),
  'cut short before down-after': () => scenario(kill('0s', 'r1'), { durationS: 3 }),
  'cut short before down-after, no quorum to come': () =>
    scenario(kill('0s', 's1', 's2', 'r1'), { durationS: 3 }),
  'cut short during the attempt': () => scenario(kill('0s', 'r1'), { durationS: 5.5 }),
  'cut short during a planned failover': () =>
    scenario([{ at: '0s', command: ['s1', 'SENTINEL', 'FAILOVER', 'mymaster'] }], { durationS: 0.5 }),
  'cut short during the reconfiguration': () => scenario(kill('0s', 'r1'), { durationS: 6.8 }),
  'nothing at all': () => scenario([], { durationS: 5 }),
  'a replica that cannot follow': () =>
    scenario([{ at: '0s', cut: [['r2'], ['r3']] }, ...kill('1s', 'r1')], { durationS: 30 }),
  'replicas that have just died': () =>
    scenario([...kill('0s', 'r1'), ...kill('3s', 'r2', 'r3')], { durationS: 20 }),
  'master cut off from a replica': () => scenario([{ at: '0s', cut: [['r1'], ['r2']], for: '10s' }]),
};

const SENDERS = [
  { name: 'producer', discover: 'sentinel', rpush: 'jobs', write: '100ms' },
  { name: 'speaker', discover: 'sentinel', publish: 'news', write: '100ms' },
];

/**
 * Scenarios with long client waits, by name. They cover the different things to wait for and ways for a wait
 * to end.
 */
export const WAIT_SCENARIOS: Readonly<Record<string, () => PreparedRun>> = {
  'a machine is gone for a while': () =>
    scenario(
      [
        { at: '0s', 'power-off': 'r1' },
        { at: '20s', start: 'r1' },
      ],
      {
        clients: [
          { name: 'writer', like: 'redis-py', write: '100ms' },
          { name: 'node', like: 'node-redis', write: '100ms' },
          { name: 'worker', like: 'redis-py', blpop: 'jobs' },
          { name: 'listener', like: 'ioredis', listen: 'news' },
          { name: 'timed', like: 'redis-py', listen: 'news', options: { sentinel: { socket_timeout: 1 } } },
          ...SENDERS,
        ],
      },
    ),
  'a master hangs': () =>
    scenario([{ at: '0s', pause: 'r1', for: '20s' }], {
      clients: [
        { name: 'writer', like: 'ioredis', write: '100ms' },
        { name: 'worker', like: 'jedis', blpop: 'jobs' },
        { name: 'listener', like: 'redis-py', listen: 'news' },
        ...SENDERS,
      ],
    }),
  'a machine is gone for good': () =>
    scenario([{ at: '0s', 'power-off': 'r1' }], {
      clients: [{ name: 'worker', like: 'ioredis', blpop: 'jobs' }, ...SENDERS],
    }),
  'all servers are away': () =>
    scenario([...kill('0s', 'r1', 'r2', 'r3'), ...['r1', 'r2', 'r3'].map((start) => ({ at: '5s', start }))], {
      clients: [
        { name: 'reader', discover: 'sentinel', reads: '100ms' },
        { name: 'worker', discover: 'sentinel', blpop: 'jobs' },
        ...SENDERS,
      ],
    }),
  'a master crashes': () =>
    scenario(kill('0s', 'r1'), { clients: [{ name: 'writer', like: 'ioredis', write: '100ms' }] }),
  'nobody can be reached': () =>
    scenario([{ at: '0s', isolate: ['r1', 's1', 's2', 's3'] }], {
      clients: [{ name: 'reader', like: 'redis-py', write: '100ms' }],
    }),
  'a master has no memory left': () =>
    scenario([
      { at: '0s', command: ['r1', 'CONFIG', 'SET', 'maxmemory', '1000000'] },
      { at: '20s', command: ['r1', 'CONFIG', 'SET', 'maxmemory', '0'] },
    ]),
  'no replica confirms the writes': () => scenario(kill('0s', 'r2', 'r3'), { wait: 1, durationS: 20 }),
};

const COORDINATED = { at: '1s', command: ['s1', 'SENTINEL', 'FAILOVER', 'mymaster', 'COORDINATED'] };
const VALKEY = { server: 'valkey:9.1', durationS: 15 };

/** Coordinated failovers that fail. */
export const HANDOVER_SCENARIOS: readonly (() => PreparedRun)[] = [
  () => scenario([COORDINATED], { ...VALKEY, sentinel: ['sentinel failover-timeout mymaster 1000'] }),
  () => scenario([COORDINATED], { ...WITHOUT_FAILOVER_RIGHT, ...VALKEY }),
  () => scenario([{ at: '0.5s', pause: ['r2', 'r3'] }, COORDINATED], VALKEY),
];
