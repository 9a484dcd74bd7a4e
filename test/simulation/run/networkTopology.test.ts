/**
 * Tests clusters that are not on one flat network: shared machines, published ports and separate networks.
 */
import { describe, expect, test } from 'vitest';
import { eventsWithStartUp, type RunDocument } from '../../../src/domain/runResult/runDocument.ts';
import { topologyValue } from '../../../src/input/scenarioWriter/writeTopology.ts';
import { parseScenario } from '../../../src/load/loadScenario.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { eventsNamed, finalViewOf } from '../../support/simulateTimeline.ts';

interface TopologySpec {
  readonly redis: Readonly<Record<string, readonly string[]>>;
  readonly sentinels: Readonly<Record<string, readonly string[]>>;
  readonly wiring: object;
  readonly timeline?: readonly object[];
  readonly durationS?: number;
}

const scenarioOf = ({ redis, sentinels, wiring, timeline, durationS = 20 }: TopologySpec) =>
  parseScenario(
    JSON.stringify({
      topology: { redis, sentinels, wiring },
      clients: [{ name: 'app', discover: 'sentinel', write: '50ms' }],
      timeline: timeline ?? [{ at: '0s', kill: '@master' }],
      duration: `${durationS}s`,
    }),
    's.yaml',
  );
const runTopology = (plan: TopologySpec): RunDocument =>
  simulate({ scenario: scenarioOf(plan), isDeployment: false, path: '' }, 1).document;

const monitor = (host: string, port = 6379, ...more: readonly string[]) => [
  ...more,
  `sentinel monitor jobs ${host} ${port} 2`,
  'sentinel down-after-milliseconds jobs 3000',
  'sentinel failover-timeout jobs 10000',
];

const promotedReplicas = ({ failovers }: RunDocument) => failovers.flatMap(({ to }) => to ?? []);
/** Returns the parts of a run result that mention nodes as JSON, without command replies. */
const nodeMentionsOf = ({ events, final: views, actions }: RunDocument) =>
  JSON.stringify([events, views, actions.map(({ args }) => args)]);
const ADDRESS = /\d+\.\d+\.\d+\.\d+/;

const ON_ONE_HOST: TopologySpec = {
  redis: {
    m: ['port 6379'],
    r1: ['port 6380', 'replicaof 127.0.0.1 6379'],
    r2: ['port 6381', 'replicaof 127.0.0.1 6379'],
  },
  sentinels: {
    s1: ['port 26379', ...monitor('127.0.0.1')],
    s2: ['port 26380', ...monitor('127.0.0.1')],
    s3: ['port 26381', ...monitor('127.0.0.1')],
  },
  wiring: { machines: { host: ['m', 'r1', 'r2', 's1', 's2', 's3'] } },
};

describe('1 master, 2 replicas and 3 sentinels on one machine', () => {
  test('killing the master promotes a replica, and the run result uses node names instead of addresses', () => {
    const run = runTopology(ON_ONE_HOST);
    const [winner] = promotedReplicas(run);
    expect(['r1', 'r2']).toContain(winner);
    expect(finalViewOf(run, 's1')).toMatchObject({ master: winner, replicas: 2, sentinels: 2 });
    expect(finalViewOf(run, 'm')).toMatchObject({ down: true });
    expect(run.clients[0]).toMatchObject({ lost: { count: 0 } });
    expect(nodeMentionsOf(run)).not.toMatch(ADDRESS);
  });

  test('the master lists its replicas at 127.0.0.1, each with its own port', () => {
    const run = runTopology({
      ...ON_ONE_HOST,
      timeline: [{ at: '1s', command: ['m', 'INFO', 'replication'] }],
    });
    const ports = String(run.actions[0]!.reply).matchAll(/ip=127\.0\.0\.1,port=(\d+),state=online/g);
    expect([...ports].map(([, port]) => port).sort()).toEqual(['6380', '6381']);
  });

  test('isolating one node isolates the whole machine, and its nodes still reach each other', () => {
    const run = runTopology({ ...ON_ONE_HOST, timeline: [{ at: '0s', isolate: 'm' }] });
    expect(run.actions[0]!.args).toEqual(['m', 'r1', 'r2', 's1', 's2', 's3']);
    expect(eventsNamed(run, '+sdown')).toEqual([]);
    expect(finalViewOf(run, 'r1')).toMatchObject({ master: 'm', link: 'up' });
  });
});

const HOST = '192.168.20.5';
const announceLines = (port: number, prefix: 'replica-' | 'sentinel ') => [
  `${prefix}announce-ip ${HOST}`,
  `${prefix}announce-port ${port}`,
];

describe('1 master, 2 replicas and 3 sentinels that reach each other through published ports of the host', () => {
  const sentinel = (port: number) => monitor(HOST, 7001, ...announceLines(port, 'sentinel '));
  const plan: TopologySpec = {
    redis: {
      m: announceLines(7001, 'replica-'),
      r1: [`replicaof ${HOST} 7001`, ...announceLines(7002, 'replica-')],
      r2: [`replicaof ${HOST} 7001`, ...announceLines(7003, 'replica-')],
    },
    sentinels: { s1: sentinel(7004), s2: sentinel(7005), s3: sentinel(7006) },
    wiring: {
      published: Object.fromEntries(
        ['m', 'r1', 'r2', 's1', 's2', 's3'].map((node, index) => [`${HOST}:${7001 + index}`, node]),
      ),
    },
  };

  test('with correct announced addresses a replica is promoted, and the run result uses node names', () => {
    const run = runTopology(plan);
    const [winner] = promotedReplicas(run);
    expect(['r1', 'r2']).toContain(winner);
    expect(finalViewOf(run, 's1')).toMatchObject({ master: winner, replicas: 2, sentinels: 2 });
    expect(nodeMentionsOf(run)).not.toMatch(ADDRESS);
  });

  test('a serialized topology gives the same run', () => {
    const serialized = topologyValue(scenarioOf(plan).deployment) as unknown as TopologySpec;
    expect(runTopology({ ...plan, ...serialized })).toEqual(runTopology(plan));
  });

  test('replicas that announce no address appear at the gateway address, and none is promoted', () => {
    const unannounced = {
      m: [],
      r1: ['port 6380', `replicaof ${HOST} 7001`],
      r2: ['port 6381', `replicaof ${HOST} 7001`],
    };
    const timeline = [
      { at: '-1s', command: ['m', 'INFO', 'replication'] },
      { at: '0s', kill: 'm' },
    ];
    const run = runTopology({ ...plan, redis: unannounced, timeline });
    expect(run.actions[0]!.reply).toMatch(/ip=172\.18\.0\.1,port=6380,state=online/);
    expect(promotedReplicas(run)).toEqual([]);
    expect(eventsNamed(run, '-failover-abort-no-good-slave')).not.toEqual([]);
  });

  test('if that gateway port is published for the master, it appears as its own replica and is demoted (S-ROLE-5)', () => {
    const unannounced = { m: [], r1: [`replicaof ${HOST} 7001`], r2: [`replicaof ${HOST} 7001`] };
    const published = { [`${HOST}:7001`]: 'm', '172.18.0.1:6379': 'm' };
    const sentinels = { s1: monitor(HOST, 7001), s2: monitor(HOST, 7001), s3: monitor(HOST, 7001) };
    const run = runTopology({ redis: unannounced, sentinels, wiring: { published }, timeline: [] });
    const demotion = eventsWithStartUp(run).find(({ event }) => event === '+convert-to-slave');
    expect(demotion?.message).toBe('slave m:6379 m 6379 @ jobs m 7001');
  });
});

describe('1 master, 1 replica and 3 sentinels', () => {
  const redis = { m: [], r: ['replicaof m 6379'] };
  const three = (lines: readonly string[]) => ({ s1: lines, s2: lines, s3: lines });

  test.each([
    ['each watches 127.0.0.1 in a container of its own', '127.0.0.1', {}, '127.0.0.1'],
    [
      'no network in common with the servers',
      '172.18.0.9',
      { addresses: { m: '172.18.0.9' }, networks: { back: ['m', 'r'], front: ['s1', 's2', 's3'] } },
      'm',
    ],
  ])(
    '%s: the sentinels run, never reach the master and never fail over',
    (_, host, wiring, reportedMaster) => {
      const run = runTopology({ redis, sentinels: three(monitor(host)), wiring });
      expect(promotedReplicas(run)).toEqual([]);
      expect(finalViewOf(run, 's1')).toMatchObject({ master: reportedMaster, replicas: 0, sentinels: 0 });
      expect(finalViewOf(run, 's1')).toHaveProperty('flags', expect.arrayContaining(['s_down']));
      expect(finalViewOf(run, 'r')).toMatchObject({ master: 'm' });
    },
  );

  const runWithAnnounceIp = (host: string) =>
    runTopology({
      redis,
      sentinels: three(monitor('m', 6379, 'sentinel resolve-hostnames yes', `sentinel announce-ip ${host}`)),
      wiring: {},
    });

  test('if all sentinels announce the address of one of them, two can still agree (S-HELLO-7)', () => {
    expect(promotedReplicas(runWithAnnounceIp('s1'))).toEqual(['r']);
  });

  test('if all sentinels announce the address of the master, they cannot reach each other and no failover happens (S-HELLO-7)', () => {
    expect(promotedReplicas(runWithAnnounceIp('m'))).toEqual([]);
  });
});
