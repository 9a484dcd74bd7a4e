/** The arbitraries as the library exports them: they take any target, and check their constraints. */

import type { Deployment } from '../../domain/deployment/deployment.ts';
import { parseServerName } from '../../domain/deployment/versions/serverVersion.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { TimelineEntry } from '../../domain/scenario/scenario.ts';
import { RANDOM_WINDOW_MS } from '../../domain/scenario/timeSpans.ts';
import * as clusters from '../../experiment/arbitraries/clusters.ts';
import {
  FAULT_GROUPS,
  FAULT_KINDS,
  POD_KINDS,
  withoutGroups,
} from '../../experiment/arbitraries/faultKinds.ts';
import * as timelines from '../../experiment/arbitraries/faultTimelines.ts';
import * as phases from '../../experiment/arbitraries/phases.ts';
import type { ArbitraryRun } from '../../experiment/arbitraries/printableRun.ts';
import type * as topologies from '../../experiment/arbitraries/topologies.ts';
import * as variations from '../../experiment/arbitraries/variations.ts';
import { type ClusterTarget, loadTarget } from '../../load/clusterTarget.ts';
import {
  aBoolean,
  aWholeNumber,
  checkOptions,
  expecting,
  isRecord,
  listOf,
  type OptionChecks,
  oneOf,
  type ValueCheck,
  warnOnce,
} from '../../util/parsing/options.ts';
import { gatherEvidence } from '../../verdict/evidence.ts';
import type { Arbitrary } from '../fastCheckTypes.ts';
import { warnOfKnownFailures } from '../warnOfKnownFailures.ts';

const KNOWN_KINDS = [...FAULT_KINDS, ...POD_KINDS, ...Object.keys(FAULT_GROUPS)];
const COUNTS = {
  kinds: listOf(oneOf('kind of fault', KNOWN_KINDS), false),
  minFaults: aWholeNumber(),
  maxFaults: aWholeNumber(),
};
const FAULTS: OptionChecks<timelines.FaultConstraints> = {
  ...COUNTS,
  untilMs: aWholeNumber(),
  heals: aBoolean,
};
const RUN: OptionChecks<clusters.RunConstraints> = {
  ...FAULTS,
  durationMs: aWholeNumber(),
  atEvents: aBoolean,
};
const PHASES: OptionChecks<phases.PhaseConstraints> = {
  ...COUNTS,
  chaosMs: aWholeNumber(),
  quietMs: aWholeNumber(),
};

const aRange = expecting(
  'a range such as { min: 1, max: 3 }',
  (value) => isRecord(value) && Number(value.min) >= 0 && Number(value.min) <= Number(value.max),
);

const TOPOLOGY: OptionChecks<topologies.TopologyConstraints> = {
  masters: aRange,
  replicas: aRange,
  sentinels: aRange,
  downAfterMs: listOf(aWholeNumber(1), false),
  failoverTimeoutMs: listOf(aWholeNumber(1), false),
  servers: listOf(
    expecting('a version such as valkey:9.1', (value) => parseServerName(String(value)) !== null),
    false,
  ),
};

/** Checks the constraints against the target, and loads it. */
function targetFor(
  caller: string,
  target: ClusterTarget,
  constraints: timelines.FaultConstraints,
  checks: Record<string, ValueCheck>,
): PreparedRun {
  checkOptions(caller, constraints, checks);
  const prepared = loadTarget(target, caller);
  warnOfKnownFailures(gatherEvidence('assertions', { prepared }));
  const { kinds, minFaults } = constraints;
  const impossible = (kinds ?? []).filter(
    (word) => !withoutGroups([word]).some((kind) => timelines.canHappen(kind, prepared.scenario.deployment)),
  );
  const text = `${caller}: the fault ${impossible.join(', ')} cannot happen to this deployment.`;
  if (minFaults && impossible.length === kinds?.length) throw new TypeError(text);
  if (impossible.length > 0) warnOnce(text);
  return prepared;
}

/**
 * Shortens `untilMs`, or warns, if faults could begin after the end of the run and so not count towards
 * `minFaults`.
 */
function withinRun<Constraints extends clusters.RunConstraints>(
  caller: string,
  constraints: Constraints,
): Constraints {
  const { minFaults, durationMs = Infinity, untilMs = RANDOM_WINDOW_MS } = constraints;
  if (untilMs <= durationMs) return constraints;
  if (minFaults && constraints.untilMs === undefined)
    return { ...constraints, untilMs: Math.floor(durationMs / 2) };
  warnOnce(
    `${caller}: untilMs (${untilMs}) is above durationMs (${durationMs}), so some faults never happen.`,
  );
  return constraints;
}

/** Runs of one cluster with random faults, network, clients and seed. */
export function runOf(
  target: ClusterTarget,
  constraints: clusters.RunConstraints = {},
): Arbitrary<ArbitraryRun> {
  const prepared = targetFor('runOf', target, constraints, RUN);
  return clusters.runOf(prepared, withinRun('runOf', constraints));
}

/** Runs of one cluster in three phases: faults, their repair, and quiet. */
export function phasedRunOf(
  target: ClusterTarget,
  constraints: phases.PhaseConstraints = {},
): Arbitrary<ArbitraryRun> {
  const prepared = targetFor('phasedRunOf', target, constraints, PHASES);
  return phases.phasedRunOf(prepared, constraints);
}

/** Timelines of overlapping faults and their repairs. */
export function faultsAround(
  target: ClusterTarget,
  constraints: timelines.FaultConstraints = {},
): Arbitrary<TimelineEntry[]> {
  const { scenario } = targetFor('faultsAround', target, constraints, FAULTS);
  return timelines.faultsAround(scenario.deployment, constraints);
}

/** Runs with a random topology, configuration, network, clients, timeline and seed. */
export function clusterOf(constraints: clusters.ClusterConstraints = {}): Arbitrary<ArbitraryRun> {
  checkOptions('clusterOf', constraints, { ...TOPOLOGY, ...RUN });
  return clusters.clusterOf(withinRun('clusterOf', constraints));
}

/** Three-phase runs of random clusters. */
export function phasedClusterOf(
  constraints: phases.PhaseConstraints & topologies.TopologyConstraints = {},
): Arbitrary<ArbitraryRun> {
  checkOptions('phasedClusterOf', constraints, { ...TOPOLOGY, ...PHASES });
  return phases.phasedClusterOf(constraints);
}

/** Deployments with a random topology and configuration. */
export function deploymentOf(constraints: topologies.TopologyConstraints = {}): Arbitrary<Deployment> {
  checkOptions('deploymentOf', constraints, TOPOLOGY);
  return variations.deploymentOf(constraints);
}
