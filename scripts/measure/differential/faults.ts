/** Random clusters with overlapping faults, or with a second fault long after the first. */

import fc from 'fast-check';
import { bitsOf } from '../../../models/random.ts';
import type { Deployment } from '../../../src/domain/deployment/deployment.ts';
import { lostWritesOf, promotionsOf } from '../../../src/domain/metrics/runMetrics.ts';
import { writeDowntimeOf } from '../../../src/domain/metrics/writeOutage.ts';
import type { RunDocument } from '../../../src/domain/runResult/runDocument.ts';
import type { TimelineEntry } from '../../../src/domain/scenario/scenario.ts';
import { entryValue } from '../../../src/domain/scenario/timelineSyntax.ts';
import type { FaultKind } from '../../../src/experiment/arbitraries/faultKinds.ts';
import { faultsAround } from '../../../src/experiment/arbitraries/faultTimelines.ts';
import { commonDeploymentOf } from '../../../src/experiment/arbitraries/topologies.ts';
import { topologyValue } from '../../../src/input/scenarioWriter/writeTopology.ts';
import { healthProblemsOf } from '../../../src/simulation/run/clusterHealth.ts';
import { SECOND_US } from '../../../src/util/time.ts';
import { singleMasterOf } from '../../record/finalViews.ts';
import type { RedisBinaries } from '../../record/redisBinaries.ts';
import { addressesOf, serverNameOf } from './generator.ts';
import { type Measures, scenarioGenerator } from './measures.ts';

/** How far a real figure may lie outside the simulated range: three writes, and five write intervals. */
const MARGINS = { lostWrites: () => 3, downtimeMs: () => 500 };

const KINDS: readonly FaultKind[] = [
  'kill-master',
  'kill',
  'pause',
  'isolate',
  'cut',
  'cut-one-way',
  'stop',
  'failover',
  'reset',
  'client-kill',
];
const FAULTS_MS = 10_000;
const SECOND_FAULT_US = 20 * SECOND_US;
const RECOVERY_US = 18 * SECOND_US;

const deployments = commonDeploymentOf({
  masters: { min: 1, max: 1 },
  replicas: { min: 1, max: 3 },
  sentinels: { min: 2, max: 5 },
  downAfterMs: [1000, 2000, 3000],
  failoverTimeoutMs: [3000, 5000],
});

function overlappingFaults(deployment: Deployment): fc.Arbitrary<TimelineEntry[]> {
  return faultsAround(deployment, {
    kinds: KINDS,
    untilMs: FAULTS_MS,
    minFaults: 2,
    maxFaults: 4,
    heals: true,
  });
}

/** What the nodes remember of a failover shows in a later fault. Links of one Sentinel get half of these. */
function distantFaults(deployment: Deployment): fc.Arbitrary<TimelineEntry[]> {
  const cut = fc
    .constantFrom(...deployment.sentinels)
    .map(({ name }): TimelineEntry[] => [
      { atUs: 0, verb: { do: 'cut', groups: [[name], ['@master']], forUs: 6 * SECOND_US } },
    ]);
  const other = faultsAround(deployment, {
    kinds: KINDS,
    untilMs: FAULTS_MS,
    minFaults: 1,
    maxFaults: 1,
    heals: true,
  });
  const target = [deployment.redis[0]!.name];
  return fc
    .tuple(fc.integer({ min: 5, max: 9 }), fc.oneof(cut, other))
    .map(([downSec, second]) => [
      { atUs: 0, verb: { do: 'kill', target } },
      { atUs: downSec * SECOND_US, verb: { do: 'start', target } },
      ...second.map(({ atUs, verb }) => ({ atUs: atUs - second[0]!.atUs + SECOND_FAULT_US, verb })),
    ]);
}

function scenarioValue(deployment: Deployment, timeline: readonly TimelineEntry[], server: string): object {
  const addresses = addressesOf([...deployment.redis, ...deployment.sentinels].map(({ name }) => name));
  const byAddress = <Endpoint extends { host: string }>(each: Endpoint): Endpoint => ({
    ...each,
    host: addresses[each.host]!,
  });
  const redis = deployment.redis.map(({ config, ...node }) => ({
    ...node,
    config: {
      ...config,
      replDisklessSyncDelaySec: 1,
      replicaof: config.replicaof && byAddress(config.replicaof),
    },
  }));
  const sentinels = deployment.sentinels.map(({ config, ...node }) => ({
    ...node,
    config: { ...config, resolveHostnames: false, masters: config.masters.map(byAddress) },
  }));
  const endUs = Math.max(...timeline.map(({ atUs, verb }) => atUs + (('forUs' in verb && verb.forUs) || 0)));
  return {
    topology: { ...topologyValue({ ...deployment, redis, sentinels }), server, wiring: { addresses } },
    settle: '4s..6s',
    duration: `${Math.ceil((endUs + RECOVERY_US) / SECOND_US)}s`,
    clients: [{ name: 'app', write: '100ms' }],
    timeline: timeline.map(entryValue),
  };
}

function measuresOf(run: RunDocument, deployment: Deployment): Measures {
  return {
    failovers: promotionsOf(run).length,
    master: singleMasterOf(run.final),
    hasConverged: healthProblemsOf(run, deployment).length === 0,
    lostWrites: lostWritesOf(run.clients),
    downtimeMs: Math.round(writeDowntimeOf(run)?.ms ?? 0),
  };
}

async function draw(seed: number, programs: RedisBinaries): Promise<object> {
  const scenarios = deployments.chain((deployment) =>
    fc
      .oneof(overlappingFaults(deployment), distantFaults(deployment))
      .map((timeline) => scenarioValue(deployment, timeline, serverNameOf(programs))),
  );
  return fc.sample(scenarios, { seed: bitsOf(seed, 'faults'), numRuns: 1, unbiased: true })[0]!;
}

export const faults = scenarioGenerator(draw, measuresOf, MARGINS);
