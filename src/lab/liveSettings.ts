/** The settings that SENTINEL SET changes in a running cluster, and their values at an instant. */

import type { Action } from '../domain/scenario/scenario.ts';
import type { Trace } from '../explain/trace/recordTrace.ts';
import { groupBy } from '../util/sorted.ts';
import { formatExactMs, formatList } from '../util/text/format.ts';
import { focusedMasterAt, trackEntryAt } from './nodeViewModels.ts';

/** Each label is the name that SENTINEL SET takes. */
export const LIVE_SETTINGS = [
  { name: 'quorum', label: 'quorum', field: 'quorum', text: String },
  { name: 'down-after', label: 'down-after-milliseconds', field: 'downAfterMs', text: formatExactMs },
  { name: 'failover-timeout', label: 'failover-timeout', field: 'failoverTimeoutMs', text: formatExactMs },
] as const;

export type LiveSetting = (typeof LIVE_SETTINGS)[number];

export function settingChangedBy(action: Action): LiveSetting | undefined {
  if (action.do !== 'command' || action.words[1] !== 'SET') return undefined;
  return LIVE_SETTINGS.find(({ label }) => label === action.words[3]);
}

/** The Sentinels that are up, by their value. */
export function sentinelsByValueAt(trace: Trace, { field }: LiveSetting, t: number): Map<number, string[]> {
  const master = focusedMasterAt(trace, t);
  const valueOn = (name: string): number | undefined =>
    trackEntryAt(trace.sentinels[name]![master]?.track ?? [], t)?.snapshot?.[field];
  const running = Object.keys(trace.sentinels).filter((name) => valueOn(name) !== undefined);
  return groupBy(running, (name) => valueOn(name)!);
}

/** Such as "2", or "1 on s1 and s2, 2 on s3". Empty if no Sentinel is up. */
export function settingTextAt(trace: Trace, setting: LiveSetting, t: number): string {
  const groups = [...sentinelsByValueAt(trace, setting, t)];
  if (groups.length === 1) return setting.text(groups[0]![0]);
  return groups.map(([value, names]) => `${setting.text(value)} on ${formatList(names)}`).join(', ');
}
