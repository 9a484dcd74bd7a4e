/**
 * Treats Sentinel startup errors that have one obvious fix as fixed, so that the deployment can still be
 * loaded.
 */

import type { Problems } from '../../../util/parsing/problems.ts';
import type { DeploymentDraft } from '../deploymentDraft.ts';

const FIXABLE_RULES = new Set(['hostname-not-resolved', 'sentinel-config-not-writable']);

/** Whether any error remains that has no obvious fix. */
export function hasUnfixableErrors(problems: Readonly<Problems>): boolean {
  return problems.some(({ severity, rule = '' }) => severity === 'error' && !FIXABLE_RULES.has(rule));
}

export function removeFixableProblems(problems: Problems): void {
  const remaining = problems.filter(({ rule = '' }) => !FIXABLE_RULES.has(rule));
  problems.splice(0, problems.length, ...remaining);
}

/** Turns on `resolve-hostnames` for every Sentinel. */
export function withResolveHostnames(draft: DeploymentDraft): DeploymentDraft {
  const sentinels = draft.sentinels.map(({ node, places }) => ({
    node: { ...node, config: { ...node.config, resolveHostnames: true } },
    places,
  }));
  return { ...draft, sentinels };
}
