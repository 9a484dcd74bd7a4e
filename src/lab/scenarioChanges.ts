import { timelineEntryText } from '../domain/runResult/actions/timelineEntryText.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import type { Scenario, TimelineEntry } from '../domain/scenario/scenario.ts';
import { formatList, formatTime } from '../util/text/format.ts';
import { stringifyWithMaps } from '../util/text/jsonWithMaps.ts';
import { PARAMETERS, type ParameterName } from './parameters.ts';

export interface ValueChange {
  readonly kind: 'value';
  readonly dial: ParameterName;
  readonly value: number;
}

export type ScenarioChange =
  | ValueChange
  | { readonly kind: 'seed'; readonly seed: number }
  | { readonly kind: 'entries'; readonly entries: readonly TimelineEntry[] }
  /** Removes the node from the deployment for the whole run. */
  | { readonly kind: 'without'; readonly node: string };

export interface EditedRun {
  readonly prepared: PreparedRun;
  readonly seed: number;
  /** All that the user has made and not undone. */
  readonly edits: readonly ScenarioChange[];
  /** What is in force of them. */
  readonly changes: readonly ScenarioChange[];
  /** The actions whose node the last edit has removed, or that the scenario lacks. */
  readonly removed: readonly ScenarioChange[];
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

export function describeChange(change: ScenarioChange): string {
  if (change.kind === 'entries')
    return formatList(
      change.entries.map((entry) => `at ${formatTime(entry.atUs / 1000)} ${timelineEntryText(entry)}`),
    );
  if (change.kind === 'without') return `without ${change.node}`;
  if (change.kind === 'seed') return `seed ${change.seed}`;
  const { label, text, choices } = PARAMETERS[change.dial];
  const value = text(change.value);
  // The text of a node count names the nodes.
  return choices.length === 0 ? value : `${label} ${value}`;
}
