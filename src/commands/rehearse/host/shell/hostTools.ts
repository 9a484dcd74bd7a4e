/** Makes the commands of the simulated host available to the shell as tools. */
import type { Invocation } from '../../../../containers/container.ts';
import { createProcessFileSystem } from '../../../../containers/shell/interpreter/processFileSystem.ts';
import type { ShellProcess, Tool } from '../../../../containers/shell/scriptHost.ts';
import { invocationOf } from '../../../../containers/shell/tools/processTools.ts';
import type { CommandCall, ShellCommand } from './hostCommand.ts';

export function commandCallOf(call: Invocation, process: ShellProcess): CommandCall {
  const { isPiped, hasInput, isCondition } = process.use;
  return {
    args: call.words.slice(1),
    stdin: call.input,
    env: Object.fromEntries(call.environment),
    cwd: call.folder,
    fs: createProcessFileSystem(process),
    isStdoutTty: !isPiped,
    // `TYPED` marks a here-document that stands for what a reader types at a prompt.
    isStdinTty: !hasInput || call.environment.has('TYPED'),
    isCondition,
    remainingUs: process.remainingUs,
    run: (text, input = '', folder = call.folder) =>
      process.runProgram({ ...call, words: ['bash', '-c', text], input, folder }),
  };
}

export function toolOf(name: string, command: ShellCommand): Tool {
  return (args, context, process) =>
    command(commandCallOf(invocationOf([name, ...args], context, process), process));
}
