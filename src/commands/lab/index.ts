import type { Command } from '../../cli/command.ts';
import type { ExplainLogs } from '../../lab/runResultInput.ts';
import { type LabRequest, registerLab } from './arguments.ts';

export const labWith = (loadExplainLogs: () => Promise<ExplainLogs>): Command<LabRequest> => ({
  name: 'lab',
  register: registerLab,
  run: async (request, host) =>
    (await import('./command.ts')).labCommand(request, host, await loadExplainLogs()),
  isPrimary: true,
  stopsGracefully: () => true,
  outputFiles: (request) => ({ '--export': request.export }),
});
