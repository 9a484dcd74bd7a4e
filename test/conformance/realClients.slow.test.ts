/**
 * The real ioredis and node-redis, run by `sentinelsim/testing`, against their recordings on real clusters.
 * REAL_CLIENT_SEEDS=9 takes more seeds, and prints the figures of docs/applications.md.
 */
import { expect, test } from 'vitest';
import { findLibrary } from '../../models/client/libraries/index.ts';
import { prepareScenario } from '../../src/domain/scenario/preparedRun.ts';
import { withCluster } from '../../src/testing.ts';
import { ioredis, longestGapMs, nodeRedis, writeUntil } from '../addons/applications/testing/clients.ts';
import { runShareOfTests } from '../support/share.ts';
import { readRuns, scenarioOf } from './recordings.ts';

runShareOfTests(9);

const SEEDS = Number(process.env.REAL_CLIENT_SEEDS ?? 5);
/** The writes end this long after the last recorded gap. By then the Sentinels have demoted an old master. */
const AFTER_GAP_MS = 15_000;
const CONNECT = { ioredis, 'node-redis': nodeRedis };

function median(values) {
  const sorted = values.toSorted((a, b) => a - b);
  return (sorted[sorted.length >> 1] + sorted[(sorted.length - 1) >> 1]) / 2;
}

/** The body starts when the recorded client did, so the timeline moves by as much. */
function simulate(scenario, { library, fromUs }, endMs, seed) {
  const timeline = scenario.timeline.map((entry) => ({ ...entry, atUs: entry.atUs - fromUs }));
  return withCluster(prepareScenario({ ...scenario, clients: [], timeline }), { seed }, async (cluster) => {
    const client = await CONNECT[findLibrary(library.like).library](cluster, library.options);
    const acked = await writeUntil(cluster, client, endMs - fromUs / 1000);
    const gapMs = longestGapMs(acked, cluster.nowMs);
    await cluster.sleep(Math.max(0, (scenario.durationUs - fromUs) / 1000 - cluster.nowMs));
    return { gapMs, lost: cluster.result().apps[0].lost.count };
  });
}

const cases = ['crash', 'freeze', 'unreachable'].flatMap((fault) =>
  ['ioredis', 'ioredis-with-time-outs', 'node-redis'].map((name) => [name, `clients-${fault}`]),
);

test.each(cases)('%s in %s: the medians are within 15 percent or 1 s', async (name, fixture) => {
  const scenario = scenarioOf(fixture);
  const plan = scenario.clients.find((client) => client.name === name);
  const recorded = readRuns(fixture).flatMap(({ clients }) =>
    clients.filter((client) => client.name === name),
  );
  const endMs = AFTER_GAP_MS + Math.max(...recorded.flatMap(({ gaps }) => gaps.flat()));
  const runs = [];
  for (let seed = 1; seed <= SEEDS; seed++) runs.push(await simulate(scenario, plan, endMs, seed));
  const gapMs = median(runs.map((run) => run.gapMs));
  const lost = median(runs.map((run) => run.lost));
  const realGapMs = median(recorded.map(({ gaps }) => Math.max(...gaps.map(([from, to]) => to - from))));
  const realLost = median(recorded.map((client) => client.lost.count));
  if (process.env.REAL_CLIENT_SEEDS)
    process.stdout.write(`${JSON.stringify({ name, fixture, gapMs, realGapMs, lost, realLost, runs })}\n`);
  expect(Math.abs(gapMs - realGapMs)).toBeLessThanOrEqual(Math.max(1000, 0.15 * realGapMs));
  expect(Math.abs(lost - realLost)).toBeLessThanOrEqual(0.15 * realLost);
});
