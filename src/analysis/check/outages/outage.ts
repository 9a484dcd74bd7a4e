/**
 * Types and helpers for defining an outage: the faults to inject, and how to read their cost from the run
 * result.
 */

import type { Deployment } from '../../../domain/deployment/deployment.ts';
import type { RunDocument } from '../../../domain/document/runDocument.ts';
import { lostWritesOf, promotionsOf } from '../../../domain/metrics/figures.ts';
import { gapsEndingAfter, gapsOfAll, longestOutageMs } from '../../../domain/metrics/outage.ts';
import type { ClientPlan, TimelineEntry } from '../../../domain/scenario/scenario.ts';
import { crash, type Fault } from '../../../experiment/faults/catalogue.ts';
import { beginAt, during, endAt } from '../../../experiment/faults/schedule.ts';
import type { Cost } from '../../../input/lint/fault.ts';
import { count, list, setting, span } from '../../../util/text/numbers.ts';

/** The nodes and parameters that an outage is simulated with. */
export interface FaultContext {
  /** The master's name in the Sentinel configuration. */
  readonly name: string;
  readonly master: string;
  readonly servers: readonly string[];
  readonly sentinels: readonly string[];
  readonly downAfterMs: number;
  /** How long a failed node stays down: long enough for a failover. */
  readonly awayMs: number;
  /** The nodes that fail. */
  readonly nodes: readonly string[];
  /** The replica to promote, for outages that need a particular one; otherwise the initial master. */
  readonly nextMaster: string;
  readonly application: string;
  /** The application's command timeout. */
  readonly timeoutMs: number;
  readonly library: string;
}

export interface FaultSchedule {
  readonly timeline: readonly TimelineEntry[];
  readonly lastsMs: number;
  /** When writes start to fail. If set, the run stops as soon as writes succeed again. */
  readonly outageStartMs?: number;
  /**
   * Overrides for the application, which by default runs on its own machine and finds the master through the
   * Sentinels.
   */
  readonly client?: Partial<ClientPlan>;
}

export interface Outage {
  /**
   * Set if the outage involves a failover. It is skipped if another finding has shown that no failover
   * happens anyway.
   */
  readonly involvesFailover?: true;
  /** Changes the deployment to the state that the outage assumes. */
  readonly modifyDeployment?: (deployment: Deployment, context: FaultContext) => Deployment;
  readonly schedule: (context: FaultContext) => FaultSchedule;
  /** Reads the cost from the run result. Null if the run did not show the problem. */
  readonly cost: (run: RunDocument, context: FaultContext) => Cost | null;
}

/** The scheduling functions of the fault catalogue, with times in milliseconds. */
export const beginAtMs = (fault: Fault, atMs: number): TimelineEntry[] => beginAt(fault, 1000 * atMs);
export const endAtMs = (fault: Fault, atMs: number): TimelineEntry[] => endAt(fault, 1000 * atMs);
export const duringMs = (fault: Fault, atMs: number, forMs: number): TimelineEntry[] =>
  during(fault, 1000 * atMs, 1000 * forMs);

/** Crashes the nodes at `atMs` and restarts them `afterMs` later. */
export const restart = (target: readonly string[], atMs: number, afterMs: number): TimelineEntry[] =>
  duringMs(crash(target), atMs, afterMs);

/** How long a run continues after a node has returned, to observe the effects. */
export const AFTERMATH_MS = 30_000;
/** Time that Docker takes to restart a crashed container. */
export const RESTART_MS = 500;

export const die = (nodes: readonly string[]) => `${list(nodes)} ${nodes.length === 1 ? 'dies' : 'die'}`;

export const areBack = (nodes: readonly string[], afterMs: number) =>
  `${nodes.length === 1 ? 'is' : 'are'} back after ${setting(afterMs)}`;

export const inSeconds = (ms: number) => `${Math.floor(ms / 1000)} s`;

export function death({ nodes, master, awayMs }: FaultContext): FaultSchedule {
  const timeline = restart(nodes, 0, awayMs);
  const lastsMs = awayMs + AFTERMATH_MS;
  return nodes.includes(master) ? { timeline, lastsMs, outageStartMs: 0 } : { timeline, lastsMs };
}

/** Removes the early stop from a schedule, so that the run continues to its end. */
export const whole = ({ timeline, lastsMs }: FaultSchedule): FaultSchedule => ({ timeline, lastsMs });

interface DowntimeOptions {
  readonly fromMs?: number;
  /** Set if the master crashed and no failover happened. */
  readonly isWithoutFailover?: boolean;
}

interface WriteOutage {
  readonly ms: number;
  /** Whether writes were still failing at the end of the run. */
  readonly isOpen: boolean;
  readonly text: string;
}

/** Returns the longest write outage among those that end after `fromMs`. */
export function gapIn({ clients, durationMs }: RunDocument, fromMs = 0): WriteOutage {
  const gaps = gapsEndingAfter(gapsOfAll(clients), fromMs);
  const ms = Math.round(longestOutageMs.wholeGap(gaps));
  const isOpen = gaps.some(([, to]) => to >= durationMs);
  return { ms, isOpen, text: isOpen ? `over ${inSeconds(ms)}` : span(ms) };
}

export function pause(
  run: RunDocument,
  cause: string,
  { fromMs = 0, isWithoutFailover = false }: DowntimeOptions = {},
): Cost {
  const { ms, text } = gapIn(run, fromMs);
  const hasNoAcks = run.clients.every(({ acked }) => acked === 0);
  const effect = hasNoAcks
    ? `not one write is accepted in ${inSeconds(run.durationMs)}`
    : `nobody can write for ${text}`;
  return {
    text: `${cause}: ${isWithoutFailover ? 'nobody takes over, and ' : ''}${effect}`,
    withoutWritesMs: ms,
  };
}

/**
 * Returns the downtime after a master crash: until a replica is promoted, or else until the master returns.
 */
export function untilReplaced(run: RunDocument, { nodes, awayMs }: FaultContext, prefix = ''): Cost {
  const isWithoutFailover = promotionsOf(run).length === 0;
  return pause(run, `${prefix}${die(nodes)}${isWithoutFailover ? ` and ${areBack(nodes, awayMs)}` : ''}`, {
    isWithoutFailover,
  });
}

export function losses(run: RunDocument, cause: string): Cost | null {
  const lostWrites = lostWritesOf(run.clients) ?? 0;
  if (lostWrites === 0) return null;
  const acked = run.clients.reduce((sum, client) => sum + client.acked, 0);
  const lost =
    lostWrites === acked ? `all ${count(acked, 'write')}` : count(lostWrites, 'acknowledged write');
  return { text: `${cause}: ${lost} ${lostWrites === 1 ? 'is' : 'are'} lost`, lostWrites };
}
