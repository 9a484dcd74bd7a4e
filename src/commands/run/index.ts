import type { Command } from '../../cli/command.ts';
import { JSON_HAS_ALL, QUIET } from '../../cli/options/overriddenFlags.ts';
import { type RunRequest, registerRun } from './arguments.ts';

export const RUN: Command<RunRequest> = {
  name: 'run',
  register: registerRun,
  run: async (request, host) => (await import('./command.ts')).runCommand(request, host),
  isPrimary: true,
  takesUrl: true,
  outputFiles: ({ out }) => ({ '--out': out }),
  stopsGracefully: ({ runs, trace }) => runs > 1 && trace === undefined,
  runCount: ({ runs }) => (runs === 1 ? 'few' : 'thousands'),
  workerTask: async () => (await import('./runTask.ts')).createRunTask,
  flagOverrides: [
    JSON_HAS_ALL,
    QUIET,
    { flag: '--trace', ignores: ['--out', '--verbose', '--client', '--require'] },
  ],
};
