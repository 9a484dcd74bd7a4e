import type { Command } from '../../cli/command.ts';
import { JSON_HAS_ALL } from '../../cli/options/overriddenFlags.ts';
import { type CheckRequest, registerCheck } from './arguments.ts';

export const CHECK: Command<CheckRequest> = {
  name: 'check',
  register: registerCheck,
  run: async (request, host) => (await import('./command.ts')).checkCommand(request, host),
  isPrimary: true,
  takesUrl: true,
  runCount: () => 'few',
  stopsGracefully: ({ fix, watch }) => fix === true || watch === true,
  flagsNeedingFiles: ({ fix, watch }) => (fix || watch ? '--fix and --watch' : null),
  scenarioFolder: ({ save }) => (save === undefined ? null : { path: save, option: '--save' }),
  flagOverrides: [
    JSON_HAS_ALL,
    { flag: '--format', when: (format: string) => format !== 'text', ignores: ['--verbose', '--notes'] },
  ],
};
