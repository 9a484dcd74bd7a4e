/** Explains a master that fails in a deployment without Sentinels. */

import { fixClauseOf } from '../domain/causes/cause.ts';
import { noSentinel } from '../domain/causes/noSentinel.ts';
import { isFault } from '../domain/runResult/actions/classifyActions.ts';
import { actionStep } from './downDetectionSteps.ts';
import { actionMentions } from './eventContext.ts';
import type { RunEvidence } from './evidence.ts';
import { type Finding, withImportance } from './explanation.ts';
import { notSimulated } from './fixText.ts';

export function noSentinelFindings({ context: { deployment }, document }: RunEvidence): Finding[] {
  if (deployment === undefined || deployment.sentinels.length > 0) return [];
  return deployment.redis.flatMap(({ name, config }): Finding[] => {
    const fault = document.actions.find((action) => isFault(action) && actionMentions(action, name));
    if (config.replicaof !== null || fault === undefined) return [];
    return [
      {
        kind: 'no-failover',
        subject: name,
        title: `No failover of ${name}: ${noSentinel.title}`,
        at: fault.t,
        until: null,
        steps: withImportance('high', [actionStep(fault, name)]),
        ahead: null,
        toChange: [notSimulated(fixClauseOf(noSentinel))],
        obstacle: noSentinel.title,
        causes: [noSentinel.id],
        unknown: [],
      },
    ];
  });
}
