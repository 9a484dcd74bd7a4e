/** A Sentinel avoids scans of all masters with an index and by reusing its last rewrite. Both must equal a scan. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { sameAddress } from '../../../models/sentinel/address.ts';
import { masterAt } from '../../../models/sentinel/masterIndex.ts';
import { savedConfig } from '../../../models/sentinel/persistence.ts';
import { SentinelHarness } from '../../support/sentinelHarness.ts';
import { scriptedCluster } from '../../support/settledClusters.ts';
import { addressOf, helloOf, idOf } from '../../support/wire.ts';

const SERVERS = ['r1', 'r2', 'r3', 'r4'];
const SENTINELS = ['s1', 's2', 's3'];
/** `twin` has the address of `one`, and `two` is known by a name that can move. */
const MASTERS = { one: addressOf('r1'), twin: addressOf('r1'), two: 'Moving' };

function startCluster(seed) {
  const lines = Object.entries(MASTERS).flatMap(([name, host]) => [
    `sentinel monitor ${name} ${host} 6379 2`,
    `sentinel down-after-milliseconds ${name} 1000`,
    `sentinel failover-timeout ${name} 3000`,
  ]);
  const replicaOf = (master) => [`replicaof ${addressOf(master)} 6379`];
  return new SentinelHarness({
    seed,
    redis: { r1: [], r2: replicaOf('r1'), r3: [], r4: replicaOf('r3') },
    sentinels: Object.fromEntries(
      SENTINELS.map((name) => [name, ['sentinel resolve-hostnames yes', ...lines]]),
    ),
  })
    .setName('Moving', addressOf('r3'))
    .start(...SERVERS, 'c1')
    .run(7000)
    .start(...SENTINELS);
}

const COMMANDS = [
  'FAILOVER one',
  'FAILOVER two',
  'RESET one',
  'REMOVE twin',
  `MONITOR twin ${addressOf('r2')} 6379 2`,
  'SET two quorum 1',
  'CONFIG SET announce-hostnames yes',
  'DEBUG default-failover-timeout 3000',
];

const actions = {
  crash: (harness, pick) => {
    const name = pick([...SERVERS, ...SENTINELS]);
    return harness.isRunning(name) ? harness.kill(name) : harness.start(name);
  },
  command: (harness, pick) =>
    harness.open(pick(SENTINELS), { kind: 'SENTINEL', words: pick(COMMANDS).split(' ') }),
  move: (harness, pick) => harness.setName('Moving', pick([null, ...SERVERS.map(addressOf)])).kill('r3'),
};

function expectSameAsScan(state) {
  const masters = state.masterIds.map((id) => state.instances[id]);
  const addresses = [
    ...SERVERS.map(addressOf).map((ip) => ({ hostname: ip, ip, port: 6379 })),
    { hostname: 'MOVING', ip: '', port: 6379 },
    { hostname: 'MOVING', ip: addressOf('r1'), port: 6379 },
  ];
  expect(addresses.map((address) => masterAt(state, address)?.name)).toEqual(
    addresses.map((address) => masters.find((master) => sameAddress(master.address, address))?.name),
  );
  if (state.lastFlush === null) return;
  const reused = savedConfig(state, { ...state.lastFlush, masters: new Map(state.lastFlush.masters) });
  expect(JSON.stringify(reused)).toBe(JSON.stringify(savedConfig(state)));
}

test('3 masters, 3 sentinels: look-ups and rewrites equal a full scan, under random faults and commands', () => {
  const step = fc.tuple(fc.constantFrom(...Object.keys(actions)), fc.nat(1000));
  fc.assert(
    fc.property(fc.nat(), fc.array(step, { minLength: 4, maxLength: 8 }), (seed, steps) => {
      const harness = startCluster(seed);
      for (const [name, choice] of steps) {
        for (let check = 0; check < 15; check++) {
          harness.run(300);
          for (const sentinel of SENTINELS)
            if (harness.isRunning(sentinel)) expectSameAsScan(harness.sentinel(sentinel));
        }
        actions[name](harness, (items) => items[choice % items.length]);
      }
    }),
    { numRuns: 40 },
  );
});

const twoMasters = () => scriptedCluster({ nodeLines: { s1: ['sentinel monitor other 10.9.9.9 6379 2'] } });
const linesOf = (harness, name) => harness.saved('s1').masters.find((master) => master.name === name);

test('a rewrite reuses the lines of masters that have not changed', () => {
  const harness = twoMasters();
  const before = linesOf(harness, 'other');
  harness.tell('s1', helloOf('p1', 'n2', { currentEpoch: 1, masterConfigEpoch: 1 }));
  expect(linesOf(harness, 'mymaster').host).toBe(addressOf('n2'));
  expect(linesOf(harness, 'other')).toBe(before);
});

test('a configuration epoch that arrives without a new address is saved by the next rewrite', () => {
  const harness = twoMasters();
  harness.tell('s1', helloOf('p1', 'n1', { masterConfigEpoch: 4 }));
  harness.tell('s1', helloOf('p1', 'n1', { currentEpoch: 5 }));
  expect(linesOf(harness, 'mymaster').configEpoch).toBe(4);
});

test('a known-slave line that is added to the file of a running Sentinel survives the next rewrite', () => {
  const harness = twoMasters();
  const line = { host: addressOf('n2'), port: 6379, isAlias: true };
  const { disk } = harness.sentinel('s1');
  disk.saved = { ...disk.saved, masters: [{ ...linesOf(harness, 'mymaster'), knownReplicas: [line] }] };
  harness.tell('s1', helloOf('p1', 'n1', { currentEpoch: 5 }));
  expect(linesOf(harness, 'mymaster').knownReplicas).toContainEqual(line);
});

test('a new run id at a known address removes the old one from the lines of every master', () => {
  const harness = twoMasters();
  harness.tell('s1', helloOf('p1', 'n1', { masterName: 'other' }));
  expect(linesOf(harness, 'other').knownSentinels).toHaveLength(1);
  harness.tell('s1', helloOf('p1', 'n1', { sentinelRunId: idOf('new') }));
  expect(linesOf(harness, 'other').knownSentinels).toEqual([]);
});
