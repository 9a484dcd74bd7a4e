/** A deployment whose Sentinels do not start, as it is once its owner has mended what has one plain mend. */

import type { Problems } from '../../util/parsing/problems.ts';
import type { DeploymentDraft } from './draft.ts';

const MENDED = new Set(['hostname-not-resolved', 'sentinel-config-not-writable', 'tls-one-sided']);

/** Whether something keeps it from starting that has no plain mend. */
export function hasOtherErrors(problems: Problems): boolean {
  return problems.some(({ severity, rule = '' }) => severity === 'error' && !MENDED.has(rule));
}

export function forgetMended(problems: Problems): void {
  const left = problems.filter(({ rule = '' }) => !MENDED.has(rule));
  problems.splice(0, problems.length, ...left);
}

/** Sentinels look names up. */
export function withNames(draft: DeploymentDraft): DeploymentDraft {
  const sentinels = draft.sentinels.map(({ node, places }) => ({
    node: { ...node, config: { ...node.config, resolveHostnames: true } },
    places,
  }));
  return { ...draft, sentinels };
}
