/** `--fault` and `--require`, which mean the same in every command that takes them. */

import type { Command } from 'commander';
import { type Output, printToStderr } from '../printing.ts';
import { collectFilledIn, collectRepeated } from './deploymentOptions.ts';

export interface RequireOption {
  /** Thresholds such as `downtime within 15s`. */
  readonly require?: readonly string[];
}

export function addFaultOption(command: Command): Command {
  return command.option(
    '--fault <text>',
    'simulate this fault, such as "pause @master for 8s" (repeatable)',
    collectFilledIn,
  );
}

export function addQuestionOptions(command: Command): Command {
  return addFaultOption(command).option(
    '--require <text>',
    'a threshold, such as "downtime within 15s" (repeatable)',
    collectRepeated,
  );
}

/** Converts the thresholds back to arguments, for a suggested command. */
export function requireArgs({ require = [] }: RequireOption): readonly string[] {
  return require.flatMap((text) => ['--require', text]);
}

/** For a `mode` of a command that only looks something up. */
export function warnOfUnusedQuestion(
  output: Output,
  { fault, require }: RequireOption & { readonly fault?: readonly string[] },
  mode: string,
): void {
  if (fault?.length || require?.length)
    printToStderr(output, `warning: ${mode} simulates nothing, so --fault and --require have no effect.`);
}
