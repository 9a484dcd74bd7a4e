import type { Command } from '../../../cli/command.ts';
import { registerServe, type ServeRequest } from './arguments.ts';

export const SERVE: Command<ServeRequest> = {
  name: 'serve',
  register: registerServe,
  run: async (request, host) => (await import('./command.ts')).serveCommand(request, host),
  stopsGracefully: () => true,
  runCount: () => 'few',
};
