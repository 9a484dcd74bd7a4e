/** Parses the targets of actions: nodes, host groups, clients and roles. */

import { addError, type Problems } from '../../util/parsing/problems.ts';
import { typoSuggestion } from '../../util/parsing/typoSuggestion.ts';
import { itemsOf, type YamlNode } from '../../util/parsing/yamlTree.ts';
import type { Deployment } from '../deployment/deployment.ts';
import { groupsOf, hostNamed, NUMBERED_HOST, placementOf } from '../deployment/placement.ts';
import { proxyInstancesOf } from '../deployment/platforms/proxy.ts';

/**
 * Names of nodes, host groups or clients, and roles such as `@master`. Roles are resolved when the action is
 * applied.
 */
export type Target = readonly string[];
export type Role = '@master' | '@replicas' | '@sentinels' | '@leader' | '@selected';

export const ROLES: readonly Role[] = ['@master', '@replicas', '@sentinels', '@leader', '@selected'];

/** In one of two groups: the servers and Sentinels that are not in the other. */
export const OTHER_NODES = '@others';

/** The kinds of name that a target accepts in a given position. */
export type TargetScope = 'processes' | 'machines' | 'nodes' | 'side' | 'declared';

/** The names that a scenario can refer to, and the list that collects parse errors. */
export interface ScenarioNames {
  readonly deployment: Deployment;
  readonly clients: readonly string[];
  readonly problems: Problems;
  /** Set if it is known which nodes have the roles when the entry takes effect. */
  readonly resolveRoles?: (target: Target) => Target;
}

function nodeNames(deployment: Deployment): readonly string[] {
  return [...deployment.redis, ...deployment.sentinels, ...proxyInstancesOf(deployment)].map(
    ({ name }) => name,
  );
}

/**
 * Returns the valid names for a scope. Nodes and host groups are always valid; `processes` adds roles,
 * `nodes` adds clients, and `machines` adds both. A `side` of a fault between machines can also be `@others`.
 */
export function validNames(names: Omit<ScenarioNames, 'problems'>, scope: TargetScope): readonly string[] {
  const fixed = [...nodeNames(names.deployment), ...groupsOf(names.deployment).keys()];
  if (scope === 'declared') return fixed;
  if (scope === 'side') return [...validNames(names, 'machines'), OTHER_NODES];
  if (scope === 'machines') return [...fixed, ...names.clients, ...ROLES];
  return scope === 'processes' ? [...fixed, ...ROLES] : [...fixed, ...names.clients];
}

function readName(node: YamlNode, names: ScenarioNames, scope: TargetScope): readonly string[] {
  if (node.kind === 'list') return node.items.flatMap((item) => readName(item, names, scope));
  if (node.kind !== 'scalar') return [];
  const known = validNames(names, scope);
  if (known.includes(node.text)) return [node.text];
  const alias = names.deployment.aliases.get(node.text);
  if (alias !== undefined) return [alias];
  const host = hostNamed(names.deployment, node.text);
  // A test may yet give the name `host-1` to a host of its application.
  if (host !== undefined) return NUMBERED_HOST.test(host.name) ? host.nodes : host.target;
  const hostNames = placementOf(names.deployment).hosts.map(({ name }) => name);
  const suggestion = /^(?:host|machine)-\d+$/.test(node.text)
    ? `the hosts are ${hostNames.join(', ')}`
    : typoSuggestion(node.text, known);
  const isClient = names.clients.includes(node.text);
  addError(
    names.problems,
    node.at,
    isClient
      ? `${node.text} is a client, and this action applies only to nodes`
      : `unknown target ${node.text}`,
    {
      shown: node.text,
      code: isClient || scope === 'declared' ? undefined : 'unknown-target',
      expected:
        isClient || scope === 'declared'
          ? 'a Redis node or a Sentinel'
          : 'a node, a client, a role, a host or a site',
      hint:
        scope === 'declared'
          ? 'name a node of the deployment; --change replicas=N or sentinels=N declares more'
          : suggestion,
    },
  );
  return [];
}

/** Parses a target, leaving host groups and roles unresolved. Reports unknown names. */
export function readTarget(node: YamlNode, names: ScenarioNames, scope: TargetScope): Target {
  return itemsOf(node).flatMap((item) => readName(item, names, scope));
}

/** Parses the names of clients. */
export function readClientTarget(node: YamlNode, { clients, problems }: ScenarioNames): Target {
  return itemsOf(node).flatMap((item) => {
    const name = item.kind === 'scalar' ? item.text : '';
    if (clients.includes(name)) return name;
    const expected = clients.length === 0 ? 'a name under clients' : `one of ${clients.join(', ')}`;
    addError(problems, item.at, `unknown client ${name}`, { expected, hint: typoSuggestion(name, clients) });
    return [];
  });
}

/** Parses two groups, as in `cut: [[a, b], [c]]`. */
export function readGroups(
  node: YamlNode,
  names: ScenarioNames,
  scope: TargetScope,
): readonly [Target, Target] {
  const [first, second] = itemsOf(node);
  return [readTarget(first!, names, scope), readTarget(second!, names, scope)];
}

/** Parses the name of one node. Reports any other text and returns null. */
export function readNode(
  node: YamlNode,
  names: ScenarioNames,
  kind: 'redis' | 'sentinel' | 'any',
): string | null {
  if (node.kind !== 'scalar') return null;
  const { redis, sentinels, aliases } = names.deployment;
  const pool = kind === 'redis' ? redis : kind === 'sentinel' ? sentinels : [...redis, ...sentinels];
  const known: readonly string[] = pool.map(({ name }) => name);
  const name = aliases.get(node.text) ?? node.text;
  if (known.includes(name)) return name;
  const what = kind === 'any' ? 'node' : kind === 'redis' ? 'Redis node' : 'Sentinel';
  addError(names.problems, node.at, `unknown ${what} ${node.text}`, {
    shown: node.text,
    expected: `a ${what}`,
    hint: typoSuggestion(node.text, known),
  });
  return null;
}

/** Serializes a target for a scenario file. */
export function targetValue(target: Target): string | readonly string[] {
  return target.length === 1 ? target[0]! : target;
}
