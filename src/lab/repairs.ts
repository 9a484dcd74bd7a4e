/** The actions that end the lasting faults of a node. */

import type { Action, TimelineEntry } from '../domain/scenario/scenario.ts';

const REPAIRS = [
  {
    label: 'Resume',
    fault: 'pause',
    repair: 'resume',
    alsoEndedBy: ['kill', 'power-off', 'crash-container', 'delete-pod'],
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
