/** Applies the user's edits to a run. It is the entry point of `changes.js`, which the page loads for the first edit. */

import { isEqual } from 'es-toolkit';
import { withoutNode } from '../domain/deployment/changes/nodeChanges.ts';
import { namesInUse } from '../domain/deployment/placement.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import type { Action, Scenario, TimelineEntry } from '../domain/scenario/scenario.ts';
import {
  asDerived,
  defaultDurationUs,
  extendedRunLength,
  hasDerivedDuration,
  runLengthOf,
} from '../domain/scenario/timeSpans.ts';
import { failoverTestScenario } from '../simulation/run/failoverTest.ts';
import type { SimulatedInput } from './labInput.ts';
import { editsTimeline, withValue } from './parameterEdits.ts';
import { PARAMETERS } from './parameters.ts';
import type { EditedRun, ScenarioChange } from './scenarioChanges.ts';

const sortByTime = (entries: readonly TimelineEntry[]): TimelineEntry[] =>
  entries.toSorted((a, b) => a.atUs - b.atUs);

/** Derives again what loading has derived from the settings: the failover test, or a duration that was not stated. */
function rescheduled({ scenario: before, isDeployment }: PreparedRun, scenario: Scenario): Scenario {
  if (isDeployment) {
    const { about, timeline, durationUs, resyncWait } = failoverTestScenario(scenario.deployment);
    const test = failoverTestScenario(before.deployment).timeline;
    const added = scenario.timeline.filter((entry) => !test.some((each) => isEqual(each, entry)));
    return { ...scenario, about, timeline: sortByTime([...timeline, ...added]), durationUs, resyncWait };
  }
  if (!hasDerivedDuration(before)) return scenario;
  // `--fault` waits longer than a timeline.
  const awaited = defaultDurationUs(before) === before.durationUs ? 'timeline' : 'failoverAndRepair';
  return { ...scenario, ...asDerived(runLengthOf(scenario, (each) => defaultDurationUs(each, awaited))) };
}

function withEntries(scenario: Scenario, entries: readonly TimelineEntry[]): Scenario {
  const changed = { ...scenario, timeline: sortByTime([...scenario.timeline, ...entries]) };
  if (!hasDerivedDuration(scenario)) return changed;
  return { ...changed, ...asDerived(extendedRunLength(changed, defaultDurationUs)) };
}

/** `changes` are those in force. Settings come first, because the timeline depends on them. */
export function applyChanges(prepared: PreparedRun, changes: readonly ScenarioChange[]): PreparedRun {
  let { scenario } = prepared;
  const context = { changes, isDeployment: prepared.isDeployment };
  for (const change of changes) {
    if (change.kind === 'without')
      scenario = { ...scenario, deployment: withoutNode(scenario.deployment, change.node) };
    if (change.kind === 'value' && !editsTimeline(change.dial))
      scenario = withValue(scenario, change, context);
  }
  if (scenario !== prepared.scenario) scenario = rescheduled(prepared, scenario);
  for (const change of changes)
    if (change.kind === 'value' && editsTimeline(change.dial))
      scenario = withValue(scenario, change, context);
  const entries = changes.flatMap((change) => (change.kind === 'entries' ? change.entries : []));
  return { ...prepared, scenario: entries.length === 0 ? scenario : withEntries(scenario, entries) };
}

/** Null if the action needs one of these nodes. */
function actionWithout(action: Action, isGone: (name: string) => boolean): Action | null {
  const rest = (names: readonly string[]): string[] => names.filter((name) => !isGone(name));
  if ('target' in action && action.target.some(isGone))
    return action.target.every(isGone) ? null : { ...action, target: rest(action.target) };
  if (action.do === 'network') return action.between?.flat().some(isGone) ? null : action;
  if (action.do !== 'cut') return action;
  const [side, others] = [rest(action.groups[0]), rest(action.groups[1])];
  return side.length === 0 || others.length === 0 ? null : { ...action, groups: [side, others] };
}

/** Null if nothing is left of the change. */
function changeWithout(change: ScenarioChange, isGone: (name: string) => boolean): ScenarioChange | null {
  if (change.kind !== 'entries') return change;
  const entries = change.entries.flatMap((entry) => {
    const verb = actionWithout(entry.verb, isGone);
    return verb === null ? [] : { ...entry, verb };
  });
  return entries.length === 0 ? null : { ...change, entries };
}

type Original = Pick<SimulatedInput, 'prepared' | 'seed'>;

/** A value or a seed replaces the earlier one, and the original one only removes that. */
function withChange(
  changes: readonly ScenarioChange[],
  change: ScenarioChange,
  { prepared, seed }: Original,
): ScenarioChange[] {
  if (change.kind === 'seed') {
    const others = changes.filter(({ kind }) => kind !== 'seed');
    return change.seed === seed ? others : [...others, change];
  }
  if (change.kind !== 'value') return [...changes, change];
  const others = changes.filter((each) => each.kind !== 'value' || each.dial !== change.dial);
  const isOriginal = PARAMETERS[change.dial].read(applyChanges(prepared, others).scenario) === change.value;
  return isOriginal ? others : [...others, change];
}

function targetsOf({ deployment, clients }: Scenario): string[] {
  return [...namesInUse(deployment), ...clients.map(({ name }) => name)];
}

/** `edits` are all that the user has made and not undone, in order. */
export function changedRunOf(original: Original, edits: readonly ScenarioChange[]): EditedRun {
  let changes: ScenarioChange[] = [];
  let removed: ScenarioChange[] = [];
  /** Stored actions on nodes that the scenario itself no longer has. */
  const outdated: ScenarioChange[] = [];
  for (const edit of edits) {
    const all = withChange(changes, edit, original);
    const targets = targetsOf(applyChanges(original.prepared, all).scenario);
    const rest = all.map((each) =>
      changeWithout(each, (name) => !name.startsWith('@') && !targets.includes(name)),
    );
    removed = all.filter((each, index) => rest[index] === null && each !== edit);
    if (all.at(-1) === edit && rest.at(-1) === null) outdated.push(edit);
    changes = rest.filter((each) => each !== null);
  }
  const seed = changes.find((each) => each.kind === 'seed')?.seed ?? original.seed;
  return {
    prepared: applyChanges(original.prepared, changes),
    seed,
    edits,
    changes,
    removed: [...outdated, ...removed],
  };
}
