/**
 * Entry point of a worker process. The first message names the command; each later one is a task. Runs until the
 * parent disconnects.
 */

import './platforms/install.ts';
import { on } from 'node:events';
import { tuneV8ForManyRuns } from './cli/v8Flags.ts';
import type { WorkerReply, WorkerSetup } from './experiment/pool/processPool.ts';
import { sentError } from './experiment/pool/sentError.ts';
import { COMMANDS } from './main.ts';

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
const [{ name, data }] = (await messages.next()).value as [WorkerSetup<string, never>];
const createTask = await COMMANDS.find((command) => command.name === name)!.workerTask!();
const perform = createTask(data);
// Send errors are ignored, because the parent may already have exited.
for await (const [task] of messages)
  process.send!(replyTo(task as never, perform), undefined, undefined, () => {});
