/** A run says nothing about an action that did not take effect. */

import { allowsNotChecked, notCheckedId } from '../domain/deployment/allowedRules.ts';
import type { Deployment } from '../domain/deployment/deployment.ts';
import { distinctActions, ineffectiveActionText } from '../domain/runResult/actions/ineffectiveActions.ts';
import type { IneffectiveAction } from '../domain/runResult/runDocument.ts';
import type { KnownFailure } from '../domain/verdict/verdict.ts';

export function ineffectiveActionFailures(
  actions: readonly IneffectiveAction[],
  deployment: Deployment,
): KnownFailure[] {
  return distinctActions(actions)
    .filter(({ action }) => !allowsNotChecked(deployment, action))
    .map((each) => ({
      source: 'run',
      code: `ineffective-${each.action}`,
      text: ineffectiveActionText(each),
      allow: notCheckedId(each.action),
      ineffectiveAction: each,
    }));
}
