/**
 * Entry point of a worker process. The first message names the job; each later one is a task. Runs until the
 * parent disconnects.
 */

import { on } from 'node:events';
import { tuneV8ForManyRuns } from './cli/v8Flags.ts';
import type { WorkerReply, WorkerSetup } from './experiment/pool/processPool.ts';
import { sentError } from './experiment/pool/sentError.ts';

/** Task factories by job name, imported on demand. */
const jobs = {
  run: async () => (await import('./commands/run/command.ts')).createRunTask,
  compare: async () => (await import('./commands/compare/command.ts')).createCompareTask,
  study: async () => (await import('./commands/explore/localExecutor.ts')).createStudyTaskHandler,
  alerts: async () => (await import('./commands/alerts/alertWorker.ts')).createAlertWorker,
  survive: async () => (await import('./commands/survive/failureTask.ts')).createSurviveTaskHandler,
  test: async () => (await import('../properties/evaluateProperties.ts')).createSearchTask,
};

function replyTo(task: never, perform: (task: never) => unknown): WorkerReply {
  try {
    return { result: perform(task) };
  } catch (error) {
    return sentError(error);
  }
}

tuneV8ForManyRuns();
// Ignore these signals: they are meant for the parent, which may still need results while it shuts down.
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => {});
const messages = on(process, 'message', { close: ['disconnect'] });
const [{ name, data }] = (await messages.next()).value as [WorkerSetup<keyof typeof jobs, never>];
const createTask: (data: never) => (task: never) => unknown = await jobs[name]();
const perform = createTask(data);
// Send errors are ignored, because the parent may already have exited.
for await (const [task] of messages)
  process.send!(replyTo(task as never, perform), undefined, undefined, () => {});
