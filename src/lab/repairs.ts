/** The actions that end the lasting faults of a node. */

import { groupsOf } from '../domain/deployment/placement.ts';
import { linkOverridesOf } from '../domain/scenario/runConditions.ts';
import type { Action, Scenario, TimelineEntry } from '../domain/scenario/scenario.ts';
import { PARAMETERS } from './parameters.ts';

const REPAIRS = [
  {
    label: 'Resume',
    fault: 'pause',
    repair: 'resume',
    alsoEndedBy: ['kill', 'stop', 'power-off', 'crash-container', 'delete-pod'],
  },
  { label: 'Reconnect', fault: 'isolate', repair: 'rejoin', alsoEndedBy: [] },
] as const;

export interface RepairAction {
  readonly label: string;
  readonly fault: Action['do'];
  readonly action: Action;
}

export function repairsOf(node: string, timeline: readonly TimelineEntry[], nowUs: number): RepairAction[] {
  return REPAIRS.flatMap(({ label, fault, repair, alsoEndedBy }) => {
    const verbs: readonly string[] = [fault, repair, ...alsoEndedBy];
    const last = timeline.findLast(
      ({ atUs, verb }) =>
        atUs <= nowUs && verbs.includes(verb.do) && 'target' in verb && verb.target.includes(node),
    )?.verb;
    const isLasting = last?.do === fault && 'forUs' in last && last.forUs === null;
    return isLasting ? { label, fault, action: { do: repair, target: [node] } } : [];
  });
}

/** The latency between two nodes at the start. */
export function initialLatencyUs(scenario: Scenario, node: string, peer: string): number {
  const groups = groupsOf(scenario.deployment);
  const has = (names: readonly string[], name: string): boolean =>
    names.some((each) => each === name || groups.get(each)?.includes(name));
  const link = linkOverridesOf(scenario).findLast(
    ({ between: [a, b], latencyUs }) =>
      latencyUs !== undefined && ((has(a, node) && has(b, peer)) || (has(a, peer) && has(b, node))),
  );
  return link?.latencyUs ?? PARAMETERS.latency.read(scenario);
}
