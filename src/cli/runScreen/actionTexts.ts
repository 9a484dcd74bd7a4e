/** The words for a restart and for a command, in the story and in the grid of nodes. */

import { endsProcess } from '../../domain/runResult/actions/classifyActions.ts';
import type { RespJson, RunAction } from '../../domain/runResult/runDocument.ts';
import { type Predicate, regular } from '../../domain/scenario/actionMeaning.ts';
import { changesMembership } from '../../domain/scenario/actionTable.ts';
import {
  demotedAfter,
  type EventContext,
  findEventNear,
  findRedisNode,
  promotedAfter,
  startsAsReplica,
} from '../../explain/eventContext.ts';
import { escapeLine } from '../../util/text/escapes.ts';
import { formatDowntime, pluralize } from '../../util/text/format.ts';
import { joinShown } from '../../util/text/shownWords.ts';

/** Array replies with at most this many simple items are shown in full. */
const MAX_REPLY_ITEMS = 3;

/** Describes the restart of a master that was replaced meanwhile. Null for any other restart. */
export function restartPredicate(context: EventContext, node: string, at: number): Predicate | null {
  if (context.deployment?.kubernetes !== undefined) return null;
  const { actions, startUp, events } = context.document;
  const earlier = actions.filter(({ t, args }) => t <= at && args.includes(node));
  if (earlier.findLast((each) => changesMembership(each.do))?.do === 'remove-node')
    return ['was', 'were', ' removed, so start does nothing'];
  const hasEnded =
    earlier.some(endsProcess) ||
    [...startUp, ...events].some((each) => each.node === node && each.event === 'exited' && each.t <= at);
  if (!hasEnded) return ['has', 'have', ' not stopped, so start does nothing'];
  const lastChange = context.document.failovers.findLast(
    ({ from, to, promotedAt }) => (from === node || to === node) && promotedAt !== null && promotedAt <= at,
  );
  const demotedAt = demotedAfter(context, node, at);
  if (lastChange?.from !== node || (demotedAt !== null && demotedAt - at < 1000)) return null;
  if (findEventNear(context, 'fatal-config', node, at, 1000) !== undefined) return null;
  if (findRedisNode(context, node)?.told === 'by-sentinels')
    return regular('restart', '; its start script gets the current master from Sentinel');
  if (startsAsReplica(context, node, at)) return regular('restart', ' as a replica');
  const promotedAt = promotedAfter(context, node, at);
  if (promotedAt !== null && promotedAt < (demotedAt ?? Infinity))
    return regular(
      'restart',
      ` as a master, and Sentinel accepts it ${formatDowntime(promotedAt - at)} later`,
    );
  const isSuccessorGone = actions.some(
    (each) =>
      each.t > lastChange.promotedAt! &&
      each.t <= at &&
      endsProcess(each) &&
      each.args.includes(lastChange.to!),
  );
  return regular('restart', ` as a ${isSuccessorGone ? '' : 'second '}master${writesNote(context, node)}`);
}

function writesNote(context: EventContext, node: string): string {
  const config = findRedisNode(context, node)?.config;
  if (config === undefined) return '';
  return config.minReplicasToWrite > 0 ? '; min-replicas-to-write blocks its writes' : ' and accepts writes';
}

/** The words of a `command` action, and its reply. */
export function commandText({ args, reply }: RunAction): string {
  return `${escapeLine(joinShown(args.slice(1).map(String)))}${reply === undefined ? '' : ` → ${replyText(reply)}`}`;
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
