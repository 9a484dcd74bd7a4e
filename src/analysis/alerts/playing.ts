/**
 * The worker job of `sentinelsim alerts`: simulates runs and returns, for each, the alerts that fired and the
 * application's write downtime.
 */

import { gapsOf } from '../../domain/document/clients.ts';
import { longestOutageMs } from '../../domain/metrics/outage.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { recordsOf } from '../../simulation/run/losses.ts';
import type { Simulation } from '../../simulation/run/simulation.ts';
import { type Fired, metricsOf, watch } from './firings.ts';
import type { Installation } from './installation.ts';
import { type Monitoring, monitor } from './monitoring.ts';
import { type Late, quietWeek } from './quietWeek.ts';
import type { Group } from './rules/rule.ts';

export interface Played {
  /** The scenario, with the exporters already added. */
  readonly prepared: PreparedRun;
  /** Index of the client whose downtime is measured. */
  readonly application: number;
  /** Whether this is the healthy baseline. Its first run is followed by an extrapolated idle week. */
  readonly isHealthy: boolean;
}

export interface Plays {
  /** Simulated in round-robin order. */
  readonly runs: readonly Played[];
  readonly installation: Installation;
  readonly groups: readonly Group[];
  readonly seed: number;
  /**
   * Number of random evaluation phases to try on each run, since alert times depend on when rules are
   * evaluated.
   */
  readonly phaseCount: number;
}

export interface Watched {
  readonly fired: readonly Fired[];
  /** The alerts that fired under each further evaluation phase. */
  readonly firedAtOtherPhases: readonly (readonly Fired[])[];
  readonly late: readonly Late[];
  /** The longest time after time zero without an acknowledged write. Null if no application writes. */
  readonly waitMs: number | null;
  /** Whether writes were still failing at the end of the run. */
  readonly isOpen: boolean;
  readonly endMs: number;
}

/** Shortest gap between writes that counts as an outage; the application writes more often than this. */
const MIN_OUTAGE_US = 1_000_000;

function downtimeOf(
  { cluster, zeroUs }: Simulation,
  application: number,
): Pick<Watched, 'waitMs' | 'isOpen'> {
  const client = cluster.scenario.clients[application];
  const [record] = client === undefined || client.writeUs === null ? [] : recordsOf(cluster, client);
  if (record?.ackedAtUs === undefined) return { waitMs: null, isOpen: false };
  const endUs = cluster.world.nowUs;
  const gaps = gapsOf(record.ackedAtUs, zeroUs, zeroUs, endUs, MIN_OUTAGE_US).filter(([, to]) => to > 0);
  const waitMs = longestOutageMs.clippedAtZero(gaps);
  return { waitMs, isOpen: (gaps.at(-1)?.[1] ?? 0) >= (endUs - zeroUs) / 1000 };
}

/** Evaluates rule groups on a simulated run. */
export function seenBy(
  groups: readonly Group[],
  { monitoring, run: { application, isHealthy }, seed, isFirst }: Seen,
  everyMs: number,
  phaseCount = 1,
): Watched {
  const evaluatePhase = (phase: number) => watch(monitoring, groups, everyMs, seed * phaseCount + phase);
  const evaluation = evaluatePhase(0);
  const { endMs, zeroUnixMs, simulation } = monitoring;
  return {
    fired: evaluation.fired,
    firedAtOtherPhases: Array.from({ length: phaseCount - 1 }, (_, phase) => evaluatePhase(phase + 1).fired),
    late: isHealthy && isFirst ? quietWeek(evaluation, endMs, zeroUnixMs) : [],
    ...downtimeOf(simulation, application),
    endMs,
  };
}

export interface Seen {
  readonly monitoring: Monitoring;
  readonly run: Played;
  readonly seed: number;
  /** Whether this is the first of the runs that differ only in their seed. */
  readonly isFirst: boolean;
}

/** Returns a function that simulates task k: run `k % runs.length`, with a new seed for each round. */
export function playing(
  { runs, installation, seed }: Pick<Plays, 'runs' | 'installation' | 'seed'>,
  wanted: ReadonlySet<string>,
): (task: number) => Seen {
  return (task) => {
    const round = Math.floor(task / runs.length);
    const run = runs[task % runs.length]!;
    const monitoring = monitor(run.prepared, installation, wanted, seed + round);
    return { monitoring, run, seed: seed + round, isFirst: round === 0 };
  };
}

export function watching(job: Plays): (task: number) => Watched {
  const { installation, groups, phaseCount } = job;
  const simulateTask = playing(job, metricsOf(groups));
  return (task) => seenBy(groups, simulateTask(task), installation.evaluateEveryMs, phaseCount);
}
