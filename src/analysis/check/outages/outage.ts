/** An outage that findings are about: what happens to whom, and how a run tells what it cost. */

import type { Deployment } from '../../../domain/deployment/deployment.ts';
import type { RunDocument } from '../../../domain/document/runDocument.ts';
import { lostWritesOf, promotionsOf } from '../../../domain/metrics/figures.ts';
import { gapsEndingAfter, gapsOfAll, longestOutageMs } from '../../../domain/metrics/outage.ts';
import type { ClientPlan, TimelineEntry } from '../../../domain/scenario/scenario.ts';
import { crash, type Fault } from '../../../experiment/faults/catalogue.ts';
import { beginAt, during, endAt } from '../../../experiment/faults/schedule.ts';
import type { Cost } from '../../../input/lint/fault.ts';
import { count, list, setting, span } from '../../../util/text/numbers.ts';

/** Whom it befalls. */
export interface FaultContext {
  /** As its Sentinels call it. */
  readonly name: string;
  readonly master: string;
  readonly servers: readonly string[];
  readonly sentinels: readonly string[];
  readonly downAfterMs: number;
  /** Long enough to be replaced. */
  readonly awayMs: number;
  /** Who is lost. */
  readonly nodes: readonly string[];
  /** The replica that takes over, where that matters; else the master. */
  readonly heir: string;
  readonly application: string;
  /** How long it waits for an answer. */
  readonly timeoutMs: number;
  readonly library: string;
}

export interface FaultSchedule {
  readonly timeline: readonly TimelineEntry[];
  readonly lastsMs: number;
  /** From then on nobody can write: the run has told all as soon as somebody can again. */
  readonly pauseAtMs?: number;
  /** What the application does otherwise than to ask the Sentinels, from a machine of its own. */
  readonly client?: Partial<ClientPlan>;
}

export interface Outage {
  /** Where the master is lost and nobody takes over anyway, it has nothing to say. */
  readonly isOfFailovers?: true;
  /** What the deployment has become by then. */
  readonly changed?: (deployment: Deployment, scene: FaultContext) => Deployment;
  readonly course: (scene: FaultContext) => FaultSchedule;
  /** Null: the run showed nothing of what the rule is about. */
  readonly cost: (run: RunDocument, scene: FaultContext) => Cost | null;
}

/** The scheduling functions of the fault catalogue, with times in ms. */
export const beginAtMs = (fault: Fault, atMs: number): TimelineEntry[] => beginAt(fault, 1000 * atMs);
export const endAtMs = (fault: Fault, atMs: number): TimelineEntry[] => endAt(fault, 1000 * atMs);
export const duringMs = (fault: Fault, atMs: number, forMs: number): TimelineEntry[] =>
  during(fault, 1000 * atMs, 1000 * forMs);

/** Nodes crash, and start again `afterMs` later. */
export const restart = (target: readonly string[], atMs: number, afterMs: number): TimelineEntry[] =>
  duringMs(crash(target), atMs, afterMs);

/** For what comes of a node that is back. */
export const AFTERMATH_MS = 30_000;
/** Docker starts a container again at once. */
export const RESTART_MS = 500;

export const die = (nodes: readonly string[]) => `${list(nodes)} ${nodes.length === 1 ? 'dies' : 'die'}`;

export const areBack = (nodes: readonly string[], afterMs: number) =>
  `${nodes.length === 1 ? 'is' : 'are'} back after ${setting(afterMs)}`;

export const inSeconds = (ms: number) => `${Math.floor(ms / 1000)} s`;

export function death({ nodes, master, awayMs }: FaultContext): FaultSchedule {
  const timeline = restart(nodes, 0, awayMs);
  const lastsMs = awayMs + AFTERMATH_MS;
  return nodes.includes(master) ? { timeline, lastsMs, pauseAtMs: 0 } : { timeline, lastsMs };
}

/** To its end, whatever it has told by then. */
export const whole = ({ timeline, lastsMs }: FaultSchedule): FaultSchedule => ({ timeline, lastsMs });

interface Pause {
  readonly fromMs?: number;
  /** The master dies, and there is no failover. */
  readonly isInVain?: boolean;
}

interface Gap {
  readonly ms: number;
  /** At the end nobody can write yet. */
  readonly isOpen: boolean;
  readonly text: string;
}

/** The longest time without writes, of those that end after an instant. */
export function gapIn({ clients, durationMs }: RunDocument, fromMs = 0): Gap {
  const gaps = gapsEndingAfter(gapsOfAll(clients), fromMs);
  const ms = Math.round(longestOutageMs.wholeGap(gaps));
  const isOpen = gaps.some(([, to]) => to >= durationMs);
  return { ms, isOpen, text: isOpen ? `over ${inSeconds(ms)}` : span(ms) };
}

export function pause(run: RunDocument, what: string, { fromMs = 0, isInVain = false }: Pause = {}): Cost {
  const { ms, text } = gapIn(run, fromMs);
  const isAll = run.clients.every(({ acked }) => acked === 0);
  const then = isAll
    ? `not one write is accepted in ${inSeconds(run.durationMs)}`
    : `nobody can write for ${text}`;
  return { text: `${what}: ${isInVain ? 'nobody takes over, and ' : ''}${then}`, withoutWritesMs: ms };
}

/** Of a master that dies, the time until another one is there, or until it is back. */
export function untilReplaced(run: RunDocument, { nodes, awayMs }: FaultContext, how = ''): Cost {
  const isInVain = promotionsOf(run).length === 0;
  return pause(run, `${how}${die(nodes)}${isInVain ? ` and ${areBack(nodes, awayMs)}` : ''}`, { isInVain });
}

export function losses(run: RunDocument, what: string): Cost | null {
  const lostWrites = lostWritesOf(run.clients) ?? 0;
  if (lostWrites === 0) return null;
  const acked = run.clients.reduce((sum, client) => sum + client.acked, 0);
  const lost =
    lostWrites === acked ? `all ${count(acked, 'write')}` : count(lostWrites, 'acknowledged write');
  return { text: `${what}: ${lost} ${lostWrites === 1 ? 'is' : 'are'} lost`, lostWrites };
}
