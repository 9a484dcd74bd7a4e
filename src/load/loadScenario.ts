/**
 * Loads a scenario file: parses the YAML, validates the schema, then resolves names and targets. Every error
 * has its position in the file.
 */

import { basename } from 'node:path';
import { withKubernetesTiming } from '../domain/deployment/changes/kubernetesTiming.ts';
import { scalingChangesOf } from '../domain/deployment/changes/podChanges.ts';
import { SERVER } from '../domain/deployment/changes/serverChange.ts';
import type { Deployment } from '../domain/deployment/deployment.ts';
import type { LoadOptions } from '../domain/deployment/loadOptions.ts';
import { withHostNamesFreeFor } from '../domain/deployment/placement.ts';
import { applyChanges } from '../domain/scenario/applyChanges.ts';
import { DEFAULT_SETTLE_US, DEFAULT_VALUE_BYTES } from '../domain/scenario/defaults.ts';
import { withNodesOf } from '../domain/scenario/mergeVersions.ts';
import { readDurationUs, readNetwork } from '../domain/scenario/networkConditions.ts';
import type { NextVersion } from '../domain/scenario/nextVersion.ts';
import type { PreparedRun } from '../domain/scenario/preparedRun.ts';
import { readClientNames, readClients } from '../domain/scenario/readClients.ts';
import { readExpectations } from '../domain/scenario/readExpectations.ts';
import { rolloutObstacleOf } from '../domain/scenario/rolloutObstacle.ts';
import { bareScenarioOf, withConditions } from '../domain/scenario/runConditions.ts';
import type { Scenario } from '../domain/scenario/scenario.ts';
import { exceededLimitOf } from '../domain/scenario/scenarioLimits.ts';
import { outlineSchema } from '../domain/scenario/schema.ts';
import type { ScenarioNames } from '../domain/scenario/targets.ts';
import { readTimeline } from '../domain/scenario/timelineSyntax.ts';
import { asDerived, defaultDurationUs, type RunLength, runLengthOf } from '../domain/scenario/timeSpans.ts';
import { warnOfRatesIn } from '../domain/scenario/unitWarnings.ts';
import { overriddenWorkload, readWorkload } from '../domain/scenario/workloadSettings.ts';
import { passwordReferences } from '../domain/secrets/passwordReferences.ts';
import { replaceSecrets } from '../domain/secrets/secretFields.ts';
import { areHelmValues } from '../input/helm/valuesFiles.ts';
import { findManifests } from '../input/kubernetes/manifestFiles.ts';
import { withDefaultCredentials } from '../input/topology/defaultCredentials.ts';
import { normalizeText } from '../util/parsing/decodeText.ts';
import { InputError, isInputError, readOrError, unlessInputError } from '../util/parsing/diagnostic.ts';
import { resolveExample } from '../util/parsing/examples.ts';
import { addError, hasErrors, type Problems, throwIfErrors, toInputError } from '../util/parsing/problems.ts';
import { pathKind, requireText } from '../util/parsing/readFiles.ts';
import { validateYaml } from '../util/parsing/validateYaml.ts';
import {
  child,
  childText,
  entriesOf,
  itemsOf,
  readYaml,
  toPlain,
  type YamlMapping,
  type YamlNode,
} from '../util/parsing/yamlTree.ts';
import { parseDurationRange } from '../util/text/durations.ts';
import { cachedLoad } from './loadCache.ts';
import { type LocatedDeployment, locateDeployment } from './loadDeployment.ts';
import { isDeployment } from './readTarget.ts';
import { readTopology } from './readTopology.ts';
import { loadReferencedDeployment, withTopologyAsSource } from './referencedDeployment.ts';
import { readRendered } from './renderedTargets.ts';
import { rejectUnrelatedFile, rejectWrongPath } from './wrongFile.ts';

function stem(file: string): string {
  return basename(file).replace(/\.[^.]*$/, '') || 'scenario';
}

function readDeployment(
  root: YamlNode,
  name: string,
  given: LoadOptions,
  problems: Problems,
): Deployment | null {
  const deployment = child(root, 'deployment');
  const topology = child(root, 'topology');
  if (deployment !== undefined && topology !== undefined) {
    addError(problems, deployment.at, 'a scenario cannot have both deployment and topology', {
      expected: 'deployment or topology',
    });
    return null;
  }
  if (topology !== undefined)
    return withTopologyAsSource(readTopology(topology, name, problems), root.at.file);
  // The version decides how the files are read.
  const versions = given.change?.filter((each) => each.name === SERVER);
  if (deployment !== undefined) return loadReferencedDeployment(deployment, given, problems, versions);
  addError(problems, root.at, 'the scenario has no deployment and no topology', {
    expected: 'deployment: <path>, or topology: with redis and sentinels',
  });
  return null;
}

function readNextDeployment(
  root: YamlNode,
  name: string,
  given: LoadOptions,
  problems: Problems,
): Deployment | null {
  const [topology, deployment] = [child(root, 'nextTopology'), child(root, 'nextDeployment')];
  if (topology !== undefined) return readTopology(topology, name, problems);
  return deployment === undefined ? null : loadReferencedDeployment(deployment, given, problems);
}

/** Both versions get the nodes that only the other one has. */
function readVersions(
  root: YamlNode,
  current: Deployment,
  given: LoadOptions,
  problems: Problems,
): Pick<Scenario, 'deployment' | 'next'> {
  const next = readNextDeployment(root, current.name, given, problems);
  if (next === null) return { deployment: current };
  const key = child(root, 'nextTopology') ? 'nextTopology' : 'nextDeployment';
  const [old, deployment] =
    key === 'nextTopology' ? [current, next] : [withNodesOf(current, next), withNodesOf(next, current)];
  const obstacle = rolloutObstacleOf(old, deployment);
  if (obstacle !== null)
    addError(problems, child(root, key)!.at, `${key} cannot be deployed, because ${obstacle.text}`, {
      expected:
        'the same nodes, ports and networks as in the deployment; replacements says which nodes are added or removed',
    });
  const replacements = child(root, 'replacements');
  return {
    deployment: old,
    next: {
      deployment,
      replacements: replacements ? (toPlain(replacements) as NextVersion['replacements']) : {},
    },
  };
}

/** What a scenario states replaces what its deployment's `x-sentinelsim` does. */
function withOwnWorkload(deployment: Deployment, root: YamlNode, problems: Problems): Deployment {
  const [data, dataset] = [child(root, 'data'), child(root, 'dataset')];
  if (data && dataset)
    addError(problems, data.at, 'a scenario cannot have both data and dataset', {
      expected: 'data or dataset',
    });
  const conditions = {
    ...overriddenWorkload(deployment.conditions, readWorkload(root, problems).conditions ?? {}),
    ...readWorkload(child(root, 'network'), problems).conditions,
  };
  if (Object.keys(conditions).length === 0) return deployment;
  if (dataset && !child(child(child(root, 'deployment'), 'change'), 'data')) delete conditions.dataBytes;
  return { ...deployment, conditions };
}

/** The timeline and duration of a scenario. */
export type ScenarioSchedule = Pick<Scenario, 'timeline' | 'durationUs'>;

function readRunLength(root: YamlNode, scenario: Scenario): RunLength {
  const durationUs = readDurationUs(child(root, 'duration'));
  if (durationUs !== null) return { durationUs };
  const length = runLengthOf(scenario, defaultDurationUs);
  return scenario.timeline.length === 0 ? length : asDerived(length);
}

function readSchedule(root: YamlNode, names: ScenarioNames): ScenarioSchedule {
  const timeline = readTimeline(child(root, 'timeline'), names);
  return { timeline, ...readRunLength(root, { ...bareScenarioOf(names.deployment), timeline }) };
}

export function readDataset(root: YamlNode): Scenario['dataset'] {
  const dataset = child(root, 'dataset');
  return {
    keys: Number(childText(dataset, 'keys') ?? 0),
    valueBytes: Number(childText(dataset, 'valueBytes') ?? DEFAULT_VALUE_BYTES),
    ...(child(dataset, 'assumed') && { assumed: true }),
  };
}

/** Only a host that the files declare can conflict with the name of a client. */
function withChanges(
  deployment: Deployment,
  root: YamlNode,
  options: Parameters<typeof applyChanges>[1],
): Deployment {
  const setsHosts =
    options.change?.some(({ name }) => name === 'hosts') ||
    child(child(child(root, 'deployment'), 'change'), 'hosts');
  const clients = itemsOf(child(root, 'clients')).map((client) => childText(client, 'name')!);
  return withHostNamesFreeFor(setsHosts ? clients : [], applyChanges(deployment, options));
}

function readSections(
  root: YamlNode,
  name: string,
  versions: Pick<Scenario, 'deployment' | 'next'>,
  problems: Problems,
): Scenario {
  const { deployment } = versions;
  const clients = readClientNames(child(root, 'clients'), { deployment, problems });
  const names: ScenarioNames = { deployment, clients, problems };
  const isInline = child(root, 'topology') !== undefined;
  const [seed, property] = [childText(root, 'seed'), childText(root, 'property')];
  const violationAtUs = readDurationUs(child(root, 'violationAt'));
  const written: Scenario = {
    name,
    about: childText(root, 'about') ?? '',
    ...versions,
    ...(childText(root, 'failoverTest') === 'true' ? { failoverTest: true as const } : {}),
    network: readNetwork(child(root, 'network'), names),
    dataset: readDataset(root),
    settleUs: parseDurationRange(childText(root, 'settle') ?? '') ?? DEFAULT_SETTLE_US,
    clients: readClients(child(root, 'clients'), names).map((client) =>
      withDefaultCredentials(client, deployment, isInline),
    ),
    timeline: readTimeline(child(root, 'timeline'), names),
    durationUs: 0,
    expect: readExpectations(child(root, 'expect'), names),
    ...(seed && { seed: Number(seed) }),
    ...(property && { property }),
    ...(violationAtUs !== null && { violationAtUs }),
  };
  const scenario = withConditions(written, deployment.conditions);
  return hasErrors(problems) ? scenario : { ...scenario, ...readRunLength(root, scenario) };
}

/**
 * Validates the top-level sections and returns the valid ones. Null if `topology` or `deployment` is invalid,
 * because all others refer to it.
 */
function validSections(root: YamlMapping, problems: Problems): YamlMapping | null {
  validateYaml(outlineSchema(), root, problems);
  const failing =
    outlineSchema()
      .safeParse(toPlain(root))
      .error?.issues.map(({ path }) => path[0]) ?? [];
  if (failing.includes('topology') || failing.includes('deployment')) return null;
  return { ...root, entries: new Map([...root.entries].filter(([key]) => !failing.includes(key))) };
}

function mappingOf(root: YamlNode, problems: Problems): YamlMapping {
  if (root.kind === 'mapping') return root;
  addError(problems, root.at, 'the file is not a scenario', {
    shown: root.kind === 'scalar' ? 'a text' : 'a list',
    expected: 'a mapping with deployment or topology',
  });
  throw toInputError(problems);
}

/** Replaces references such as `password-of-redis-1`. */
function withResolvedPasswords(scenario: Scenario): Scenario {
  const { deployment, clients, timeline } = scenario;
  return {
    ...scenario,
    ...replaceSecrets({ clients, timeline }, passwordReferences(deployment), deployment),
  };
}

function reportExceededLimit(scenario: Scenario, root: YamlNode, problems: Problems): void {
  const exceeded = exceededLimitOf(scenario);
  if (exceeded === null) return;
  const { key, client, message, ...details } = exceeded;
  const owner = client === undefined ? root : itemsOf(child(root, 'clients'))[client]!;
  // Without the key `duration`, the timeline determines it.
  const node = child(owner, key) ?? child(owner, 'timeline') ?? owner;
  addError(problems, node.at, message, details);
}

function readScenario(
  document: YamlNode,
  file: string,
  problems: Problems,
  options: LoadOptions = {},
  given = options,
): Scenario {
  const root = mappingOf(document, problems);
  const name = childText(root, 'name') ?? stem(file);
  const valid = validSections(root, problems);
  const stored = valid === null ? null : readDeployment(valid, name, given, problems);
  const reference = child(root, 'deployment');
  const scaling = stored && reference ? scalingChangesOf(stored, options.change) : [];
  const loaded =
    scaling.length === 0 ? stored : loadReferencedDeployment(reference!, given, problems, scaling);
  const change = (options.change ?? []).filter((each) => !scaling.includes(each));
  const written = loaded && withKubernetesTiming(loaded, child(valid!, 'kubernetes'), problems);
  // Without a deployment every target would be unknown, so report only the errors found so far.
  if (written === null) throw toInputError(problems);
  // Changes come first, so that the timeline is checked against the nodes and sites that result.
  const deployment = hasErrors(problems)
    ? written
    : withChanges(withOwnWorkload(written, valid!, problems), valid!, { ...options, change });
  const known = problems.length;
  const versions = readVersions(valid!, deployment, given, problems);
  const scenario = withResolvedPasswords(readSections(valid!, name, versions, problems));
  throwIfErrors(problems);
  reportExceededLimit(scenario, valid!, problems);
  throwIfErrors(problems);
  const notes = problems.slice(known).filter(({ severity }) => severity === 'note');
  warnOfRatesIn(root, notes);
  return notes.length === 0
    ? scenario
    : { ...scenario, deployment: { ...versions.deployment, notes: [...notes, ...deployment.notes] } };
}

/** Parses a scenario from text. `file` is its path, used in messages and to resolve relative paths. */
export function parseScenario(text: string, file: string): Scenario {
  const problems: Problems = [];
  const root = readYaml(normalizeText(text), file, problems);
  throwIfErrors(problems);
  return readScenario(root!, file, problems);
}

/**
 * Loads a scenario file.
 * @throws {@link InputError} with all problems found.
 */
export function loadScenario(path: string): Scenario {
  const file = resolveExample(path);
  return parseScenario(requireText(file), file);
}

/** Loads a scenario that a command has just saved. `given` has the options whose values that file leaves out. */
export function prepareSavedRun(file: string, given: LoadOptions = {}): PreparedRun {
  const problems: Problems = [];
  const root = readYaml(requireText(file), file, problems);
  throwIfErrors(problems);
  return { scenario: readScenario(root!, file, problems, {}, given), isDeployment: false, path: file };
}

/**
 * Loads only the timeline and duration of a scenario file, resolving targets against another deployment's
 * `names`.
 * @throws {@link InputError} if the file is not a scenario.
 */
export function loadSchedule(path: string, names: ScenarioNames): ScenarioSchedule {
  const problems: Problems = [];
  const root = readYaml(requireText(path), path, problems);
  throwIfErrors(problems);
  const mapping = mappingOf(root!, problems);
  return readSchedule(validSections(mapping, names.problems) ?? mapping, names);
}

/** The result of loading a path that may be a scenario or a deployment. */
export type ScenarioOrDeployment =
  | { readonly kind: 'scenario'; readonly scenario: Scenario }
  | ({ readonly kind: 'deployment' } & LocatedDeployment);

/** Whether a document has keys other than `name`, none of which belongs to a scenario or a deployment. */
function isUnrelatedDocument(root: YamlNode): boolean {
  const keys = entriesOf(root).flatMap(([key]) => (key === 'name' ? [] : key));
  return keys.length > 0 && !isDeployment(root) && !keys.some((key) => key in outlineSchema().shape);
}

function isDeploymentFile(path: string): boolean {
  const text = unlessInputError(() => requireText(path));
  if (text === null || unlessInputError(() => rejectWrongPath(path)) === null) return false;
  const problems: Problems = [];
  const root = readYaml(text, path, problems);
  // Compose accepts some YAML that a scenario may not have, such as several documents.
  if (hasErrors(problems)) return /^services *:/m.test(text);
  return isDeployment(root!) && child(root!, 'topology') === undefined;
}

const isPlainDeployment = cachedLoad(
  (path, { file = [] }) =>
    findManifests(path).length > 0 || areHelmValues([path, ...file]) || isDeploymentFile(path),
);

const isRendered = cachedLoad(
  (path, options) => readOrError(() => readRendered(path, options, false)) !== null,
);

/** Loads a folder, compose file or Helm values file as a deployment, and any other file as a scenario. */
export function loadScenarioOrDeployment(path: string, options: LoadOptions = {}): ScenarioOrDeployment {
  if (pathKind(path) !== 'folder' && !isPlainDeployment(path, options)) {
    const scenario = readOrError(() => loadScenarioFile(path, options));
    if (!isInputError(scenario)) return { kind: 'scenario', scenario };
    if (!isRendered(path, options)) throw scenario;
  }
  return { kind: 'deployment', ...locateDeployment(path, options) };
}

function loadScenarioFile(path: string, options: LoadOptions): Scenario {
  rejectWrongPath(path);
  const problems: Problems = [];
  const root = readYaml(requireText(path), path, problems);
  throwIfErrors(problems);
  if (isUnrelatedDocument(root!)) rejectUnrelatedFile(path);
  return readScenario(root!, path, problems, options);
}
