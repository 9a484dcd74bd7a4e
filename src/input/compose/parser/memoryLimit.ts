/** Reads the memory limit of a service's containers. */
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { child } from '../../../util/parsing/yamlTree.ts';
import type { ComposeService } from '../composeProject.ts';

/** Parses one of Docker's sizes, such as `512m` or `1GiB`. NaN if it is none. */
export function parseSizeBytes(text: string): number {
  const [, amount, unit = 'b'] = /^(-?[\d.]+)\s*(?:([kmgtp])i?)?b?$/i.exec(text) ?? [];
  return Number(amount) * 1024 ** 'bkmgtp'.indexOf(unit.toLowerCase());
}

/** The limit in bytes and its position in the file. Null if there is no limit. */
export function memoryLimit({
  yaml,
}: ComposeService): { readonly bytes: number; readonly at: Position } | null {
  const limits = child(child(child(yaml, 'deploy'), 'resources'), 'limits');
  const node = child(limits, 'memory') ?? child(yaml, 'mem_limit');
  if (node?.kind !== 'scalar') return null;
  const bytes = parseSizeBytes(node.text);
  return bytes > 0 ? { bytes, at: node.at } : null;
}
