/** Reads a Docker Compose project as `docker compose up` would create it. */
import { basename, dirname, join, resolve } from 'node:path';
import { addError, distinct, hasErrors, type Problems } from '../../util/parsing/problems.ts';
import { child, entriesOf, itemsOf, type YamlMapping } from '../../util/parsing/yamlTree.ts';
import type { ComposeNetwork, ComposeProject, ComposeService } from './project.ts';
import { PORTS_MAX } from './reading/around.ts';
import { dockerNames, normalizeName, withBeside } from './reading/beside.ts';
import { checkCycles } from './reading/cycles.ts';
import { type Found, findFiles } from './reading/findFiles.ts';
import { loadFiles } from './reading/loadModel.ts';
import { readNetwork } from './reading/networks.ts';
import { textOf } from './reading/nodes.ts';
import { newProject, type Project, parseFile } from './reading/plainFile.ts';
import { warnOfRefusedValues } from './reading/refusedValues.ts';
import { profilesOf, readService } from './reading/service.ts';
import { checkShapes } from './reading/shapes.ts';
import { checkSubnet } from './reading/subnets.ts';
import { replaceVariables, type Variables } from './reading/template.ts';
import { scalesOf, withScale } from './scales.ts';

export interface Options {
  /** Instead of those of COMPOSE_PROFILES. */
  readonly profiles?: readonly string[];
  /** Compose files of other projects that run at the same time. */
  readonly beside?: readonly string[];
  /** Reads on where Compose would refuse a service. */
  readonly isTolerant?: boolean;
}

/** COMPOSE_PROJECT_NAME, the `name:` of the last file that has one, or the folder's. */
function projectName(
  files: readonly string[],
  folder: string,
  variables: Variables,
  project: Project,
): string {
  const given = variables.get('COMPOSE_PROJECT_NAME') ?? '';
  if (given !== '') return normalizeName(given);
  const names = files.map((file) => textOf(child(parseFile(file, null, project) ?? undefined, 'name')));
  const replaced = replaceVariables(names.findLast((name) => name !== '') ?? '', variables);
  const written = 'text' in replaced ? normalizeName(replaced.text) : '';
  return written || normalizeName(basename(resolve(folder)));
}

/** The variables of `.env`, and those that Compose sets. The environment of this process is not looked at: a run depends on files alone. */
function variablesOf({ files, variables }: Found, folder: string, project: Project): Variables {
  const set = new Map([
    ['PWD', resolve(folder)],
    ['COMPOSE_PROJECT_NAME', projectName(files, folder, variables, project)],
  ]);
  return { get: (name) => set.get(name) ?? variables.get(name) };
}

function activeProfiles(variables: Variables, { profiles = [] }: Options): ReadonlySet<string> {
  if (profiles.length > 0) return new Set(profiles);
  const set = (variables.get('COMPOSE_PROFILES') ?? '').split(',').map((name) => name.trim());
  return new Set(set.filter((name) => name !== ''));
}

function servicesOf(model: YamlMapping, problems: Problems): ReadonlyMap<string, YamlMapping> {
  const services = new Map<string, YamlMapping>();
  const node = child(model, 'services');
  if (node?.kind !== 'mapping' || node.entries.size === 0) {
    addError(problems, node?.at ?? model.at, 'the file has no services', {
      expected: 'a mapping under services',
    });
    return services;
  }
  for (const [name, { keyAt, value }] of node.entries) {
    if (value.kind === 'mapping') services.set(name, value);
    else addError(problems, keyAt, `the service ${name} is no mapping`, { expected: 'image, command, ...' });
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
    const own = profilesOf(service);
    return own.length === 0 || profiles.has('*') || own.some((profile) => profiles.has(profile));
  };
  const active = new Map([...all].filter(([, service]) => isActive(service)));
  const left = { ports: PORTS_MAX };
  const read = (name: string, service: YamlMapping, general: Problems | null) => {
    const own: Problems = [];
    const at = (child(model, 'services') as YamlMapping).entries.get(name)!.keyAt;
    const around = { model, folder, variables, left, own, problems: general ?? own };
    return readService(name, at, service, active, around);
  };
  return {
    services: [...active].map(([name, service]) => read(name, service, problems)),
    inactive: [...all]
      .filter(([name]) => !active.has(name))
      .map(([name, service]) => read(name, service, null)),
  };
}

function variableFiles(model: YamlMapping): readonly string[] {
  const services = entriesOf(child(model, 'services')).map(([, { value }]) => value);
  return services.flatMap((service) =>
    itemsOf(child(service, 'env_file')).map((each) => textOf(child(each, 'path'))),
  );
}

function readFiles(found: Found, options: Options, problems: Problems): ComposeProject | null {
  const [file] = found.files;
  if (file === undefined) return null;
  const folder = dirname(file);
  const project = newProject(problems);
  const variables = variablesOf(found, folder, project);
  const named = found.files.map((each) => ({ file: each, namedAt: null }));
  const own = loadFiles(named, { folder, variables }, project);
  if (own === null) return null;
  const name = variables.get('COMPOSE_PROJECT_NAME')!;
  const model = withBeside(own, name, options.beside ?? [], { folder, variables }, project);
  checkShapes(model, problems);
  if (hasErrors(problems)) return null;
  warnOfRefusedValues(model, problems);
  const profiles = activeProfiles(variables, options);
  const { services: written, inactive } = readServices(model, folder, variables, profiles, problems);
  checkCycles(written, problems);
  const scales = scalesOf(found.files, new Set([...written, ...inactive].map(({ name: own }) => own)));
  const services = written.map((service) => withScale(service, scales.get(service.name)));
  const networks = networksOf(model, services);
  for (const network of networks.keys()) checkSubnet(network, model, problems);
  if (hasErrors(problems) && !options.isTolerant) return null;
  return {
    name,
    file,
    files: [...found.files, ...(options.beside ?? []), join(folder, '.env'), ...variableFiles(model)],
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
 * `files`: compose files as after `-f`, each over those before it, or one folder; none: the folder where we are.
 * Null: Docker Compose would refuse it, and `problems` say why. What concerns one service alone is in its own `problems`.
 */
export function readProject(
  files: readonly string[],
  options: Options,
  problems: Problems,
): ComposeProject | null {
  const own: Problems = [];
  const project = readFiles(findFiles(files, own), options, own);
  problems.push(...distinct(own));
  return project;
}
