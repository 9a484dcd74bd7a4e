/** The errors with which a deployment does not start, so that no other repair can be tested. */

import { isInApplication } from '../../input/compose/applicationErrors.ts';
import { allServicesOf } from '../../input/lint/lintContext.ts';
import type { LintFinding } from '../../input/lint/runRules.ts';
import type { Revision } from './revision.ts';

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

export const isStartError = ({ severity, rule }: LintFinding): boolean =>
  severity === 'error' && START_RULES.includes(rule.id);

/** In files that can be simulated, only a node that exits counts. */
export function startErrorsOf(revision: Revision): LintFinding[] {
  const errors = revision.findings().filter(isStartError);
  if (revision.prepared() === null) return errors;
  const services = allServicesOf(revision.context);
  return errors.filter(({ rule, at }) => rule.id !== 'master-not-found' && !isInApplication(at, services));
}
