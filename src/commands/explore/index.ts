import type { Command } from '../../cli/command.ts';
import { type ExploreRequest, registerExplore } from './arguments.ts';
import { registerWorker, type WorkerRequest } from './worker/arguments.ts';

export const EXPLORE: Command<ExploreRequest> = {
  name: 'explore',
  register: registerExplore,
  run: async (request, host) => (await import('./command.ts')).exploreCommand(request, host),
  isPrimary: true,
  takesUrl: true,
  outputFiles: ({ html, shard }) => (shard !== undefined && shard.of > 1 ? {} : { '--html': html }),
  stopsGracefully: () => true,
  scenarioFolder: ({ out }) => ({ path: out, option: '--out' }),
  workerTask: async () => (await import('./jobs/localExecutor.ts')).createStudyTaskHandler,
  flagOverrides: [
    { flag: '--json', ignores: ['--csv', '--md'] },
    { flag: '--csv', ignores: ['--md'] },
    { flag: '--on', ignores: ['--workers'] },
    {
      flag: '--shard',
      when: ({ of }: { of: number }) => of > 1,
      ignores: ['--json', '--csv', '--md', '--html', '--lab'],
    },
  ],
};

export const WORKER: Command<WorkerRequest> = {
  name: 'worker',
  register: registerWorker,
  run: async (request, host) => (await import('./worker/command.ts')).workerCommand(request, host),
  stopsGracefully: () => true,
};
