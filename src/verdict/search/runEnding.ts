/** How a run ends, and whether another ends clearly otherwise. */

import { uniqBy } from 'es-toolkit';
import { lostLoadOf } from '../../domain/metrics/resyncs.ts';
import { lostWritesOf, promotionsOf } from '../../domain/metrics/runMetrics.ts';
import { writeDowntimeOf } from '../../domain/metrics/writeOutage.ts';
import type { RunDocument, RunFailover } from '../../domain/runResult/runDocument.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { keysAtTimeZeroOf } from '../../domain/scenario/runConditions.ts';
import { type BadOutcome, OUTCOME_TEXTS, outcomeRankOf } from '../../domain/verdict/outcomes.ts';
import { worstOutcomeOf } from '../../simulation/run/runOutcome.ts';
import { formatDowntime, pluralize } from '../../util/text/format.ts';

interface FinishedRun {
  readonly document: RunDocument;
  readonly prepared: PreparedRun;
  readonly strandedWrites?: number;
}

export interface RunEnding {
  readonly seed: number;
  readonly outcome: BadOutcome | undefined;
  readonly downtimeMs: number;
  /** Writes have not resumed. */
  readonly isOpen: boolean;
  /** Null if unknown. */
  readonly lostWrites: number | null;
  readonly lostMs: number;
  readonly failovers: number;
  /** For each master that had a failover: the replica that was promoted first. */
  readonly promoted: readonly Pick<RunFailover, 'master' | 'to'>[];
}

/** The time in which the lost writes were written, by which a loss compares with a downtime. */
export function lostMsOf({ document, prepared, strandedWrites = 0 }: FinishedRun): number {
  const times = prepared.scenario.clients.map(({ name, writeUs, connections = 1 }) => {
    const count = document.clients.find((each) => each.name === name)?.lost?.count ?? strandedWrites;
    return (count * (writeUs ?? 0)) / 1000 / connections;
  });
  return Math.max(1000 * (lostLoadOf(document)?.seconds ?? 0), ...times);
}

export function endingOf(run: FinishedRun): RunEnding {
  const { document } = run;
  const { scenario } = run.prepared;
  const downtime = writeDowntimeOf(document);
  const promotions = promotionsOf(document);
  return {
    seed: document.seed,
    outcome: worstOutcomeOf(document, scenario.deployment, keysAtTimeZeroOf(scenario))?.outcome,
    downtimeMs: downtime?.ms ?? 0,
    isOpen: downtime?.isOpen ?? false,
    lostWrites: lostWritesOf(document.clients),
    lostMs: lostMsOf(run),
    failovers: promotions.length,
    promoted: uniqBy(promotions, ({ master }) => master).map(({ master, to }) => ({ master, to })),
  };
}

/** Equal for runs that end with the same roles and links, and with the same knowledge in their Sentinels. */
export function endStateOf(run: Pick<RunDocument, 'final' | 'failovers'>): string {
  const views = run.final.map((view) => {
    if ('down' in view) return 'down';
    return 'link' in view
      ? [view.master, view.link]
      : [view.master, view.flags, view.replicas, view.sentinels];
  });
  return JSON.stringify([views, promotionsOf(run).length]);
}

/** The timers of Sentinel and Redis alone move a figure by a few seconds. */
export const DOWNTIME_MARGIN_MS = 4000;

export const differsClearly = (a: number, b: number, margin: number): boolean =>
  Math.abs(a - b) > Math.max(margin, Math.min(a, b) / 2);

/** How `other` ends, the gravest difference first. Empty if it ends much like `run`. */
export function endingDifferencesOf(run: RunEnding, other: RunEnding): string[] {
  const { outcome, lostWrites, failovers } = other;
  const downtime = `${formatDowntime(other.downtimeMs)} of downtime`;
  if (outcome !== run.outcome)
    return [outcome === undefined ? `recovery after ${downtime}` : OUTCOME_TEXTS[outcome]];
  const texts: string[] = [];
  if (outcome !== 'writes-stop' && differsClearly(run.downtimeMs, other.downtimeMs, DOWNTIME_MARGIN_MS))
    texts.push(downtime);
  if (lostWrites !== null && differsClearly(run.lostMs, other.lostMs, 1500))
    texts.push(pluralize(lostWrites, 'lost write'));
  if (failovers !== run.failovers) texts.push(pluralize(failovers, 'failover'));
  return texts;
}

/** Those of `others` that end clearly otherwise than `run`, the worst first. */
export function endingsUnlike(run: RunEnding, others: readonly RunEnding[]): RunEnding[] {
  const harmMsOf = ({ downtimeMs, lostMs }: RunEnding): number => downtimeMs + lostMs;
  return others
    .filter((each) => endingDifferencesOf(run, each).length > 0)
    .sort((a, b) => outcomeRankOf(a.outcome) - outcomeRankOf(b.outcome) || harmMsOf(b) - harmMsOf(a));
}
