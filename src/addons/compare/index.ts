import type { Command } from '../../cli/command.ts';
import { JSON_HAS_ALL } from '../../cli/options/overriddenFlags.ts';
import { type CompareRequest, registerCompare } from './arguments.ts';

export const COMPARE: Command<CompareRequest> = {
  name: 'compare',
  register: registerCompare,
  run: async (request, host) => (await import('./command.ts')).compareCommand(request, host),
  stopsGracefully: () => true,
  workerTask: async () => (await import('./command.ts')).createCompareTask,
  flagOverrides: [JSON_HAS_ALL],
};
