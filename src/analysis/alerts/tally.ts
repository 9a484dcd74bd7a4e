/** Many runs of one scenario, summed up: which alerts fire, in how many of them, from when to when. */
import type { Fired } from './firings.ts';

/** Seconds after time zero: the least, the median, the greatest. */
export type Spread = readonly [number, number, number];

export interface AlertTimes {
  readonly alert: string;
  /** Whom the labels name; left out where they name nobody. */
  readonly node?: string;
  /** The share of the runs in which it fires. */
  readonly runs: number;
  readonly firstS: Spread;
  readonly lastS: Spread;
}

/** In whole seconds, so that every run lies within. */
function spreadOf(times: readonly number[]): Spread {
  const sorted = [...times].sort((one, other) => one - other);
  const median = sorted[(sorted.length - 1) >> 1]!;
  return [Math.floor(sorted[0]! / 1000), Math.round(median / 1000), Math.ceil(sorted.at(-1)! / 1000)];
}

/** By name, then by node. */
export function tallied(runs: readonly (readonly Fired[])[]): AlertTimes[] {
  const byAlert = new Map<string, Fired[]>();
  for (const fired of runs.flat()) {
    const key = `${fired.alert}\n${fired.node ?? ''}`;
    byAlert.set(key, [...(byAlert.get(key) ?? []), fired]);
  }
  const keys = [...byAlert.keys()].sort();
  return keys.map((key) => {
    const all = byAlert.get(key)!;
    const { alert, node } = all[0]!;
    return {
      alert,
      ...(node === null ? {} : { node }),
      runs: all.length / runs.length,
      firstS: spreadOf(all.map(({ firstMs }) => firstMs)),
      lastS: spreadOf(all.map(({ lastMs }) => lastMs)),
    };
  });
}
