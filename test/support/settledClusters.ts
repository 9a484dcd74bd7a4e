/**
 * Test clusters that have already settled: one made of full node models, and one with a single Sentinel model
 * among scripted nodes.
 */
import { SentinelHarness } from './sentinelHarness.ts';
import type { HarnessPlan } from './sentinelWorld.ts';
import { addressOf, downAnswer, idOf, masterInfo, portOf, replicaInfo } from './wire.ts';

export interface ClusterOptions {
  readonly replicas?: number;
  readonly sentinels?: number;
  readonly peers?: number;
  readonly quorum?: number;
  readonly downAfterMs?: number;
  readonly failoverTimeoutMs?: number;
  /** Extra lines for every sentinel.conf. */
  readonly lines?: readonly string[];
  /** Extra configuration lines by node name. */
  readonly nodeLines?: { readonly [name: string]: readonly string[] };
}

export type ClusterSetup = ClusterOptions & Omit<HarnessPlan, 'redis' | 'sentinels' | 'actors'>;

export const numberedNames = (letter: string, count: number, from = 1) =>
  Array.from({ length: count }, (_, index) => `${letter}${from + index}`);

/** Returns the `sentinel monitor mymaster` line and its settings. */
export function monitorLines(master: string, options: ClusterOptions = {}): string[] {
  return [
    `sentinel monitor mymaster ${addressOf(master)} ${portOf(master)} ${options.quorum ?? 2}`,
    `sentinel down-after-milliseconds mymaster ${options.downAfterMs ?? 3000}`,
    `sentinel failover-timeout mymaster ${options.failoverTimeoutMs ?? 20_000}`,
    ...(options.lines ?? []),
  ];
}

/**
 * Returns a healthy cluster of servers `r1` (the master), `r2`… and Sentinels `s1`…, in which discovery is
 * complete.
 */
export function settledCluster(setup: ClusterSetup = {}): SentinelHarness {
  const redisNames = numberedNames('r', 1 + (setup.replicas ?? 2));
  const sentinelNames = numberedNames('s', setup.sentinels ?? 3);
  const extraLines = (name: string) => setup.nodeLines?.[name] ?? [];
  const harness = new SentinelHarness({
    ...setup,
    redis: Object.fromEntries(
      redisNames.map((name) => [
        name,
        [...(name === 'r1' ? [] : [`replicaof ${addressOf('r1')} 6379`]), ...extraLines(name)],
      ]),
    ),
    sentinels: Object.fromEntries(
      sentinelNames.map((name) => [name, [...monitorLines('r1', setup), ...extraLines(name)]]),
    ),
  });
  harness.start(...redisNames, 'c1').run(8000);
  harness.start(...sentinelNames).run(22_000);
  return harness.clearEvents();
}

/**
 * Returns one Sentinel model `s1` with a scripted master `n1`, scripted replicas `n2`…, and scripted
 * Sentinels `p1`… that are listed in its configuration file. All links are connected, and `s1` has read every
 * server's INFO.
 */
export function scriptedCluster(setup: ClusterSetup & { readonly settleMs?: number } = {}): SentinelHarness {
  const replicas = numberedNames('n', setup.replicas ?? 2, 2);
  const peers = numberedNames('p', setup.peers ?? 2);
  const known = peers.map(
    (peer) => `sentinel known-sentinel mymaster ${addressOf(peer)} ${portOf(peer)} ${idOf(peer)}`,
  );
  const harness = new SentinelHarness({
    ...setup,
    sentinels: { s1: [...monitorLines('n1', setup), ...known, ...(setup.nodeLines?.s1 ?? [])] },
    actors: {
      n1: { INFO: masterInfo('n1', replicas) },
      ...Object.fromEntries(replicas.map((name) => [name, { INFO: replicaInfo(name, 'n1') }])),
      ...Object.fromEntries(peers.map((name) => [name, { 'IS-MASTER-DOWN-BY-ADDR': downAnswer(0) }])),
    },
  });
  harness.start('n1', ...replicas, ...peers, 'c1', 's1').run(setup.settleMs ?? 500);
  return harness.clearEvents();
}
