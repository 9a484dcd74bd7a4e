/** Clusters with data and a write load, half of them behind a slow link, in which a replica or the master fails. */
import fc from 'fast-check';
import { bitsOf } from '../../../models/random.ts';
import type { Deployment } from '../../../src/domain/deployment/deployment.ts';
import { promotionsOf } from '../../../src/domain/metrics/runMetrics.ts';
import type { RunDocument } from '../../../src/domain/runResult/runDocument.ts';
import { healthProblemsOf } from '../../../src/simulation/run/clusterHealth.ts';
import type { RedisBinaries } from '../../record/redisBinaries.ts';
import { addressesOf, serverNameOf } from './generator.ts';
import { type Measures, scenarioGenerator } from './measures.ts';

const VALUE_KB = 16;
const RECOVERY_SEC = 40;

/** The sizes are small enough for several real clusters on two cores. */
const choices = fc.record({
  dataMb: fc.constantFrom(8, 20, 40),
  loadMb: fc.constantFrom(0.5, 1, 2, 3),
  bandwidthMb: fc.constantFrom(null, null, null, 2.5, 4, 8),
  backlogMb: fc.constantFrom(1, 4, 16, 64),
  outputLimit: fc.constantFrom('256mb 64mb 60', '8mb 0 0', '16mb 0 0', '64mb 8mb 3'),
  replTimeoutSec: fc.constantFrom(60, 60, 8),
  disklessSync: fc.constantFrom('yes', 'no'),
  disklessLoad: fc.constantFrom('disabled', 'disabled', 'swapdb'),
  fault: fc.constantFrom('crash', 'shutdown', 'pause', 'partition'),
  target: fc.constantFrom('r1', 'r2'),
  forSec: fc.constantFrom(2, 6, 12, 18),
});

async function draw(seed: number, programs: RedisBinaries): Promise<object> {
  const drawn = fc.sample(choices, { seed: bitsOf(seed, 'load'), numRuns: 1, unbiased: true })[0]!;
  const addresses = addressesOf(['r1', 'r2', 'r3', 's1', 's2', 's3']);
  const master = [
    'save 3600 1',
    'repl-ping-replica-period 2',
    'repl-diskless-sync-delay 1',
    `repl-diskless-sync ${drawn.disklessSync}`,
    `repl-diskless-load ${drawn.disklessLoad}`,
    `repl-backlog-size ${drawn.backlogMb}mb`,
    `repl-timeout ${drawn.replTimeoutSec}`,
    `client-output-buffer-limit replica ${drawn.outputLimit}`,
  ];
  const replica = [...master, `replicaof ${addresses.r1} 6379`];
  const sentinel = [
    `sentinel monitor main ${addresses.r1} 6379 2`,
    'sentinel down-after-milliseconds main 4000',
    'sentinel failover-timeout main 20000',
  ];
  return {
    topology: {
      server: serverNameOf(programs),
      redis: { r1: master, r2: replica, r3: replica },
      sentinels: { s1: sentinel, s2: sentinel, s3: sentinel },
      wiring: { addresses },
    },
    data: `${drawn.dataMb}mb`,
    valueSize: `${VALUE_KB}kb`,
    load: `${drawn.loadMb}mb/s`,
    ...(drawn.bandwidthMb !== null && { network: { bandwidth: `${drawn.bandwidthMb}mb/s` } }),
    settle: '4s..6s',
    duration: `${drawn.forSec + RECOVERY_SEC}s`,
    timeline: [{ at: '0s', [drawn.fault]: drawn.target, for: `${drawn.forSec}s` }],
  };
}

const timesOf = ({ events }: RunDocument, name: string): number[] =>
  events.filter(({ t, event }) => t >= 0 && event === name).map(({ t }) => t);

export function replicationMeasuresOf(run: RunDocument, deployment: Deployment): Measures {
  return {
    resyncs: `${timesOf(run, 'full-resync-started').length} full and ${timesOf(run, 'partial-resync').length} partial`,
    failovers: promotionsOf(run).length,
    hasRecovered: healthProblemsOf(run, deployment).length === 0,
  };
}

function measuresOf(run: RunDocument, deployment: Deployment): Measures {
  const measures = replicationMeasuresOf(run, deployment);
  const repairMs = run.durationMs - 1000 * RECOVERY_SEC;
  const lastSyncMs = Math.max(
    repairMs,
    ...timesOf(run, 'full-resync-done'),
    ...timesOf(run, 'partial-resync'),
  );
  return { ...measures, inSyncMs: measures.hasRecovered ? Math.round(lastSyncMs - repairMs) : null };
}

export const load = scenarioGenerator(draw, measuresOf, { inSyncMs: (real) => 0.3 * real });
