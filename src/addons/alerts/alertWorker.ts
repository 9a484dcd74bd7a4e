/**
 * The worker job of `sentinelsim alerts`: simulates runs and returns, for each, the alerts that fired and the
 * application's write downtime.
 */

import { gapsEndingAfter, longestOutageMs } from '../../domain/metrics/writeOutage.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { writeRecordsOf } from '../../simulation/run/clientLostWrites.ts';
import { gapsSoFar } from '../../simulation/run/idleTime.ts';
import { scriptAssumptionsOf } from '../../simulation/run/scriptAssumptions.ts';
import type { Simulation } from '../../simulation/run/simulation.ts';
import { evaluateRules, type FiredAlert, metricsUsedBy } from './firings.ts';
import { findIdleWeekAlerts, type IdleAlert } from './idleWeek.ts';
import { createFaultMonitor, type MonitoredRun, simulateMonitoredRun } from './monitoredRun.ts';
import type { PrometheusSetup } from './prometheusSetup.ts';
import type { RuleGroup } from './rules/rule.ts';

export interface AlertRun {
  /** The scenario, with the exporters already added. */
  readonly prepared: PreparedRun;
  /** Index of the client whose downtime is measured. */
  readonly application: number;
  /**
   * Whether this is the run without a fault. For its first seed, the rules are also evaluated over an
   * extrapolated week without writes.
   */
  readonly isHealthy: boolean;
}

export interface AlertJob {
  /** One scenario, or faults of one cluster that start at time zero or later. Simulated in round-robin order. */
  readonly runs: readonly AlertRun[];
  readonly installation: PrometheusSetup;
  readonly groups: readonly RuleGroup[];
  readonly seed: number;
  /**
   * How often the rules are evaluated over each run, each time with a different phase (the offset of the
   * evaluation times), since alert times depend on the phase.
   */
  readonly phaseCount: number;
}

export interface AlertRunResult {
  readonly fired: readonly FiredAlert[];
  /** The alerts that fired under each further evaluation phase. */
  readonly firedAtOtherPhases: readonly (readonly FiredAlert[])[];
  readonly late: readonly IdleAlert[];
  /** The longest time between two acknowledged writes. Null if no application writes. */
  readonly waitMs: number | null;
  /** Whether writes were still failing at the end of the run. */
  readonly isOpen: boolean;
  readonly endMs: number;
  readonly scriptAssumptions: readonly string[];
}

function downtimeOf(
  { cluster, zeroUs }: Simulation,
  application: number,
): Pick<AlertRunResult, 'waitMs' | 'isOpen'> {
  const client = cluster.scenario.clients[application];
  const [record] = client === undefined || client.writeUs === null ? [] : writeRecordsOf(cluster, client);
  if (record?.ackedAtUs === undefined) return { waitMs: null, isOpen: false };
  const endUs = cluster.world.nowUs;
  const gaps = gapsEndingAfter(gapsSoFar(cluster, record, zeroUs), 0);
  const waitMs = longestOutageMs.wholeGap(gaps);
  return { waitMs, isOpen: (gaps.at(-1)?.[1] ?? 0) >= (endUs - zeroUs) / 1000 };
}

/** Evaluates rule groups on a simulated run. */
function evaluateRun(
  groups: readonly RuleGroup[],
  { monitoring, run: { application, isHealthy }, seed, isFirst }: SimulatedAlertRun,
  setup: PrometheusSetup,
  phaseCount: number,
): AlertRunResult {
  const evaluatePhase = (phase: number) =>
    evaluateRules(monitoring, groups, setup, seed * phaseCount + phase);
  const evaluation = evaluatePhase(0);
  const { endMs, zeroUnixMs, simulation } = monitoring;
  return {
    fired: evaluation.fired,
    firedAtOtherPhases: Array.from({ length: phaseCount - 1 }, (_, phase) => evaluatePhase(phase + 1).fired),
    late: isHealthy && isFirst ? findIdleWeekAlerts(evaluation, endMs, zeroUnixMs) : [],
    ...downtimeOf(simulation, application),
    endMs,
    scriptAssumptions: scriptAssumptionsOf(simulation.cluster.world),
  };
}

interface SimulatedAlertRun {
  readonly monitoring: MonitoredRun;
  readonly run: AlertRun;
  readonly seed: number;
  /** Whether this is the first of the runs that differ only in their seed. */
  readonly isFirst: boolean;
}

/** Returns a function that simulates task k: run `k % runs.length`, with a new seed for each round. */
function createRunSimulator(
  { runs, installation, seed }: AlertJob,
  wanted: ReadonlySet<string>,
): (task: number) => SimulatedAlertRun {
  const monitor =
    runs.length === 1
      ? (prepared: PreparedRun, runSeed: number) =>
          simulateMonitoredRun(prepared, installation, wanted, runSeed)
      : createFaultMonitor(
          runs.map(({ prepared }) => prepared),
          installation,
          wanted,
        );
  return (task) => {
    const round = Math.floor(task / runs.length);
    const run = runs[task % runs.length]!;
    const monitoring = monitor(run.prepared, seed + round);
    return { monitoring, run, seed: seed + round, isFirst: round === 0 };
  };
}

export function createAlertWorker(job: AlertJob): (task: number) => AlertRunResult {
  const { installation, groups, phaseCount } = job;
  const simulateTask = createRunSimulator(job, metricsUsedBy(groups));
  return (task) => evaluateRun(groups, simulateTask(task), installation, phaseCount);
}
