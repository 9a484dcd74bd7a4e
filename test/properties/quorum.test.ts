import * as fc from 'fast-check';
import { around, assertProperty, coverBoth, drawnClusters, recordEvents } from 'sentinelsim/properties';
import { expect, test } from 'vitest';

// To test your own deployment, pass its path.
const clusters = drawnClusters();
const { own } = clusters;

/** A timer of Redis or Sentinel fires within 100 ms. The rest allows for a round trip and a write of the config file. */
const TICK_MS = 110;
/** The period of PING, of a Sentinel's questions to its peers, of INFO in a failover, and of a replica's ACK. */
const PERIOD_MS = 1000;
const TEST_TIMEOUT = { timeout: 300_000 };

test('ODOWN ⇔ Sentinels cut off from the master ≥ quorum', TEST_TIMEOUT, ({ skip }) => {
  if (own?.sharesAddress) skip('no partition can separate servers that share an address');
  if (own && own.quorum > own.maxRemoteSentinels)
    skip("no partition can cut off a quorum: too few Sentinels are outside the master's pod or address");
  const cases = clusters.cases(({ quorum, sentinels }) => ({ cutOff: around(quorum, sentinels) }));
  const property = fc.property(cases, (drawn) => {
    const { quorum, downAfterMs } = drawn;
    const { run, master, remoteSentinels, startMs } = clusters.start(drawn);
    const cutOff = Math.min(drawn.cutOff, remoteSentinels.length);
    const odowns = recordEvents(run, '+odown');
    // A Sentinel waits for its next PING, for down-after, and for its next question to the peers.
    const latestMs = downAfterMs + 2 * PERIOD_MS + 4 * TICK_MS;
    for (const sentinel of remoteSentinels.slice(0, cutOff))
      run.inject({ partition: master, from: sentinel });
    run.advance(latestMs + PERIOD_MS);

    expect(odowns.length > 0).toBe(coverBoth(run, 'cut off ≥ quorum', cutOff >= quorum));
    if (cutOff < quorum) return;
    expect(odowns[0].reports).within(quorum, cutOff);
    expect(odowns[0].atMs - startMs).within(downAfterMs - TICK_MS, latestMs);
  });
  assertProperty(property, { mustReach: ['odown'] });
});

test('ODOWN follows the reports under crashes, partitions and SENTINEL SET', TEST_TIMEOUT, () => {
  const properties = [
    'odown-needs-quorum',
    'odown-follows-reports',
    'odown-within',
    'asks-while-down',
    'truthful-replies',
    'no-failover-without-odown',
  ];
  assertProperty(properties, clusters.randomRuns(['crash', 'partition', 'set']), { mustReach: ['odown'] });
});
