/**
 * Types and helpers for defining an outage: the faults to inject, and how to read their cost from the run
 * result.
 */

import type { Deployment } from '../../../domain/deployment/deployment.ts';
import { lostWritesOf, promotionsOf } from '../../../domain/metrics/runMetrics.ts';
import { gapsEndingAfter, gapsOfAll, longestOutageMs } from '../../../domain/metrics/writeOutage.ts';
import { podActionText } from '../../../domain/runResult/actions/podActionText.ts';
import type { RunDocument } from '../../../domain/runResult/runDocument.ts';
import { bareScenarioOf } from '../../../domain/scenario/runConditions.ts';
import type { ClientPlan, LibraryPlan, TimelineEntry } from '../../../domain/scenario/scenario.ts';
import { recoveryMs } from '../../../domain/scenario/timeSpans.ts';
import type { OutageCost } from '../../../lint/findingFault.ts';
import { containerCrash, crash, type Fault, RESTART_MS } from '../../../simulation/faults/catalogue.ts';
import { beginAt, during, endAt } from '../../../simulation/faults/schedule.ts';
import { formatExactMs, formatList, formatMs, pluralize } from '../../../util/text/format.ts';

/** The nodes and parameters that an outage is simulated with. */
export interface FaultContext {
  /** The master's name in the Sentinel configuration. */
  readonly name: string;
  readonly master: string;
  readonly servers: readonly string[];
  readonly sentinels: readonly string[];
  readonly downAfterMs: number;
  /** How long a failed node stays down: long enough for a failover. */
  readonly downMs: number;
  /** The nodes that fail. */
  readonly nodes: readonly string[];
  /** The replica to promote, for outages that need a particular one; otherwise the initial master. */
  readonly nextMaster: string;
  /** The nodes on the same host as a node, including itself. */
  readonly hostOf: (node: string) => readonly string[];
  readonly application: string;
  /** The application's command timeout. */
  readonly timeoutMs: number;
  readonly library: LibraryPlan | undefined;
  readonly deployment: Deployment;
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
   * Set if the outage involves a failover. Such an outage is not simulated if the run for another finding has
   * shown that this master never fails over.
   */
  readonly involvesFailover?: true;
  /** For an outage whose outcome is a race: how many seeds to try for one that shows the problem. */
  readonly seeds?: number;
  /** Set if it depends on how containers start: their commands run, and their addresses change. */
  readonly startsContainers?: true;
  /** Set if the run ends once the cluster has recovered. */
  readonly endsWhenHealthy?: true;
  /** Whether the run so far decides the cost. Asked every few seconds. */
  readonly isDecided?: (run: RunDocument, context: FaultContext) => boolean;
  /** Changes the deployment to the state that the outage assumes. */
  readonly modifyDeployment?: (deployment: Deployment, context: FaultContext) => Deployment;
  /** If set, the write downtime counts only if this change of the deployment avoids most of it. */
  readonly remedy?: (deployment: Deployment) => Deployment;
  /** Applies to the run that the remedy is compared with. */
  readonly withoutRemedy?: (deployment: Deployment) => Deployment;
  readonly schedule: (context: FaultContext) => FaultSchedule;
  /** Reads the cost from the run result. Null if the run did not show the problem. */
  readonly cost: (run: RunDocument, context: FaultContext) => OutageCost | null;
}

/** The scheduling functions of the fault catalogue, with times in milliseconds. */
export const beginAtMs = (fault: Fault, atMs: number): TimelineEntry[] => beginAt(fault, 1000 * atMs);
export const endAtMs = (fault: Fault, atMs: number): TimelineEntry[] => endAt(fault, 1000 * atMs);
export const duringMs = (fault: Fault, atMs: number, forMs: number): TimelineEntry[] =>
  during(fault, 1000 * atMs, 1000 * forMs);

/** Crashes the nodes at `atMs` and restarts them `afterMs` later. */
export const crashAndRestart = (target: readonly string[], atMs: number, afterMs: number): TimelineEntry[] =>
  duringMs(crash(target), atMs, afterMs);

/** How long a run continues after a node has returned, to observe the effects. */
export const afterRestartMs = (deployment: Deployment): number =>
  recoveryMs(bareScenarioOf(deployment), 'restart');

/** A crash from which the nodes return at once: by Docker's restart policy, or by the kubelet. */
export const quickRestart = (
  target: readonly string[],
  atMs: number,
  { kubernetes }: Deployment,
): TimelineEntry[] =>
  kubernetes === undefined
    ? crashAndRestart(target, atMs, RESTART_MS)
    : beginAtMs(containerCrash(target), atMs);

export const quickRestartText = ({ kubernetes }: Deployment) =>
  `crashes and restarts ${kubernetes === undefined ? `after ${formatExactMs(RESTART_MS)}` : 'in its pod'}`;

export const crashesText = (nodes: readonly string[], deployment: Deployment) =>
  podActionText('kill', nodes, deployment) ??
  `${formatList(nodes)} ${nodes.length === 1 ? 'crashes' : 'crash'}`;

/** Follows `crashesText` and "and". */
export function restartsText(nodes: readonly string[], afterMs: number, { kubernetes }: Deployment): string {
  const verb = kubernetes !== undefined ? 'replaced' : nodes.length === 1 ? 'restarts' : 'restart';
  return `${verb} after ${formatExactMs(afterMs)}`;
}

export const hostText = (node: string, { kubernetes }: Deployment) =>
  `the ${kubernetes === undefined ? 'host' : 'node'} of ${node}`;

export const wholeSecondsText = (ms: number) => `${Math.floor(ms / 1000)} s`;

export function crashSchedule({ deployment, nodes, master, downMs }: FaultContext): FaultSchedule {
  const timeline = crashAndRestart(nodes, 0, downMs);
  const lastsMs = downMs + afterRestartMs(deployment);
  return nodes.includes(master) ? { timeline, lastsMs, outageStartMs: 0 } : { timeline, lastsMs };
}

/** Removes the early stop from a schedule, so that the run continues to its end. */
export const withoutEarlyStop = ({ timeline, lastsMs }: FaultSchedule): FaultSchedule => ({
  timeline,
  lastsMs,
});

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
export function longestWriteOutage({ clients, durationMs }: RunDocument, fromMs = 0): WriteOutage {
  const gaps = gapsEndingAfter(gapsOfAll(clients), fromMs);
  const ms = Math.round(longestOutageMs.wholeGap(gaps));
  const isOpen = gaps.some(([, to]) => to >= durationMs);
  return { ms, isOpen, text: isOpen ? `over ${wholeSecondsText(ms)}` : formatMs(ms) };
}

export function downtimeCost(
  run: RunDocument,
  cause: string,
  { fromMs = 0, isWithoutFailover = false }: DowntimeOptions = {},
): OutageCost {
  const { ms, text } = longestWriteOutage(run, fromMs);
  const hasNoAcks = run.clients.every(({ acked }) => acked === 0);
  const effect = hasNoAcks
    ? `no write succeeds in ${wholeSecondsText(run.durationMs)}`
    : `${text} of write downtime`;
  return {
    text: `${cause}: ${isWithoutFailover ? 'no failover, ' : ''}${effect}`,
    withoutWritesMs: ms,
  };
}

/**
 * Returns the downtime after a master crash: until a replica is promoted, or else until the master returns.
 */
export function masterCrashCost(
  run: RunDocument,
  { nodes, downMs, deployment }: FaultContext,
  prefix = '',
): OutageCost {
  const isWithoutFailover = promotionsOf(run).length === 0;
  return downtimeCost(
    run,
    `${prefix}${crashesText(nodes, deployment)}${isWithoutFailover ? ` and ${restartsText(nodes, downMs, deployment)}` : ''}`,
    {
      isWithoutFailover,
    },
  );
}

export function lostWritesCost(run: RunDocument, cause: string): OutageCost | null {
  const lostWrites = lostWritesOf(run.clients) ?? 0;
  if (lostWrites === 0) return null;
  const acked = run.clients.reduce((sum, client) => sum + client.acked, 0);
  const lost =
    lostWrites === acked ? `all ${pluralize(acked, 'write')} lost` : pluralize(lostWrites, 'lost write');
  return { text: `${cause}: ${lost}`, lostWrites };
}
