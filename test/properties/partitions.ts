import * as fc from 'fast-check';
import { assertProperty, between, drawnClusters, recordEvents } from 'sentinelsim/properties';
import { expect, test } from 'vitest';

const clusters = drawnClusters();

const TEST_TIMEOUT = { timeout: 300_000 };

const upTo = (max) => Array.from({ length: max + 1 }, (_, count) => count);

/**
 * Every quorum, and every two-sided partition of a master with two replicas. Nodes of one kind are interchangeable, so
 * a partition is given by how many of each are on the far side from the master.
 */
const layoutsOf = (sentinels) =>
  upTo(sentinels)
    .slice(1)
    .flatMap((quorum) =>
      upTo(sentinels).flatMap((farSentinels) =>
        upTo(2).map((farReplicas) => ({ sentinels, replicas: 2, quorum, farSentinels, farReplicas })),
      ),
    );

function expectedOf({ sentinels, replicas, quorum, minReplicas, farSentinels, farReplicas }) {
  const odown = farSentinels >= quorum;
  const leader = odown && farSentinels > sentinels / 2;
  return {
    odown,
    leader,
    promotion: leader && farReplicas > 0,
    oldMasterWrites: replicas - farReplicas >= minReplicas,
  };
}

function checkPartition(drawn) {
  const expected = expectedOf(drawn);
  const { run, master, replicas, eventually } = clusters.start(drawn);
  const [odowns, leaders, promotions] = ['+odown', '+elected-leader', '+promoted-slave'].map((name) =>
    recordEvents(run, name),
  );
  run.inject({
    partition: [master, ...replicas.slice(drawn.farReplicas), ...run.sentinels.slice(drawn.farSentinels)],
  });
  if (expected.promotion) run.waitFor('+promoted-slave', eventually);
  else if (expected.leader)
    run.waitFor(['-failover-abort-no-good-slave', '-failover-abort-slave-timeout'], eventually);
  else if (expected.odown) run.waitFor('-failover-abort-not-elected');
  else run.advance(drawn.downAfterMs);
  run.advance(`${drawn.maxLagSec + 3}s`);
  // Each write of the clients adds a key.
  const { keys } = run.server(master);
  run.advance('1s');

  expect({
    oldMasterWrites: run.server(master).keys > keys,
    odown: odowns.length > 0,
    leader: leaders.length > 0,
    promotion: promotions.length > 0,
  }).toEqual(expected);
}

/** The layouts are complete. Each gets one draw of the timers, min-replicas-to-write and the seed. */
export function testPartitions(sentinelCounts) {
  test.each(sentinelCounts)(
    'every partition of %i Sentinels, with every quorum',
    TEST_TIMEOUT,
    (sentinels) => {
      const layouts = layoutsOf(sentinels);
      const draws = fc.sample(
        clusters.cases(() => ({ minReplicas: between(0, 2), afterFailover: fc.constant(false) })),
        layouts.length,
      );
      for (const [index, layout] of layouts.entries())
        assertProperty(fc.property(fc.constant({ ...draws[index], ...layout }), checkPartition), {
          numRuns: 1,
        });
    },
  );
}
