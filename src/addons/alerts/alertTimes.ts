/**
 * Summarizes many runs of one scenario: which alerts fire, in what share of the runs, and from when to when.
 */

import { groupBy } from '../../util/sorted.ts';
import type { FiredAlert } from './firings.ts';

/** Minimum, median and maximum, in seconds after time zero. */
export type MinMedianMax = readonly [number, number, number];

export interface AlertTimes {
  readonly alert: string;
  /** The alert's `instance` label, if it has one. */
  readonly node?: string;
  /** Share of the runs in which the alert fires, from 0 to 1. */
  readonly runs: number;
  readonly firstS: MinMedianMax;
  readonly lastS: MinMedianMax;
}

/** Converts times in milliseconds to whole seconds, rounding outward so that the range covers every run. */
function minMedianMaxOf(times: readonly number[]): MinMedianMax {
  const sorted = [...times].sort((one, other) => one - other);
  const median = sorted[(sorted.length - 1) >> 1]!;
  return [Math.floor(sorted[0]! / 1000), Math.round(median / 1000), Math.ceil(sorted.at(-1)! / 1000)];
}

/** Returns one summary per alert and node, sorted by alert name and then by node. */
export function summarizeAlertTimes(runs: readonly (readonly FiredAlert[])[]): AlertTimes[] {
  const byAlert = groupBy(runs.flat(), ({ alert, node }) => `${alert}\n${node ?? ''}`);
  const keys = [...byAlert.keys()].sort();
  return keys.map((key) => {
    const all = byAlert.get(key)!;
    const { alert, node } = all[0]!;
    return {
      alert,
      ...(node === null ? {} : { node }),
      runs: all.length / runs.length,
      firstS: minMedianMaxOf(all.map(({ firstMs }) => firstMs)),
      lastS: minMedianMaxOf(all.map(({ lastMs }) => lastMs)),
    };
  });
}
