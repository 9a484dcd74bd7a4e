/** Builds the commands that reports suggest, so that they load the target exactly as the user did. */
import type { LoadOptions } from '../domain/deployment/loadOptions.ts';
import { loadOptionsToArgs } from '../domain/scenario/shownOptions.ts';
import { shellCommand } from '../util/text/shellCommand.ts';

type TargetOptions = LoadOptions & { readonly target: string };

/** The commands that a report on a `--fault` suggests, and that choose their faults themselves. */
const WITHOUT_FAULT = ['check', 'survive'];

/** The target and its load options. */
export function targetArgs(request: TargetOptions): string[] {
  return [request.target, ...loadOptionsToArgs(request)];
}

/** The words of `sentinelsim NAME TARGET`, the load options and `more`. */
export function suggestedArgs(name: string, request: TargetOptions, more: readonly string[] = []): string[] {
  const options = WITHOUT_FAULT.includes(name) ? { ...request, fault: [] } : request;
  return ['sentinelsim', name, ...targetArgs(options), ...more];
}

/** `suggestedArgs` as a line to paste. */
export function suggestedCommand(name: string, request: TargetOptions, more: readonly string[] = []): string {
  return shellCommand(suggestedArgs(name, request, more));
}
