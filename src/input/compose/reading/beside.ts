/** Projects that run side by side. Each has its own keys for networks, and they meet on those that Docker knows by one name. */
import { basename, dirname, resolve } from 'node:path';
import { addError, startOf } from '../../../util/parsing/problems.ts';
import { child, entriesOf, type YamlMapping, type YamlNode } from '../../../util/parsing/yamlTree.ts';
import { loadInclude, resourcesOf } from './loadModel.ts';
import { merge } from './merge.ts';
import { readNetwork } from './networks.ts';
import { isTrue, list, mapEntries, mapping, scalar, textOf } from './nodes.ts';
import type { Project, Surroundings } from './plainFile.ts';

/** Compose leaves out what may not be in a name. */
export function normalizeName(text: string): string {
  return text
    .toLowerCase()
    .replace(/[^a-z0-9_-]/g, '')
    .replace(/^[_-]+/, '');
}

/** Docker's name of each is its own, or the project's and its key. */
export function dockerNames(
  model: YamlMapping,
  section: 'volumes' | 'networks',
  project: string,
): Map<string, string> {
  const names = new Map(section === 'networks' ? [['default', `${project}_default`]] : []);
  for (const [key, { value }] of entriesOf(child(model, section))) {
    const external = child(value, 'external');
    const own = textOf(child(value, 'name')) || textOf(child(external, 'name'));
    names.set(key, own || (isTrue(external) ? key : `${project}_${key}`));
  }
  return names;
}

function renamed(node: YamlNode | undefined, nameOf: (key: string) => string): YamlMapping | null {
  if (node?.kind !== 'mapping' || node.entries.size === 0) return null;
  return { ...node, entries: new Map([...node.entries].map(([key, entry]) => [nameOf(key), entry])) };
}

/** The model with other keys for its networks, all of them declared. */
function withNetworks(model: YamlMapping, nameOf: (key: string) => string): YamlMapping {
  const own = nameOf('default');
  const attach = (service: YamlNode): YamlNode => {
    if (service.kind !== 'mapping' || child(service, 'network_mode') !== undefined) return service;
    const networks =
      renamed(child(service, 'networks'), nameOf) ?? mapping({ [own]: mapping({}, service.at) }, service.at);
    return merge(
      { ...service, entries: new Map([...service.entries].filter(([key]) => key !== 'networks')) },
      mapping({ networks }, service.at),
    );
  };
  const declared = renamed(child(model, 'networks'), nameOf);
  const networks = merge(
    mapping({ [own]: mapping({}, model.at) }, model.at),
    declared ?? mapping({}, model.at),
  );
  const services = child(model, 'services');
  return {
    ...model,
    entries: new Map([
      ...model.entries,
      ['networks', { keyAt: model.at, value: networks }] as const,
      ...(services?.kind === 'mapping'
        ? [['services', { keyAt: services.at, value: mapEntries(services, attach) }] as const]
        : []),
    ]),
  };
}

/** Whether a project needs a network that this one makes: it starts after it. */
function needsNetwork(other: YamlMapping, otherName: string, keys: ReadonlyMap<string, string>): boolean {
  return [...dockerNames(other, 'networks', otherName)].some(
    ([key, docker]) => keys.has(docker) && readNetwork(key, other).isExternal,
  );
}

/** With these services before the others: Docker gives addresses in the order of the start. */
function startingWith(first: YamlNode | undefined, model: YamlMapping): YamlMapping {
  const services = child(model, 'services');
  if (first?.kind !== 'mapping' || services?.kind !== 'mapping') return model;
  const names = new Set([...first.entries.keys(), ...services.entries.keys()]);
  const entries = new Map([...names].map((name) => [name, services.entries.get(name)!]));
  const { keyAt } = model.entries.get('services')!;
  return {
    ...model,
    entries: new Map([...model.entries, ['services', { keyAt, value: { ...services, entries } }]]),
  };
}

/** The project called `name`, with the files of others that run at the same time. */
export function withBeside(
  own: YamlMapping,
  name: string,
  files: readonly string[],
  surroundings: Surroundings,
  project: Project,
): YamlMapping {
  const keys = new Map([...dockerNames(own, 'networks', name)].map(([key, docker]) => [docker, key]));
  let beside = mapping({}, own.at);
  let isFirst = false;
  for (const file of files) {
    const at = startOf(file);
    const item = mapping({ path: list([scalar(file, at)], at) }, at);
    const other = loadInclude(item, surroundings, project, []);
    if (other === null) continue;
    const otherName = normalizeName(textOf(child(other, 'name')) || basename(resolve(dirname(file))));
    const names = dockerNames(other, 'networks', otherName);
    isFirst ||= otherName !== name && needsNetwork(other, otherName, keys);
    // A network that is there already, made by a project of another name than its folder has.
    const madeAs = (key: string) =>
      [...keys].find(
        ([docker, mine]) => docker.endsWith(`_${key}`) && readNetwork(mine, own).isExternal,
      )?.[1];
    const nameOf = (key: string) => {
      const docker = names.get(key) ?? key;
      return keys.get(docker) ?? (key === 'default' ? undefined : madeAs(key)) ?? docker;
    };
    const taken = entriesOf(child(other, 'services')).find(([key]) => child(child(own, 'services'), key));
    if (otherName !== name && taken !== undefined) {
      addError(project.problems, taken[1].keyAt, `both projects have a service ${taken[0]}`);
    }
    beside = merge(beside, resourcesOf(otherName === name ? other : withNetworks(other, nameOf)));
  }
  const both = merge(beside, own);
  return isFirst ? startingWith(child(own, 'services'), both) : both;
}
