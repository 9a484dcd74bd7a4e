import * as fc from 'fast-check';
import { assertProperty } from 'sentinelsim/properties';
import { expect, test } from 'vitest';
import {
  around,
  EVENTUALLY,
  PERIOD_MS,
  randomRuns,
  record,
  settings,
  start,
  TEST_TIMEOUT,
} from './drawnClusters.ts';

const votesNeeded = ({ quorum, sentinels }) => Math.max(quorum, Math.floor(sentinels / 2) + 1);

test('a leader ⇔ running Sentinels ≥ max(quorum, ⌊Sentinels / 2⌋ + 1)', TEST_TIMEOUT, () => {
  const cases = settings((drawn) => ({ running: around(votesNeeded(drawn), drawn.sentinels) }));
  const property = fc.property(cases, (drawn) => {
    const { running, quorum, downAfter } = drawn;
    const { run, master } = start(drawn);
    const [votes, leaders] = [record(run, '+vote-for-leader'), record(run, '+elected-leader')];
    run.inject({ crash: [master, ...run.sentinels.slice(running)] });
    if (running >= votesNeeded(drawn)) run.waitFor('+elected-leader', EVENTUALLY);
    else if (running >= quorum) run.waitFor(['+elected-leader', '-failover-abort-not-elected']);
    else run.advance(downAfter + 5 * PERIOD_MS);

    expect(votes.length > 0).toBe(running >= quorum);
    expect(leaders.length > 0).toBe(running >= votesNeeded(drawn));
    for (const { node, epoch } of leaders) {
      const voters = votes
        .filter((vote) => vote.candidate === node && vote.epoch >= epoch)
        .map((vote) => vote.node);
      expect(new Set(voters).size).toBeGreaterThanOrEqual(votesNeeded(drawn));
    }
  });
  assertProperty(property, { mustReach: ['second-election', 'aborted-failover'] });
});

test('an epoch has one vote for each Sentinel and at most one leader', TEST_TIMEOUT, () => {
  const properties = [
    'one-vote-an-epoch',
    'one-leader-an-epoch',
    'election-needs-majority',
    'majority-elects',
    'lone-candidate-elected',
    'epochs-grow',
    'restart-remembers',
  ];
  assertProperty(properties, randomRuns(['crash', 'partition']), { mustReach: ['second-election'] });
});
