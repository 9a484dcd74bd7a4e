/**
 * Arbitraries for complete runs: random clusters with random faults, or random faults on a given deployment.
 */

import fc from 'fast-check';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { DEFAULT_SETTLE_US } from '../../domain/scenario/defaults.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { withConditions } from '../../domain/scenario/runConditions.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { type ClusterTarget, loadTarget } from '../../input/load/clusterTarget.ts';
import { buildFaultTimeline, type FaultConstraints, faultPlans } from './faultTimelines.ts';
import { networkArbitrary, networkOf } from './networks.ts';
import { type ArbitraryRun, type ClusterOrigin, clusterOriginOf, printableRun } from './printableRun.ts';
import { deploymentOf, type TopologyConstraints } from './topologies.ts';
import { buildClients, datasetOf, workloadArbitrary } from './workloads.ts';

export interface RunConstraints extends FaultConstraints {
  /** Simulated time after time zero. Default: 60,000. */
  readonly durationMs?: number;
}

export interface ClusterConstraints extends TopologyConstraints, RunConstraints {}

export const DEFAULT_DURATION_MS = 60_000;
const MAX_SEED = 1_000_000;

type GeneratedParts = Pick<Scenario, 'deployment' | 'timeline' | 'network' | 'clients' | 'dataset'>;

function toPreparedRun(parts: GeneratedParts, durationMs: number): PreparedRun {
  const scenario: Scenario = {
    name: 'arbitrary',
    about: '',
    settleUs: DEFAULT_SETTLE_US,
    durationUs: durationMs * 1000,
    expect: [],
    ...parts,
  };
  return {
    scenario: withConditions(scenario, parts.deployment.conditions),
    isDeployment: false,
    path: '(arbitrary)',
  };
}

/**
 * Generates a run. The seed, network, clients and faults are generated independently of the deployment, so
 * they stay unchanged while the deployment shrinks.
 */
function runArbitrary(
  deployments: fc.Arbitrary<Deployment>,
  constraints: RunConstraints,
  origin: ClusterOrigin,
): fc.Arbitrary<ArbitraryRun> {
  const { durationMs = DEFAULT_DURATION_MS } = constraints;
  return fc
    .record({
      // No seed is simpler than another, so seeds do not shrink.
      seed: fc.noShrink(fc.nat(MAX_SEED)),
      network: networkArbitrary,
      load: workloadArbitrary,
      deployment: deployments,
      faults: faultPlans(constraints),
    })
    .map(({ faults, deployment, load, seed, network: networkDraft }) => {
      // Sort like a scenario file, so that the printed scenario replays the same run.
      const timeline = buildFaultTimeline(deployment, faults, constraints).sort((a, b) => a.atUs - b.atUs);
      const clients = buildClients(deployment, load);
      const plan = {
        network: networkOf(deployment, networkDraft, faults.precondition === 'calm'),
        clients,
        dataset: datasetOf(load),
      };
      return printableRun(toPreparedRun({ deployment, timeline, ...plan }, durationMs), seed, origin);
    });
}

/**
 * Runs of one deployment with random faults, network, clients and seed.
 * @throws InputError if the files are invalid
 */
export function runOf(target: ClusterTarget, constraints: RunConstraints = {}): fc.Arbitrary<ArbitraryRun> {
  const prepared = loadTarget(target, 'runOf');
  const { deployment } = prepared.scenario;
  return runArbitrary(fc.constant(deployment), constraints, clusterOriginOf(prepared));
}

/** Runs with a random topology, configuration, network, clients, timeline and seed. */
export function clusterOf(constraints: ClusterConstraints = {}): fc.Arbitrary<ArbitraryRun> {
  return runArbitrary(deploymentOf(constraints), constraints, { kind: 'arbitrary' });
}
