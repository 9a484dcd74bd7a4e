/** The periods in which servers acknowledged writes that are lost at the end of the run. */

import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import type { ClientPlan } from '../../domain/scenario/scenario.ts';
import { findClientLostWrites } from '../../simulation/run/clientLostWrites.ts';
import type { Simulation } from '../../simulation/run/simulation.ts';

export interface LossPeriod {
  readonly client: string;
  readonly first: number;
  readonly last: number;
  readonly count: number;
  /** Set in a run without an end: when a master was first found to lack these writes. */
  readonly foundAt?: number;
}

/** Lost writes that are further apart, beyond the client's write interval, belong to separate periods. */
const MAX_PAUSE_MS = 5000;

/** `ackTimesMs` are in ascending order. */
export function periodsOfLostWrites(plan: ClientPlan, ackTimesMs: readonly number[]): LossPeriod[] {
  const periods: LossPeriod[] = [];
  for (const t of ackTimesMs) {
    const open = periods.at(-1);
    if (open === undefined || t - open.last > MAX_PAUSE_MS + (plan.writeUs ?? 0) / 1000)
      periods.push({ client: plan.name, first: t, last: t, count: 1 });
    else periods[periods.length - 1] = { ...open, last: t, count: open.count + 1 };
  }
  return periods;
}

export function lossPeriodsOf({ cluster, zeroUs }: Simulation, document: RunDocument): LossPeriod[] {
  return cluster.scenario.clients.flatMap((plan) => {
    if (!document.clients.some(({ name, lost }) => name === plan.name && lost?.count)) return [];
    const lost = findClientLostWrites(cluster, zeroUs, document, plan) ?? [];
    return periodsOfLostWrites(
      plan,
      lost.map(({ t }) => t),
    );
  });
}
