import type { Command } from '../../cli/command.ts';
import { QUIET } from '../../cli/options/overriddenFlags.ts';
import { type RehearseRequest, registerRehearse } from './arguments.ts';
import { registerShell, type ShellRequest } from './shell/arguments.ts';

export const REHEARSE: Command<RehearseRequest> = {
  name: 'rehearse',
  register: registerRehearse,
  run: async (request, host) => (await import('./command.ts')).rehearseCommand(request, host),
  takesScriptArguments: true,
  outputFiles: ({ html }) => ({ '--html': html }),
  deploymentPaths: ({ deployment = '', file = [] }) => [deployment, ...file],
  flagOverrides: [
    { flag: '--json', ignores: ['--md', '--verbose', '--quiet'] },
    { flag: '--md', ignores: ['--verbose', '--quiet'] },
    QUIET,
  ],
};

export const SHELL: Command<ShellRequest> = {
  name: 'shell',
  register: registerShell,
  run: async (request, host) => (await import('./shell/command.ts')).shellCommand(request, host),
  readsCommandsFromInput: true,
};
