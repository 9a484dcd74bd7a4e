/** Decides whether a `docker compose` command addresses the simulated project. */
import { posix } from 'node:path';
import { DEFAULT_NAMES } from '../../../../input/compose/parser/findFiles.ts';
import type { DockerHost } from '../dockerHost.ts';
import { type CommandCall, type ParsedOptions, valuesOf } from '../shell/hostCommand.ts';

export type ComposeTarget =
  | { readonly kind: 'own' }
  | { readonly kind: 'missing'; readonly file: string }
  | { readonly kind: 'other'; readonly files: readonly string[] };

async function findFirst(paths: readonly string[], { fs }: CommandCall): Promise<string | null> {
  for (const path of paths) if (await fs.exists(path)) return fs.realpath(path);
  return null;
}

export async function composeTargetOf(
  options: ParsedOptions,
  call: CommandCall,
  host: DockerHost,
): Promise<ComposeTarget> {
  const flagged = valuesOf(options, 'f', 'file');
  const named = flagged.length > 0 ? flagged : (call.env.COMPOSE_FILE?.split(':') ?? []);
  const files: string[] = [];
  for (const file of named) {
    const path = await findFirst(host.pathsFor(file, call.cwd), call);
    if (path === null) return { kind: 'missing', file };
    files.push(path);
  }
  if (named.length === 0) {
    const candidates = DEFAULT_NAMES.map((name) => posix.join(call.cwd, name));
    const path = await findFirst(candidates, call);
    // Without a file in this folder, the reader is taken to have changed to the project's folder.
    if (path === null && host.runtime.project !== null) return { kind: 'own' };
    files.push(...(path === null ? [] : [path]));
  }
  const own = host.runtime.project?.files.map((file) => posix.resolve(file)) ?? [];
  return files.some((file) => own.includes(file)) ? { kind: 'own' } : { kind: 'other', files };
}
