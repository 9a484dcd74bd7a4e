/** How the timeline's own actions are told: what the scenario did to whom. */

import {
  demotedAfter,
  lostMastership,
  near,
  promotedAfter,
  redisNode,
  type StoryContext,
  short,
} from '../../../../analysis/explain/context.ts';
import { endsProcess, happening, meaningOf } from '../../../../domain/document/actions/actions.ts';
import type { RespJson, RunAction } from '../../../../domain/document/runDocument.ts';
import type { Meaning } from '../../../../domain/scenario/meaning.ts';
import { count, span } from '../../../../util/text/numbers.ts';
import { type Item, item, type Tone } from './rows.ts';

/** A reply of up to so many texts is shown whole. */
const SHOWN_ITEMS = 3;

const TONES: Readonly<Record<Meaning['effect'], Tone>> = {
  fault: 'bad',
  repair: 'good',
  change: 'warn',
  other: 'warn',
};

/** Appends what this action shows in the timeline. */
export function tellAction(context: StoryContext, action: RunAction, into: Item[]): void {
  if (action.do === 'command') {
    tellCommand(action, into);
    return;
  }
  const nodes = action.args.flat().filter((arg): arg is string => context.cast.shortNames.has(String(arg)));
  const meaning = meaningOf(action);
  const usual = happening(action, (name) => short(context, name));
  for (const node of nodes.length === 0 ? [''] : nodes) {
    const text = action.do === 'start' ? startText(context, action, node, usual) : usual;
    into.push(
      item({
        at: action.t,
        node,
        cell: meaning?.brief ?? action.do.slice(0, 7),
        tone: TONES[meaning?.effect ?? 'other'],
        life: meaning?.life ?? 'same',
        text,
        rank: 5,
        key: `action:${usual}`,
        windowMs: text === usual ? 5 : 0,
      }),
    );
  }
}

function startText(context: StoryContext, action: RunAction, node: string, usual: string): string {
  const lost = lostMastership(context, node, action.t);
  const demoted = demotedAfter(context, node, action.t);
  if (lost === undefined || (demoted !== null && demoted - action.t < 1000)) return usual;
  if (redisNode(context, node)?.told === 'by-sentinels')
    return 'its script asks who is master, and follows it';
  const promoted = promotedAfter(context, node, action.t);
  if (promoted !== null && promoted < (demoted ?? Infinity)) {
    return `back as a second master, promoted ${span(promoted - action.t)} later`;
  }
  return `back as a second master ${demoted === null ? 'to the end' : `for ${span(demoted - action.t)}`}${writesNote(context, node)}`;
}

function writesNote(context: StoryContext, node: string): string {
  const config = redisNode(context, node)?.config;
  if (config === undefined) return '';
  return config.minReplicasToWrite > 0 ? '; having no replicas, it refuses writes' : ' that accepts writes';
}

function tellCommand(action: RunAction, into: Item[]): void {
  const [node, ...words] = action.args.map(String);
  const reply = action.reply === undefined ? '' : ` → ${replyText(action.reply)}`;
  into.push(
    item({
      at: action.t,
      node: node ?? '',
      cell: 'command',
      tone: 'warn',
      text: `${words.join(' ')}${reply}`,
      rank: 5,
      key: `command:${action.t}:${node}:${words.join(' ')}`,
    }),
  );
}

function replyText(reply: RespJson): string {
  if (reply === null) return 'no reply within 1 s';
  const text = Array.isArray(reply) ? itemsText(reply) : linesText(String(reply));
  return text.length > 60 ? `${text.slice(0, 57)}…` : text;
}

function itemsText(items: readonly RespJson[]): string {
  const short = items.length <= SHOWN_ITEMS && items.every((each) => each !== null && !Array.isArray(each));
  return short ? items.join(' ') : count(items.length, 'item');
}

function linesText(text: string): string {
  const lines = text.trimEnd().split('\n');
  return lines.length === 1 ? lines[0]! : count(lines.length, 'line');
}

/** True when a `ready` only says that the `start` just told has worked. */
export function isStartTold(context: StoryContext, node: string, at: number): boolean {
  return context.document.actions.some(
    (action) =>
      action.do === 'start' &&
      action.args.flat().includes(node) &&
      at - action.t >= -1 &&
      at - action.t < 3000,
  );
}

/** True when the link loss of a replica follows from a fault that the row above told. */
export function isExplainedLoss(context: StoryContext, at: number): boolean {
  const byFault = context.document.actions.some(
    (action) => (action.do === 'start' || endsProcess(action)) && at >= action.t - 1 && at - action.t < 500,
  );
  return byFault || near(context, 'role-changed', null, at, 20) !== undefined;
}
