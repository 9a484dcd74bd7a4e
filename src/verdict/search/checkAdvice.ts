/** What to do about a check that failed, or that no run exercised. */

import { lookUp } from '../../../models/lookUp.ts';
import { howToAllowDataLoss } from '../../domain/deployment/allowedRules.ts';
import { placementOf } from '../../domain/deployment/placement.ts';
import { placementAdvice } from '../../domain/deployment/placementAdvice.ts';
import { findCrowdedHost } from '../../domain/deployment/platforms/pods.ts';
import { SURVIVES_NEXT_CRASH } from '../../domain/runResult/nextCrash.ts';
import { isPowerLoss } from '../../domain/scenario/actionTable.ts';
import type { Expectation, Scenario } from '../../domain/scenario/scenario.ts';
import { thresholdNamed } from '../../domain/scenario/thresholdTable.ts';
import { hasUnknownRoles } from '../../domain/verdict/notChecked.ts';
import { type BadOutcome, outcomeRankOf } from '../../domain/verdict/outcomes.ts';
import type { FigureName } from '../../explain/figures.ts';
import { FIGURE_BY_THRESHOLD } from '../../explain/figures.ts';
import { masterGroupsOf } from '../../simulation/run/masterGroups.ts';
import type { Check } from './searchPlan.ts';

/** Empty unless pods are pinned together, or a whole host or site fails in the scenario, and the placement cannot survive that. */
export function placementFixes({ deployment, timeline }: Scenario): string[] {
  const [crowded] = masterGroupsOf(deployment)
    .flatMap(({ servers, sentinels }) => [servers, sentinels])
    .flatMap((nodes) => findCrowdedHost(deployment, nodes) ?? []);
  if (crowded !== undefined) return [`${crowded.text} Let the pods spread over three nodes.`];
  const { hosts, sites } = placementOf(deployment);
  const targets = timeline.flatMap(({ verb }) =>
    'target' in verb && (isPowerLoss(verb.do) || verb.do === 'isolate') ? verb.target.join() : [],
  );
  const lost = [...sites, ...hosts].find(({ target }) => targets.includes(target.join()));
  if (lost === undefined) return [];
  const masters = deployment.sentinels.flatMap(({ config }) => config.masters);
  const [fix] = masterGroupsOf(deployment).flatMap((group) => {
    const { quorum } = masters.find(({ name }) => name === group.name)!;
    return placementAdvice(deployment, { ...group, quorum }) ?? [];
  });
  return fix === undefined ? [] : [fix];
}

/** Advice that follows from the deployment, whatever the events of the failing run. */
export function adviceOn({ name }: Check, scenario: Scenario): string[] {
  if (hasUnknownRoles(scenario.deployment)) return [];
  if (name === 'keeps-data') return [howToAllowDataLoss(scenario.deployment)];
  return name === 'takes-over' || name === 'writes-go-on' ? placementFixes(scenario) : [];
}

function witnessOf({ name, property, requirement }: Check): string {
  if (property !== null) return property.witness;
  const subject = name === 'keeps-data' ? 'lostWrites' : (requirement?.expectation.kind ?? name);
  return (thresholdNamed(subject) ?? thresholdNamed('downtime')).witness;
}

export function howToExercise(check: Check): string {
  return `It needs a run in which ${witnessOf(check)}.`;
}

const CHECK_OUTCOMES: Readonly<Record<string, BadOutcome>> = {
  'keeps-data': 'data-lost',
  'takes-over': 'writes-stop',
  'writes-go-on': 'writes-stop',
  'comes-back': 'never-in-sync',
};

/** The least that a failure of the check means. Undefined for a threshold or a property. */
export const outcomeOfCheck = ({ name }: Check): BadOutcome | undefined => lookUp(CHECK_OUTCOMES, name);

/** The order of failed checks. Writes that stop after a plain crash lead, because that is what Sentinel is for. */
export function failureRankOf(check: Check, isPlainCrash = false): number {
  const outcome = outcomeOfCheck(check);
  return isPlainCrash && outcome === 'writes-stop' ? -1 : outcomeRankOf(outcome);
}

const CHECK_FIGURES: Readonly<Record<string, FigureName>> = {
  'keeps-data': 'lostWrites',
  'lost-writes': 'lostWrites',
  'takes-over': 'downtimeMs',
  'writes-go-on': 'downtimeMs',
  'comes-back': 'unsyncedReplicas',
  [SURVIVES_NEXT_CRASH]: 'failedNextCrash',
  ...FIGURE_BY_THRESHOLD,
};

export function figureOfExpectation(expectation: Expectation): FigureName | undefined {
  if (expectation.kind === 'failover' && !expectation.happens) return 'falseFailovers';
  return lookUp(CHECK_FIGURES, expectation.kind === 'check' ? expectation.name : expectation.kind);
}

/** The harm that a bad run of the check shows. */
export const figureOfCheck = ({ name, requirement }: Check): FigureName | undefined =>
  requirement === null ? lookUp(CHECK_FIGURES, name) : figureOfExpectation(requirement.expectation);
