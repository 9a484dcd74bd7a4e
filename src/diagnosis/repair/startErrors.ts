/** The errors with which a deployment does not start, so that no other repair can be tested. */

import { isInApplication } from '../../input/compose/applicationErrors.ts';
import { isStartError } from '../../lint/findingOutcome.ts';
import { allServicesOf } from '../../lint/lintContext.ts';
import type { LintFinding } from '../../lint/runRules.ts';
import type { Revision } from '../remedies/revision.ts';

/** In files that can be simulated, only a node that exits counts. */
export function startErrorsOf(revision: Revision): LintFinding[] {
  const errors = revision.findings().filter(isStartError);
  if (revision.prepared() === null) return errors;
  const services = allServicesOf(revision.context);
  return errors.filter(({ rule, at }) => rule.id !== 'master-not-found' && !isInApplication(at, services));
}
