/**
 * Arbitraries for complete runs: random clusters with random faults, or random faults on a given deployment.
 */

import fc from 'fast-check';
import { DEFAULT_SETTLE_US } from '../../domain/scenario/defaults.ts';
import { withConditions } from '../../domain/scenario/runConditions.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { MIN_RUN_MS, RANDOM_WINDOW_MS } from '../../domain/scenario/timeSpans.ts';
import { type ClusterTarget, loadTarget } from '../../load/clusterTarget.ts';
import { runPlans } from './faultTimelines.ts';
import { networkArbitrary, networkOf } from './networks.ts';
import { type ArbitraryRun, type ClusterOrigin, clusterOriginOf, printableRun } from './printableRun.ts';
import { hasRepairedPhase, type RunConstraints, withRandomFaults } from './randomRun.ts';
import type { TopologyConstraints } from './topologies.ts';
import { type DeploymentBuilder, deploymentDraftOf } from './variations.ts';
import { buildClients, datasetOf, workloadArbitrary } from './workloads.ts';

export type { RunConstraints };

export interface ClusterConstraints extends TopologyConstraints, RunConstraints {}

const MAX_SEED = 1_000_000;

type GeneratedParts = Pick<Scenario, 'deployment' | 'network' | 'clients' | 'dataset'>;

function toScenario(parts: GeneratedParts): Scenario {
  const scenario: Scenario = {
    name: 'arbitrary',
    about: '',
    settleUs: DEFAULT_SETTLE_US,
    durationUs: 0,
    timeline: [],
    expect: [],
    ...parts,
  };
  return withConditions(scenario, parts.deployment.conditions);
}

/**
 * Generates a run. The seed, network, clients and faults are generated independently of the deployment, so
 * they stay unchanged while the deployment shrinks. A run that is long enough for the liveness properties gets a
 * cluster that can recover.
 */
function runArbitrary(
  deployments: fc.Arbitrary<DeploymentBuilder>,
  constraints: RunConstraints,
  origin: ClusterOrigin,
): fc.Arbitrary<ArbitraryRun> {
  const { durationMs } = constraints;
  // The default window grows with the timers, but must stay within a stated duration.
  const fitted =
    durationMs === undefined
      ? constraints
      : {
          ...constraints,
          untilMs: constraints.untilMs ?? Math.max(RANDOM_WINDOW_MS, Math.floor(durationMs / 2)),
        };
  const choices = fc.record({
    // No seed is simpler than another, so seeds do not shrink.
    seed: fc.noShrink(fc.nat(MAX_SEED)),
    network: networkArbitrary,
    load: workloadArbitrary,
    deployment: deployments,
    faults: runPlans(fitted),
  });
  return fc.noBias(choices).map(({ faults, deployment: draft, load, seed, network: networkDraft }) => {
    const mustRecover =
      durationMs === undefined ? constraints.heals || hasRepairedPhase(faults) : durationMs > MIN_RUN_MS;
    const deployment = draft(mustRecover ? 'recoverable' : 'any');
    // Packet loss limits the throughput of a connection, and a replica that is slower than the load never catches up.
    const hasLoad = (deployment.conditions?.loadBytesPerSecond ?? 0) > 0;
    const clients = buildClients(deployment, load);
    const plan = {
      network: networkOf(deployment, networkDraft, mustRecover && hasLoad),
      clients,
      dataset: datasetOf(load),
    };
    const base = toScenario({ deployment, ...plan });
    return printableRun(
      { scenario: withRandomFaults(base, seed, faults, fitted), isDeployment: false, path: '(arbitrary)' },
      seed,
      origin,
    );
  });
}

/**
 * Runs of one deployment with random faults, network, clients and seed.
 * @throws InputError if the files are invalid
 */
export function runOf(target: ClusterTarget, constraints: RunConstraints = {}): fc.Arbitrary<ArbitraryRun> {
  const prepared = loadTarget(target, 'runOf');
  const { deployment } = prepared.scenario;
  return runArbitrary(
    fc.constant(() => deployment),
    constraints,
    clusterOriginOf(prepared),
  );
}

/** Runs with a random topology, configuration, network, clients, timeline and seed. */
export function clusterOf(constraints: ClusterConstraints = {}): fc.Arbitrary<ArbitraryRun> {
  return runArbitrary(deploymentDraftOf(constraints), constraints, { kind: 'arbitrary' });
}
