import type { Command } from '../../cli/command.ts';
import { type ExplainRequest, registerExplain } from './arguments.ts';
import { type ImportRequest, registerImport } from './import/arguments.ts';
import { registerSnapshot, type SnapshotRequest } from './snapshot/arguments.ts';

export const EXPLAIN: Command<ExplainRequest> = {
  name: 'explain',
  register: registerExplain,
  run: async (request, host) => (await import('./command.ts')).explainCommand(request, host),
  isPrimary: true,
  takesUrl: true,
  runCount: () => 'few',
  // A pipe holds logs, which the command reads itself.
  deploymentPaths: () => [],
  flagOverrides: [{ flag: '--glossary', keeps: ['--json'] }],
};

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
};
