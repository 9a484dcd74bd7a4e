/**
 * Arbitraries for complete runs: random clusters with random faults, or random faults on a given deployment.
 */

import fc from 'fast-check';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { DEFAULT_SETTLE_US } from '../../domain/scenario/defaults.ts';
import { withConditions } from '../../domain/scenario/runConditions.ts';
import type { Scenario } from '../../domain/scenario/scenario.ts';
import { defaultDurationUs, RANDOM_WINDOW_MS } from '../../domain/scenario/timeSpans.ts';
import { type ClusterTarget, loadTarget } from '../../input/load/clusterTarget.ts';
import { buildRunFaults, eventPlans } from './eventFaults.ts';
import { type FaultConstraints, faultPlans } from './faultTimelines.ts';
import { networkArbitrary, networkOf } from './networks.ts';
import { type ArbitraryRun, type ClusterOrigin, clusterOriginOf, printableRun } from './printableRun.ts';
import { deploymentOf, type TopologyConstraints } from './topologies.ts';
import { buildClients, datasetOf, workloadArbitrary } from './workloads.ts';

export interface RunConstraints extends FaultConstraints {
  /** Simulated time after time zero. Default: until the cluster has had time to recover, and at least 60,000. */
  readonly durationMs?: number;
  /** If false, all faults begin at random times, and none at a step of a failover. Default: true. */
  readonly atEvents?: boolean;
}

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
 * they stay unchanged while the deployment shrinks.
 */
function runArbitrary(
  deployments: fc.Arbitrary<Deployment>,
  constraints: RunConstraints,
  origin: ClusterOrigin,
): fc.Arbitrary<ArbitraryRun> {
  const { durationMs, atEvents = true } = constraints;
  // The default window grows with the timers, but must stay within a stated duration.
  const fitted =
    durationMs === undefined
      ? constraints
      : {
          ...constraints,
          untilMs: constraints.untilMs ?? Math.max(RANDOM_WINDOW_MS, Math.floor(durationMs / 2)),
        };
  return fc
    .record({
      // No seed is simpler than another, so seeds do not shrink.
      seed: fc.noShrink(fc.nat(MAX_SEED)),
      network: networkArbitrary,
      load: workloadArbitrary,
      deployment: deployments,
      faults: faultPlans(fitted),
      eventPlan: atEvents ? eventPlans : fc.constant(null),
    })
    .map(({ faults, eventPlan, deployment, load, seed, network: networkDraft }) => {
      const clients = buildClients(deployment, load);
      const plan = {
        network: networkOf(deployment, networkDraft, faults.precondition === 'calm'),
        clients,
        dataset: datasetOf(load),
      };
      const base = toScenario({ deployment, ...plan });
      const scenario = { ...base, timeline: buildRunFaults(base, seed, faults, eventPlan, fitted) };
      const durationUs = durationMs === undefined ? defaultDurationUs(scenario) : 1000 * durationMs;
      return printableRun(
        { scenario: { ...scenario, durationUs }, isDeployment: false, path: '(arbitrary)' },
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
  return runArbitrary(fc.constant(deployment), constraints, clusterOriginOf(prepared));
}

/** Runs with a random topology, configuration, network, clients, timeline and seed. */
export function clusterOf(constraints: ClusterConstraints = {}): fc.Arbitrary<ArbitraryRun> {
  return runArbitrary(deploymentOf(constraints), constraints, { kind: 'arbitrary' });
}
