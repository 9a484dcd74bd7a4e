/** Reads the memory limit of a service's containers. */
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { child } from '../../../util/parsing/yamlTree.ts';
import type { ComposeService } from '../composeProject.ts';

const UNITS: Readonly<Record<string, number>> = { '': 1, b: 1, k: 1024, m: 1_048_576, g: 1_073_741_824 };

/** The limit in bytes and its position in the file. Null if there is no limit. */
export function memoryLimit({
  yaml,
}: ComposeService): { readonly bytes: number; readonly at: Position } | null {
  const limits = child(child(child(yaml, 'deploy'), 'resources'), 'limits');
  const node = child(limits, 'memory') ?? child(yaml, 'mem_limit');
  if (node?.kind !== 'scalar') return null;
  const [, amount, unit = ''] = /^([\d.]+)\s*([bkmg]?)b?$/i.exec(node.text) ?? [];
  const bytes = Number(amount) * UNITS[unit.toLowerCase()]!;
  return bytes > 0 ? { bytes, at: node.at } : null;
}
