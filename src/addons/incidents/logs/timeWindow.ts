/** Selects the time window of the logs to import, and its time zero. All times are absolute, in ms. */

import { firstSdownAt } from '../../../domain/metrics/failoverPhases.ts';
import { parseInstance } from '../../../domain/runResult/eventPayloads.ts';
import type { RunEvent, RunFailover } from '../../../domain/runResult/runDocument.ts';
import { activeStateEvents } from '../../../domain/runResult/stateSpans.ts';

export interface TimeWindow {
  readonly zeroMs: number;
  /** A human-readable reason for the choice of time zero. */
  readonly zeroReason: string;
  readonly fromMs: number;
  /** The exclusive end of the window. */
  readonly toMs: number;
}

/** The window that the user requested, with times on the same clock as the events. */
export interface WindowRequest {
  readonly zeroMs: number | null;
  readonly from: WindowBoundary | null;
  readonly to: WindowBoundary | null;
  /** The 1-based number of the failover to import. Null for all. */
  readonly failover: number | null;
}

/** A window boundary: an absolute time, or an offset from time zero. */
export type WindowBoundary = { readonly atMs: number } | { readonly afterZeroMs: number };

/** How much of the logs to include before the first `+sdown` of a selected failover. */
const LEAD_MS = 10_000;

/** `firstLineMs` is time zero for logs without events. */
export function selectWindow(
  events: readonly RunEvent[],
  failovers: readonly RunFailover[],
  request: WindowRequest,
  firstLineMs: number,
): TimeWindow {
  const span = request.failover === null ? null : failoverSpanOf(events, failovers, request.failover);
  const zero = chooseTimeZero(events, request, span, firstLineMs);
  const boundaryMs = (boundary: WindowBoundary | null) =>
    boundary === null ? null : 'atMs' in boundary ? boundary.atMs : zero.zeroMs + boundary.afterZeroMs;
  return {
    ...zero,
    fromMs: boundaryMs(request.from) ?? span?.fromMs ?? Number.NEGATIVE_INFINITY,
    toMs: boundaryMs(request.to) ?? span?.toMs ?? Number.POSITIVE_INFINITY,
  };
}

type TimeZero = Pick<TimeWindow, 'zeroMs' | 'zeroReason'>;

function chooseTimeZero(
  events: readonly RunEvent[],
  request: WindowRequest,
  span: FailoverSpan | null,
  firstLineMs: number,
): TimeZero {
  if (request.zeroMs !== null) return { zeroMs: request.zeroMs, zeroReason: 'set by --zero' };
  if (span !== null) return { zeroMs: span.startMs, zeroReason: span.startReason };
  const { from } = request;
  const fromMs = from !== null && 'atMs' in from ? from.atMs : Number.NEGATIVE_INFINITY;
  const later = events.filter(({ t }) => t >= fromMs);
  const down = later.find(isMasterDown);
  if (down !== undefined) return { zeroMs: down.t, zeroReason: `first +sdown of a master, on ${down.node}` };
  return {
    zeroMs: (later[0] ?? events[0])?.t ?? firstLineMs,
    zeroReason: 'first event; no master was marked as down',
  };
}

function isMasterDown({ event, message }: RunEvent): boolean {
  return event === '+sdown' && parseInstance(message).type === 'master';
}

interface FailoverSpan {
  readonly startMs: number;
  readonly startReason: string;
  readonly fromMs: number;
  readonly toMs: number;
}

/**
 * The span of one failover: from shortly before its first `+sdown` until the next attempt, or until the
 * `+sdown` that leads to that attempt.
 */
function failoverSpanOf(
  events: readonly RunEvent[],
  failovers: readonly RunFailover[],
  number: number,
): FailoverSpan {
  const failover = failovers[number - 1]!;
  const downMs = firstSdownAt(failover, events);
  const startMs = downMs ?? failover.tryAt;
  const endMs = failover.switchAt ?? failover.abortedAt ?? failover.tryAt;
  const next = failovers
    .slice(number)
    .find(({ master, tryAt }) => master === failover.master && tryAt > endMs);
  const nextDownMs = next === undefined ? null : firstSdownAt(next, events);
  const nextMs = nextDownMs !== null && nextDownMs > endMs ? nextDownMs : next?.tryAt;
  return {
    startMs,
    startReason: downMs === null ? `+try-failover on ${failover.leader}` : `first +sdown of ${failover.from}`,
    fromMs: startMs - LEAD_MS,
    toMs: nextMs ?? Number.POSITIVE_INFINITY,
  };
}

/**
 * The events in the window, preceded by the earlier events that set a state which still holds when it begins.
 * Those keep their original times.
 */
export function eventsInWindow(events: readonly RunEvent[], { fromMs, toMs }: TimeWindow): RunEvent[] {
  const before = events.filter(({ t }) => t < fromMs);
  return [...activeStateEvents(before), ...events.filter(({ t }) => t >= fromMs && t < toMs)];
}
