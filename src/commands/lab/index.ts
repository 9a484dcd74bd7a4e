import type { Command } from '../../cli/command.ts';
import { type LabRequest, registerLab } from './arguments.ts';

export const LAB: Command<LabRequest> = {
  name: 'lab',
  register: registerLab,
  run: async (request, host) => (await import('./command.ts')).labCommand(request, host),
  isPrimary: true,
  stopsGracefully: () => true,
};
