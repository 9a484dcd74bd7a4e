import { describe, expect, test } from 'vitest';
import { releaseAddress } from '../../../src/engine/addressTable.ts';
import { assignAddress } from '../../../src/engine/pods/podNetwork.ts';
import { World } from '../../../src/engine/world.ts';

const ZONE = 'shop.svc.cluster.local';
const [DB0, DB1, APP] = [0, 1, 2];
const NO_TIME = { min: 0, max: 0 };

/** Notes what happens to its connections. */
const note = (what) => (state, _host, _connection, reason) => state.push(reason ?? what);
const behaviour = {
  format: () => null,
  boot: () => [],
  accepted: note('accepted'),
  connected: note('connected'),
  failed: note('failed'),
  closed: note('closed'),
  receive() {},
  powerLoss() {},
};

function createWorld({ dnsCacheUs = 0, publishNotReadyAddresses = false, isOldAddressSilent = true } = {}) {
  const machines = ['db-0', 'db-1', 'app'].map((name, index) => ({
    name,
    address: `10.244.0.${index + 10}`,
  }));
  const service = { publishNotReadyAddresses, machines: [DB0, DB1], ports: [{ port: 80, targetPort: 6379 }] };
  const world = new World({
    seed: 1,
    machines,
    aliases: new Map(),
    containers: true,
    network: { latencyUs: 50, jitterUs: 0, lossPerMillion: 0 },
    programs: machines.map(({ name }, machine) => {
      const port = machine === APP ? 0 : 6379;
      return { name, machine, port, behaviour, spec: null, bootUs: NO_TIME, killTeardownUs: NO_TIME };
    }),
    podNetwork: {
      dnsCacheUs,
      isOldAddressSilent,
      services: [
        { ...service, fullName: `peers.${ZONE}`, clusterIp: null },
        { ...service, fullName: `db.${ZONE}`, clusterIp: '10.96.0.5' },
      ],
      resolvers: machines.map(({ name }) => ({
        fullName: name === 'app' ? name : `${name}.peers.${ZONE}`,
        searchDomains: [ZONE, 'svc.cluster.local', 'cluster.local'],
      })),
    },
  } as never);
  for (const process of [DB0, DB1, APP]) world.start(process);
  world.runUntil(1);
  return world;
}

const resolve = (world, name, from = APP) => world.lookUp(from, name).addresses.toSorted();
const notesOf = (world, process) => world.state.processes[process].state;
const setStatus = (world, machine, status) => world.state.podNetwork.endpoints.splice(machine, 1, status);

function connect(world, address, port, waitUs = 1000) {
  let id = 0;
  world.interact(APP, (_, host) => {
    id = host.connect(address, port);
  });
  world.runUntil(world.nowUs + waitUs);
  return id;
}

describe('DNS', () => {
  test.each([
    'db-0.peers',
    'db-0.peers.shop',
    'DB-0.peers.shop.svc',
    `db-0.peers.${ZONE}`,
    `db-0.peers.${ZONE}.`,
  ])('completes %s', (name) => expect(resolve(createWorld(), name)).toEqual(['10.244.0.10']));

  test.each(['db-0', 'db-0.peers.', 'db-0.db', 'db-0.peers.other'])('does not know %s', (name) =>
    expect(resolve(createWorld(), name)).toEqual([]),
  );

  test('an unready pod has no name, except in its own /etc/hosts', () => {
    const world = createWorld();
    expect(resolve(world, 'peers')).toEqual(['10.244.0.10', '10.244.0.11']);
    setStatus(world, DB0, 'unready');
    expect(resolve(world, 'peers')).toEqual(['10.244.0.11']);
    expect(resolve(world, 'db-0.peers')).toEqual([]);
    expect(resolve(world, 'db-0.peers', DB0)).toEqual([]);
    expect(resolve(world, `db-0.peers.${ZONE}`, DB0)).toEqual(['10.244.0.10']);
    expect(resolve(world, 'db')).toEqual(['10.96.0.5']);
  });

  test('publishNotReadyAddresses keeps the name while the pod has an address', () => {
    const world = createWorld({ publishNotReadyAddresses: true });
    setStatus(world, DB0, 'unready');
    expect(resolve(world, 'db-0.peers')).toEqual(['10.244.0.10']);
    setStatus(world, DB0, 'absent');
    expect(resolve(world, 'db-0.peers')).toEqual([]);
  });

  test('answers and failures are cached', () => {
    const world = createWorld({ dnsCacheUs: 5_000_000 });
    const resolveAt = (seconds) => {
      world.runUntil(seconds * 1_000_000);
      return resolve(world, 'db-0.peers');
    };
    resolveAt(1);
    setStatus(world, DB0, 'absent');
    expect(resolveAt(5)).toEqual(['10.244.0.10']);
    expect(resolveAt(6)).toEqual([]);
    assignAddress(world.state, DB0);
    setStatus(world, DB0, 'ready');
    expect(resolveAt(10)).toEqual([]);
    expect(resolveAt(11)).toEqual([world.state.machines[DB0]!.address]);
  });

  test('a reverse lookup gives names that resolve to the address', () => {
    const world = createWorld();
    const names = world.namesOf(APP, '10.244.0.10');
    expect(names).toEqual([`db-0.peers.${ZONE}`, `10-244-0-10.db.${ZONE}`]);
    for (const name of names) expect(resolve(world, name)).toEqual(['10.244.0.10']);
    expect(world.namesOf(APP, '10.96.0.5')).toEqual([`db.${ZONE}`]);
  });
});

describe('a cluster IP', () => {
  test('spreads connections over the ready pods, and rejects them without one', () => {
    const world = createWorld();
    for (let count = 0; count < 40; count++) connect(world, '10.96.0.5', 80);
    const counts = [DB0, DB1].map((pod) => notesOf(world, pod).length);
    expect(Math.min(...counts)).toBeGreaterThan(0);
    setStatus(world, DB0, 'unready');
    for (let count = 0; count < 10; count++) connect(world, '10.96.0.5', 80);
    expect(notesOf(world, DB1)).toHaveLength(counts[1] + 10);
    setStatus(world, DB1, 'absent');
    connect(world, '10.96.0.5', 80);
    expect(notesOf(world, APP).at(-1)).toBe('refused');
  });

  test('drops packets to a port that the Service lacks', () => {
    const world = createWorld();
    connect(world, '10.96.0.5', 6379, 200_000_000);
    expect(notesOf(world, APP)).toEqual(['timed-out']);
  });
});

describe('a former address', () => {
  test.each([
    [true, 'timed-out'],
    [false, 'unreachable'],
  ])('leads nowhere, while the new one answers (silent: %s)', (isOldAddressSilent, failure) => {
    const world = createWorld({ isOldAddressSilent });
    assignAddress(world.state, DB0);
    connect(world, world.state.machines[DB0]!.address, 6379);
    connect(world, '10.244.0.10', 6379, 200_000_000);
    expect(notesOf(world, APP)).toEqual(['connected', failure]);
  });

  test.each([
    [true, ['connected']],
    [false, ['connected', 'reset']],
  ])(
    'after a power loss, an old connection gets a reset only if the address stays (released: %s)',
    (isReleased, notes) => {
      const world = createWorld();
      const id = connect(world, '10.244.0.10', 6379);
      world.powerOff(DB0);
      if (isReleased) releaseAddress(world.state, DB0);
      world.start(DB0);
      world.interact(APP, (_, host) => host.send(id, { kind: 'PING' } as never));
      world.runUntil(60_000_000);
      expect(notesOf(world, APP)).toEqual(notes);
    },
  );
});
