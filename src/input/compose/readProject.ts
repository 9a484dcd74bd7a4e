/** Reads a Docker Compose project as `docker compose up` would create it. */

import { basename, dirname, join, resolve } from 'node:path';
import type { Diagnostic } from '../../util/parsing/diagnostic.ts';
import { addError, hasErrors, type Problems, uniqueDiagnostics } from '../../util/parsing/problems.ts';
import { child, entriesOf, itemsOf, type YamlMapping } from '../../util/parsing/yamlTree.ts';
import { asWarning, isInApplication, leavesNodesReadable, withVariablesMerged } from './applicationErrors.ts';
import type { ComposeInvocation, ComposeNetwork, ComposeProject, ComposeService } from './composeProject.ts';
import { findScaleHints, withScale } from './documentedScale.ts';
import { validateComposeSchema } from './parser/composeSchema.ts';
import { checkCycles } from './parser/dependencyCycles.ts';
import { setVariableHint } from './parser/dotEnv.ts';
import { type ComposeFiles, findProjectFiles } from './parser/findFiles.ts';
import { loadFiles } from './parser/loadModel.ts';
import { createLoadState, type LoadState, parseFile } from './parser/loadSingleFile.ts';
import { readNetwork } from './parser/networks.ts';
import { warnOfRejectedValues } from './parser/rejectedValues.ts';
import { profilesOf, readService } from './parser/service.ts';
import { PORTS_MAX } from './parser/serviceContext.ts';
import { dockerNames, mergeSiblingProjects, normalizeProjectName } from './parser/siblingProjects.ts';
import { checkSubnet } from './parser/subnets.ts';
import { replaceVariables, type Variables } from './parser/variableSubstitution.ts';
import { textOf } from './parser/yamlNodes.ts';

export interface ProjectOptions {
  /** Profiles to activate; overrides COMPOSE_PROFILES. */
  readonly profiles?: readonly string[];
  /** Compose files of other projects that run at the same time. */
  readonly siblingFiles?: readonly string[];
  /** Keep reading even if Compose would reject a service. */
  readonly isTolerant?: boolean;
  /** Only warn of errors whose intent is clear, such as the old file format or a missing password. */
  readonly asIfMended?: boolean;
}

/** The project name: COMPOSE_PROJECT_NAME, else the last `name:` in the files, else the folder name. */
function projectName(
  files: readonly string[],
  folder: string,
  variables: Variables,
  state: LoadState,
): string {
  const given = variables.get('COMPOSE_PROJECT_NAME') ?? '';
  if (given !== '') return normalizeProjectName(given);
  const names = files.map((file) => textOf(child(parseFile(file, null, state) ?? undefined, 'name')));
  const replaced = replaceVariables(names.findLast((name) => name !== '') ?? '', variables);
  const fromFiles = 'text' in replaced ? normalizeProjectName(replaced.text) : '';
  return fromFiles || normalizeProjectName(basename(resolve(folder)));
}

/**
 * The variables from `.env` plus those that Compose sets. The process environment is ignored, so that a run
 * depends only on files.
 */
function variablesOf({ files, variables }: ComposeFiles, folder: string, state: LoadState): Variables {
  const builtIn = new Map([
    ['PWD', resolve(folder)],
    ['COMPOSE_PROJECT_NAME', projectName(files, folder, variables, state)],
  ]);
  return { get: (name) => builtIn.get(name) ?? variables.get(name) };
}

function activeProfiles(variables: Variables, { profiles = [] }: ProjectOptions): ReadonlySet<string> {
  if (profiles.length > 0) return new Set(profiles);
  const names = (variables.get('COMPOSE_PROFILES') ?? '').split(',').map((name) => name.trim());
  return new Set(names.filter((name) => name !== ''));
}

function servicesOf(model: YamlMapping, problems: Problems): ReadonlyMap<string, YamlMapping> {
  const services = new Map<string, YamlMapping>();
  const node = child(model, 'services');
  if (node?.kind !== 'mapping' || node.entries.size === 0) {
    addError(problems, node?.at ?? model.at, 'the file has no services', {
      code: 'no-deployment',
      expected: 'a mapping under services',
    });
    return services;
  }
  for (const [name, { keyAt, value }] of node.entries) {
    if (value.kind === 'mapping') services.set(name, value);
    else
      addError(problems, keyAt, `the service ${name} must be a mapping`, { expected: 'image, command, ...' });
  }
  return services;
}

function networksOf(
  model: YamlMapping,
  services: readonly ComposeService[],
): ReadonlyMap<string, ComposeNetwork> {
  const declared = child(model, 'networks');
  const used = new Set(services.flatMap(({ networks }) => networks.map(({ network }) => network)));
  const names = new Set([...entriesOf(declared).map(([name]) => name), 'default', ...used]);
  return new Map([...names].filter((name) => used.has(name)).map((name) => [name, readNetwork(name, model)]));
}

function readServices(
  model: YamlMapping,
  folder: string,
  variables: Variables,
  profiles: ReadonlySet<string>,
  problems: Problems,
): Pick<ComposeProject, 'services' | 'inactive'> {
  const all = servicesOf(model, problems);
  const isActive = (service: YamlMapping) => {
    const serviceProfiles = profilesOf(service);
    return (
      serviceProfiles.length === 0 ||
      profiles.has('*') ||
      serviceProfiles.some((profile) => profiles.has(profile))
    );
  };
  const active = new Map([...all].filter(([, service]) => isActive(service)));
  const budget = { ports: PORTS_MAX };
  const read = (name: string, service: YamlMapping, projectProblems: Problems | null) => {
    const serviceProblems: Problems = [];
    const at = (child(model, 'services') as YamlMapping).entries.get(name)!.keyAt;
    const context = {
      model,
      folder,
      variables,
      budget,
      serviceProblems,
      problems: projectProblems ?? serviceProblems,
    };
    return readService(name, at, service, active, context);
  };
  return {
    services: [...active].map(([name, service]) => read(name, service, problems)),
    inactive: [...all]
      .filter(([name]) => !active.has(name))
      .map(([name, service]) => read(name, service, null)),
  };
}

function envFilesOf(model: YamlMapping): readonly string[] {
  const services = entriesOf(child(model, 'services')).map(([, { value }]) => value);
  return services.flatMap((service) =>
    itemsOf(child(service, 'env_file')).map((each) => textOf(child(each, 'path'))),
  );
}

/** A sibling file with the folder and name of the main project is a part of it, and may refer to its services. */
function withSiblings(main: ComposeInvocation, siblingFiles: readonly string[]): ComposeInvocation[] {
  const siblings = siblingFiles.map((file) => {
    const { variables, envFiles } = findProjectFiles([file], []);
    const name = projectName([file], dirname(file), variables, createLoadState([]));
    return { ...main, name, files: [file], envFiles };
  });
  const parts = siblings.filter(
    ({ name, files }) =>
      name === main.name && resolve(dirname(files[0]!)) === resolve(dirname(main.files[0]!)),
  );
  return [
    { ...main, files: [...parts, main].flatMap(({ files }) => files) },
    ...siblings.filter((each) => !parts.includes(each)),
  ];
}

const isError = ({ severity }: Diagnostic) => severity === 'error';

function readFiles(
  projectFiles: ComposeFiles,
  options: ProjectOptions,
  problems: Problems,
): ComposeProject | null {
  const [file] = projectFiles.files;
  if (file === undefined) return null;
  const folder = dirname(file);
  const state = createLoadState(problems);
  const values = variablesOf(projectFiles, folder, state);
  let usesWorkingFolder = false;
  const variables: Variables = {
    get(variable) {
      usesWorkingFolder ||= variable === 'PWD';
      return values.get(variable);
    },
  };
  const named = projectFiles.files.map((each) => ({ file: each, namedAt: null }));
  const mainModel = loadFiles(named, { folder, variables }, state);
  if (mainModel === null) return null;
  const name = variables.get('COMPOSE_PROJECT_NAME')!;
  const model = mergeSiblingProjects(
    mainModel,
    name,
    options.siblingFiles ?? [],
    { folder, variables },
    state,
  );
  validateComposeSchema(model, problems);
  const schemaErrors = problems.filter(isError);
  const afterSchema = [...problems];
  if (schemaErrors.length > 0 && child(model, 'services')?.kind !== 'mapping') return null;
  warnOfRejectedValues(model, problems);
  const profiles = activeProfiles(variables, options);
  const { services: declared, inactive } = readServices(model, folder, variables, profiles, problems);
  const isOutside = ({ at }: Pick<Diagnostic, 'at'>) => isInApplication(at, [...declared, ...inactive]);
  const askingForAll = (problem: Diagnostic): Diagnostic => {
    if (!isError(problem) || !state.lacking.has(problem.at) || isOutside(problem)) return problem;
    const names = [...state.lacking].flatMap(([at, each]) => (isOutside({ at }) ? [] : each));
    return { ...problem, hint: setVariableHint([...new Set(names)], folder) };
  };
  problems.splice(0, problems.length, ...problems.map(askingForAll));
  if (
    !schemaErrors.every(
      (error) =>
        isOutside(error) || ((options.isTolerant || options.asIfMended) && leavesNodesReadable(error)),
    )
  ) {
    // What was found since then may only follow from these errors.
    problems.splice(0, problems.length, ...afterSchema.map(askingForAll));
    return null;
  }
  checkCycles(declared, problems);
  const scales = findScaleHints(
    projectFiles.files,
    new Set([...declared, ...inactive].map(({ name: serviceName }) => serviceName)),
  );
  const services = declared.map((service) => withScale(service, scales.get(service.name)));
  const networks = networksOf(model, services);
  for (const network of networks.keys()) checkSubnet(network, model, problems);
  if (hasErrors(problems) && !options.isTolerant) {
    const isPassed = (error: Diagnostic) =>
      isOutside(error) || (options.asIfMended && leavesNodesReadable(error));
    if (declared.every(isOutside) || !problems.filter(isError).every(isPassed)) return null;
    for (const [index, each] of problems.entries()) if (isError(each)) problems[index] = asWarning(each);
  } else if (!declared.every(isOutside)) {
    for (const [index, each] of problems.entries())
      if (isError(each) && isOutside(each)) problems[index] = asWarning(each);
  }
  const { files, envFiles } = projectFiles;
  const invocation = { name, files, envFiles, profiles: options.profiles ?? [], usesWorkingFolder };
  return {
    invocations: withSiblings(invocation, options.siblingFiles ?? []),
    name,
    file,
    files: [
      ...projectFiles.files,
      ...(options.siblingFiles ?? []),
      join(folder, '.env'),
      ...envFilesOf(model),
    ],
    folder,
    services,
    inactive,
    networks,
    volumeNames: dockerNames(model, 'volumes', name),
    networkNames: dockerNames(model, 'networks', name),
    extension: child(model, 'x-sentinelsim') ?? null,
  };
}

/**
 * Reads a compose project. Problems that affect only one service are stored in that service's `problems`.
 * @param files compose files as for `-f` (later ones override earlier ones), or one folder; empty for the
 * current directory.
 * @returns null if Docker Compose would reject the project; the reasons are added to `problems`. An error in
 * a service that is not Redis is only a warning, since it does not change what the nodes would do.
 */
export function readProject(
  files: readonly string[],
  options: ProjectOptions,
  problems: Problems,
): ComposeProject | null {
  const diagnostics: Problems = [];
  const project = readFiles(findProjectFiles(files, diagnostics), options, diagnostics);
  problems.push(
    ...withVariablesMerged(
      uniqueDiagnostics(diagnostics),
      project ? [...project.services, ...project.inactive] : [],
    ),
  );
  return project;
}
