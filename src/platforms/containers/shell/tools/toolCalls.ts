/** What most tools have in common: checked options, and input from files. */

import type { ParsedOptions } from '../../../../util/parsing/commandOptions.ts';
import { readOptions } from '../common/optionTable.ts';
import { isMissingFile, reasonOf, refuse, requireKnown, UnknownData } from '../common/shellErrors.ts';
import type { ExecResult } from '../execResult.ts';
import type { ShellProcess, Tool, ToolContext } from '../scriptHost.ts';

export type OptionTool = (
  options: ParsedOptions,
  context: ToolContext,
  process: ShellProcess,
) => ExecResult | Promise<ExecResult>;

/** Whether the tools are BusyBox's. An Alpine image may install GNU's. */
export function isBusybox({ host: { container } }: ShellProcess, name: string): boolean {
  const gnuPackage = /grep|sed/.exec(name)?.[0] ?? { xargs: 'findutils', awk: 'gawk' }[name] ?? 'coreutils';
  return (
    container.isAlpine &&
    !new RegExp(`\\bapk (?:[^;&|\\n]|\\\\\\n)*\\s${gnuPackage}\\b`).test(container.installed)
  );
}

export const withOptions =
  (tool: OptionTool): Tool =>
  (args, context, process) =>
    tool(readOptions(context.name, args, !isBusybox(process, context.name)), context, process);

export interface Input {
  readonly path: string;
  readonly text: string;
}

/** Reads the files, or standard input if there are none. */
export async function readInputs(
  paths: readonly string[],
  context: ToolContext,
): Promise<[Input[], errors: string]> {
  const { fs, cwd, name } = context;
  const inputs: Input[] = [];
  let errors = '';
  for (const path of paths.length === 0 ? ['-'] : paths) {
    try {
      if (path === '') errors += `${name}: '': No such file or directory\n`;
      else
        inputs.push({
          path,
          text: path === '-' ? context.stdin : await fs.readFile(fs.resolvePath(cwd, path)),
        });
    } catch (error) {
      const reason = reasonOf(error);
      if (!isMissingFile(error) && !/^(?:cat|sed)$/.test(name))
        refuse(`${name} on a folder or a binary file`);
      errors += `${name}: ${path}: ${reason}\n`;
    }
  }
  if (!/^(?:cat|sed)$/.test(name)) for (const { text } of inputs) requireKnown(text.replace(/^#.*/gm, ''));
  return [inputs, errors];
}

export function linesOf(text: string, end = '\n'): string[] {
  const lines = text.split(end);
  return lines.at(-1) === '' ? lines.slice(0, -1) : lines;
}

export const joinLines = (lines: readonly string[]): string => lines.map((line) => `${line}\n`).join('');

export const countOf = (text: string): number =>
  /^[-+]?\d+$/.test(text) ? Number(text) : refuse('an option whose count is no plain number');

/** For output whose layout or figures are made up: a reader may see it, but a script must not rely on it. */
export function onlyShown({ use, streams }: ShellProcess, what: string): void {
  if (use.isPiped && !streams[1]?.isDiscarded) throw new UnknownData(`the output of ${what}`);
}
