/** The rules of `check`: those that read the files, and those that need a simulation. */

import { FILE_RULES } from '../../lint/allRules.ts';
import type { LintRule } from '../../lint/rule.ts';
import { clientNotFollowing } from '../../lint/rules/clientNotFollowing.ts';
import { graceTooShort } from '../../lint/rules/graceTooShort.ts';
import { scaledByHand } from '../../lint/rules/scaledByHand.ts';
import { failoverTestFails } from './failoverTestFails.ts';
import { proxyStopsWrites } from './proxyStopsWrites.ts';
import { resyncLoop } from './resyncLoop.ts';
import { slowerThanPromised } from './slowerThanPromised.ts';

const RANKED_BEFORE = new Map<LintRule, LintRule>([
  [clientNotFollowing, proxyStopsWrites],
  [scaledByHand, slowerThanPromised],
  [graceTooShort, resyncLoop],
]);

/** The rules that name a defect. */
export const DEFECT_RULES: readonly LintRule[] = FILE_RULES.flatMap((rule) =>
  [RANKED_BEFORE.get(rule) ?? [], rule].flat(),
);

export const LINT_RULES: readonly LintRule[] = [...DEFECT_RULES, failoverTestFails];
