/**
 * Builds the search plan of `sentinelsim test` from its options: which faults to inject, what to check, and
 * how many runs to try.
 */

import type { Property as CataloguedProperty } from '../../properties/definition/property.ts';
import { catalogue } from '../../properties/subjects/catalogue.ts';
import { FAULT_NAMES } from '../domain/scenario/faultTable.ts';
import { isRestartRequirement } from '../domain/scenario/operations.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import { hasTimeline } from '../domain/scenario/preparedRun.ts';
import {
  FAULT_GROUPS,
  type FaultKind,
  faultKindsFor,
  POD_KINDS,
  withoutGroups,
} from '../experiment/arbitraries/faultKinds.ts';
import {
  withClientsBesideMasters,
  withTestClients,
  withWritingClient,
} from '../experiment/faults/testClients.ts';
import { withoutFaultOptions } from '../experiment/requirements/namedFaults.ts';
import { collectRequirements, projectThresholdsOfTest } from '../experiment/requirements/requirements.ts';
import { withClientLibraries } from '../experiment/runner/applications.ts';
import { type PlanningOptions, singleFaultCases } from '../experiment/runner/singleFaults.ts';
import { subjectProperties, toSearchProperty } from '../library/properties/evaluateProperties.ts';
import { builtInChecksFor } from '../simulation/run/builtInChecks.ts';
import { typoSuggestion } from '../util/parsing/typoSuggestion.ts';
import { PAGE_WIDTH, withLabelColumn, wrap } from '../util/text/wrap.ts';
import { asksForLoss } from '../verdict/search/expectedHarms.ts';
import { turnsFor } from '../verdict/search/judgeRun.ts';
import type { PropertyInfo, SearchPlan } from '../verdict/search/searchPlan.ts';
import type { ClientOption } from './options/deploymentOptions.ts';
import { requestedApplications } from './options/deploymentOptions.ts';
import { UsageError } from './usageError.ts';

/** The options of `test` that decide its runs. */
export interface TestSettings extends ClientOption {
  /** Check all protocol properties that real Sentinel satisfies. */
  readonly allProperties?: true;
  /** Names of the protocol properties to check. */
  readonly property: readonly string[];
  /** The user's requirements, such as `downtime within 15s`. */
  readonly require: readonly string[];
  /** Comma-separated fault kinds, not yet parsed. If absent, the default kinds are used. */
  readonly faults?: string;
  /** Maximum number of faults injected in one run. */
  readonly maxFaults?: number;
  readonly runs?: number;
  /** Time limit in ms, after which no new run starts. */
  readonly time?: number;
  readonly seed: number;
  /** Number of worker processes. Defaults to one per core. */
  readonly workers?: number;
}

/** False if the user has set the extent of the test, which then leaves out no run. */
export const isAdaptive = ({ runs, time }: TestSettings): boolean => runs === undefined && time === undefined;

const DEFAULT_MAX_FAULTS = 5;

const NO_FAULTS = 'none';

/**
 * By default, protocol properties are checked under all faults, including operator commands; a deployment is
 * tested only against accidental faults.
 */
function defaultFaultKinds(request: TestSettings, possible: readonly FaultKind[]): readonly FaultKind[] {
  if (checksProperties(request)) return possible;
  return possible.filter((kind) => !FAULT_GROUPS.operator!.includes(kind));
}

/** Whether the request checks protocol properties instead of the deployment. */
export function checksProperties({ allProperties, property }: TestSettings): boolean {
  return allProperties === true || property.length > 0;
}

function faultKindsOf(request: TestSettings, possible: readonly FaultKind[]): readonly FaultKind[] {
  const { faults } = request;
  if (faults === undefined) return defaultFaultKinds(request, possible);
  if (faults.trim() === NO_FAULTS) return [];
  const words = faults.split(',').map((word) => word.trim());
  return [...new Set(words.flatMap((word) => parseFaultName(word, possible)))];
}

function parseFaultName(word: string, possible: readonly FaultKind[]): readonly FaultKind[] {
  const meant = withoutGroups([word]);
  const kinds = meant.flatMap((name) => possible.filter((kind) => kind === name));
  if (kinds.length > 0) return kinds;
  const known = [...new Set([...FAULT_NAMES, 'operator', ...possible])];
  if (POD_KINDS.some((name) => meant.includes(name)))
    throw invalidOptionError(
      '--faults',
      `${word} needs Kubernetes pods, and this deployment has none`,
      [...known, NO_FAULTS],
      '',
    );
  if (/\s/.test(word))
    throw new UsageError(
      `error: --faults takes kinds of random faults, such as crash,pause\nFix: To test one particular fault, write --fault "${word}".`,
    );
  const found =
    word === NO_FAULTS
      ? 'none cannot be combined with other faults'
      : `unknown fault ${word === '' ? '(empty)' : word}`;
  throw invalidOptionError(
    '--faults',
    found,
    [...known, NO_FAULTS],
    typoSuggestion(word, [...known, ...Object.keys(FAULT_GROUPS)]),
  );
}

/** Builds a UsageError in the found/expected/try layout of file diagnostics. */
function invalidOptionError(
  option: string,
  found: string,
  expected: readonly string[],
  hint: string,
): UsageError {
  const lines = [
    `error: ${option}: ${found}`,
    ...withLabelColumn('  expected', wrap(`one of ${expected.join(', ')}`, PAGE_WIDTH - 12), 12),
    ...(hint === '' ? [] : [`  try       ${hint}`]),
  ];
  return new UsageError(lines.join('\n'));
}

/** Looks up a property by name and returns the fields that a search needs. */
export function propertyNamed(name: string): PropertyInfo {
  return toSearchProperty(findCatalogueProperty(name));
}

/**
 * Looks up a property in the catalogue.
 * @throws UsageError if the name is unknown.
 */
export function findCatalogueProperty(name: string): CataloguedProperty {
  const property = catalogue.find((each) => each.name === name);
  if (property !== undefined) return property;
  const names = catalogue.map((each) => each.name);
  throw invalidOptionError('--property', `unknown property ${name}`, names, typoSuggestion(name, names));
}

/** Returns the properties that real Sentinel satisfies. */
export function propertiesThatHold(): PropertyInfo[] {
  return catalogue.filter(({ holds }) => holds).map(toSearchProperty);
}

/** `--fault` must not take from a deployment the clients that its other runs have without it. */
function withClientsFor(prepared: PreparedRun, hasRandomFaults: boolean): PreparedRun {
  if (!hasTimeline(prepared)) return withTestClients(prepared);
  const base = withWritingClient(prepared);
  if (!prepared.isDeploymentWithFaults) return base;
  return {
    ...(hasRandomFaults ? withClientsBesideMasters(base) : base),
    namedFaultClients: withTestClients(withoutFaultOptions(prepared)).scenario.clients,
  };
}

/**
 * Chooses the search space. Faults are random if `--faults`, `--max-faults` or a property is given. Otherwise
 * a scenario with a timeline runs as written, and any other target gets each single fault in turn.
 */
function searchSpaceOf(
  request: TestSettings,
  prepared: PreparedRun,
  onPlanning: PlanningOptions['onPlanning'],
): Exclude<SearchPlan['space'], { kind: 'clusters' }> {
  const { faults, maxFaults } = request;
  const hasProperties = checksProperties(request);
  const isRandom = hasProperties || faults !== undefined || maxFaults !== undefined;
  // A threshold is measured on the same clients with and without properties.
  const keepsClients = hasProperties && request.require.length === 0 && prepared.scenario.clients.length > 0;
  const base = withClientLibraries(
    keepsClients ? prepared : withClientsFor(prepared, isRandom && faults?.trim() !== NO_FAULTS),
    requestedApplications(request, prepared),
  );
  const hasOwnClients = base.scenario === prepared.scenario;
  if (!isRandom) {
    if (hasTimeline(prepared)) return { kind: 'around', base, kinds: [], maxFaults: 0, hasOwnClients };
    const turns = isAdaptive(request) && turnsFor(collectRequirements(base, request.require));
    return { kind: 'single', base, ...singleFaultCases(base, request.seed, { ...turns, onPlanning }) };
  }
  const faultLimit = maxFaults ?? (hasProperties ? DEFAULT_MAX_FAULTS : 1);
  return {
    kind: 'around',
    base,
    kinds: faultKindsOf(request, faultKindsFor(base.scenario.deployment)),
    maxFaults: faultLimit,
    hasOwnClients,
  };
}

function propertiesToCheck(
  { property, allProperties }: TestSettings,
  { scenario }: PreparedRun,
): PropertyInfo[] {
  if (property.length > 0)
    return [...new Set(property)].map((name) => ({ ...propertyNamed(name), isRequested: true }));
  return allProperties ? propertiesThatHold() : subjectProperties(scenario.deployment);
}

/**
 * Builds the search plan.
 * @throws UsageError or InputError if a fault kind, property, client or requirement is invalid.
 */
export function buildSearchPlan(
  settings: TestSettings,
  prepared: PreparedRun,
  onPlanning?: PlanningOptions['onPlanning'],
): SearchPlan {
  const request = { ...settings, require: settings.require.filter((text) => !isRestartRequirement(text)) };
  const properties = propertiesToCheck(request, prepared);
  const space = searchSpaceOf(request, prepared, onPlanning);
  const { base } = space;
  const stated = projectThresholdsOfTest(base);
  const isOwnTimeline = space.kind === 'around' && space.kinds.length === 0 && hasTimeline(base);
  const expectsLoss = isOwnTimeline && base.scenario.expect.some(asksForLoss);
  return {
    space,
    seed: request.seed,
    ...([...stated, ...settings.require].some(isRestartRequirement) && {
      requiresRestarts: true,
    }),
    questions: checksProperties(request)
      ? []
      : builtInChecksFor(base.scenario.deployment)
          .map(({ name }) => name)
          .filter((name) => name !== 'keeps-data' || !expectsLoss),
    properties,
    requirements:
      checksProperties(request) && request.require.length === 0
        ? []
        : collectRequirements(base, request.require, { isOwnTimeline, stated }),
  };
}
