/** The fixed set of runs on which the properties are checked for every mutant, simplest kinds first. */

import fc from 'fast-check';
import { DEFAULT_CONDITIONS } from '../../src/domain/scenario/defaults.ts';
import type { TimelineEntry } from '../../src/domain/scenario/scenario.ts';
import * as clusters from '../../src/experiment/arbitraries/clusters.ts';
import { KINDS_BY_PRECONDITION } from '../../src/experiment/arbitraries/faultKinds.ts';
import { phasedClusterOf } from '../../src/experiment/arbitraries/phases.ts';
import type { ArbitraryRun } from '../../src/experiment/arbitraries/printableRun.ts';
import { prepare } from '../../src/input/load/prepare.ts';
import { defineCluster } from '../../src/library/defineCluster.ts';

const SEED = 20_261_124;

// Faults at events would depend on the mutant, and these runs must be the same for all.
const clusterOf: typeof clusters.clusterOf = (constraints) =>
  clusters.clusterOf({ ...constraints, atEvents: false });
const runOf: typeof clusters.runOf = (target, constraints) =>
  clusters.runOf(target, { ...constraints, atEvents: false });

/** Runs as a user draws them. Each is drawn when it is needed, because that simulates the mutant too. */
export function defaultRuns(count: number): (() => ArbitraryRun)[] {
  const runs = fc.noBias(clusters.runOf(defineCluster(), { minFaults: 2, maxFaults: 4 }));
  return fc
    .sample(fc.noBias(fc.integer()), { numRuns: count, seed: SEED })
    .map((seed) => () => fc.sample(runs, { numRuns: 1, seed })[0]!);
}

/** A fast-check arbitrary that generates runs, and how many runs to sample from it. */
interface RunKind {
  readonly runs: fc.Arbitrary<ArbitraryRun>;
  readonly count: number;
}

const RESTART_FAULTS = ['kill', 'stop', 'power-off', 'shutdown', 'save', 'failover'] as const;

function runKinds(): RunKind[] {
  const { deployment } = prepare('examples/redis-ha').scenario;
  const range = (min: number, max: number) => ({ min, max });
  const size = { masters: range(1, 2), replicas: range(0, 3), sentinels: range(1, 5) };
  const masterCrashes = { kinds: ['kill-master'], maxFaults: 2, untilMs: 8_000, durationMs: 35_000 } as const;
  const mixedFaults = {
    kinds: ['kill-master', 'kill', 'pause', 'isolate', 'cut', 'cut-one-way', 'config-set'],
    maxFaults: 4,
    untilMs: 10_000,
    durationMs: 40_000,
  } as const;
  const restarts = { kinds: ['kill-master', 'kill', 'stop'], untilMs: 25_000, durationMs: 45_000 } as const;
  const smallCluster = {
    masters: range(1, 1),
    replicas: range(0, 2),
    sentinels: range(1, 3),
    downAfterMs: [1000],
    failoverTimeoutMs: [3000],
    untilMs: 35_000,
  };
  const pausedReplica = {
    replicas: range(1, 1),
    sentinels: range(1, 1),
    downAfterMs: [3000, 1000],
    kinds: ['kill-master', 'pause'],
    untilMs: 4_000,
    durationMs: 25_000,
  } as const;
  const repeatedCrashes = { kinds: ['kill-master', 'kill'], maxFaults: 9, durationMs: 60_000 } as const;
  return [
    // Mostly master crashes on a steady network, where time limits can be checked.
    { runs: runOf(deployment, masterCrashes).map(withSteadyNetwork), count: 40 },
    { runs: clusterOf({ ...size, ...masterCrashes }).map(withSteadyNetwork), count: 40 },
    { runs: runOf(deployment, { untilMs: 20_000, durationMs: 45_000 }), count: 120 },
    { runs: clusterOf({ ...size, untilMs: 20_000, durationMs: 45_000 }), count: 60 },
    // Replica selection when some replicas are not eligible.
    { runs: clusterOf({ ...size, replicas: range(1, 3), ...mixedFaults }), count: 60 },
    // The selected replica is unresponsive, but not yet long enough to be marked as down.
    { runs: clusterOf({ ...smallCluster, ...pausedReplica }), count: 40 },
    {
      runs: clusterOf({ ...smallCluster, ...pausedReplica, maxFaults: 0 }).map(withReplicaPausedAtPromotion),
      count: 20,
    },
    // A failover that some Sentinel missed, followed by another one.
    { runs: clusterOf({ ...smallCluster, replicas: range(2, 3), ...repeatedCrashes }), count: 40 },
    // Sentinels that disagree, lose each other during an election, or are left in a minority.
    { runs: splitSentinelRuns(), count: 120 },
    // Overlapping clock jumps and pauses.
    {
      runs: runOf(deployment, { kinds: ['clock', 'pause'], untilMs: 20_000, durationMs: 60_000 }),
      count: 30,
    },
    // Sentinel restarts, which may lose state.
    { runs: runOf(deployment, restarts), count: 40 },
    // Small clusters whose servers restart after failovers and saves; then full disks.
    { runs: clusterOf({ ...smallCluster, kinds: RESTART_FAULTS, durationMs: 45_000 }), count: 100 },
    { runs: clusterOf({ ...smallCluster, kinds: ['disk', 'save'], durationMs: 40_000 }), count: 40 },
    // Backlogs and output buffers that overflow.
    ...['12mb 0 0', '0 2mb 2'].map((limit) => ({ runs: runsUnderLoad(limit), count: 30 })),
    // Random faults followed by full repair, to check convergence.
    {
      runs: phasedClusterOf({ ...size, kinds: KINDS_BY_PRECONDITION.unattended, chaosMs: 15_000 }),
      count: 60,
    },
  ];
}

/**
 * Settle time before the first fault: enough for all nodes to discover each other, and half of the default
 * for generated runs.
 */
const SETTLE_US = { min: 8_000_000, max: 12_000_000 };

function withShortSettle({ prepared, seed }: ArbitraryRun): ArbitraryRun {
  return { prepared: { ...prepared, scenario: { ...prepared.scenario, settleUs: SETTLE_US } }, seed };
}

/** Cuts the master from some Sentinels, and those from the others at about the time when they mark it as down. */
function splitSentinelRuns(): fc.Arbitrary<ArbitraryRun> {
  const runs = clusterOf({
    masters: { min: 1, max: 2 },
    replicas: { min: 1, max: 3 },
    sentinels: { min: 3, max: 5 },
    downAfterMs: [1000, 3000],
    failoverTimeoutMs: [3000, 15_000],
    kinds: ['kill-master', 'pause', 'isolate', 'network'],
    maxFaults: 2,
    untilMs: 15_000,
    durationMs: 40_000,
  });
  const choices = fc.noBias(fc.tuple(fc.nat(4), fc.nat(3), fc.nat(2500), fc.nat(20_000), fc.nat(5)));
  return fc.tuple(runs, choices).map(([{ prepared, seed }, [cutOff, side, delayMs, forMs, maxLagSec]]) => {
    const { deployment } = prepared.scenario;
    const names = deployment.sentinels.map(({ name }) => name);
    const splitAt = 1 + (side % (names.length - 1));
    const splitUs = 1000 * (deployment.sentinels[0]!.config.masters[0]!.downAfterMs + delayMs);
    const timeline: TimelineEntry[] = [
      { atUs: 0, verb: { do: 'cut', groups: [['a1'], names.slice(0, 1)], forUs: null } },
      {
        atUs: 0,
        verb: { do: 'cut', groups: [['a1'], names.slice(0, cutOff + 1)], forUs: splitUs + 1000 * forMs },
      },
      {
        atUs: splitUs,
        verb: {
          do: 'cut',
          groups: [names.slice(0, splitAt), names.slice(splitAt)],
          forUs: seed % 2 === 0 ? null : 1000 * delayMs,
        },
      },
      ...prepared.scenario.timeline,
    ];
    const redis = deployment.redis.map((node) => ({
      ...node,
      config: { ...node.config, minReplicasMaxLagSec: maxLagSec },
    }));
    const scenario = {
      ...prepared.scenario,
      deployment: { ...deployment, redis },
      timeline: timeline.sort((a, b) => a.atUs - b.atUs),
    };
    return { prepared: { ...prepared, scenario }, seed };
  });
}

function runsUnderLoad(outputLimit: string): fc.Arbitrary<ArbitraryRun> {
  const settings = { 'client-output-buffer-limit': `replica ${outputLimit}`, 'repl-backlog-size': '4mb' };
  const kinds = ['pause', 'isolate', 'kill-master', 'client-kill'] as const;
  return runOf(defineCluster({ data: '10mb', load: '4mb/s', settings }), {
    kinds,
    untilMs: 10_000,
    durationMs: 40_000,
  });
}

function withSteadyNetwork({ prepared, seed }: ArbitraryRun): ArbitraryRun {
  const network = { ...DEFAULT_CONDITIONS, overrides: [] };
  return { prepared: { ...prepared, scenario: { ...prepared.scenario, network } }, seed };
}

/** Kills the master and pauses the only replica at about the time of its promotion. */
function withReplicaPausedAtPromotion({ prepared, seed }: ArbitraryRun): ArbitraryRun {
  const { downAfterMs } = prepared.scenario.deployment.sentinels[0]!.config.masters[0]!;
  const pauseAtUs = 1000 * (downAfterMs + (seed % 1500));
  const timeline: TimelineEntry[] = [
    { atUs: 0, verb: { do: 'kill', target: ['a1'] } },
    { atUs: pauseAtUs, verb: { do: 'pause', target: ['a2'], forUs: null } },
  ];
  return { prepared: { ...prepared, scenario: { ...prepared.scenario, timeline } }, seed };
}

/** All planned runs, with the kinds interleaved. */
export function plannedRuns(): ArbitraryRun[] {
  const samples = runKinds().map(({ runs, count }) => fc.sample(runs, { numRuns: count, seed: SEED }));
  const total = samples.reduce((sum, { length }) => sum + length, 0);
  const usedCounts = samples.map(() => 0);
  return Array.from({ length: total }, () => {
    const next = leastUsedIndex(samples, usedCounts);
    return withShortSettle(samples[next]![usedCounts[next]!++]!);
  });
}

function leastUsedIndex(samples: readonly ArbitraryRun[][], usedCounts: readonly number[]): number {
  const shares = samples.map(({ length }, index) => usedCounts[index]! / length);
  return shares.indexOf(Math.min(...shares));
}
