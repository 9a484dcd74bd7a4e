/** The commands of a runbook as a report shows them. They come from the syntax tree, so no variable has a value. */

import { shownCommand, shownLine } from '../../../domain/shown/shownCommand.ts';
import { parseScript } from '../../../platforms/containers/shell/interpreter/parser.ts';
import {
  type Assignment,
  type CommandNode,
  literalOf,
  type Pipeline,
  type ShellWord,
  type Statement,
  walk,
} from '../../../platforms/containers/shell/interpreter/syntax.ts';
import { splitRedisArgs } from '../../../util/text/redisCliQuoting.ts';
import { OMITTED } from '../../../util/text/shownWords.ts';
import { shownCall } from '../host/commands/shownCall.ts';
import type { CommandLine, Runbook, RunbookStep } from '../parser/runbook.ts';

/** The internal commands that open redis-cli where the document shows only a prompt. */
const OPENS_CLI = /^at-(?:the-master|a-sentinel)$/;

function wordOf(word: ShellWord | Assignment): string {
  if ('name' in word) return OMITTED;
  const [part, ...others] = word;
  if (part?.type === 'DoubleQuoted' && others.length === 0) return wordOf(part.parts);
  if (part?.type === 'ParameterExpansion' && others.length === 0) return `$${part.parameter}`;
  return literalOf(word) ?? OMITTED;
}

/** What a here-document types into redis-cli or a shell. */
function shownInput({ redirections }: CommandNode, call: readonly string[]): string[] {
  const input: string | null = literalOf(
    redirections.find(({ operator }) => /^<<-?$/.test(operator))?.target,
  );
  if (!input) return [];
  if (/^(?:ba)?sh$/.test(call.at(-1)!)) return [shownScript(input)];
  if (!call.some((word) => word.endsWith('-cli')) || call.includes('-x')) return [];
  const lines: string[] = input.split('\n').filter((line) => line.trim() !== '');
  return lines.map((line) => shownLine(shownCommand(splitRedisArgs(line) ?? [OMITTED])));
}

function shownSimpleCommand(command: CommandNode): string[] {
  if (command.type !== 'SimpleCommand' || command.words.length === 0) return [];
  const words: string[] = command.words.map(wordOf);
  const call: string[] = OPENS_CLI.test(words[0]!) ? ['redis-cli'] : shownCall(words, shownScript);
  const input: string[] = shownInput(command, call);
  return [input.length === 0 ? shownLine(call) : `${shownLine(call)} << ${input.join('; ')}`];
}

function shownPipeline({ commands }: Pipeline): string[] {
  const shown: string[] = commands.flatMap(shownSimpleCommand);
  return shown.every((text) => text === OMITTED) ? [] : [shown.join(' | ')];
}

/** The pipelines below a node of the tree. Those of a substitution get the line of their statement. */
function pipelinesIn(tree: unknown, outerLine?: number): CommandLine[] {
  const found: CommandLine[] = [];
  let line: number = outerLine ?? 1;
  walk(tree, (node) => {
    if (node.type === 'Statement') line = outerLine ?? (node as unknown as Statement).line;
    if ('commands' in node)
      found.push(...shownPipeline(node as unknown as Pipeline).map((text) => ({ line, text })));
    if (!('statements' in node)) return true;
    found.push(...pipelinesIn(node.statements, line));
    return false;
  });
  return found;
}

export function shownScript(script: string): string {
  const texts: string[] = pipelinesIn(parseScript(script, 'bash').statements).map(({ text }) => text);
  return texts.join('; ') || OMITTED;
}

/** One entry for each line on which a known command starts. */
export function shownCommandsOf({ kind, text }: Runbook, step: RunbookStep): CommandLine[] {
  if (step.skipReason !== null) return [];
  // A step of a script may be a part of a function or a branch.
  const script: string = kind === 'script' ? text : step.lines.map((each) => each.text).join('\n');
  const byLine = new Map<number, string[]>();
  for (const found of pipelinesIn(parseScript(script, 'bash').statements)) {
    const own: CommandLine | undefined =
      kind === 'script' ? step.lines.find(({ line }) => line === found.line) : step.lines[found.line - 1];
    if (own === undefined || own.written !== undefined) continue;
    byLine.set(own.line, [...(byLine.get(own.line) ?? []), found.text]);
  }
  return [...byLine].map(([line, texts]) => ({ line, text: texts.join('; ') }));
}
