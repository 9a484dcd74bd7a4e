/** Parses the `boxes:` key, which defines named groups of nodes (host groups). */

import { addError, type Problems } from '../../util/parsing/problems.ts';
import { typoSuggestion } from '../../util/parsing/typoSuggestion.ts';
import { entriesOf, itemsOf, type YamlEntry, type YamlNode } from '../../util/parsing/yamlTree.ts';
import type { Deployment } from './deployment.ts';

/** Reads a YAML list of node names, or a single name. Reports unknown names. */
export function readNodeNames(
  node: YamlNode,
  names: readonly string[],
  problems: Problems,
): readonly string[] {
  return itemsOf(node).flatMap((item) => {
    const text = item.kind === 'scalar' ? item.text : '';
    if (names.includes(text)) return [text];
    addError(problems, item.at, `unknown node ${text}`, {
      found: text,
      expected: 'a Redis node or a Sentinel',
      hint: typoSuggestion(text, names),
    });
    return [];
  });
}

export function reportDuplicateName(entry: YamlEntry, name: string, problems: Problems): void {
  addError(problems, entry.keyAt, `the name ${name} is already in use`, {
    found: name,
    expected: 'a unique name for every node and every entry of boxes',
  });
}

export function readHostGroups(
  node: YamlNode | undefined,
  names: readonly string[],
  problems: Problems,
): Deployment['boxes'] {
  const groups = new Map<string, readonly string[]>();
  for (const [name, entry] of entriesOf(node)) {
    if (names.includes(name)) reportDuplicateName(entry, name, problems);
    groups.set(name, readNodeNames(entry.value, names, problems));
  }
  return groups;
}

/** Each Kubernetes node is a host group, with those of `names` that run in its pods. */
export function kubernetesHosts(
  { kubernetes, containerSetup }: Pick<Deployment, 'kubernetes' | 'containerSetup'>,
  names: readonly string[],
): Deployment['boxes'] {
  const groups = new Map<string, readonly string[]>();
  for (const { name, host } of kubernetes?.workloads.flatMap(({ pods }) => pods) ?? []) {
    const containers = containerSetup?.containers.filter(({ machine }) => machine === name) ?? [];
    const nodes = containers.flatMap((container) => container.nodes).filter((node) => names.includes(node));
    if (nodes.length > 0) groups.set(host, [...(groups.get(host) ?? []), ...nodes]);
  }
  return groups;
}
