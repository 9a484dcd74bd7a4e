/**
 * The `entrypoint` arguments of a service followed by its `command` arguments, without the image's defaults.
 */
import type { ComposeService } from './composeProject.ts';

export function serviceArgs({
  entrypoint,
  command,
}: Pick<ComposeService, 'entrypoint' | 'command'>): readonly string[] {
  return [...(entrypoint?.words ?? []), ...(command?.words ?? [])];
}
