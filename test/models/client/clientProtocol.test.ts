/**
 * The requests that the generic client sends to scripted Sentinels (`p1` to `p3`) and scripted servers (`n1`
 * to `n3`).
 */
import { describe, expect, test } from 'vitest';
import type { ClientSpec, ClientState } from '../../../models/client/state.ts';
import type { Reply, Request } from '../../../models/commands.ts';
import type { Answers } from '../../support/actor.ts';
import { SentinelHarness } from '../../support/sentinelHarness.ts';
import { addressOf } from '../../support/wire.ts';

const bulk = (text: string | null): Reply => ({ kind: 'bulk', text });
const list = (...items: Reply[]): Reply => ({ kind: 'array', items });
const masterAt = (node: string): Reply => list(bulk(addressOf(node)), bulk('6379'));
const MASTER: Reply = list(bulk('master'), { kind: 'integer', value: 0 });
const REPLICA: Reply = list(bulk('slave'), bulk(addressOf('n1')));
const ERROR: Reply = { kind: 'error', text: 'ERR No such master with that name' };

interface Setup {
  readonly spec?: Partial<ClientSpec>;
  readonly sentinels?: Readonly<Record<string, Answers>>;
  readonly nodes?: Readonly<Record<string, Answers>>;
  readonly down?: readonly string[];
  readonly seed?: number;
}

/** Starts the scripted nodes and the client `c2`. By default, all Sentinels report `n1` as master. */
function startClient({
  spec = {},
  sentinels = {},
  nodes = {},
  down = [],
  seed,
}: Setup = {}): SentinelHarness {
  const defaultReplies = { SENTINEL: masterAt('n1') };
  const actors: Record<string, Answers> = {};
  for (const name of ['p1', 'p2', 'p3']) actors[name] = { ...defaultReplies, ...sentinels[name] };
  for (const name of ['n1', 'n2', 'n3'])
    actors[name] = { ROLE: name === 'n1' ? MASTER : REPLICA, ...nodes[name] };
  const lab = new SentinelHarness({
    sentinels: {},
    actors,
    clients: { c2: spec },
    ...(seed === undefined ? {} : { seed }),
  });
  const up = Object.keys(actors).filter((name) => !down.includes(name));
  return lab
    .start(...up)
    .run(1)
    .start('c2');
}

const client = (lab: SentinelHarness) => lab.world.state.processes[lab.process('c2')]!.state as ClientState;
const refused = (lab: SentinelHarness) =>
  Object.fromEntries(client(lab).refused.map(({ kind, count }) => [kind, count]));
const requests = (lab: SentinelHarness, node: string) =>
  lab.isRunning(node) ? lab.actor(node).heard.map(({ message }) => message as Request) : [];
const kinds = (lab: SentinelHarness, node: string) => requests(lab, node).map(({ kind }) => kind);

describe('a client that discovers the master', () => {
  test('asks one Sentinel, checks ROLE, then sends all writes over the same connection', () => {
    const lab = startClient().run(95);
    expect(requests(lab, 'p1')).toEqual([
      { kind: 'SENTINEL', words: ['GET-MASTER-ADDR-BY-NAME', 'mymaster'] },
    ]);
    expect(kinds(lab, 'p2')).toEqual([]);
    const [role, ...writes] = requests(lab, 'n1');
    expect(role).toEqual({ kind: 'ROLE' });
    expect(writes).toEqual([0, 1, 2, 3, 4].map((i) => ({ kind: 'SET', key: `c2:${i}`, value: `c2:${i}` })));
    expect(lab.actor('n1').accepted).toHaveLength(1);
    expect(client(lab)).toMatchObject({ ackedSequences: [0, 1, 2, 3, 4], refused: {} });
    expect(new Set(client(lab).ackedBy)).toEqual(new Set([`${addressOf('n1')}:6379`]));
  });

  test.each<[string, Answers]>([
    ['does not know the master', { SENTINEL: ERROR }],
    ['reports no master', { SENTINEL: { kind: 'array', items: null } }],
    ['reports an unresolvable hostname', { SENTINEL: list(bulk('ghost'), bulk('6379')) }],
    ['reports a replica', { SENTINEL: masterAt('n2') }],
    ['reports a node that refuses connections', { SENTINEL: masterAt('n3') }],
  ])('asks the next Sentinel when the first %s (R-CLI-1)', (_, answers) => {
    const lab = startClient({ sentinels: { p1: answers }, down: ['n3'] }).run(50);
    expect(kinds(lab, 'p1')).toEqual(['SENTINEL']);
    expect(kinds(lab, 'p2')).toEqual(['SENTINEL']);
    expect(kinds(lab, 'p3')).toEqual([]);
    expect(client(lab).ackedSequences.length).toBeGreaterThan(0);
    expect(refused(lab)).toEqual({});
  });

  test('asks the next Sentinel when a Sentinel or its reported master is silent for 500 ms (R-CLI-1)', () => {
    for (const setup of [
      { sentinels: { p1: { '*': null } } },
      { sentinels: { p1: { SENTINEL: masterAt('n3') } }, nodes: { n3: { '*': null } } },
    ]) {
      const lab = startClient(setup).run(499);
      expect(kinds(lab, 'p2')).toEqual([]);
      expect(kinds(lab.run(8), 'p2')).toEqual(['SENTINEL']);
    }
  });

  test('asks the next Sentinel immediately when one is down or its hostname does not resolve (R-CLI-1)', () => {
    const sentinels = ['ghost', addressOf('p2'), addressOf('p3')].map((host) => ({
      host,
      port: 26_379,
      user: null,
      password: null,
    }));
    const lab = startClient({ spec: { sentinels }, down: ['p2'] }).run(10);
    expect(kinds(lab, 'p3')).toEqual(['SENTINEL']);
    expect(client(lab).ackedSequences.length).toBeGreaterThan(0);
  });

  test('reports NOMASTER when all Sentinels fail, and retries on the next write over the same connections', () => {
    const failing = { SENTINEL: ERROR };
    const lab = startClient({ sentinels: { p1: failing, p2: failing, p3: failing } }).run(100);
    const { NOMASTER } = refused(lab);
    expect(NOMASTER).toBeGreaterThanOrEqual(5);
    for (const name of ['p1', 'p2', 'p3']) {
      expect(kinds(lab, name)).toHaveLength(NOMASTER!);
      expect(lab.actor(name).accepted).toHaveLength(1);
    }
    lab.script('p3', { SENTINEL: masterAt('n1') }).run(100);
    expect(refused(lab).NOMASTER! - NOMASTER!).toBeLessThanOrEqual(1);
    expect(client(lab).ackedSequences.length).toBeGreaterThanOrEqual(3);
  });

  test('reconnects to a Sentinel that closed its connection, at the next discovery', () => {
    const lab = startClient().run(50);
    lab.hangUp('p1', lab.openAt('p1')[0]!).run(50);
    expect(kinds(lab, 'p1')).toHaveLength(1);
    lab.hangUp('n1', lab.openAt('n1')[0]!).run(50);
    expect(lab.actor('p1').accepted).toHaveLength(2);
    expect(kinds(lab, 'p1')).toHaveLength(2);
    expect(refused(lab)).toEqual({});
  });

  test.each([
    ['on-error', 1],
    ['always', 5],
  ] as const)('with rediscover %s, queries the Sentinel %i times for 5 writes', (rediscover, times) => {
    const lab = startClient({ spec: { rediscover } }).run(95);
    expect(client(lab).ackedSequences).toHaveLength(5);
    expect(kinds(lab, 'p1')).toHaveLength(times);
    expect(lab.openAt('n1').length).toBeLessThanOrEqual(1);
    expect(lab.actor('n1').accepted).toHaveLength(times);
  });

  test.each([
    ['READONLY You can’t write', 2],
    ['NOREPLICAS Not enough good replicas to write.', 1],
    ['MISCONF', 1],
  ])('after "%s", has queried the Sentinel %i times (R-CLI-3)', (text, times) => {
    const lab = startClient().run(50);
    lab.script('n1', { SET: { kind: 'error', text } }).run(25);
    lab.script('n1', { SET: { kind: 'status', text: 'OK' } }).run(60);
    expect(Object.keys(refused(lab))).toEqual([text.split(' ')[0]]);
    expect(kinds(lab, 'p1').length).toBeGreaterThanOrEqual(times);
    expect(kinds(lab, 'p1').length).toBeLessThanOrEqual(times === 1 ? 1 : 3);
  });

  test('authenticates at the Sentinel and the server, and skips the AUTH replies', () => {
    const sentinels = ['p1', 'p2'].map((name) => ({
      host: addressOf(name),
      port: 26_379,
      user: null,
      password: 'sp',
    }));
    const spec = { sentinels, user: 'app', password: 'pw', rediscover: 'always' } as const;
    const lab = startClient({ spec }).run(55);
    expect(requests(lab, 'p1')[0]).toEqual({ kind: 'AUTH', user: null, password: 'sp' });
    expect(
      kinds(lab, 'p1')
        .slice(1)
        .every((kind) => kind === 'SENTINEL'),
    ).toBe(true);
    expect(requests(lab, 'n1').slice(0, 4)).toMatchObject([
      { kind: 'AUTH', user: 'app', password: 'pw' },
      { kind: 'ROLE' },
      { kind: 'SET' },
      { kind: 'AUTH' },
    ]);
    expect(client(lab)).toMatchObject({ ackedSequences: [0, 1, 2], refused: {} });
  });

  test('waits for a reply until its timeout, or forever without one', () => {
    for (const [timeoutUs, count] of [
      [300_000, 1],
      [null, undefined],
    ] as const) {
      const lab = startClient({ spec: { timeoutUs }, nodes: { n1: { SET: null } } }).run(299);
      expect(refused(lab)).toEqual({});
      lab.run(8);
      expect(refused(lab).TIMEOUT).toBe(count);
    }
  });
});

describe('a client subscribed to +switch-master', () => {
  test('drops its connection on the event, and resubscribes one second after losing a subscription (R-CLI-2)', () => {
    const sentinels = ['p1', 'p2'].map((name) => ({
      host: addressOf(name),
      port: 26_379,
      user: null,
      password: 'sp',
    }));
    const lab = startClient({ spec: { subscribe: true, sentinels, writeUs: 100_000 } }).run(50);
    for (const name of ['p1', 'p2']) {
      expect(requests(lab, name).slice(0, 2)).toEqual([
        { kind: 'AUTH', user: null, password: 'sp' },
        { kind: 'SUBSCRIBE', channels: ['+switch-master'] },
      ]);
    }
    expect(lab.openAt('n1')).toHaveLength(1);
    lab.publish('p2', 'mymaster 10.0.2.1 6379 10.0.2.2 6379');
    expect(lab.openAt('n1')).toHaveLength(0);
    lab.hangUp('p2', lab.actor('p2').subscribers[0]!).run(990);
    expect(lab.actor('p2').subscribers).toHaveLength(1);
    lab.run(20);
    expect(lab.actor('p2').subscribers).toHaveLength(2);
    expect(lab.actor('p1').subscribers).toHaveLength(1);
  });

  test('keeps the connection while a write is in flight (R-CLI-2)', () => {
    const lab = startClient({ spec: { subscribe: true }, nodes: { n1: { SET: null } } }).run(50);
    lab.publish('p1', 'mymaster 10.0.2.1 6379 10.0.2.2 6379');
    expect(lab.openAt('n1')).toHaveLength(1);
  });

  test('retries an unresolvable Sentinel every second and subscribes to the others immediately', () => {
    const sentinels = ['ghost', addressOf('p2')].map((host) => ({
      host,
      port: 26_379,
      user: null,
      password: null,
    }));
    const lab = startClient({ spec: { subscribe: true, sentinels } }).run(50);
    expect(lab.actor('p2').subscribers).toHaveLength(1);
    lab.setName('ghost', addressOf('p1')).run(1000);
    expect(lab.actor('p1').subscribers).toHaveLength(1);
    expect(lab.actor('p2').subscribers).toHaveLength(1);
  });
});

describe('a client that reads', () => {
  const reads = { everyUs: 50_000, firstUs: 30_000 };
  const replica = (node: string, flags = 'slave') =>
    list(...['name', node, 'ip', addressOf(node), 'port', '6379', 'flags', flags].map(bulk));
  const DIRECT = { host: addressOf('n2'), port: 6379 };

  test('with a fixed node, reads the last acknowledged key, or the first key before any acknowledgement', () => {
    const lab = startClient({
      spec: { direct: DIRECT, reads, sentinels: [] },
      nodes: { n2: { SET: null } },
    }).run(45);
    const keys = () =>
      requests(lab, 'n2').flatMap((request) => (request.kind === 'GET' ? [request.key] : []));
    expect(keys()).toEqual(['c2:0']);
    lab.script('n2', { SET: { kind: 'status', text: 'OK' } }).run(2100);
    const { ackedSequences } = client(lab);
    expect(ackedSequences.length).toBeGreaterThan(10);
    const read = Number(keys().at(-1)!.split(':')[1]);
    expect(ackedSequences).toContain(read);
    expect(ackedSequences.at(-1)! - read).toBeLessThanOrEqual(3);
  });

  test('asks each Sentinel in turn for the replicas and the master, and reports NOREPLICA when all fail', () => {
    const sentinels = ['ghost', addressOf('p1'), addressOf('p2'), addressOf('p3')].map((host) => ({
      host,
      port: 26_379,
      user: null,
      password: host === addressOf('p1') ? 'sp' : null,
    }));
    const spec = { reads, sentinels, writeUs: null };
    const failing = { p1: { SENTINEL: ERROR }, p2: { '*': null }, p3: { SENTINEL: ERROR } };
    const lab = startClient({ spec, sentinels: failing }).run(520);
    expect(requests(lab, 'p1')).toEqual([
      { kind: 'AUTH', user: null, password: 'sp' },
      { kind: 'SENTINEL', words: ['REPLICAS', 'mymaster'] },
      { kind: 'SENTINEL', words: ['GET-MASTER-ADDR-BY-NAME', 'mymaster'] },
    ]);
    expect(kinds(lab, 'p2')).toEqual(['SENTINEL', 'SENTINEL']);
    expect(kinds(lab, 'p3')).toEqual([]);
    lab.run(30);
    expect(kinds(lab, 'p3')).toEqual(['SENTINEL', 'SENTINEL']);
    expect(refused(lab)).toEqual({ NOREPLICA: 1 });
    for (const name of ['p1', 'p3']) expect(lab.openAt(name).length).toBeLessThanOrEqual(1);
  });

  /**
   * Runs a read-only client for `ms` milliseconds, with `p1` reporting these replicas. Returns the nodes that
   * received a GET.
   */
  const runReader = (replicas: readonly Reply[], setup: Setup = {}, ms = 100) => {
    const p1 = { 'SENTINEL REPLICAS': list(...replicas), SENTINEL: masterAt('n1'), ...setup.sentinels?.p1 };
    const lab = startClient({
      ...setup,
      spec: { reads, writeUs: null, ...setup.spec },
      sentinels: { p1 },
    }).run(ms);
    return { lab, read: ['n1', 'n2', 'n3'].filter((name) => kinds(lab, name).includes('GET')) };
  };

  test.each([
    [['slave', 'slave,s_down'], 'n2'],
    [['slave,s_down,o_down', 'slave'], 'n3'],
    [['slave,disconnected', 'slave'], 'n3'],
    [['slave,disconnected', 'slave,o_down'], 'n1'],
    [[], 'n1'],
  ])('with replica flags %j, reads from %s, using the master only as a last resort', (flags, from) => {
    const { lab, read } = runReader(flags.map((each, index) => replica(`n${index + 2}`, each)));
    expect(read).toEqual([from]);
    expect(kinds(lab, 'p2')).toEqual([]);
    expect(lab.openAt('p1')).toHaveLength(0);
    expect(kinds(lab, from)).toEqual(['GET', 'GET']);
  });

  test('starts at a random replica, then tries the others, then the master', () => {
    const both = [replica('n2'), replica('n3')];
    const seeds = [1, 2, 3, 4, 5, 6, 7, 8];
    const first = new Set(seeds.map((seed) => runReader(both, { seed }).read.join()));
    expect([...first].sort()).toEqual(['n2', 'n3']);
    for (const seed of seeds) {
      expect(runReader(both, { seed, down: ['n2'] }).read).toEqual(['n3']);
      expect(runReader(both, { seed, down: ['n3'] }).read).toEqual(['n2']);
      expect(runReader(both, { seed, down: ['n2', 'n3'] }).read).toEqual(['n1']);
    }
    const { lab } = runReader(both, { down: ['n1', 'n2', 'n3'] });
    expect(refused(lab)).toEqual({ NOREPLICA: 2 });
  });

  test('skips a replica with an unresolvable hostname, and fails if no master is reported either', () => {
    const unresolvable = list(...['name', 'g', 'ip', 'ghost', 'port', '6379', 'flags', 'slave'].map(bulk));
    expect(runReader([unresolvable]).read).toEqual(['n1']);
    const { lab } = runReader([unresolvable], {
      sentinels: { p1: { SENTINEL: { kind: 'array', items: null } } },
    });
    expect(refused(lab)).toEqual({ NOREPLICA: 2 });
  });

  test('waits 500 ms for a replica to accept the connection', () => {
    const { lab } = runReader([replica('n2'), replica('n3')], {}, 29);
    lab.cut('c2', 'n2').cut('c2', 'n3').run(1000);
    expect(kinds(lab, 'n1')).toEqual([]);
    lab.run(15);
    expect(kinds(lab, 'n1')).toContain('GET');
  });

  test('authenticates at the node it reads from', () => {
    const { lab } = runReader([replica('n2')], { spec: { user: null, password: 'pw' } });
    expect(requests(lab, 'n2')).toMatchObject([
      { kind: 'AUTH', user: null, password: 'pw' },
      { kind: 'GET' },
      { kind: 'GET' },
    ]);
    expect(refused(lab)).toEqual({});
  });

  test.each([
    ['LOADING Redis is loading the dataset in memory', 2],
    ['MASTERDOWN Link with MASTER is down', 1],
  ])('after "%s", has searched for a replica %i times', (text, times) => {
    const { lab } = runReader([replica('n2')], { nodes: { n2: { GET: { kind: 'error', text } } } }, 75);
    lab.script('n2', { GET: { kind: 'bulk', text: null } }).run(60);
    expect(refused(lab)).toEqual({ [text.split(' ')[0]!]: 1 });
    expect(lab.actor('p1').accepted).toHaveLength(times);
    expect(lab.actor('n2').accepted).toHaveLength(times);
    expect(lab.openAt('n2')).toHaveLength(1);
  });

  test('counts a lost connection as an error only during a read, and searches again for the next read', () => {
    const { lab } = runReader([replica('n2')], {}, 45);
    lab.hangUp('n2', lab.openAt('n2')[0]!).run(60);
    expect(refused(lab)).toEqual({});
    expect(lab.actor('n2').accepted).toHaveLength(2);
    lab.script('n2', { GET: null }).run(60);
    lab.hangUp('n2', lab.openAt('n2')[0]!).run(5);
    expect(refused(lab)).toEqual({ CLOSED: 1 });
  });

  test('with an unresolvable fixed node, fails the read and resolves the hostname again for the next one', () => {
    const lab = startClient({
      spec: { direct: { host: 'ghost', port: 6379 }, reads, sentinels: [], writeUs: null },
    });
    expect(refused(lab.run(45))).toEqual({ UNREACHABLE: 1 });
    lab.setName('ghost', addressOf('n2')).run(60);
    expect(refused(lab)).toEqual({ UNREACHABLE: 1 });
    expect(kinds(lab, 'n2')).toEqual(['GET']);
  });
});
