/** Finds the directives of the servers that are not checked. */

import type { Diagnostic, Position } from '../../../util/parsing/diagnostic.ts';
import type { Problems } from '../../../util/parsing/problems.ts';
import { addNotChecked } from '../coverage.ts';
import type { Deployment, RedisNode } from '../deployment.ts';
import { replicationRootsOf } from '../replicationRoots.ts';
import { whyUncheckedOn } from './directiveRisks.ts';

/** The model has these, but what they do also depends on the application, of which files say nothing. */
const DEPENDS_ON_APPLICATION = [
  'user',
  'rename-command',
  'maxmemory',
  'maxmemory-policy',
  'maxclients',
  'client-output-buffer-limit',
  'key-load-delay',
];

/** `key` may also be the first word of the keys of several lines, such as `user`. */
function positionOf({ lines, at }: RedisNode, key: string): Position {
  return [...(lines ?? [])].find(([each]) => each === key || each.startsWith(`${key} `))?.[1] ?? at;
}

/** Reads the nodes rather than their files, so that it also covers `--change` and clusters made in code. */
export function uncheckedDirectivesOf(deployment: Deployment): readonly Diagnostic[] {
  const { redis, containers: isInContainer } = deployment;
  const problems: Problems = [];
  const report = (node: RedisNode, name: string, why: string | null): void => {
    if (why !== null && !problems.some(({ notChecked }) => notChecked === name))
      addNotChecked(problems, positionOf(node, name), name, `${name} on ${node.name}: ${why}`);
  };
  const roots = replicationRootsOf(deployment);
  for (const node of redis) {
    const { config, lines } = node;
    const group = redis.filter((each) => roots.get(each.name) === roots.get(node.name));
    // A topology has no files, and states its clients and its data itself.
    for (const name of [
      ...Object.keys(config.unmodelled),
      ...(lines === undefined ? [] : DEPENDS_ON_APPLICATION),
    ])
      report(node, name, whyUncheckedOn(node, name, group, isInContainer));
  }
  return problems;
}
