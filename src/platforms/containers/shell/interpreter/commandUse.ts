/** How a script uses a command, which the syntax tree shows and the command itself cannot see. */
import { memoize } from '../../../../util/memoize.ts';
import {
  type CommandNode,
  literalOf,
  type ParsedScript,
  type Pipeline,
  type Statement,
  type SyntaxNode,
  walk,
} from './syntax.ts';

/** A command passes this on to the functions, scripts and programs that it calls. */
export interface CommandUse {
  /** Standard output goes to a pipe, a file or a command substitution. */
  readonly isPiped: boolean;
  /** Standard input comes from a pipe or a redirection. */
  readonly hasInput: boolean;
  /** The script handles a failure: in the condition of `if`, `while` or `until`, or before `||`. */
  readonly isCondition: boolean;
}

export const PLAIN_USE: CommandUse = { isPiped: false, hasInput: false, isCondition: false };

const uses = new WeakMap<CommandNode, CommandUse>();

export function useOf(command: CommandNode, outer: CommandUse): CommandUse {
  const own = uses.get(command);
  if (own === undefined) return outer;
  return {
    isPiped: outer.isPiped || own.isPiped,
    hasInput: outer.hasInput || own.hasInput,
    isCondition: outer.isCondition || own.isCondition,
  };
}

export function redirectsOutput({ redirections }: CommandNode): boolean {
  return redirections.some(({ operator, fd }) => /^&?>/.test(operator) && (fd ?? 1) === 1);
}

/** Such as `tr -dc a-f < /dev/urandom`. */
export const isEndlessWriter = memoize((command: CommandNode): boolean => {
  if (command.type !== 'SimpleCommand') return false;
  const [name, ...words] = [...command.words, ...command.redirections.map(({ target }) => target)].map(
    literalOf,
  );
  return /^(?:cat|tr|base64)$/.test(name ?? '') && words.includes('/dev/urandom');
});

function notePipeline({ commands }: Pipeline, isCondition: boolean): void {
  for (const [index, command] of commands.entries()) {
    const isPiped = index < commands.length - 1 || redirectsOutput(command);
    const hasInput =
      index > 0 || command.redirections.some(({ operator, fd }) => operator[0] === '<' && (fd ?? 0) === 0);
    if (isPiped || hasInput || isCondition)
      uses.set(command, useOf(command, { isPiped, hasInput, isCondition }));
  }
}

/** Notes the use of the commands directly below a node. */
function noteNode(node: SyntaxNode): void {
  for (const { pipelines } of Array.isArray(node.condition) ? (node.condition as Statement[]) : [])
    for (const pipeline of pipelines) notePipeline(pipeline, true);
  if (node.type !== 'Statement') return;
  const { pipelines, operators } = node as unknown as Statement;
  for (const [index, pipeline] of pipelines.entries())
    notePipeline(pipeline, operators.includes('||', index));
}

export function noteUses(script: ParsedScript): void {
  walk(script, (node) => {
    noteNode(node);
    return true;
  });
}

/**
 * `endless`: `while true` without a way out, which the user ends. `retrying`: the same with `break`, `exit`
 * or `return`. `waiting`: the condition waits for something. `counting`: it counts or reads input.
 */
export type LoopKind = 'endless' | 'retrying' | 'waiting' | 'counting';

/** A `while` or `until` loop. Each execution of it is an object of its own. */
export interface LoopRun {
  readonly loop: Extract<CommandNode, { type: 'While' | 'Until' }>;
}

export function loopKindOf({ loop: { type, condition, body } }: LoopRun): LoopKind {
  const text = condition.map(({ sourceText }) => sourceText).join(';');
  if (type === 'Until' || !/^\s*(?:true|:|sleep \S+|\[+\s*(?:1|true)\s*\]+|\(\(\s*1\s*\)\))\s*$/.test(text))
    return /\s-(?:lt|le|gt|ge)\s|\(\(|\bread\b|\bgetopts\b/.test(text) ? 'counting' : 'waiting';
  let hasExit = false;
  walk(body, ({ type, value }) => {
    hasExit ||= type === 'Literal' && /^(?:break|exit|return)$/.test(String(value));
    return !hasExit;
  });
  return hasExit ? 'retrying' : 'endless';
}
