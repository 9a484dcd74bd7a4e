/**
 * Excludes servers that fail to start but that no Sentinel monitors, because they cannot affect a failover.
 */

import { type DeploymentDraft, findNodeName } from '../../domain/deployment/deploymentDraft.ts';
import type { Diagnostic } from '../../util/parsing/diagnostic.ts';
import { addNote, hasErrors, type Problems, UNSUPPORTED_RULE } from '../../util/parsing/problems.ts';
import { formatList } from '../../util/text/format.ts';
import type { ComposeService } from './composeProject.ts';

/** The nodes and diagnostics of one container. */
export interface ContainerReport {
  readonly service: ComposeService;
  readonly nodes: readonly string[];
  readonly problems: Problems;
}

/** The servers that Sentinels monitor, plus all servers connected to them by replication. */
export function monitoredNodes(draft: DeploymentDraft): ReadonlySet<string> {
  const monitored = new Set(
    draft.sentinels.flatMap(({ node }) =>
      node.config.masters.flatMap((master) =>
        [master, ...master.knownReplicas].flatMap(
          (endpoint) => findNodeName(draft, endpoint, node.name) ?? [],
        ),
      ),
    ),
  );
  const links = draft.redis.flatMap(({ node: { name, config } }) => {
    const master = config.replicaof === null ? null : findNodeName(draft, config.replicaof, name);
    return master === null ? [] : [[name, master] as const];
  });
  for (let previousSize = -1; previousSize !== monitored.size; ) {
    previousSize = monitored.size;
    for (const pair of links) {
      if (pair.some((name) => monitored.has(name))) for (const name of pair) monitored.add(name);
    }
  }
  return monitored;
}

/**
 * Whether the server's master can still be read from its configuration, which is needed to tell that it is
 * unmonitored. True unless the diagnostic is an error; a rejected directive other than `replicaof` is also
 * harmless.
 */
export function leavesMasterKnown({ severity, rule, found }: Diagnostic): boolean {
  return severity !== 'error' || (rule === 'bad-directive' && !/^(?:replicaof|slaveof)\b/i.test(found));
}

/**
 * Adds the containers' diagnostics to `problems`. A container with only unmonitored servers that fail to
 * start gets a note instead.
 * @returns the containers to exclude.
 */
export function reportContainerProblems(
  draft: DeploymentDraft,
  reports: readonly ContainerReport[],
  isUnrelated: (service: ComposeService) => boolean,
  problems: Problems,
): readonly ContainerReport[] {
  const monitored = monitoredNodes(draft);
  const servers = new Set(draft.redis.map(({ node }) => node.name));
  const isUnmonitored = ({ nodes, problems: diagnostics }: ContainerReport) =>
    monitored.size > 0 &&
    diagnostics.every(leavesMasterKnown) &&
    nodes.length > 0 &&
    nodes.every((name) => servers.has(name) && !monitored.has(name));
  const excluded = reports.filter(
    (report) => hasErrors(report.problems) && (isUnmonitored(report) || isUnrelated(report.service)),
  );
  for (const report of reports) {
    const isJudged = report.problems.length > 0 && !excluded.includes(report) && !isUnrelated(report.service);
    if (isJudged) problems.push(...report.problems);
  }
  for (const { service, nodes, problems: diagnostics } of excluded) {
    const { message, found, rule } = diagnostics.find(({ severity }) => severity === 'error')!;
    const effect = rule === UNSUPPORTED_RULE ? 'it is left out' : 'this startup error is ignored';
    const names = formatList(nodes.length > 0 ? nodes : [service.name]);
    addNote(problems, service.at, `no Sentinel monitors ${names}, so ${effect}: ${message}`, {
      shown: found,
    });
  }
  return excluded;
}
