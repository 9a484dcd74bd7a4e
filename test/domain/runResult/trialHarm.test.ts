import { expect, test } from 'vitest';
import { trialHarmsOf } from '../../../src/domain/runResult/trialHarm.ts';
import { prepare } from '../../../src/load/prepare.ts';
import { masterGroupOf } from '../../../src/simulation/run/masterGroups.ts';
import { copyOfRun } from '../../../src/simulation/run/referenceRun.ts';
import { simulatorFor } from '../../../src/simulation/run/simulation.ts';
import { marginsOf } from '../../../src/simulation/run/worstTrial.ts';

// down-after-milliseconds is 5 s, failover-timeout 20 s, and the client writes 10 times a second.
const { cluster } = copyOfRun(prepare('example:basic', { fault: ['command redis-1 PING'] }), simulatorFor(1));
const margins = marginsOf(cluster, masterGroupOf(cluster.scenario.deployment));

const trialWith = ({ downtimeMs = 6000, ...figures }) => ({
  promoted: 'redis-2',
  splitVotes: 0,
  lostWrites: 0,
  clients: [{ name: 'app', downtimeMs }],
  ...figures,
});

test.each([
  [{ downtimeMs: 30_000 }, {}, undefined],
  [{ downtimeMs: 50_000 }, {}, 'downtime'],
  [{ downtimeMs: 50_000, splitVotes: 1 }, {}, undefined],
  [{ downtimeMs: 100_000, splitVotes: 1 }, {}, 'downtime'],
  [{ downtimeMs: null }, { downtimeMs: null }, undefined],
  [{ lostWrites: 10 }, { lostWrites: 9 }, undefined],
  [{ lostWrites: 61 }, { lostWrites: 10 }, 'lost-writes'],
  [{ lostWrites: 400 }, { lostWrites: 300 }, undefined],
  [{ lostWrites: 400 }, { lostWrites: null }, undefined],
  [{ keys: { before: 1000, after: 990 } }, {}, undefined],
  [{ keys: { before: 1000, after: 500 } }, {}, 'lost-keys'],
  [{ keys: { before: 9000, after: 0 } }, { keys: { before: 1000, after: 0 } }, undefined],
  [
    { keys: { before: 300, after: 100, written: 100 } },
    { keys: { before: 300, after: 200, written: 200 } },
    undefined,
  ],
  [
    { keys: { before: 300, after: 100, written: 100 } },
    { keys: { before: 300, after: 200, written: 100 } },
    'lost-keys',
  ],
  [{ promoted: null }, {}, 'no-master'],
])('%j against %j has the harm %s', (trial, reference, harm) => {
  expect(trialHarmsOf(trialWith(trial), trialWith(reference), margins)[0]).toBe(harm);
});
