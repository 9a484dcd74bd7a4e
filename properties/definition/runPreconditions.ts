/**
 * Preconditions under which a property can be checked, with their descriptions. Except on pods, each depends
 * only on the scenario, so it is decided before the run.
 */

import type { EventName } from '../../models/events.ts';
import { isReadOnlyCommand } from '../../models/redis/syntax/readOnlyCommands.ts';
import type { SentinelNode } from '../../src/domain/deployment/deployment.ts';
import { actionRowOf, isAbruptEnd } from '../../src/domain/scenario/actionTable.ts';
import {
  type Action,
  type NetworkPlan,
  type Scenario,
  startsNodes,
  type TimelineEntry,
} from '../../src/domain/scenario/scenario.ts';
import { convergenceMs, entryEndUs, minDurationUs } from '../../src/domain/scenario/timeSpans.ts';
import { isScriptedNode } from '../../src/simulation/run/scriptedNodes.ts';
import type { PreconditionText } from './precondition.ts';

export const PRECONDITIONS = {
  always: 'Under any fault or command.',
  unattended:
    'Until the first command that does more than read, full disk or DNS fault. Every Sentinel must be able to write its config file. With container scripts, until one restarts a Sentinel, or a pod or container begins to stop or restarts.',
  calm: 'Until the first action other than a crash, host down or start. The network must lose no packets. On pods, until a pod or container begins to stop or restarts.',
  healed: 'The run lasts until the cluster has had time to converge after the last action.',
} as const;

export type RunPrecondition = keyof typeof PRECONDITIONS;

/** All preconditions of a property, beginning with the part of a run in which it is checked. */
export function preconditionsOf({
  arena,
  preconditions = [],
}: {
  readonly arena: RunPrecondition;
  readonly preconditions?: readonly PreconditionText[];
}): PreconditionText[] {
  return [...(arena === 'always' ? [] : [{ name: arena, text: PRECONDITIONS[arena] }]), ...preconditions];
}

function isLossless({ lossPerMillion = 0, overrides }: NetworkPlan): boolean {
  return lossPerMillion === 0 && overrides.every(({ lossPerMillion: own = 0 }) => own === 0);
}

function haveWritableConfigs(nodes: readonly SentinelNode[]): boolean {
  return nodes.every(({ configFile }) => configFile === 'writable');
}

/** The entries of the timeline, without the commands that only read. */
export function changingEntriesOf({ timeline }: Scenario): TimelineEntry[] {
  return timeline.filter(({ verb }) => verb.do !== 'command' || !isReadOnlyCommand(verb.words));
}

function hasTimeToConverge(scenario: Scenario): boolean {
  const { deployment, timeline } = scenario;
  const endsUs = timeline.map(entryEndUs);
  return (
    timeline.length > 0 && minDurationUs(scenario) - Math.max(...endsUs) >= 1000 * convergenceMs(deployment)
  );
}

/**
 * Time at which the precondition stops holding, in microseconds after time zero. 0 if it never holds,
 * infinity if it holds throughout.
 */
export function preconditionEndUs(precondition: RunPrecondition, scenario: Scenario): number {
  const { network, deployment } = scenario;
  const timeline = changingEntriesOf(scenario);
  const firstActionUs = (breaksPrecondition: (verb: Action) => boolean) =>
    timeline.find(({ verb }) => breaksPrecondition(verb))?.atUs ?? Number.POSITIVE_INFINITY;
  // A start script may write a new config file, without the Sentinel's id and epoch.
  const hasScriptedSentinels = deployment.sentinels.some(({ name }) => isScriptedNode(deployment, name));
  switch (precondition) {
    case 'always':
      return Number.POSITIVE_INFINITY;
    case 'unattended':
      return haveWritableConfigs(deployment.sentinels)
        ? firstActionUs(
            (verb) => actionRowOf(verb.do).isAttended || (startsNodes(verb) && hasScriptedSentinels),
          )
        : 0;
    case 'calm':
      return isLossless(network) ? firstActionUs((verb) => !isAbruptEnd(verb.do) && verb.do !== 'start') : 0;
    case 'healed':
      return hasTimeToConverge({ ...scenario, timeline }) ? Number.POSITIVE_INFINITY : 0;
  }
}

/** After these events a pod's hooks or start scripts run, which may send any command and rewrite any file. */
export const POD_SCRIPT_EVENTS: ReadonlySet<EventName> = new Set([
  'pod-terminating',
  'pod-evicted',
  'probe-failed',
  'pod-started',
  'container-restarted',
]);

/**
 * The events that end the precondition during a run, at a time that the scenario does not give. Null if none
 * do.
 */
export function eventsThatEnd(
  precondition: RunPrecondition,
  { deployment }: Scenario,
): ReadonlySet<EventName> | null {
  const isAffected = precondition === 'unattended' || precondition === 'calm';
  return isAffected && deployment.kubernetes !== undefined ? POD_SCRIPT_EVENTS : null;
}
