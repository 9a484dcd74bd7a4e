/**
 * Detects a server that is the entry point and so mistakes the first word of the command, a program name, for
 * its configuration file.
 */
import { basename } from 'node:path';
import type { StartedServer } from '../../platforms/containers/container.ts';
import { parseServerCommandLine } from '../../platforms/containers/serverCommandLine.ts';
import type { Diagnostic } from '../../util/parsing/diagnostic.ts';
import { addError, fileStart } from '../../util/parsing/problems.ts';
import type { ComposeService } from './composeProject.ts';

const PROGRAM = /^(?:\S*\/)?(?:(?:ba|da|a)?sh|(?:redis|valkey)-(?:server|sentinel))$/;

/**
 * The program name that the server receives as its configuration path. Null if it gets a real file or none.
 */
export function findProgramUsedAsConfig({ words }: Pick<StartedServer, 'words'>): string | null {
  const { configPath } = parseServerCommandLine(words, fileStart(''));
  return configPath !== null && PROGRAM.test(configPath) ? configPath : null;
}

/**
 * If the server mistook a program for its configuration file, replaces `diagnostics` with that one error; the
 * others follow from it.
 */
export function withProgramAsConfigError(
  diagnostics: readonly Diagnostic[],
  server: StartedServer,
  service: ComposeService,
): readonly Diagnostic[] {
  const program = findProgramUsedAsConfig(server);
  if (program === null || !diagnostics.some(({ severity }) => severity === 'error')) return diagnostics;
  const { name, command, entrypoint, at } = service;
  const entry = basename(server.words[0]!);
  const problems: Diagnostic[] = [];
  const text = `${name} does not start: its entrypoint ${entry} receives the command as arguments, and reads ${program} as its config file`;
  addError(problems, (command ?? entrypoint)?.at ?? at, text, {
    hint:
      entrypoint === null
        ? 'add entrypoint: [] so that the command runs directly'
        : 'remove the entrypoint, or remove the program name from the command',
  });
  return problems;
}
