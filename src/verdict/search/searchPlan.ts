/**
 * What a `sentinelsim test` search simulates and checks. The plan is plain data, so that it can be sent to
 * worker processes.
 */

import type { RunDocument } from '../../domain/runResult/runDocument.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { PropertyVerdict } from '../../domain/verdict/propertyVerdict.ts';
import type { FaultKind } from '../../experiment/arbitraries/faultKinds.ts';
import type { Requirement } from '../../experiment/requirements/evaluateRequirement.ts';
import type { SingleFaultPlan } from '../../experiment/runner/singleFaults.ts';
import { BUILT_IN_CHECKS } from '../../simulation/run/builtInChecks.ts';
import type { Simulation } from '../../simulation/run/simulation.ts';
import { capitalize, withoutFullStop } from '../../util/text/format.ts';

/** Random faults added to the user's deployment or scenario. */
export interface RandomFaultSpace {
  readonly kind: 'around';
  readonly base: PreparedRun;
  /** The kinds of fault to add. If empty, only the scenario's own timeline runs. */
  readonly kinds: readonly FaultKind[];
  readonly maxFaults: number;
  /** True if `base` has the clients of the user's file, so that the file itself can replay a run. */
  readonly hasOwnClients: boolean;
  /** Ends a run once the cluster has fully recovered, unless a requirement needs all of it. */
  readonly stopsEarly?: true;
}

/** The description of a protocol property. The {@link PropertyEvaluator} holds the logic that checks it. */
export interface PropertyInfo {
  readonly name: string;
  readonly statement: string;
  /** False if users commonly expect the property but a real Sentinel violates it. */
  readonly holds: boolean;
  readonly dependsOnSettings?: boolean;
  /** The time limit as a formula over configuration values. Null if the property has no limit. */
  readonly formula: string | null;
  /** What must happen in a run to exercise the property. */
  readonly witness: string;
  /** Set if the user named the property. */
  readonly isRequested?: true;
}

export interface SearchPlan {
  /** The search space: single faults, random faults, or random clusters with random faults. */
  readonly space:
    | ({ readonly kind: 'single'; readonly base: PreparedRun } & SingleFaultPlan)
    | RandomFaultSpace
    | { readonly kind: 'clusters' };
  readonly seed: number;
  /** Names of the {@link BUILT_IN_CHECKS} to evaluate. */
  readonly questions: readonly string[];
  /** Beside `questions`, a property is reported only if it is violated. */
  readonly properties: readonly PropertyInfo[];
  readonly requirements: readonly Requirement[];
  /** Set by the requirement `survives restarts`, which has runs of its own. */
  readonly requiresRestarts?: true;
}

/**
 * Attaches the checkers of the named properties to a simulation that has not advanced yet. The returned function gives
 * their verdicts. With `eventsOnly` they schedule no periodic checks, which would keep a run from ending early.
 */
export type PropertyEvaluator = (
  simulation: Simulation,
  names: readonly string[],
  eventsOnly: boolean,
) => (run: RunDocument) => readonly PropertyVerdict[];

/**
 * Anything that a search checks: a protocol property, a user requirement, or one of the {@link
 * BUILT_IN_CHECKS} (then `property` and `requirement` are both null).
 */
export interface Check {
  readonly name: string;
  readonly statement: string;
  readonly property: PropertyInfo | null;
  readonly requirement: Requirement | null;
}

/** The checks of a plan, in this order: built-in checks, properties, requirements. */
export function checksOf({
  questions,
  properties,
  requirements,
}: Omit<SearchPlan, 'space' | 'seed'>): Check[] {
  return [
    ...BUILT_IN_CHECKS.filter(({ name }) => questions.includes(name)).map(({ name, statement }) => ({
      name,
      statement,
      property: null,
      requirement: null,
    })),
    ...properties.map((property) => ({
      name: property.name,
      statement: property.statement,
      property,
      requirement: null,
    })),
    ...requirements.map((requirement) => ({
      name: requirement.text,
      statement: 'required',
      property: null,
      requirement,
    })),
  ];
}

/** A plain title for a test report. */
export function titleOf({ name, statement, requirement }: Check): string {
  if (requirement !== null) return name;
  return (
    BUILT_IN_CHECKS.find((check) => check.name === name)?.title ?? withoutFullStop(capitalize(statement))
  );
}
