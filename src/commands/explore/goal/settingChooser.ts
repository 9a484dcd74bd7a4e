/** Chooses the settings of a goal on the probes: those that meet it with a margin, or else the nearest. */

import { type Deployment, maxMasterSetting } from '../../../domain/deployment/deployment.ts';
import { FAILOVER_TIMEOUT_MS } from '../../../lint/repairs/table.ts';
import { electionFaultsOf } from '../../../simulation/faults/elections.ts';
import { masterGroupsOf } from '../../../simulation/run/masterGroups.ts';
import { subjectOf } from '../../../verdict/search/recordedSearch.ts';
import type { Check } from '../../../verdict/search/searchPlan.ts';
import {
  type CheckLimits,
  lastResortsIn,
  limitsOf,
  SAFE_SHARE,
  SettingSearch,
  type SettingSelection,
  withValue,
} from './chooseSettings.ts';
import { limitOfCheck, type Probes, type TunedValues } from './probes.ts';
import type { Tunable } from './tunables.ts';

/** A split vote may cost this many times the strictest limit on time. */
const MAX_TIE_FACTOR = 4;
/** With less, a slow promotion is aborted. */
const SHORT_FAILOVER_TIMEOUT_MS = 10_000;

/** The least write downtime after a split vote: Sentinel tries again after twice the failover-timeout. */
export function tieMsOf(deployment: Deployment): number {
  const canTie = masterGroupsOf(deployment).some((group) => electionFaultsOf(deployment, group).length > 0);
  const msOf = (setting: 'downAfterMs' | 'failoverTimeoutMs') => maxMasterSetting(deployment, setting);
  return canTie ? msOf('downAfterMs') + 2 * msOf('failoverTimeoutMs') : 0;
}

export class SettingChooser {
  readonly #probes: Probes;
  readonly #tunables: readonly Tunable[];
  readonly #isOver: () => boolean;

  constructor(probes: Probes, tunables: readonly Tunable[], isOver: () => boolean) {
    this.#probes = probes;
    this.#tunables = tunables;
    this.#isOver = isOver;
  }

  #search(limits: CheckLimits): SettingSearch {
    return new SettingSearch(this.#probes, this.#tunables, limits, this.#isOver);
  }

  /** The first check that no settings were found to meet together with the others. */
  async missedAmong(checks: readonly Check[]): Promise<Check | undefined> {
    return (await this.#search(limitsOf(checks)).find()).missed;
  }

  /** Files that meet the checks stay as they are, also without a margin. */
  async choose(checks: readonly Check[]): Promise<SettingSelection> {
    const search = this.#search(limitsOf(checks));
    const found = await search.find();
    if (found.missed !== undefined || found.choice.size === 0 || this.#isOver()) return found;
    const choice = await search.withMargins(found.choice);
    const safer = await this.#search(limitsOf(checks, SAFE_SHARE)).find(choice);
    const isBetter = safer.missed === undefined && lastResortsIn(safer) <= lastResortsIn({ choice });
    return isBetter ? safer : { choice, missed: undefined };
  }

  /** Takes the thresholds in their order. Each gets as near as it can, without worsening an earlier one. */
  async nearest(builtIn: readonly Check[], [first, ...others]: readonly Check[]): Promise<TunedValues> {
    let { choice } = await this.choose([...builtIn, first!]);
    const held = new Map(limitsOf(builtIn));
    for (const [index, check] of others.entries()) {
      const previous = others[index - 1] ?? first!;
      held.set(previous, await this.#probes.measure(choice, previous));
      const search = this.#search(new Map([...held, [check, limitOfCheck(check)]]));
      const found = await search.find(choice);
      if ((await search.firstMissed(found.choice, [...held.keys()])) === undefined) choice = found.choice;
    }
    return choice;
  }

  /** The runs of a test rarely have a split vote, so no probe asks for a shorter failover-timeout. */
  async withShorterTie(choice: TunedValues, checks: readonly Check[]): Promise<TunedValues> {
    const timeLimitsMs = checks
      .filter((check) => ['downtime', 'failover'].includes(subjectOf(check)))
      .map(limitOfCheck)
      .filter((ms) => ms > 0);
    const isCostly = (each: TunedValues) =>
      tieMsOf(this.#probes.prepare(each)!.scenario.deployment) > MAX_TIE_FACTOR * Math.min(...timeLimitsMs);
    const tunable = this.#tunables.find(({ name }) => name === 'failover-timeout')!;
    let best = choice;
    for (const ms of [FAILOVER_TIMEOUT_MS, SHORT_FAILOVER_TIMEOUT_MS]) {
      if (!isCostly(best) || ms >= (best.get(tunable) ?? Math.max(...tunable.current))) continue;
      const shorter = withValue(choice, tunable, ms);
      if ((await this.#search(limitsOf(checks)).firstMissed(shorter)) === undefined) best = shorter;
    }
    return best;
  }
}
