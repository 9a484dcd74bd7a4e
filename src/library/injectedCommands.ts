/** A test must not go on without the effect of a command that it has injected. */

import timers from 'node:timers';
import { omit } from 'es-toolkit';
import { notCheckedId } from '../domain/deployment/allowedRules.ts';
import { rejectedCommandTexts } from '../domain/runResult/actions/rejectedCommands.ts';
import { notCheckedItemOf, unsimulatedCommandsOf } from '../domain/runResult/actions/unsimulatedCommands.ts';
import { wrongCommandsOf } from '../domain/runResult/actions/wrongCommands.ts';
import type { RunAction } from '../domain/runResult/runDocument.ts';
import type { Action, TimelineEntry } from '../domain/scenario/scenario.ts';
import { Simulation } from '../simulation/run/simulation.ts';
import { warnOnce } from '../util/parsing/options.ts';

/** Read once, because a test runner's fake timers may replace it later. */
const { setImmediate } = timers;

const REPLY_WAIT_US = 100_000;

const injected = new WeakSet<Action>();

/** For the actions that the user's code has written, unlike those of a scenario file or a generator. */
export function markAsInjected(action: Action | null): void {
  if (action !== null) injected.add(action);
}

function faultOf(
  actions: readonly RunAction[],
  { timeline, cluster }: Simulation,
  isAllowed: (unsimulated: string) => boolean,
): string | null {
  const { deployment } = cluster.scenario;
  const unsimulated = unsimulatedCommandsOf(actions, deployment).find((name) => !isAllowed(name));
  if (unsimulated !== undefined)
    return (
      `sentinelsim does not simulate ${unsimulated}, so this run lacks its effect.\n` +
      `Fix: if the test does not depend on it, give defineCluster the option { allow: ['${notCheckedId(notCheckedItemOf(unsimulated))}'] }.`
    );
  const [wrong] = rejectedCommandTexts(wrongCommandsOf(actions, deployment, timeline.entries));
  return wrong === undefined ? null : `${wrong}\nFix: correct the injected command.`;
}

const unsentCommandsOf = ({ timeline }: Simulation): TimelineEntry[] =>
  timeline.entries.filter(
    (entry) => 'words' in entry.verb && injected.has(entry.verb) && timeline.deedOf(entry) === undefined,
  );

/** A command that is wrong or not simulated is so in every state. So a new cluster can receive it in place of this one. */
function repliesToUnsentCommands(simulation: Simulation): RunAction[] {
  const unsent = unsentCommandsOf(simulation);
  if (unsent.length === 0) return [];
  const { prepared, seed, cluster } = simulation;
  const timeline = unsent.map(({ verb }) => ({ atUs: 1, verb }));
  const durationUs = REPLY_WAIT_US * unsent.length;
  const scenario = { ...omit(prepared.scenario, ['failoverTest']), timeline, durationUs };
  const fresh = new Simulation({ ...prepared, scenario, isDeployment: false }, seed);
  fresh.cluster.world.scriptEngine = cluster.world.scriptEngine;
  fresh.runTo(durationUs);
  return fresh.timeline.actions();
}

/**
 * Describes the first injected command that is not simulated, or that its node has rejected as wrong. Null if there is
 * none; any other rejected command then gets a warning.
 */
function sentCommandFault(
  simulation: Simulation,
  isAllowed: (unsimulated: string) => boolean,
): string | null {
  const { timeline } = simulation;
  if (!timeline.entries.some(({ verb }) => 'words' in verb)) return null;
  const fault = faultOf(
    timeline.actionsOf((verb) => injected.has(verb)),
    simulation,
    isAllowed,
  );
  if (fault === null) rejectedCommandTexts(timeline.actions()).forEach(warnOnce);
  return fault;
}

/** For a run that has ended, which also has the commands that it has not sent. */
export function faultyCommandText(
  simulation: Simulation,
  isAllowed: (unsimulated: string) => boolean,
): string | null {
  return (
    sentCommandFault(simulation, isAllowed) ??
    faultOf(repliesToUnsentCommands(simulation), simulation, isAllowed)
  );
}

/** The runs without an end of their own that have not sent all their injected commands. */
const withUnsentCommands = new Set<Simulation>();

/** Call it whenever a run has advanced. */
export function assertCommandsAreSound(simulation: Simulation): void {
  if (withUnsentCommands.has(simulation) && unsentCommandsOf(simulation).length === 0)
    withUnsentCommands.delete(simulation);
  const text = sentCommandFault(simulation, () => false);
  if (text === null) return;
  withUnsentCommands.delete(simulation);
  throw new Error(text);
}

export function assertUnsentCommandsAreSound(simulation: Simulation): void {
  if (!withUnsentCommands.delete(simulation)) return;
  const text = faultOf(repliesToUnsentCommands(simulation), simulation, () => false);
  if (text !== null) throw new Error(text);
}

function checkUnsentCommands(): void {
  for (const simulation of withUnsentCommands) assertUnsentCommandsAreSound(simulation);
}

/** Nothing says when a test has done with such a run. So a command that is still unsent is checked in the next turn. */
export function watchInjected(simulation: Simulation, action: Action | null): void {
  markAsInjected(action);
  if (unsentCommandsOf(simulation).length === 0) return;
  withUnsentCommands.add(simulation);
  setImmediate(checkUnsentCommands);
}
