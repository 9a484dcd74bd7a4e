/** What a search is to do, as plain data that other processes can be given. */

import type { RunDocument } from '../../domain/document/runDocument.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import type { FaultKind } from '../../experiment/arbitraries/kinds.ts';
import type { PropertyVerdict } from '../../experiment/requirements/propertyVerdict.ts';
import type { Requirement } from '../../experiment/requirements/requirements.ts';
import { QUESTIONS } from './questions.ts';

/** Random faults around what a user named. */
export interface FaultsAround {
  readonly kind: 'around';
  readonly base: PreparedRun;
  /** Empty: no faults but those of the scenario's own timeline. */
  readonly kinds: readonly FaultKind[];
  readonly maxFaults: number;
}

/** What a search knows of a law that it is handed; {@link JudgeLaws} knows the rest. */
export interface Property {
  readonly name: string;
  readonly statement: string;
  /** False: people expect it, and a real Sentinel breaks it. */
  readonly holds: boolean;
  /** The limit over the configuration, or null. */
  readonly formula: string | null;
}

export interface SearchPlan {
  /** What runs are drawn from: each fault alone, random faults, or whole clusters. */
  readonly space:
    | { readonly kind: 'single'; readonly base: PreparedRun }
    | FaultsAround
    | { readonly kind: 'clusters' };
  readonly seed: number;
  /** Names of {@link QUESTIONS}. */
  readonly questions: readonly string[];
  readonly properties: readonly Property[];
  readonly requirements: readonly Requirement[];
}

/** Plays a run, and gives a verdict for each of these laws; the document is made when it is first read. */
export type JudgeLaws = (
  prepared: PreparedRun,
  seed: number,
  names: readonly string[],
) => {
  readonly verdicts: readonly PropertyVerdict[];
  readonly document: RunDocument;
  readonly simulatedMs: number;
};

/** A law that the search was handed, a requirement of the user, or neither: a question about their deployment. */
export interface Law {
  readonly name: string;
  readonly statement: string;
  readonly property: Property | null;
  readonly requirement: Requirement | null;
}

/** The questions of a plan, its laws, and its requirements. */
export function lawsOf({ questions, properties, requirements }: SearchPlan): Law[] {
  return [
    ...QUESTIONS.filter(({ name }) => questions.includes(name)).map(({ name, promise }) => ({
      name,
      statement: promise,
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
