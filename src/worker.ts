/** Entry point of a worker process. Each message is a task. Runs until the parent disconnects. */

import './platforms/install.ts';
import { on } from 'node:events';
import { tuneV8ForManyRuns } from './cli/v8Flags.ts';
import type { TaskRequest, WorkerReply, WorkerSetup } from './experiment/pool/processPool.ts';
import { sentError } from './experiment/pool/sentError.ts';
import { COMMANDS } from './main.ts';
import { takeReadPaths } from './util/firstReads.ts';

type TaskHandler = (task: never) => unknown;

async function handlerOf({ name, data }: WorkerSetup): Promise<TaskHandler> {
  const createTask = await COMMANDS.find((command) => command.name === name)!.workerTask!();
  return createTask(data as never);
}

function replyTo(task: unknown, perform: TaskHandler): WorkerReply {
  try {
    return { result: perform(task as never), readPaths: takeReadPaths() };
  } catch (error) {
    return sentError(error);
  }
}

tuneV8ForManyRuns();
// Ignore these signals: they are meant for the parent, which may still need results while it shuts down.
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => {});
let perform: TaskHandler;
for await (const [request] of on(process, 'message', { close: ['disconnect'] })) {
  const { setup, task } = request as TaskRequest;
  if (setup !== undefined) perform = await handlerOf(setup);
  // Send errors are ignored, because the parent may already have exited.
  process.send!(replyTo(task, perform!), undefined, undefined, () => {});
}
