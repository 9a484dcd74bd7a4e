/** A `kubectl` call, and how it ends early. */
import type { Kubernetes } from '../../../../../domain/deployment/platforms/kubernetes.ts';
import { parseGoDurationMs } from '../../../../../util/parsing/goDuration.ts';
import type { DockerHost } from '../../dockerHost.ts';
import {
  type CommandCall,
  type CommandResult,
  optionOf,
  type ParsedOptions,
} from '../../shell/hostCommand.ts';

export interface KubectlRequest {
  readonly host: DockerHost;
  readonly kubernetes: Kubernetes;
  readonly call: CommandCall;
  readonly options: ParsedOptions;
  /** The operands after the subcommand, up to `--`. */
  readonly operands: readonly string[];
  /** The words after `--`. */
  readonly command: readonly string[];
}

export type KubectlSubcommand = (request: KubectlRequest) => CommandResult | Promise<CommandResult>;

/** kubectl prints the message and exits with 1. */
export class KubectlError extends Error {}

export class NotFoundError extends KubectlError {}

/** The call is skipped. The message completes "sentinelsim does not simulate". */
export class Unsimulated extends Error {}

/** How long a user waits for a command that has no time-out. */
const PATIENCE_MS = 900_000;

/** Advances time until the condition holds. Returns false if `--timeout` expires first. */
export function waitUntil(
  { host, options }: KubectlRequest,
  condition: () => boolean,
  defaultMs = PATIENCE_MS,
): boolean {
  const text = optionOf(options, 'timeout');
  const timeoutMs = text === undefined ? defaultMs : parseGoDurationMs(text);
  if (timeoutMs === null) throw new KubectlError(`error: invalid argument "${text}" for "--timeout" flag`);
  return host.runtime.advanceUntil(condition, timeoutMs > 0 ? Math.min(timeoutMs, PATIENCE_MS) : defaultMs);
}
