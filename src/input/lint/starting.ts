/** Which nodes do not start, and what the others miss then. */

import type { RedisDraft, SentinelDraft } from '../../domain/deployment/draft.ts';
import type { Diagnostic, Position } from '../../util/parsing/diagnostic.ts';
import { UNKNOWN } from '../../util/parsing/problems.ts';
import { agreedBy, type Fault, leftTo } from './fault.ts';
import { type LintContext, nameOf, serversOf } from './site.ts';

/** Errors of servers that run. */
const PLAYED = ['no-sentinel', 'master-not-found', 'replica-unusable'];

function isAbout({ node, places }: RedisDraft | SentinelDraft, at: Position): boolean {
  const lines = [node.at, ...[...places.values()].map((line) => line.at)];
  // All nodes of a project may stand in one file of YAML; a configuration file is one node's own.
  const isOwn = !/\.ya?ml$/.test(at.file);
  return lines.some(({ file, line }) => file === at.file && (isOwn || line === at.line));
}

/** The nodes that a line configures. */
export function nodesAt({ draft }: LintContext, at: Position): readonly string[] {
  return [...draft.redis, ...draft.sentinels].filter((each) => isAbout(each, at)).map(nameOf);
}

/** Nodes that one of their own lines keeps from starting, or whose container ends before; null: it is unclear who. */
export function refusedIn(site: LintContext): readonly string[] | null {
  const readOnly = site.draft.sentinels.filter(({ node }) => node.configFile === 'read-only').map(nameOf);
  const failed = site.compose?.failed ?? [];
  const errors = site.problems.filter(
    ({ severity, rule = '' }) => severity === 'error' && !PLAYED.includes(rule),
  );
  const isKnown = ({ rule, at }: Diagnostic) =>
    rule !== UNKNOWN && (nodesAt(site, at).length > 0 || failed.length > 0);
  return errors.every(isKnown)
    ? [...new Set([...failed, ...readOnly, ...errors.flatMap(({ at }) => nodesAt(site, at))])]
    : null;
}

/** The group without these nodes: a replica less that could take over, a Sentinel less that could be spared. */
export function missing(site: LintContext, names: readonly string[] | null): Fault | null {
  if (names === null) return null;
  const group = site.groups.find((each) => serversOf(each).some((server) => names.includes(nameOf(server))));
  if (group === undefined) return agreedBy(site.groups[0], names);
  return names.includes(nameOf(group.master)) ? { outage: 'never-there', group } : leftTo(group, names);
}
