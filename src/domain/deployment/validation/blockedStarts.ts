/** Nodes whose configuration is known, but whose process never runs. They are simulated as down. */
import type { Position } from '../../../util/parsing/diagnostic.ts';
import { addWarning } from '../../../util/parsing/problems.ts';
import type { DeploymentDraft, RedisDraft, SentinelDraft } from '../deploymentDraft.ts';

export interface BlockedStart {
  readonly node: string;
  readonly at: Position;
  /** Completes "r1 does not start, because …". */
  readonly reason: string;
  readonly hint: string;
}

export function withBlockedStarts<Draft extends DeploymentDraft>(
  draft: Draft,
  blocked: readonly BlockedStart[],
): Draft {
  for (const { node, at, reason, hint } of blocked)
    addWarning(draft.problems, at, `${node} does not start, because ${reason}`, {
      hint,
      rule: 'does-not-start',
      code: 'never-starts',
    });
  return withNodesDown(
    draft,
    blocked.map(({ node }) => node),
  );
}

export function withNodesDown<Draft extends DeploymentDraft>(draft: Draft, names: readonly string[]): Draft {
  const mark = <Each extends RedisDraft | SentinelDraft>(each: Each): Each =>
    names.includes(each.node.name) ? { ...each, node: { ...each.node, neverStarts: true } } : each;
  return { ...draft, redis: draft.redis.map(mark), sentinels: draft.sentinels.map(mark) };
}
