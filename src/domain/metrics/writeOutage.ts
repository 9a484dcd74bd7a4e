/**
 * Write outage, computed from a client's gaps: the spans without an acknowledged write. Every variant of the
 * measure is defined here. Times are in ms after time zero, when the first fault begins.
 */

import { maxBy, sumBy } from 'es-toolkit';
import { maxOf } from '../../util/extremes.ts';
import type { RunClient, RunDocument } from '../runResult/runDocument.ts';

export type Gap = readonly [fromMs: number, toMs: number];

/** A part of a long fault that the simulation skipped instead of running: `durationMs` at time `atMs`. */
export interface TimeSkip {
  readonly atMs: number;
  readonly durationMs: number;
}

const lengthMs = ([from, to]: Gap): number => to - from;
const longest = (lengthsMs: readonly number[]): number => Math.max(0, maxOf(lengthsMs));

export function gapsOfAll(clients: readonly Pick<RunClient, 'gaps'>[]): Gap[] {
  return clients.flatMap(({ gaps }) => gaps);
}

export function gapsEndingAfter(gaps: readonly Gap[], atMs: number): Gap[] {
  return gaps.filter(([, to]) => to > atMs);
}

/** Returns the first of the longest gaps, or null if there are none. */
export function longestGap(gaps: readonly Gap[]): Gap | null {
  return maxBy(gaps, lengthMs) ?? null;
}

/** Variants of the longest outage, in ms. */
export const longestOutageMs = {
  /**
   * From the last acknowledged write, which may precede the fault, to the next. This is the `downtime`
   * metric.
   */
  wholeGap(gaps: readonly Gap[]): number {
    return longest(gaps.map(lengthMs));
  },

  /** Clipped at zero, and a single acknowledged write between two gaps does not end the outage. */
  bridgingLoneAck(gaps: readonly Gap[]): number {
    let longestMs = 0;
    let sinceMs = 0;
    let lastMs = 0;
    for (const [from, to] of gaps) {
      if (from !== lastMs) sinceMs = Math.max(0, from);
      lastMs = to;
      longestMs = Math.max(longestMs, to - sinceMs);
    }
    return longestMs;
  },

  /** The whole gap, plus any part of a long fault that the simulation skipped inside it. */
  extrapolated(gaps: readonly Gap[], skips: readonly TimeSkip[]): number {
    const skippedMs = ([from, to]: Gap): number =>
      skips.reduce((sum, { atMs, durationMs }) => (atMs > from && atMs <= to ? sum + durationMs : sum), 0);
    return longest(gaps.map((gap) => lengthMs(gap) + skippedMs(gap)));
  },
} as const;

/** Variants of the sum of all gaps, in ms. */
export const totalOutageMs = {
  wholeGap(gaps: readonly Gap[]): number {
    return gaps.reduce((sum, [from, to]) => sum + to - from, 0);
  },

  clippedAtZero(gaps: readonly Gap[]): number {
    return gapsEndingAfter(gaps, 0).reduce((sum, [from, to]) => sum + to - Math.max(0, from), 0);
  },

  /** Counts only the time between two instants. */
  within(gaps: readonly Gap[], fromMs: number, toMs: number): number {
    return sumBy(gaps, ([from, to]) => Math.max(0, Math.min(to, toMs) - Math.max(from, fromMs)));
  },
} as const;

export const isWriter = ({ acked, gaps }: RunClient): boolean => acked > 0 || gaps.length > 0;

type RunClients = Pick<RunDocument, 'clients'>;

/** The named client, or else all that stand for the application. */
export function applicationClientsOf({ clients }: RunClients, name: string | null = null): RunClient[] {
  return clients.filter((client) => (name === null ? !client.measuresLossOnly : client.name === name));
}

export interface WriteDowntime {
  readonly ms: number;
  /** Some client's writes had not resumed when the run ended, so `ms` is a lower bound and meets no upper limit. */
  readonly isOpen: boolean;
  /** The client with the longest gap. */
  readonly client: RunClient;
  readonly gap: Gap | null;
}

/** The write downtime of a run, for every report and threshold. Null if no client writes. */
export function writeDowntimeOf(run: RunClients, clientName: string | null = null): WriteDowntime | null {
  const writers = applicationClientsOf(run, clientName).filter(isWriter);
  if (writers.length === 0) return null;
  const gap = longestGap(gapsOfAll(writers));
  return {
    ms: gap === null ? 0 : lengthMs(gap),
    isOpen: writers.some(({ hasOpenOutage }) => hasOpenOutage),
    client: writers.find(({ gaps }) => gap === null || gaps.includes(gap))!,
    gap,
  };
}

/** True if no server ever acknowledged a write of the client or sent it data. */
export function isNeverServed({ acked, received }: RunClient): boolean {
  return acked === 0 && (received?.count ?? 0) === 0;
}
