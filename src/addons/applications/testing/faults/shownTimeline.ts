/** A test's timeline as a message or a saved run may repeat it. */

import type { InjectedEntry } from '../../../../domain/scenario/injectedEntry.ts';
import { secretsOf } from '../../../../domain/secrets/secretFields.ts';
import type { Simulation } from '../../../../simulation/run/simulation.ts';
import { OMITTED } from '../../../../util/text/shownWords.ts';

const ACTIONS_WITH_SECRETS = ['command', 'redis-cli', 'login'];

/** If the run has sent a secret, the arguments of the actions that can send one are left out. */
export function shownTimeline(
  entries: readonly InjectedEntry[],
  { timeline, prepared }: Simulation,
): readonly InjectedEntry[] {
  if (secretsOf([timeline.entries, prepared.scenario.timeline], prepared.scenario.deployment).length === 0)
    return entries;
  return entries.map((entry) => {
    const action = ACTIONS_WITH_SECRETS.find((name) => Object.hasOwn(entry, name));
    return action === undefined ? entry : { ...entry, [action]: OMITTED };
  });
}
