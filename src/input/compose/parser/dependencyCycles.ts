/** Detects dependency cycles between services, which Compose rejects. */
import { addError, type Problems } from '../../../util/parsing/problems.ts';
import type { ComposeService } from '../composeProject.ts';

/** Reports the first cycle in `dependsOn`. */
export function checkCycles(services: readonly ComposeService[], problems: Problems): void {
  const waiting = new Map(services.map((service) => [service.name, new Set(service.dependsOn)] as const));
  const dependants = new Map<string, string[]>(services.map(({ name }) => [name, []]));
  for (const { name, dependsOn } of services)
    for (const other of dependsOn) dependants.get(other)!.push(name);
  const ready = services.filter(({ dependsOn }) => dependsOn.length === 0).map(({ name }) => name);
  for (let name = ready.pop(); name !== undefined; name = ready.pop()) {
    waiting.delete(name);
    for (const dependant of dependants.get(name)!) {
      const pending = waiting.get(dependant)!;
      pending.delete(name);
      if (pending.size === 0) ready.push(dependant);
    }
  }
  if (waiting.size === 0) return;
  const path: string[] = [];
  // Every remaining service depends on another remaining one, so this walk reaches a cycle.
  for (let [name] = waiting.keys(); !path.includes(name!); [name] = waiting.get(name!)!) path.push(name!);
  const last = [...waiting.get(path.at(-1)!)!][0]!;
  const cycle = [...path.slice(path.indexOf(last)), last];
  const { at } = services.find(({ name }) => name === last)!;
  addError(problems, at, 'the depends_on entries form a cycle', {
    shown: cycle.join(' -> '),
    hint: `remove one of these dependencies`,
  });
}
