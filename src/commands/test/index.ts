import type { Command } from '../../cli/command.ts';
import { QUIET } from '../../cli/options/overriddenFlags.ts';
import { registerTest, type TestRequest } from './arguments.ts';

export const TEST: Command<TestRequest> = {
  name: 'test',
  register: registerTest,
  run: async (request, host) => (await import('./command.ts')).testCommand(request, host),
  isPrimary: true,
  takesUrl: true,
  outputFiles: ({ junit }) => ({ '--junit': junit }),
  stopsGracefully: () => true,
  flagsNeedingFiles: ({ watch }) => (watch ? 'tests with --watch' : null),
  scenarioFolder: ({ out }) => ({ path: out, option: '--out' }),
  runCount: ({ time, runs = 0 }) => (time === undefined && runs <= 500 ? 'hundreds' : 'thousands'),
  workerTask: async () => (await import('../../library/properties/evaluateProperties.ts')).createSearchTask,
  flagOverrides: [
    QUIET,
    { flag: '--about', keeps: ['--property'] },
    { flag: '--faults', when: (kinds: string) => kinds === 'none', ignores: ['--max-faults'] },
  ],
};
