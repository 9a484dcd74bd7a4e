/** A Sentinel avoids scans of all masters with an index and by reusing its last rewrite. Both must equal a scan. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { sameAddress } from '../../../models/sentinel/address.ts';
import { masterAt } from '../../../models/sentinel/masterIndex.ts';
import { savedConfig } from '../../../models/sentinel/persistence.ts';
import { Lab } from '../../support/sentinelLab.ts';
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
  return new Lab({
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
  crash: (lab, pick) => {
    const name = pick([...SERVERS, ...SENTINELS]);
    return lab.isRunning(name) ? lab.kill(name) : lab.start(name);
  },
  command: (lab, pick) => lab.open(pick(SENTINELS), { kind: 'SENTINEL', words: pick(COMMANDS).split(' ') }),
  move: (lab, pick) => lab.setName('Moving', pick([null, ...SERVERS.map(addressOf)])).kill('r3'),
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
      const lab = startCluster(seed);
      for (const [name, choice] of steps) {
        for (let check = 0; check < 15; check++) {
          lab.run(300);
          for (const sentinel of SENTINELS)
            if (lab.isRunning(sentinel)) expectSameAsScan(lab.sentinel(sentinel));
        }
        actions[name](lab, (items) => items[choice % items.length]);
      }
    }),
    { numRuns: 40 },
  );
});

const twoMasters = () => scriptedCluster({ nodeLines: { s1: ['sentinel monitor other 10.9.9.9 6379 2'] } });
const linesOf = (lab, name) => lab.saved('s1').masters.find((master) => master.name === name);

test('a rewrite reuses the lines of masters that have not changed', () => {
  const lab = twoMasters();
  const before = linesOf(lab, 'other');
  lab.tell('s1', helloOf('p1', 'n2', { currentEpoch: 1, masterConfigEpoch: 1 }));
  expect(linesOf(lab, 'mymaster').host).toBe(addressOf('n2'));
  expect(linesOf(lab, 'other')).toBe(before);
});

test('a configuration epoch that arrives without a new address is saved by the next rewrite', () => {
  const lab = twoMasters();
  lab.tell('s1', helloOf('p1', 'n1', { masterConfigEpoch: 4 }));
  lab.tell('s1', helloOf('p1', 'n1', { currentEpoch: 5 }));
  expect(linesOf(lab, 'mymaster').configEpoch).toBe(4);
});

test('a known-slave line that is added to the file of a running Sentinel survives the next rewrite', () => {
  const lab = twoMasters();
  const line = { host: addressOf('n2'), port: 6379, isAlias: true };
  const { disk } = lab.sentinel('s1');
  disk.saved = { ...disk.saved, masters: [{ ...linesOf(lab, 'mymaster'), knownReplicas: [line] }] };
  lab.tell('s1', helloOf('p1', 'n1', { currentEpoch: 5 }));
  expect(linesOf(lab, 'mymaster').knownReplicas).toContainEqual(line);
});

test('a new run id at a known address removes the old one from the lines of every master', () => {
  const lab = twoMasters();
  lab.tell('s1', helloOf('p1', 'n1', { masterName: 'other' }));
  expect(linesOf(lab, 'other').knownSentinels).toHaveLength(1);
  lab.tell('s1', helloOf('p1', 'n1', { sentinelRunId: idOf('new') }));
  expect(linesOf(lab, 'other').knownSentinels).toEqual([]);
});
