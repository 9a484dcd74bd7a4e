/** Parses and serializes the workloads that a scenario's client can have instead of writing its own keys. */
import { receivedKindOf, type Task, type TaskCommand } from '../../../models/client/tasks.ts';
import { addError, type Problems } from '../../util/parsing/problems.ts';
import { child, childText, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { durationText } from '../../util/text/durations.ts';
import { readDurationUs } from './networkConditions.ts';
import type { ClientPlan } from './scenario.ts';

export const COMMAND_BY_KEY: Readonly<Record<string, TaskCommand>> = {
  rpush: 'RPUSH',
  publish: 'PUBLISH',
  blpop: 'BLPOP',
  listen: 'SUBSCRIBE',
};

function taskOf(command: TaskCommand, value: YamlNode): Task {
  if (value.kind === 'scalar') return { command, name: value.text, timeoutMs: 0 };
  const timeoutUs = readDurationUs(child(value, 'timeout')) ?? 0;
  return { command, name: childText(value, 'queue')!, timeoutMs: timeoutUs / 1000 };
}

/** Parses a client's task. Returns an empty object for a client that writes its own keys. */
export function readTask(node: YamlNode, problems: Problems): Pick<ClientPlan, 'task'> {
  const [key, other] = Object.keys(COMMAND_BY_KEY).filter((name) => child(node, name) !== undefined);
  if (key === undefined) {
    checkExclusiveKeys(node, ['write', 'reads'], 'like', problems);
    return {};
  }
  if (other !== undefined) {
    addError(problems, child(node, other)!.at, `a client cannot have both ${key} and ${other}`, {
      shown: other,
      hint: 'define a separate client for each',
    });
  }
  const value = child(node, key)!;
  const task = taskOf(COMMAND_BY_KEY[key]!, value);
  if (receivedKindOf(task) !== null) checkExclusiveKeys(node, [key, 'write', 'reads'], key, problems);
  else if (child(node, 'write') === undefined) {
    addError(problems, value.at, `${key} requires a write interval`, {
      hint: 'add an interval, such as write: 100ms',
    });
  }
  return { task };
}

/**
 * Serializes a client's task as a key and value of a scenario file. Empty for a client that writes its own
 * keys.
 */
export function taskValue({ task }: Pick<ClientPlan, 'task'>): Readonly<Record<string, unknown>> {
  const [key] = Object.entries(COMMAND_BY_KEY).find(([, command]) => command === task?.command) ?? [];
  if (key === undefined || task === undefined) return {};
  const { name, timeoutMs } = task;
  return { [key]: timeoutMs === 0 ? name : { queue: name, timeout: durationText(timeoutMs * 1000) } };
}

/** Reports an error if the key `when` is present together with more than one of `keys`. */
function checkExclusiveKeys(node: YamlNode, keys: readonly string[], when: string, problems: Problems): void {
  const [first, second] = keys.filter((name) => child(node, name) !== undefined);
  if (second === undefined || child(node, when) === undefined) return;
  addError(problems, child(node, second)!.at, `this client cannot have both ${first} and ${second}`, {
    shown: second,
    hint: 'define a separate client for each',
  });
}
