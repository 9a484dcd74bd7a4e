/** A test must not go on without the effect of a command that it has injected. */

import { notCheckedId } from '../domain/deployment/allowedRules.ts';
import { rejectedCommandTexts } from '../domain/runResult/actions/rejectedCommands.ts';
import { notCheckedItemOf, unsimulatedCommandsOf } from '../domain/runResult/actions/unsimulatedCommands.ts';
import { wrongCommandsOf } from '../domain/runResult/actions/wrongCommands.ts';
import type { Action } from '../domain/scenario/scenario.ts';
import type { Simulation } from '../simulation/run/simulation.ts';
import { warnOnce } from '../util/parsing/options.ts';

const injected = new WeakSet<Action>();

/** For the actions that the user's code has written, unlike those of a scenario file or a generator. */
export function markAsInjected(action: Action | null): void {
  if (action !== null) injected.add(action);
}

/**
 * Describes the first injected command that is not simulated, or that its node has rejected as wrong. Null if there is
 * none; any other rejected command then gets a warning.
 */
export function faultyCommandText(
  { timeline, cluster }: Simulation,
  isAllowed: (unsimulated: string) => boolean = () => false,
): string | null {
  if (!timeline.entries.some(({ verb }) => 'words' in verb)) return null;
  const { deployment } = cluster.scenario;
  const actions = timeline.actionsOf((verb) => injected.has(verb));
  const unsimulated = unsimulatedCommandsOf(actions, deployment).find((name) => !isAllowed(name));
  if (unsimulated !== undefined)
    return (
      `sentinelsim does not simulate ${unsimulated}, so this run lacks its effect.\n` +
      `Fix: if the test does not depend on it, give defineCluster the option { allow: ['${notCheckedId(notCheckedItemOf(unsimulated))}'] }.`
    );
  const [wrong] = rejectedCommandTexts(wrongCommandsOf(actions, deployment, timeline.entries));
  if (wrong !== undefined) return `${wrong}\nFix: correct the injected command.`;
  rejectedCommandTexts(timeline.actions()).forEach(warnOnce);
  return null;
}

export function assertCommandsAreSound(simulation: Simulation): void {
  const text = faultyCommandText(simulation);
  if (text !== null) throw new Error(text);
}
