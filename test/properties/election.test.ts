import * as fc from 'fast-check';
import { around, assertProperty, coverBoth, drawnClusters, recordEvents } from 'sentinelsim/properties';
import { expect, test } from 'vitest';

// To test your own deployment, pass its path.
const clusters = drawnClusters();
const { own } = clusters;

/** The period of PING, of a Sentinel's questions to its peers, of INFO in a failover, and of a replica's ACK. */
const PERIOD_MS = 1000;
const TEST_TIMEOUT = { timeout: 300_000 };

test('a leader ⇔ running Sentinels ≥ max(quorum, ⌊Sentinels / 2⌋ + 1)', TEST_TIMEOUT, () => {
  const cases = clusters.cases(({ quorum, sentinels }) => {
    const votesNeeded = Math.max(quorum, Math.floor(sentinels / 2) + 1);
    return { votesNeeded: fc.constant(votesNeeded), running: around(votesNeeded, sentinels) };
  });
  const property = fc.property(cases, (drawn) => {
    const { votesNeeded, quorum, downAfterMs } = drawn;
    const { run, master, sentinels, eventually } = clusters.start(drawn);
    const [votes, leaders] = [recordEvents(run, '+vote-for-leader'), recordEvents(run, '+elected-leader')];
    run.inject({ crash: [master, ...sentinels.slice(drawn.running)] });
    run.advance('1ms');
    // A Sentinel in the master's pod has crashed with it.
    const running = sentinels.filter((name) => run.sentinel(name).status === 'running').length;
    coverBoth(run, 'running ≥ votes needed', running >= votesNeeded);
    if (!own) {
      coverBoth(run, 'only the majority is missed', running >= quorum && running < votesNeeded);
      coverBoth(run, 'only the quorum is missed', running > sentinels.length / 2 && running < quorum);
    }
    if (running >= votesNeeded) run.waitFor('+elected-leader', eventually);
    else if (running >= quorum) run.waitFor(['+elected-leader', '-failover-abort-not-elected']);
    else run.advance(downAfterMs + 5 * PERIOD_MS);

    expect(votes.length > 0).toBe(running >= quorum);
    expect(leaders.length > 0).toBe(running >= votesNeeded);
    for (const { node, epoch } of leaders) {
      const voters = votes
        .filter((vote) => vote.candidate === node && vote.epoch >= epoch)
        .map((vote) => vote.node);
      expect(new Set(voters).size).toBeGreaterThanOrEqual(votesNeeded);
    }
  });
  assertProperty(property, { mustReach: ['election'] });
});

test('an epoch has one vote for each Sentinel and at most one leader', TEST_TIMEOUT, () => {
  const properties = [
    'one-vote-an-epoch',
    'one-leader-an-epoch',
    'election-needs-majority',
    'majority-elects',
    'lone-candidate-elected',
    'epochs-grow',
  ];
  // A start script may rewrite the config file, in which a Sentinel keeps its votes.
  if (!own?.hasStartScripts) properties.push('restart-remembers');
  assertProperty(properties, clusters.randomRuns(['crash', 'partition']), { mustReach: ['second-election'] });
});
