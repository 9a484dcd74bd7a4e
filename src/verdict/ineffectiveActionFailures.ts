/** A run says nothing about an action that did not take effect. */

import { notCheckedId } from '../domain/deployment/allowedRules.ts';
import { distinctActions, ineffectiveActionText } from '../domain/runResult/actions/ineffectiveActions.ts';
import type { IneffectiveAction } from '../domain/runResult/runDocument.ts';
import type { KnownFailure } from '../domain/verdict/verdict.ts';

export function ineffectiveActionFailures(actions: readonly IneffectiveAction[]): KnownFailure[] {
  return distinctActions(actions).map((each) => ({
    source: 'run',
    code: `ineffective-${each.action}`,
    text: ineffectiveActionText(each),
    allow: notCheckedId(each.action),
    ineffectiveAction: each,
  }));
}
