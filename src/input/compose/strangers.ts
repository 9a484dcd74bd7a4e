/** Servers that no Sentinel watches: what keeps them from starting is no concern of a failover. */

import { type DeploymentDraft, nodeOfHost } from '../../domain/deployment/draft.ts';
import type { Diagnostic } from '../../util/parsing/diagnostic.ts';
import { addNote, hasErrors, type Problems } from '../../util/parsing/problems.ts';
import { list } from '../../util/text/numbers.ts';
import type { ComposeService } from './project.ts';

/** What was found in one container. */
export interface Told {
  readonly service: ComposeService;
  readonly nodes: readonly string[];
  readonly problems: Problems;
}

/** All servers that Sentinels watch, and those that follow each other with them. */
function watchedNodes(draft: DeploymentDraft): ReadonlySet<string> {
  const watched = new Set(
    draft.sentinels.flatMap(({ node }) =>
      node.config.masters.flatMap((master) =>
        [master, ...master.knownReplicas].flatMap((place) => nodeOfHost(draft, place, node.name) ?? []),
      ),
    ),
  );
  const links = draft.redis.flatMap(({ node: { name, config } }) => {
    const above = config.replicaof === null ? null : nodeOfHost(draft, config.replicaof, name);
    return above === null ? [] : [[name, above] as const];
  });
  for (let before = -1; before !== watched.size; ) {
    before = watched.size;
    for (const pair of links) {
      if (pair.some((name) => watched.has(name))) for (const name of pair) watched.add(name);
    }
  }
  return watched;
}

/** Errors that leave no doubt whom the server follows: a line that Redis refuses, and that says something else. */
function isReadable({ severity, rule, found }: Diagnostic): boolean {
  return severity !== 'error' || (rule === 'bad-directive' && !/^(?:replicaof|slaveof)\b/i.test(found));
}

/** Adds what was told to the problems, and gives the containers that are left out: nobody watches their servers, which would not start. */
export function reportTold(
  draft: DeploymentDraft,
  told: readonly Told[],
  problems: Problems,
): readonly Told[] {
  const watched = watchedNodes(draft);
  const servers = new Set(draft.redis.map(({ node }) => node.name));
  const aside = told.filter(
    ({ nodes, problems: own }) =>
      watched.size > 0 &&
      hasErrors(own) &&
      own.every(isReadable) &&
      nodes.length > 0 &&
      nodes.every((name) => servers.has(name) && !watched.has(name)),
  );
  for (const each of told) if (!aside.includes(each)) problems.push(...each.problems);
  for (const { service, nodes, problems: own } of aside) {
    const { message, found } = own.find(({ severity }) => severity === 'error')!;
    addNote(
      problems,
      service.at,
      `no sentinel watches ${list(nodes)}, left out as it does not start: ${message}`,
      {
        found,
      },
    );
  }
  return aside;
}
