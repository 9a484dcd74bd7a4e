/** What a process does for `sentinelsim alerts`: plays runs, and keeps of each which alerts fired and what the application saw. */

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
  /** Monitored. */
  readonly prepared: PreparedRun;
  /** The application that is looked at, by its place. */
  readonly application: number;
  /** Its first run is followed by a quiet week. */
  readonly isHealthy: boolean;
}

export interface Plays {
  /** Played in turn. */
  readonly runs: readonly Played[];
  readonly installation: Installation;
  readonly groups: readonly Group[];
  readonly seed: number;
  /** When rules are evaluated is luck, too: each run is looked at so often. */
  readonly looks: number;
}

export interface Watched {
  readonly fired: readonly Fired[];
  /** The same at further looks. */
  readonly again: readonly (readonly Fired[])[];
  readonly late: readonly Late[];
  /** The longest time in which the application had no write acknowledged, after time zero; null: without an application. */
  readonly waitMs: number | null;
  /** That time had not ended when the run did. */
  readonly isOpen: boolean;
  readonly endMs: number;
}

/** The application writes more often than that. */
const SHORTEST_US = 1_000_000;

function waitOf({ cluster, zeroUs }: Simulation, application: number): Pick<Watched, 'waitMs' | 'isOpen'> {
  const client = cluster.scenario.clients[application];
  const [record] = client === undefined || client.writeUs === null ? [] : recordsOf(cluster, client);
  if (record?.ackedAtUs === undefined) return { waitMs: null, isOpen: false };
  const endUs = cluster.world.nowUs;
  const gaps = gapsOf(record.ackedAtUs, zeroUs, zeroUs, endUs, SHORTEST_US).filter(([, to]) => to > 0);
  const waitMs = longestOutageMs.clippedAtZero(gaps);
  return { waitMs, isOpen: (gaps.at(-1)?.[1] ?? 0) >= (endUs - zeroUs) / 1000 };
}

/** What rules make of a run that was played. */
export function seenBy(
  groups: readonly Group[],
  { monitoring, played: { application, isHealthy }, seed, isFirst }: Seen,
  everyMs: number,
  looks = 1,
): Watched {
  const look = (place: number) => watch(monitoring, groups, everyMs, seed * looks + place);
  const seen = look(0);
  const { endMs, zeroUnixMs, play } = monitoring;
  return {
    fired: seen.fired,
    again: Array.from({ length: looks - 1 }, (_, place) => look(place + 1).fired),
    late: isHealthy && isFirst ? quietWeek(seen, endMs, zeroUnixMs) : [],
    ...waitOf(play, application),
    endMs,
  };
}

export interface Seen {
  readonly monitoring: Monitoring;
  readonly played: Played;
  readonly seed: number;
  /** Of the runs that differ in their seeds alone. */
  readonly isFirst: boolean;
}

/** Task number k is run k modulo their number, with a seed for each round. */
export function playing(
  { runs, installation, seed }: Pick<Plays, 'runs' | 'installation' | 'seed'>,
  wanted: ReadonlySet<string>,
): (task: number) => Seen {
  return (task) => {
    const round = Math.floor(task / runs.length);
    const played = runs[task % runs.length]!;
    const monitoring = monitor(played.prepared, installation, wanted, seed + round);
    return { monitoring, played, seed: seed + round, isFirst: round === 0 };
  };
}

export function watching(plays: Plays): (task: number) => Watched {
  const { installation, groups, looks } = plays;
  const play = playing(plays, metricsOf(groups));
  return (task) => seenBy(groups, play(task), installation.evaluateEveryMs, looks);
}
