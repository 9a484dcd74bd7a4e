/** Emulates `docker-entrypoint.sh` of the official images, as `entryPointTable.ts` describes it. */
import { posix } from 'node:path';
import { entryPointOf } from '../../../domain/deployment/versions/entryPointTable.ts';
import type { Container, Invocation } from '../container.ts';
import { listNames, unlessFileError } from '../containerFiles.ts';
import { isSentinelCommand } from '../serverCommandLine.ts';

function folderOfKnownFiles({ words, folder }: Invocation, { files }: Container): string | null {
  const ifAll = (path: string, isKnown: (name: string) => boolean) =>
    unlessFileError(() => listNames(files, path), []).every(isKnown) ? path : null;
  if (!isSentinelCommand(words)) return ifAll(folder, (name) => /\.rdb$|^appendonlydir$/.test(name));
  const config = posix.resolve(folder, words[1] ?? '');
  return ifAll(posix.dirname(config), (name) => name === posix.basename(config));
}

/** Returns the command that the entry point executes. */
export function runOfficialEntryPoint(call: Invocation, container: Container): Invocation {
  const { product, server, chowns, variables } = entryPointOf(container.placement.version ?? undefined);
  const read = (name = '') => call.environment.get(name) ?? '';
  const args = call.words.slice(1);
  const program = /^-|\.conf$/.test(args[0] ?? '') ? [`${product}-server`] : [];
  const words = [...program, ...args, ...read(variables.flags).split(/\s+/).filter(Boolean)];
  if (!server.test(words[0] ?? '')) return { ...call, words };
  const next = { ...call, words, isFromEntryPoint: true } as const;
  if (!call.isRoot || read(variables.staysRoot) !== '') return next;
  const owned = chowns === 'working-folder' ? call.folder : folderOfKnownFiles(next, container);
  return { ...next, isRoot: false, owned: read(variables.keepsOwners) === '' ? owned : null };
}
