/** Determines which nodes fail to start, and the outage that their absence causes. */

import type { RedisDraft, SentinelDraft } from '../domain/deployment/deploymentDraft.ts';
import { refusesConfigFile } from '../domain/deployment/versions/versions.ts';
import type { Diagnostic, Position } from '../util/parsing/diagnostic.ts';
import { UNSUPPORTED_RULE } from '../util/parsing/problems.ts';
import { type FindingFault, faultRelyingOnReplicas, faultRelyingOnSentinels } from './findingFault.ts';
import { type LintContext, nameOf, serversOf } from './lintContext.ts';

/** Rules whose errors do not stop a node from starting. */
const NON_FATAL_RULES = ['no-sentinel', 'master-not-found', 'replica-unusable'];

function configuresNode(
  { node, places }: RedisDraft | SentinelDraft,
  at: Position,
  isManifest: boolean,
): boolean {
  const lines = [node.at, ...[...places.values()].map((line) => line.at)];
  // A config file belongs to one node, so any of its lines counts. A YAML file may define all nodes, so there
  // the line must match.
  const isConfigFile = !isManifest && !/\.ya?ml$/.test(at.file);
  return lines.some(({ file, line }) => file === at.file && (isConfigFile || line === at.line));
}

/** Returns the nodes that the line at a position configures. */
export function nodesConfiguredAt({ draft }: LintContext, at: Position): readonly string[] {
  return [...draft.redis, ...draft.sentinels]
    .filter((each) => configuresNode(each, at, draft.kubernetes !== undefined))
    .map(nameOf);
}

/**
 * Returns the nodes that do not start because of a config error or because their container exits early. Null
 * if an error cannot be attributed to a node.
 */
export function findNodesFailingToStart(context: LintContext): readonly string[] | null {
  const readOnly = context.draft.sentinels.filter(({ node }) => refusesConfigFile(node)).map(nameOf);
  const blocked = [...context.draft.redis, ...context.draft.sentinels]
    .filter(({ node }) => node.neverStarts)
    .map(nameOf);
  const failed = context.compose?.failed ?? [];
  const errors = context.problems.filter(
    ({ severity, rule = '' }) => severity === 'error' && !NON_FATAL_RULES.includes(rule),
  );
  const isAttributable = ({ rule, at }: Diagnostic) =>
    rule !== UNSUPPORTED_RULE && (nodesConfiguredAt(context, at).length > 0 || failed.length > 0);
  return errors.every(isAttributable)
    ? [
        ...new Set([
          ...failed,
          ...readOnly,
          ...blocked,
          ...errors.flatMap(({ at }) => nodesConfiguredAt(context, at)),
        ]),
      ]
    : null;
}

/**
 * Returns the fault that shows the cost of missing nodes: no master, one replica fewer to promote, or one
 * Sentinel fewer to spare.
 */
export function faultForMissingNodes(
  context: LintContext,
  names: readonly string[] | null,
): FindingFault | null {
  if (names === null) return null;
  const group = context.groups.find((each) =>
    serversOf(each).some((server) => names.includes(nameOf(server))),
  );
  if (group === undefined) return faultRelyingOnSentinels(context.groups[0], names);
  return names.includes(nameOf(group.master))
    ? { outage: 'master-does-not-start', group }
    : faultRelyingOnReplicas(group, names);
}
