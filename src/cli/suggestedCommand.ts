/** Builds the commands that reports suggest, so that they load the target exactly as the user did. */
import { type LoadOptions, loadOptionsToArgs } from '../domain/deployment/loadOptions.ts';
import { shellCommand } from '../util/text/shellCommand.ts';

type Target = LoadOptions & { readonly target: string };

/** The target and its load options. */
export function targetArgs(request: Target): string[] {
  return [request.target, ...loadOptionsToArgs(request)];
}

/** The words of `sentinelsim NAME TARGET`, the load options and `more`. */
export function suggestedArgs(name: string, request: Target, more: readonly string[] = []): string[] {
  return ['sentinelsim', name, ...targetArgs(request), ...more];
}

/** `suggestedArgs` as a line to paste. */
export function suggestedCommand(name: string, request: Target, more: readonly string[] = []): string {
  return shellCommand(suggestedArgs(name, request, more));
}
