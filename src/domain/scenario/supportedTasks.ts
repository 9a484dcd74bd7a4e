/** Refuses a client whose library model cannot do what the client does. */
import { findLibrary } from '../../../models/client/libraries/index.ts';
import type { TaskCommand } from '../../../models/client/tasks.ts';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { addError, fileStart, type Problems, throwIfErrors } from '../../util/parsing/problems.ts';
import { child, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { COMMAND_BY_KEY } from './clientTasks.ts';
import type { ClientPlan } from './scenario.ts';

const ALL_COMMANDS: Readonly<Record<string, TaskCommand>> = { write: 'SET', reads: 'GET', ...COMMAND_BY_KEY };

const keyOf = (command: TaskCommand) =>
  Object.keys(ALL_COMMANDS).find((key) => ALL_COMMANDS[key] === command)!;

function checkTask(client: ClientPlan, positionOf: (key: string) => Position, problems: Problems): void {
  const { name, library, readsUs, task } = client;
  const model = library === undefined ? null : findLibrary(library.like);
  const command = task?.command ?? (readsUs === null ? 'SET' : 'GET');
  if (model?.commands === undefined || model.commands.includes(command)) return;
  const key = keyOf(command);
  addError(problems, positionOf(key), `${key} is not simulated for ${model.library}`, {
    shown: `${key} in the client ${name}`,
    expected: model.commands.map(keyOf).join(', '),
    hint: `use the generic client or another library for ${name}`,
  });
}

/** Checks a client of a scenario file, which was read from `node`. */
export function checkSupportedTask(client: ClientPlan, node: YamlNode, problems: Problems): void {
  checkTask(client, (key) => (child(node, key) ?? node).at, problems);
}

/**
 * Checks a client whose library was chosen on the command line.
 * @throws InputError if the library's model cannot do the client's task.
 */
export function assertSupportedTask(client: ClientPlan): void {
  const problems: Problems = [];
  checkTask(client, () => fileStart('--client'), problems);
  throwIfErrors(problems);
}
