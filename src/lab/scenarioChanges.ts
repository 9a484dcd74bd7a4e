/** What-if changes to a scenario: a different parameter value, extra timeline entries, or a removed node. */

import { changeCount, withoutNode } from '../domain/deployment/changes/nodeChanges.ts';
import { namesInUse } from '../domain/deployment/placement.ts';
import { timelineEntryText } from '../domain/runResult/actions/timelineEntryText.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import type { Scenario, TimelineEntry } from '../domain/scenario/scenario.ts';
import { formatList, formatTime } from '../util/text/format.ts';
import { stringifyWithMaps } from '../util/text/jsonWithMaps.ts';
import { PARAMETERS, type ParameterName } from './parameters.ts';

export type ScenarioChange =
  | { readonly kind: 'value'; readonly dial: ParameterName; readonly value: number }
  | { readonly kind: 'entries'; readonly entries: readonly TimelineEntry[] }
  /** Removes the node from the deployment for the whole run. */
  | { readonly kind: 'without'; readonly node: string };

/**
 * Adds a change. A new value for a parameter replaces the earlier change to it; setting the scenario's
 * original value only removes that change.
 */
export function withChange(
  changes: readonly ScenarioChange[],
  change: ScenarioChange,
  { scenario }: PreparedRun,
): ScenarioChange[] {
  if (change.kind !== 'value') return [...changes, change];
  const others = changes.filter((each) => each.kind !== 'value' || each.dial !== change.dial);
  return PARAMETERS[change.dial].read(scenario) === change.value ? others : [...others, change];
}

/** Until 0.8.0, added nodes had names such as `s-1`. They keep them if a stored change refers to one. */
function withValue(
  scenario: Scenario,
  { dial, value }: Extract<ScenarioChange, { kind: 'value' }>,
  changes: readonly ScenarioChange[],
): Scenario {
  const changed = PARAMETERS[dial].write(scenario, value);
  if (dial !== 'replicas' && dial !== 'sentinels') return changed;
  const legacy = changeCount(scenario.deployment, dial, value);
  if ('refusal' in legacy) return changed;
  const [names, stored] = [namesInUse(changed.deployment), stringifyWithMaps(changes)];
  const isLegacy = namesInUse(legacy.deployment).some(
    (name) => !names.includes(name) && stored.includes(JSON.stringify(name)),
  );
  return isLegacy ? { ...scenario, deployment: legacy.deployment } : changed;
}

export function applyChanges(prepared: PreparedRun, changes: readonly ScenarioChange[]): PreparedRun {
  let { scenario } = prepared;
  for (const change of changes) {
    if (change.kind === 'value') scenario = withValue(scenario, change, changes);
    else if (change.kind === 'without')
      scenario = { ...scenario, deployment: withoutNode(scenario.deployment, change.node) };
    else scenario = { ...scenario, timeline: sortByTime([...scenario.timeline, ...change.entries]) };
  }
  return { ...prepared, scenario };
}

/**
 * Whether a node can be removed: it must be a replica or one of several Sentinels, and the scenario must not
 * refer to it. A pod would come back.
 */
export function canRemoveNode({ deployment, clients, timeline, expect }: Scenario, node: string): boolean {
  const { redis, sentinels } = deployment;
  const isReplica = redis.some(({ name, config }) => name === node && config.replicaof !== null);
  const isOneOfSeveral = sentinels.length > 1 && sentinels.some(({ name }) => name === node);
  return (
    deployment.kubernetes === undefined &&
    (isReplica || isOneOfSeveral) &&
    !stringifyWithMaps([clients, timeline, expect]).includes(JSON.stringify(node))
  );
}

const sortByTime = (entries: readonly TimelineEntry[]) => [...entries].sort((a, b) => a.atUs - b.atUs);

export function describeChange(change: ScenarioChange): string {
  if (change.kind === 'entries')
    return formatList(
      change.entries.map((entry) => `at ${formatTime(entry.atUs / 1000)} ${timelineEntryText(entry)}`),
    );
  if (change.kind === 'without') return `without ${change.node}`;
  const { label, text, choices } = PARAMETERS[change.dial];
  const value = text(change.value);
  // The text of a node count names the nodes.
  return choices.length === 0 ? value : `${label} ${value}`;
}
