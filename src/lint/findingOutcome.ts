/** What a finding leads to, in the terms that order every headline. */

import type { BadOutcome } from '../domain/verdict/outcomes.ts';
import { type LintFinding, losesData } from './runRules.ts';

const START_RULES: readonly string[] = [
  'does-not-start',
  'bad-directive',
  'invalid-manifest',
  'invisible-character',
  'hostname-not-resolved',
  'master-not-found',
  'script-not-executable',
  'sentinel-config-not-writable',
];

/** The cluster does not come up: a node exits, or the Sentinels find no master. */
export const isStartError = ({ severity, rule }: LintFinding): boolean =>
  severity === 'error' && START_RULES.includes(rule.id);

/** Undefined for a finding that costs at most some lost writes or write downtime. */
export function outcomeOfFinding(finding: LintFinding): BadOutcome | undefined {
  if (isStartError(finding)) return 'cannot-start';
  if (losesData(finding)) return 'data-lost';
  return (
    finding.outcome ?? finding.rule.outcome ?? (finding.severity === 'error' ? 'writes-stop' : undefined)
  );
}
