/** `deploy.mode: global`: one container on each machine of a swarm, and nobody writes down how many machines it has. */
import { addNote, type Problems } from '../../util/parsing/problems.ts';
import type { ComposeService } from './project.ts';
import { onEachMachine } from './reading/numbers.ts';

/** `service` has a node. */
export function noteOnEachMachine({ name, count, yaml }: ComposeService, problems: Problems): void {
  const mode = onEachMachine(yaml);
  if (mode === undefined) return;
  addNote(problems, mode.at, `${name} runs on each machine of a swarm: taken to be ${count}`, {
    hint: `for another number, a second file (-f) with services: { ${name}: { scale: 5 } }`,
  });
}
