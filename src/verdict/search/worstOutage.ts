/** The longest outage of a search, and the settings that have played no part in it. */

import type { Scenario } from '../../domain/scenario/scenario.ts';
import { breakdownOf, type DowntimePart, settingsOfPart } from '../../simulation/conditions/breakdown.ts';
import { conditionsGovernedBy } from '../../simulation/conditions/writeConditions.ts';
import { settingValuesOf } from '../../simulation/run/settingValues.ts';
import { simulateLazily } from '../../simulation/run/simulate.ts';
import { capitalize, formatExactMs } from '../../util/text/format.ts';
import { generateRun } from './generateRuns.ts';
import type { SearchSummary } from './search.ts';
import type { SearchPlan } from './searchPlan.ts';

export interface WorstOutage {
  readonly parts: readonly DowntimePart[];
  readonly scenario: Scenario;
}

/** Every failover passes briefly through conditions that do not hold it up. */
export const MIN_PART_MS = 500;

export function worstPartsOf({
  plan,
  summary,
}: {
  plan: SearchPlan;
  summary: SearchSummary;
}): readonly DowntimePart[] {
  const worst = summary.findings.find(({ check }) => check.name === 'takes-over')?.worst;
  if (!worst) return [];
  const { prepared, seed } = generateRun(plan, worst.index);
  return breakdownOf(prepared, simulateLazily(prepared, seed).document)?.parts ?? [];
}

/** Says when the setting does play a part. Undefined if it has, or if it governs no condition for a write. */
export function unusedSettingText(name: string, outages: readonly WorstOutage[]): string | undefined {
  const conditions = conditionsGovernedBy(name);
  const parts = outages.flatMap((each) => each.parts).filter(({ ms }) => ms >= MIN_PART_MS);
  const isInvolved = parts.some((part) => settingsOfPart(part).includes(name));
  if (conditions.length === 0 || isInvolved) return undefined;
  const lead = `The setting ${name} played no part in the worst write downtime.`;
  const timer = conditions.find((each) => each.settings?.[0] === name && each.cost)?.cost;
  const texts = conditions.slice(0, 2).map(({ text }) => text);
  if (timer === undefined) return `${lead} It does when ${texts.join(', or when ')}.`;
  const values = outages.flatMap(({ scenario }) => settingValuesOf(scenario, name)).map(Number);
  const costs = [Math.min(...values), Math.max(...values)].map(
    (value) => `${formatExactMs(timer.msPerUnit * value)} if set to ${value}`,
  );
  return `${lead} ${capitalize(timer.when)}, it adds about ${[...new Set(costs)].join(', and ')}.`;
}
