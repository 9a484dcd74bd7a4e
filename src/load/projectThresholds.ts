/** Reads `x-sentinelsim.require`. The commands that use the thresholds validate them. */

import type { Deployment } from '../domain/deployment/deployment.ts';
import { child, itemsOf, toPlain, type YamlNode } from '../util/parsing/yamlTree.ts';

export function readProjectThresholds(
  extension: YamlNode | null | undefined,
): NonNullable<Deployment['require']> {
  const node = child(extension ?? undefined, 'require');
  if (node === undefined || toPlain(node) === null) return [];
  return (Array.isArray(toPlain(node)) ? itemsOf(node) : [node]).map((item) => ({
    text: item.kind === 'scalar' ? item.text : JSON.stringify(toPlain(item)),
    at: item.at,
  }));
}
