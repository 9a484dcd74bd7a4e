import type { Command } from '../../cli/command.ts';
import type { IncidentReader } from '../../commands/explain/incidentReader.ts';
import type { ExplainLogs } from '../../lab/runResultInput.ts';
import { type ImportRequest, registerImport } from './import/arguments.ts';
import { registerSnapshot, type SnapshotRequest } from './snapshot/arguments.ts';

export const loadIncidentReader = async (): Promise<IncidentReader> =>
  (await import('./explain/reader.ts')).INCIDENT_READER;

export const loadExplainLogs = async (): Promise<ExplainLogs> =>
  (await import('./analysis/diagnose.ts')).explainLogs;

export const SNAPSHOT: Command<SnapshotRequest> = {
  name: 'snapshot',
  register: registerSnapshot,
  run: async (request, host) => (await import('./snapshot/command.ts')).snapshotCommand(request, host),
};

export const IMPORT: Command<ImportRequest> = {
  name: 'import',
  register: registerImport,
  run: async (request, host) => (await import('./import/command.ts')).importCommand(request, host),
  // A pipe holds logs, which the command reads itself.
  deploymentPaths: () => [],
  outputFiles: ({ out }) => ({ '--out': out }),
};
