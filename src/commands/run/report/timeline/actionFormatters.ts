/** Formats a scenario's actions as items of the report's timeline. */

import { type EventContext, findEventNear, shortLabel } from '../../../../analysis/explain/eventContext.ts';
import { commandText, restartPredicate } from '../../../../cli/runScreen/actionTexts.ts';
import {
  describeAction,
  endsProcess,
  meaningOf,
} from '../../../../domain/runResult/actions/classifyActions.ts';
import type { RunAction } from '../../../../domain/runResult/runDocument.ts';
import { type ActionMeaning, predicateText } from '../../../../domain/scenario/actionMeaning.ts';
import { createTimelineItem, type TimelineItem, type Tone } from './timelineRows.ts';

const TONES: Readonly<Record<ActionMeaning['effect'], Tone>> = {
  fault: 'bad',
  repair: 'good',
  change: 'warn',
  other: 'warn',
};

/** Appends the timeline items for an action, one per affected node. */
export function appendActionItems(context: EventContext, action: RunAction, items: TimelineItem[]): void {
  if (action.do === 'command') {
    appendCommandItem(action, items);
    return;
  }
  const nodes = action.args
    .flat()
    .filter((arg): arg is string => context.nodeLabels.shortNames.has(String(arg)));
  const meaning = meaningOf(action);
  const defaultText = describeAction(action, (name) => shortLabel(context, name));
  for (const node of nodes.length === 0 ? [''] : nodes) {
    const restart = action.do === 'start' ? restartPredicate(context, node, action.t) : null;
    const text = restart === null ? defaultText : predicateText(restart, 1);
    items.push(
      createTimelineItem({
        at: action.t,
        node,
        cell: meaning?.brief ?? action.do.slice(0, 7),
        tone: TONES[meaning?.effect ?? 'other'],
        life: meaning?.life ?? 'same',
        text,
        rank: 5,
        key: `action:${defaultText}`,
        windowMs: text === defaultText ? 5 : 0,
      }),
    );
  }
}

function appendCommandItem(action: RunAction, items: TimelineItem[]): void {
  const [node, ...args] = action.args.map(String);
  items.push(
    createTimelineItem({
      at: action.t,
      node: node ?? '',
      cell: 'command',
      tone: 'warn',
      text: commandText(action),
      rank: 5,
      key: `command:${action.t}:${node}:${args.join(' ')}`,
    }),
  );
}

/** True if a `ready` event only confirms a `start` action that the timeline already shows. */
export function isStartShown(context: EventContext, node: string, at: number): boolean {
  return context.document.actions.some(
    (action) =>
      action.do === 'start' &&
      action.pods === undefined &&
      action.args.flat().includes(node) &&
      at - action.t >= -1 &&
      at - action.t < 3000,
  );
}

/**
 * True if a replica's lost link follows from a fault, start or role change that the timeline already shows.
 */
export function isLinkLossExplained(context: EventContext, at: number): boolean {
  const byFault = context.document.actions.some(
    (action) => (action.do === 'start' || endsProcess(action)) && at >= action.t - 1 && at - action.t < 500,
  );
  return byFault || findEventNear(context, 'role-changed', null, at, 20) !== undefined;
}
