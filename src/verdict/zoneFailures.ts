/** Tries the loss of zones whose pods rest on an assumption. No check judges these, so a failure is a WARN. */

import { allowsNotChecked, notCheckedId } from '../domain/deployment/allowedRules.ts';
import { withCertainZones, zoneConditionOf, zonesOf } from '../domain/deployment/placement.ts';
import { ZONES_ITEM } from '../domain/deployment/platforms/kubernetes.ts';
import { hasTimeline } from '../domain/scenario/preparedRun.ts';
import type { KnownFailure } from '../domain/verdict/verdict.ts';
import { majorityOnOneMachine } from '../lint/rules/majorityOnOneMachine.ts';
import { replicasOnOneMachine } from '../lint/rules/replicasOnOneMachine.ts';
import { findAll } from '../lint/runRules.ts';
import { capitalize } from '../util/text/format.ts';
import type { VerdictFacts } from './facts.ts';
import { faultSummary } from './faultSummary.ts';
import { trySingleFaults } from './singleFaultEvidence.ts';

const PLACEMENT_RULES = [majorityOnOneMachine, replicasOnOneMachine];

/** A clause on the first run that fails with the zones as declared sites. */
function failedRunText({ prepared, deployment, seed, requirements }: VerdictFacts): string | undefined {
  const declared = {
    ...prepared,
    scenario: { ...prepared.scenario, deployment: withCertainZones(deployment) },
  };
  const onEachRun = requirements.filter(({ faults, percentile }) => !faults && percentile === null);
  const { failedRun } = trySingleFaults(declared, seed, [], {
    repeats: true,
    requirements: onEachRun,
    scope: 'site',
  });
  if (failedRun === undefined) return undefined;
  const { scenario } = failedRun.run.prepared;
  const timeline = scenario.timeline.filter(({ atUs }) => atUs >= 0);
  return `${failedRun.violation} when ${faultSummary({ ...scenario, timeline })}`;
}

export function assumedZoneFailures(facts: VerdictFacts): KnownFailure[] {
  const { prepared, deployment, lintContext, hasFatalZone } = facts;
  const zones = zonesOf(deployment);
  if (zones?.restsOn === undefined || hasTimeline(prepared) || allowsNotChecked(deployment, ZONES_ITEM))
    return [];
  // These findings tell it already, and have a fix.
  const context = lintContext();
  if (context !== null && findAll(context, PLACEMENT_RULES).length > 0) return [];
  const failure = hasFatalZone ? 'the loss of a zone is not survived' : failedRunText(facts);
  if (failure === undefined) return [];
  const text = `${capitalize(failure)}${zoneConditionOf(deployment)}.`;
  return [{ source: 'run', code: 'zone-loss', text, at: zones.at, allow: notCheckedId(ZONES_ITEM) }];
}
