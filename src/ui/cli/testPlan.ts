/** From options to what a search is to do. */

import { catalogue } from '../../../properties/catalogue.ts';
import type { Property as CataloguedProperty } from '../../../properties/property.ts';
import type { Property, SearchPlan } from '../../analysis/test/plan.ts';
import { QUESTIONS } from '../../analysis/test/questions.ts';
import type { PreparedRun } from '../../domain/scenario/preparedRun.ts';
import { FAULT_KINDS, type FaultKind, OPERATOR_KINDS } from '../../experiment/arbitraries/kinds.ts';
import { withApplications } from '../../experiment/faults/singleFaults.ts';
import { limitsFor } from '../../experiment/requirements/requirements.ts';
import { writingThrough } from '../../experiment/runner/applications.ts';
import { suggestion } from '../../util/parsing/nearest.ts';
import { labelled, PAGE_WIDTH, wrap } from '../../util/text/wrap.ts';
import { askedApplications } from './arguments/deploymentOptions.ts';
import { type TestRequest, USUAL_FAULTS } from './arguments/testArguments.ts';
import { UsageError } from './usageError.ts';

const GROUPS: Readonly<Record<string, readonly FaultKind[]>> = {
  crash: ['kill-master', 'kill', 'power-off'],
  partition: ['isolate', 'cut', 'cut-one-way'],
  operator: OPERATOR_KINDS,
};
const NO_FAULTS = 'none';

/** Laws hold whatever operators do; what people ask of a deployment is about accidents. */
function usualKinds(request: TestRequest): readonly FaultKind[] {
  if (asksForLaws(request)) return FAULT_KINDS;
  return FAULT_KINDS.filter((kind) => !GROUPS.operator!.includes(kind));
}

/** Laws are judged instead of the deployment. */
export function asksForLaws({ laws, property }: TestRequest): boolean {
  return laws === true || property.length > 0;
}

function kindsOf(request: TestRequest): readonly FaultKind[] {
  const { faults } = request;
  if (faults === undefined) return usualKinds(request);
  if (faults.trim() === NO_FAULTS) return [];
  const words = faults.split(',').map((word) => word.trim());
  return [...new Set(words.flatMap(kindsOfWord))];
}

function kindsOfWord(word: string): readonly FaultKind[] {
  if (Object.hasOwn(GROUPS, word)) return GROUPS[word]!;
  const kind = FAULT_KINDS.find((name) => name === word);
  if (kind !== undefined) return [kind];
  const known = [...Object.keys(GROUPS), ...FAULT_KINDS];
  const found =
    word === NO_FAULTS ? 'none stands alone' : `there is no fault ${word === '' ? '(empty)' : word}`;
  throw refusal('--faults', found, [...known, NO_FAULTS], suggestion(word, known));
}

/** What was found, what was expected, and a way out, as diagnostics of files have them. */
function refusal(option: string, found: string, expected: readonly string[], hint: string): UsageError {
  const lines = [
    `error: ${option}: ${found}`,
    ...labelled('  expected', wrap(`one of ${expected.join(', ')}`, PAGE_WIDTH - 12), 12),
    ...(hint === '' ? [] : [`  try       ${hint}`]),
  ];
  return new UsageError(lines.join('\n'));
}

function described({ name, statement, holds, formula }: CataloguedProperty): Property {
  return { name, statement, holds, formula: formula ?? null };
}

/** The law of this name, as far as a search knows it. */
export function propertyNamed(name: string): Property {
  return described(catalogued(name));
}

/** The law of this name. */
export function catalogued(name: string): CataloguedProperty {
  const property = catalogue.find((each) => each.name === name);
  if (property !== undefined) return property;
  const names = catalogue.map((each) => each.name);
  throw refusal('--property', `there is no property ${name}`, names, suggestion(name, names));
}

/** The laws that a real Sentinel holds. */
export function lawsThatHold(): Property[] {
  return catalogue.filter(({ holds }) => holds).map(described);
}

/**
 * Each fault alone, or what a scenario does itself, unless faults are named, or how many; laws are for whatever random
 * faults there are.
 */
function spaceOf(request: TestRequest, base: PreparedRun): SearchPlan['space'] {
  const { faults, maxFaults } = request;
  const hasLaws = asksForLaws(request);
  if (!hasLaws && faults === undefined && maxFaults === undefined) {
    const isPlayed = !base.isDeployment && base.scenario.timeline.length > 0;
    return isPlayed ? { kind: 'around', base, kinds: [], maxFaults: 0 } : { kind: 'single', base };
  }
  const most = maxFaults ?? (hasLaws ? USUAL_FAULTS : 1);
  return { kind: 'around', base, kinds: kindsOf(request), maxFaults: most };
}

/** @throws UsageError or InputError for what cannot be searched for. */
export function planOf(request: TestRequest, prepared: PreparedRun): SearchPlan {
  const plain = asksForLaws(request) ? prepared : withApplications(prepared);
  const base = writingThrough(plain, askedApplications(request, prepared));
  const asked = [...new Set(request.property)].map(propertyNamed);
  return {
    space: spaceOf(request, base),
    seed: request.seed,
    questions: asksForLaws(request) ? [] : QUESTIONS.map(({ name }) => name),
    properties: asked.length === 0 && request.laws ? lawsThatHold() : asked,
    requirements:
      asksForLaws(request) && request.require.length === 0 ? [] : limitsFor(base, request.require),
  };
}
