/**
 * Connects the protocol properties in `properties/` to the search of `sentinelsim test`, whose layer may not
 * import them.
 */

import type { Property } from '../../../properties/definition/property.ts';
import { catalogue } from '../../../properties/subjects/catalogue.ts';
import type { Deployment } from '../../domain/deployment/deployment.ts';
import { knownViolationOf } from '../../domain/deployment/versions/versions.ts';
import type { PropertyEvaluator, PropertyInfo, SearchPlan } from '../../verdict/search/searchPlan.ts';
import { createSearchTaskHandler } from '../../verdict/search/searchTasks.ts';
import { SUBJECT_PROPERTIES } from '../../verdict/search/subjectFigures.ts';
import { CheckerSet } from './checkRun.ts';

function withoutProbes(property: Property): Property {
  return {
    ...property,
    begin(context) {
      const { probed: _, ...checker } = property.begin(context);
      return checker;
    },
  };
}

export const evaluateProperties: PropertyEvaluator = (simulation, names, eventsOnly) => {
  const properties = names.map((name) => catalogue.find((property) => property.name === name)!);
  const checkers = new CheckerSet(simulation, eventsOnly ? properties.map(withoutProbes) : properties);
  return (run) => checkers.evaluate(run).map(({ verdict }) => verdict);
};

/** Creates the worker task of `sentinelsim test`, with the protocol properties available. */
export const createSearchTask = (plan: SearchPlan) => createSearchTaskHandler(plan, evaluateProperties);

export function toSearchProperty({
  name,
  statement,
  holds,
  formula,
  witness,
  dependsOnSettings,
}: Property): PropertyInfo {
  return {
    name,
    statement,
    holds,
    formula: formula ?? null,
    witness,
    ...(dependsOnSettings && { dependsOnSettings }),
  };
}

/**
 * The properties that are checked in every run of a deployment, without those that its Redis version is known
 * to violate.
 */
export function subjectProperties(deployment: Deployment): PropertyInfo[] {
  return Object.values(SUBJECT_PROPERTIES)
    .flat()
    .filter((name) => knownViolationOf(name, deployment) === null)
    .map((name) => toSearchProperty(catalogue.find((each) => each.name === name)!));
}
