/** A run in figures: what each is called, in what unit, and how it is had from a run document. */

import { meaningOf } from '../document/actions/actions.ts';
import type { RunAction, RunClient, RunDocument, RunFailover } from '../document/runDocument.ts';
import { downtimeMs, totalOutageMs } from './outage.ts';
import { faultOf, type PhaseName, phasesOf } from './phases.ts';
import { twoMastersMs } from './twoMasters.ts';

interface Figure {
  readonly label: string;
  readonly unit: 'ms' | 'count';
  readonly meaning: string;
}

export const FIGURES = {
  downtime: {
    label: 'downtime',
    unit: 'ms',
    meaning: 'the longest span without an acknowledged write that a client saw',
  },
  withoutWrites: {
    label: 'without writes',
    unit: 'ms',
    meaning: 'all spans of over 0.3 s without an acknowledged write, of the client that saw most',
  },
  switch: {
    label: 'time to switch',
    unit: 'ms',
    meaning: 'from the fault to the first Sentinel that names the new master',
  },
  detect: { label: 'detect', unit: 'ms', meaning: 'from the fault to the first SDOWN' },
  agree: { label: 'agree', unit: 'ms', meaning: 'from there to the attempt' },
  elect: { label: 'elect', unit: 'ms', meaning: 'from there to the leader' },
  promote: { label: 'promote', unit: 'ms', meaning: 'from there to the new master' },
  notice: { label: 'notice', unit: 'ms', meaning: 'from there until the leader knows' },
  spread: { label: 'spread', unit: 'ms', meaning: 'from there until a Sentinel names it' },
  failovers: { label: 'failovers', unit: 'count', meaning: 'attempts that promoted a replica' },
  needless: {
    label: 'needless failovers',
    unit: 'count',
    meaning: 'those that took the place of a master that was running and in reach, and had only stalled',
  },
  twoMasters: {
    label: 'two masters',
    unit: 'ms',
    meaning: 'how long two servers of one name took writes at a time',
  },
  lost: { label: 'lost writes', unit: 'count', meaning: 'acknowledged, and not on the master at the end' },
  refused: { label: 'refused writes', unit: 'count', meaning: 'requests of clients that failed' },
} as const satisfies Record<string, Figure> & Record<PhaseName, Figure>;

export type FigureName = keyof typeof FIGURES;

/** Null where the run cannot tell. */
export type Figures = Readonly<Record<FigureName, number | null>>;

export function figuresOf(run: RunDocument): Figures {
  const { clients, events, actions } = run;
  const promotions = promotionsOf(run);
  const first = promotions[0];
  const measured = first === undefined ? null : phasesOf(first, events, actions);
  const phase = (name: PhaseName) => measured?.phases.find((each) => each.name === name)?.ms ?? null;
  const spans = clients.map(({ gaps }) => totalOutageMs.wholeGap(gaps));
  return {
    downtime: clients.length === 0 ? null : downtimeMs(clients),
    withoutWrites: clients.length === 0 ? null : Math.max(...spans),
    switch: measured?.switchAt == null ? null : measured.switchAt - measured.startAt,
    detect: phase('detect'),
    agree: phase('agree'),
    elect: phase('elect'),
    promote: phase('promote'),
    notice: phase('notice'),
    spread: phase('spread'),
    failovers: promotions.length,
    needless: needlessOf(run),
    twoMasters: twoMastersMs(run),
    lost: lostWritesOf(clients),
    refused: clients.length === 0 ? null : total(clients.flatMap(({ refused }) => Object.values(refused))),
  };
}

/** How many failovers were needless. */
export function needlessOf(run: Pick<RunDocument, 'failovers' | 'actions'>): number {
  return promotionsOf(run).filter((failover) => isNeedless(failover, run.actions)).length;
}

/** Attempts that promoted a replica. */
export function promotionsOf({ failovers }: Pick<RunDocument, 'failovers'>): RunFailover[] {
  return failovers.filter(({ promotedAt }) => promotedAt !== null);
}

/** Null when the losses of no client could be counted. */
export function lostWritesOf(clients: readonly RunClient[]): number | null {
  const counts = clients.flatMap(({ lost }) => (lost === null ? [] : [lost.count]));
  return counts.length === 0 ? null : total(counts);
}

function total(counts: readonly number[]): number {
  return counts.reduce((sum, count) => sum + count, 0);
}

/** Counts by name, added up over clients or runs: refusals by kind, losses by reason. */
export function added(counts: readonly Readonly<Record<string, number>>[]): Map<string, number> {
  const sums = new Map<string, number>();
  for (const [name, count] of counts.flatMap(Object.entries<number>))
    sums.set(name, (sums.get(name) ?? 0) + count);
  return sums;
}

/**
 * From the last fault on the old master before the attempt, else from what the timeline last did before it, to the
 * moment when clients can learn of the new master.
 */
export function failoverTimeMs(failover: RunFailover, { actions }: Pick<RunDocument, 'actions'>): number {
  const before = actions.filter(({ t }) => t <= failover.tryAt);
  const cause = faultOf(failover, before, failover.tryAt) ?? before.at(-1)?.t ?? 0;
  return (failover.promotedAt ?? failover.tryAt) - cause;
}

/** Without a fault in force but that it was frozen, before an attempt that nobody asked for. */
function isNeedless({ from, odownAt, tryAt }: RunFailover, actions: readonly RunAction[]): boolean {
  let awaited: string | undefined;
  for (const action of actions) {
    const { t, do: verb, args } = action;
    if (t > tryAt) break;
    if (args.length > 0 && !args.flat().includes(from)) continue;
    const { effect, endedBy } = meaningOf(action) ?? {};
    if (effect === 'repair' && verb === awaited) awaited = undefined;
    else if (effect === 'fault' && endedBy !== 'resume') awaited = endedBy ?? awaited;
  }
  return odownAt !== null && awaited === undefined;
}
