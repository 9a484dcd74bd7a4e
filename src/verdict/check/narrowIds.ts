/** Gives a finding an id of its own harm, where its rule reports several, and drops it if that id is allowed. */

import { isAllowed } from '../../domain/deployment/allowedRules.ts';
import { outcomeOfFinding } from '../../lint/findingOutcome.ts';
import type { LintContext } from '../../lint/lintContext.ts';
import { isAllowedAt } from '../../lint/readAllowed.ts';
import type { LintFinding, LintResult } from '../../lint/runRules.ts';

/** Their findings range from a mere risk to writes that stop or data that is lost. */
export const RULES_WITH_SEVERAL_HARMS: readonly string[] = [
  'announced-hostname-rejected',
  'client-not-following',
  'command-renamed',
  'data-folder-shared',
  'disk-limit',
  'failover-timeout',
  'master-without-masterauth',
  'memory-limit',
  'missing-auth-pass',
  'names-and-addresses-mixed',
  'network-policy-blocks',
  'passwords-differ',
  'published-port-mismatch',
  'quorum-unreachable',
  'replica-unusable',
  'replicas-on-one-machine',
  'sentinel-config-shared',
  'sentinels-announce-wrong-address',
  'sentinels-closed',
  'slow-detection',
  'tls-one-sided',
];

function withNarrowId(finding: LintFinding): LintFinding {
  const { id } = finding.rule;
  if (finding.allowId !== undefined || !RULES_WITH_SEVERAL_HARMS.includes(id)) return finding;
  return { ...finding, allowId: `${id}/${outcomeOfFinding(finding) ?? 'warning'}` };
}

/** The findings must have their final severities. */
export function withNarrowIds({ findings, allowed }: LintResult, { draft }: LintContext): LintResult {
  const allow = draft.allowed?.map(({ id }) => id) ?? [];
  const isOpen = ({ at, rule, allowId }: LintFinding): boolean =>
    allowId === undefined || !(isAllowed({ allow }, allowId) || isAllowedAt(at, rule.id, allowId));
  const open = findings.map(withNarrowId).filter(isOpen);
  return { findings: open, allowed: allowed + findings.length - open.length };
}
