/** The actions of a run that did not take effect, and their words in reports. */

import { uniqBy } from 'es-toolkit';
import { formatList } from '../../../util/text/format.ts';
import { toMs } from '../../../util/time.ts';
import type { Action, Scenario, TimelineEntry } from '../../scenario/scenario.ts';
import type { IneffectiveAction, RunDocument } from '../runDocument.ts';

const TEXTS: Readonly<Record<IneffectiveAction['reason'], (node: string, by: string) => string>> = {
  budget: (pod, budget) => `The drain does not evict ${pod}: the disruption budget ${budget} blocks it.`,
  'several-budgets': (pod, budgets) =>
    `The drain does not evict ${pod}: several disruption budgets select it (${budgets}).`,
  'no-backup': (node) => `The restore has no effect: ${node} has no such RDB file.`,
  'not-loaded': (node) => `The restore has no effect: ${node} does not complete a start after it.`,
  'aof-loaded': (node) => `The restored backup is never loaded: ${node} starts from its AOF.`,
  'file-replaced': (node) =>
    `The restored backup is never loaded: it is gone or overwritten when ${node} starts.`,
  'other-master': (node, master) =>
    `The restore of ${node} is discarded: ${master} is the master, with its own data.`,
  rejected: (node, code) => `The planned failover has no effect: ${node} rejects it with ${code}.`,
  'no-promotion': () => 'The planned failover has no effect: no replica is promoted.',
  demoted: (node) => `The planned failover is undone: ${node} is promoted, but does not stay the master.`,
};

export function ineffectiveActionText({ reason, node, by = [] }: IneffectiveAction): string {
  return TEXTS[reason](node, formatList([...by]));
}

export const INEFFECTIVE_REASONS = Object.keys(TEXTS) as IneffectiveAction['reason'][];

/** The first with each reason. */
export function distinctActions(actions: readonly IneffectiveAction[]): IneffectiveAction[] {
  return uniqBy(actions, ({ reason }) => reason);
}

/** Kept outside the entries, because a random run must equal its saved scenario. */
const drawnActions = new WeakSet<Action>();

export function markAsDrawn(entries: readonly TimelineEntry[]): void {
  for (const { verb } of entries) drawnActions.add(verb);
}

/** Leaves out the actions that were drawn at random, of which nobody expects an effect. */
export function intendedActionsOf(
  { ineffectiveActions = [] }: Pick<RunDocument, 'ineffectiveActions'>,
  { timeline }: Scenario,
): IneffectiveAction[] {
  return ineffectiveActions.filter(({ t, action }) => {
    const entries = timeline.filter(
      ({ atUs, verb }) => toMs(atUs) === t && (action === 'failover' ? 'words' in verb : verb.do === action),
    );
    return entries.length === 0 || entries.some(({ verb }) => !drawnActions.has(verb));
  });
}
