/** Clusters whose nodes reach each other otherwise than on one flat net. */
import { describe, expect, test } from 'vitest';
import { fromTheStart, type RunDocument } from '../../../src/domain/document/runDocument.ts';
import { parseScenario } from '../../../src/input/load/load.ts';
import { topologyValue } from '../../../src/input/load/topologyText.ts';
import { simulate } from '../../../src/simulation/run/simulate.ts';
import { final, told } from '../../support/play.ts';

interface Plan {
  readonly redis: Readonly<Record<string, readonly string[]>>;
  readonly sentinels: Readonly<Record<string, readonly string[]>>;
  readonly wiring: object;
  readonly timeline?: readonly object[];
  readonly durationS?: number;
}

const scenarioOf = ({ redis, sentinels, wiring, timeline, durationS = 20 }: Plan) =>
  parseScenario(
    JSON.stringify({
      topology: { redis, sentinels, wiring },
      clients: [{ name: 'app', discover: 'sentinel', write: '50ms' }],
      timeline: timeline ?? [{ at: '0s', kill: '@master' }],
      duration: `${durationS}s`,
    }),
    's.yaml',
  );
const play = (plan: Plan): RunDocument =>
  simulate({ scenario: scenarioOf(plan), isDeployment: false, path: '' }, 1).document;

const monitor = (host: string, port = 6379, ...more: readonly string[]) => [
  ...more,
  `sentinel monitor jobs ${host} ${port} 2`,
  'sentinel down-after-milliseconds jobs 3000',
  'sentinel failover-timeout jobs 10000',
];

const promoted = ({ failovers }: RunDocument) => failovers.flatMap(({ to }) => to ?? []);
/** Everything that a run says of nodes, without what nodes answered. */
const saidOf = ({ events, final: views, actions }: RunDocument) =>
  JSON.stringify([events, views, actions.map(({ args }) => args)]);
const ADDRESS = /\d+\.\d+\.\d+\.\d+/;

const ON_ONE_HOST: Plan = {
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
  test('the master is killed: the others go on, one takes over, and all are called by name', () => {
    const run = play(ON_ONE_HOST);
    const [winner] = promoted(run);
    expect(['r1', 'r2']).toContain(winner);
    expect(final(run, 's1')).toMatchObject({ master: winner, replicas: 2, sentinels: 2 });
    expect(final(run, 'm')).toMatchObject({ down: true });
    expect(run.clients[0]).toMatchObject({ lost: { count: 0 } });
    expect(saidOf(run)).not.toMatch(ADDRESS);
  });

  test('its replicas are seen at 127.0.0.1, each with its own port', () => {
    const run = play({ ...ON_ONE_HOST, timeline: [{ at: '1s', command: ['m', 'INFO', 'replication'] }] });
    const ports = String(run.actions[0]!.reply).matchAll(/ip=127\.0\.0\.1,port=(\d+),state=online/g);
    expect([...ports].map(([, port]) => port).sort()).toEqual(['6380', '6381']);
  });

  test('who is cut off takes all with it: they still reach each other', () => {
    const run = play({ ...ON_ONE_HOST, timeline: [{ at: '0s', isolate: 'm' }] });
    expect(run.actions[0]!.args).toEqual(['m', 'r1', 'r2', 's1', 's2', 's3']);
    expect(told(run, '+sdown')).toEqual([]);
    expect(final(run, 'r1')).toMatchObject({ master: 'm', link: 'up' });
  });
});

const HOST = '192.168.20.5';
const announcing = (port: number, who: 'replica-' | 'sentinel ') => [
  `${who}announce-ip ${HOST}`,
  `${who}announce-port ${port}`,
];

describe('1 master, 2 replicas and 3 sentinels that know each other by published ports of the host', () => {
  const sentinel = (port: number) => monitor(HOST, 7001, ...announcing(port, 'sentinel '));
  const plan: Plan = {
    redis: {
      m: announcing(7001, 'replica-'),
      r1: [`replicaof ${HOST} 7001`, ...announcing(7002, 'replica-')],
      r2: [`replicaof ${HOST} 7001`, ...announcing(7003, 'replica-')],
    },
    sentinels: { s1: sentinel(7004), s2: sentinel(7005), s3: sentinel(7006) },
    wiring: {
      published: Object.fromEntries(
        ['m', 'r1', 'r2', 's1', 's2', 's3'].map((node, index) => [`${HOST}:${7001 + index}`, node]),
      ),
    },
  };

  test('what they announce leads back to them: one takes over, and all are called by name', () => {
    const run = play(plan);
    const [winner] = promoted(run);
    expect(['r1', 'r2']).toContain(winner);
    expect(final(run, 's1')).toMatchObject({ master: winner, replicas: 2, sentinels: 2 });
    expect(saidOf(run)).not.toMatch(ADDRESS);
  });

  test('a topology that is written out plays the same', () => {
    const written = topologyValue(scenarioOf(plan).deployment) as unknown as Plan;
    expect(play({ ...plan, ...written })).toEqual(play(plan));
  });

  test('replicas that do not say where they are have the address of the gateway: none is promoted', () => {
    const silent = {
      m: [],
      r1: ['port 6380', `replicaof ${HOST} 7001`],
      r2: ['port 6381', `replicaof ${HOST} 7001`],
    };
    const timeline = [
      { at: '-1s', command: ['m', 'INFO', 'replication'] },
      { at: '0s', kill: 'm' },
    ];
    const run = play({ ...plan, redis: silent, timeline });
    expect(run.actions[0]!.reply).toMatch(/ip=172\.18\.0\.1,port=6380,state=online/);
    expect(promoted(run)).toEqual([]);
    expect(told(run, '-failover-abort-no-good-slave')).not.toEqual([]);
  });

  test('if that port of the gateway is published for the master, it seems its own replica, and is demoted (S-ROLE-5)', () => {
    const silent = { m: [], r1: [`replicaof ${HOST} 7001`], r2: [`replicaof ${HOST} 7001`] };
    const published = { [`${HOST}:7001`]: 'm', '172.18.0.1:6379': 'm' };
    const sentinels = { s1: monitor(HOST, 7001), s2: monitor(HOST, 7001), s3: monitor(HOST, 7001) };
    const run = play({ redis: silent, sentinels, wiring: { published }, timeline: [] });
    const demotion = fromTheStart(run).find(({ event }) => event === '+convert-to-slave');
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
  ])('%s: they run, watch nothing and never fail over', (_, host, wiring, named) => {
    const run = play({ redis, sentinels: three(monitor(host)), wiring });
    expect(promoted(run)).toEqual([]);
    expect(final(run, 's1')).toMatchObject({ master: named, replicas: 0, sentinels: 0 });
    expect(final(run, 's1')).toHaveProperty('flags', expect.arrayContaining(['s_down']));
    expect(final(run, 'r')).toMatchObject({ master: 'm' });
  });

  const sayingTheyAre = (host: string) =>
    play({
      redis,
      sentinels: three(monitor('m', 6379, 'sentinel resolve-hostnames yes', `sentinel announce-ip ${host}`)),
      wiring: {},
    });

  test('all announce the address of one of them: two can still agree (S-HELLO-7)', () => {
    expect(promoted(sayingTheyAre('s1'))).toEqual(['r']);
  });

  test('all announce the master’s address: nobody can be asked, and nobody takes over (S-HELLO-7)', () => {
    expect(promoted(sayingTheyAre('m'))).toEqual([]);
  });
});
