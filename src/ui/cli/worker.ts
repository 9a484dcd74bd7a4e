/** A process that carries out one task after the other of the job that it is told first, until nobody listens any more. */
import { on } from 'node:events';
import type { Job, Reply } from '../../experiment/pool/pool.ts';
import { tuneCollector } from './collector.ts';

/** By name; loaded when they are asked for. */
const jobs = {
  run: async () => (await import('./commands/runCommand.ts')).told,
  compare: async () => (await import('./commands/compareCommand.ts')).observed,
  study: async () => (await import('../../analysis/study/cores.ts')).playing,
  alerts: async () => (await import('../../analysis/alerts/playing.ts')).watching,
  survive: async () => (await import('../../analysis/survive/playing.ts')).playing,
  test: async () => (await import('./judgeLaws.ts')).searching,
};

function replyTo(task: never, perform: (task: never) => unknown): Reply {
  try {
    return { result: perform(task) };
  } catch (error) {
    return { error };
  }
}

tuneCollector();
// They are meant for whoever has started it, and may still want answers.
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => {});
const messages = on(process, 'message', { close: ['disconnect'] });
const [{ name, data }] = (await messages.next()).value as [Job<keyof typeof jobs, never>];
const begin: (data: never) => (task: never) => unknown = await jobs[name]();
const perform = begin(data);
// Whoever asked may be gone: there is nobody left to tell.
for await (const [task] of messages)
  process.send!(replyTo(task as never, perform), undefined, undefined, () => {});
