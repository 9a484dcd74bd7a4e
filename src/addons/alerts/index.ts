import type { Command } from '../../cli/command.ts';
import { JSON_HAS_ALL } from '../../cli/options/overriddenFlags.ts';
import { type AlertsRequest, registerAlerts } from './arguments.ts';

export const ALERTS: Command<AlertsRequest> = {
  name: 'alerts',
  register: registerAlerts,
  run: async (request, host) => (await import('./command.ts')).alertsCommand(request, host),
  stopsGracefully: () => true,
  outputFiles: ({ metrics }) => ({ '--metrics': metrics }),
  deploymentPaths: ({ files, file = [] }) => [...files, ...file],
  workerTask: async () => (await import('./alertWorker.ts')).createAlertWorker,
  flagOverrides: [JSON_HAS_ALL],
};
