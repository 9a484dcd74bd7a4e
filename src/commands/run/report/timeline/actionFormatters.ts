/** Formats a scenario's actions as items of the report's timeline. */

import {
  demotedAfter,
  type EventContext,
  findEventNear,
  findRedisNode,
  promotedAfter,
  shortLabel,
} from '../../../../analysis/explain/eventContext.ts';
import {
  describeAction,
  endsProcess,
  meaningOf,
} from '../../../../domain/runResult/actions/classifyActions.ts';
import type { RespJson, RunAction } from '../../../../domain/runResult/runDocument.ts';
import type { ActionMeaning } from '../../../../domain/scenario/actionMeaning.ts';
import { changesMembership } from '../../../../domain/scenario/actionTable.ts';
import { escapeLine } from '../../../../util/text/escapes.ts';
import { formatDowntime, pluralize } from '../../../../util/text/format.ts';
import { createTimelineItem, type TimelineItem, type Tone } from './timelineRows.ts';

/** Array replies with at most this many simple items are shown in full. */
const MAX_REPLY_ITEMS = 3;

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
    const text = (action.do === 'start' ? restartText(context, node, action.t) : null) ?? defaultText;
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

/** Describes the restart of a master that was replaced meanwhile. Null for any other restart. */
export function restartText(context: EventContext, node: string, at: number): string | null {
  if (context.deployment?.kubernetes !== undefined) return null;
  const { actions, startUp, events } = context.document;
  const earlier = actions.filter(({ t, args }) => t <= at && args.includes(node));
  if (earlier.findLast((each) => changesMembership(each.do))?.do === 'remove-node')
    return 'was removed, so start does nothing';
  const hasEnded =
    earlier.some(endsProcess) ||
    [...startUp, ...events].some((each) => each.node === node && each.event === 'exited' && each.t <= at);
  if (!hasEnded) return 'has not stopped, so start does nothing';
  const lastChange = context.document.failovers.findLast(
    ({ from, to, promotedAt }) => (from === node || to === node) && promotedAt !== null && promotedAt <= at,
  );
  const demotedAt = demotedAfter(context, node, at);
  if (lastChange?.from !== node || (demotedAt !== null && demotedAt - at < 1000)) return null;
  if (findEventNear(context, 'fatal-config', node, at, 1000) !== undefined) return null;
  if (findRedisNode(context, node)?.told === 'by-sentinels')
    return 'restarts; its start script gets the current master from Sentinel';
  const promotedAt = promotedAfter(context, node, at);
  if (promotedAt !== null && promotedAt < (demotedAt ?? Infinity))
    return `restarts as a master, and Sentinel accepts it ${formatDowntime(promotedAt - at)} later`;
  return `restarts as a second master${writesNote(context, node)}`;
}

function writesNote(context: EventContext, node: string): string {
  const config = findRedisNode(context, node)?.config;
  if (config === undefined) return '';
  return config.minReplicasToWrite > 0 ? '; min-replicas-to-write blocks its writes' : ' and accepts writes';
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

/** The words of a `command` action, and its reply. */
export function commandText({ args, reply }: RunAction): string {
  return `${escapeLine(args.slice(1).join(' '))}${reply === undefined ? '' : ` → ${replyText(reply)}`}`;
}

function replyText(reply: RespJson): string {
  if (reply === null) return 'no reply within 1 s';
  const text = escapeLine(Array.isArray(reply) ? itemsText(reply) : linesText(String(reply)));
  return text.length > 60 ? `${text.slice(0, 57)}…` : text;
}

function itemsText(items: readonly RespJson[]): string {
  const isShort =
    items.length <= MAX_REPLY_ITEMS && items.every((each) => each !== null && !Array.isArray(each));
  return isShort ? items.join(' ') : pluralize(items.length, 'item');
}

function linesText(text: string): string {
  const lines = text.trimEnd().split('\n');
  return lines.length === 1 ? lines[0]! : pluralize(lines.length, 'line');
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
