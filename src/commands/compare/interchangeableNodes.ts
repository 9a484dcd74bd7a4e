/**
 * Groups nodes that are configured identically, so that chance alone decides which one is promoted or
 * elected.
 */
import type { Scenario } from '../../domain/scenario/scenario.ts';

/**
 * Maps each node to its label in a comparison. Nodes that have the same configuration and appear in neither
 * the timeline nor the clients share a label such as `r2/r3`; any other node keeps its name.
 */
export function interchangeableNodes({ deployment, timeline, clients }: Scenario): Map<string, string> {
  const referencesJson = JSON.stringify([timeline, clients]);
  const groups = new Map<string, string[]>();
  for (const { name, config } of [...deployment.redis, ...deployment.sentinels]) {
    const key = referencesJson.includes(`"${name}"`) ? name : JSON.stringify(config);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, [name]);
    else group.push(name);
  }
  return new Map([...groups.values()].flatMap((names) => names.map((name) => [name, names.join('/')])));
}
