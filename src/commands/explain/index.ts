import type { Command } from '../../cli/command.ts';
import { type ExplainRequest, registerExplain } from './arguments.ts';
import type { OpenLab } from './command.ts';
import type { IncidentReader } from './incidentReader.ts';

export const explainWith = (
  loadReader: () => Promise<IncidentReader>,
  openLab: OpenLab,
): Command<ExplainRequest> => ({
  name: 'explain',
  register: registerExplain,
  run: async (request, host) =>
    (await import('./command.ts')).explainCommand(request, host, await loadReader(), openLab),
  isPrimary: true,
  takesUrl: true,
  runCount: () => 'few',
  // A pipe holds logs, which the command reads itself.
  deploymentPaths: () => [],
  flagOverrides: [{ flag: '--glossary', keeps: ['--json'] }],
});
