/** What a service itself says that its containers call: its entry point, then its command. */
import type { ComposeService } from './project.ts';

export function ownWords({
  entrypoint,
  command,
}: Pick<ComposeService, 'entrypoint' | 'command'>): readonly string[] {
  return [...(entrypoint?.words ?? []), ...(command?.words ?? [])];
}
