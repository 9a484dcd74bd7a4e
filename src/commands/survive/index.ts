import type { Command } from '../../cli/command.ts';
import { registerSurvive, type SurviveRequest } from './arguments.ts';

export const SURVIVE: Command<SurviveRequest> = {
  name: 'survive',
  register: registerSurvive,
  run: async (request, host) => (await import('./command.ts')).surviveCommand(request, host),
  stopsGracefully: () => true,
  outputFiles: ({ html }) => ({ '--html': html }),
  workerTask: async () => (await import('./failureTask.ts')).createSurviveTaskHandler,
};
