/** `extends`: services that take over what another one has. */
import { dirname } from 'node:path';
import { addError } from '../../../util/parsing/problems.ts';
import { child, type YamlMapping, type YamlNode } from '../../../util/parsing/yamlTree.ts';
import { merge } from './merge.ts';
import { textOf } from './nodes.ts';
import { loadPlain, type Project, type Surroundings } from './plainFile.ts';
import { suggestName } from './suggest.ts';

interface Extending {
  readonly surroundings: Surroundings;
  readonly project: Project;
  /** The files that services are taken from; null: it cannot be read. */
  readonly others: Map<string, YamlMapping | null>;
  /** Service as written → with all that it takes over. */
  readonly done: Map<YamlMapping, YamlMapping>;
}

/** Where a service is looked up, and the services that led there. */
interface Place {
  readonly file: string;
  readonly root: YamlMapping;
  readonly path: readonly string[];
}

const PATH_MAX = 100;

/** The file that an `extends` names, or the same one. */
function fileOf(extend: YamlNode, place: Place, extending: Extending): Place | null {
  const node = child(extend, 'file');
  const file = textOf(node);
  if (file === '') return place;
  const { surroundings, project, others } = extending;
  if (!others.has(file)) {
    others.set(file, loadPlain(file, node!.at, { ...surroundings, folder: dirname(file) }, project));
  }
  const root = others.get(file)!;
  return root === null ? null : { ...place, file, root };
}

/** The service that another one extends, and where it was found; null: there is none, which is said. */
function baseOf(
  extend: YamlNode,
  place: Place,
  extending: Extending,
): { readonly base: YamlMapping; readonly found: Place } | null {
  const from = fileOf(extend, place, extending);
  if (from === null) return null;
  const { problems } = extending.project;
  const name = textOf(child(extend, 'service'));
  const services = child(from.root, 'services');
  const base = child(services, name);
  const step = `${name} of ${from.file}`;
  const path = [...from.path, step];
  if (from.path.includes(step) || path.length > PATH_MAX) {
    const circle = path.slice(Math.max(0, from.path.indexOf(step))).join(' -> ');
    addError(problems, extend.at, 'services extend each other in a circle', { found: circle });
    return null;
  }
  if (base?.kind === 'mapping') return { base, found: { ...from, path } };
  const names = services?.kind === 'mapping' ? [...services.entries.keys()] : [];
  addError(problems, extend.at, `there is no service ${name} to extend in ${from.file}`, {
    found: name,
    hint: suggestName(name, names),
  });
  return null;
}

function extendService(service: YamlMapping, place: Place, extending: Extending): YamlMapping {
  const extend = child(service, 'extends');
  const known = extending.done.get(service);
  if (extend === undefined || known !== undefined) return known ?? service;
  const entries = new Map(service.entries);
  entries.delete('extends');
  const own: YamlMapping = { ...service, entries };
  const other = baseOf(extend, place, extending);
  const result = other === null ? own : merge(extendService(other.base, other.found, extending), own);
  extending.done.set(service, result);
  return result;
}

/** The file with all that its services take over. */
export function withExtends(
  root: YamlMapping,
  file: string,
  surroundings: Surroundings,
  project: Project,
): YamlMapping {
  const entry = root.entries.get('services');
  if (entry?.value.kind !== 'mapping') return root;
  const extending: Extending = { surroundings, project, others: new Map(), done: new Map() };
  const services = [...entry.value.entries].map(([name, service]) => {
    if (service.value.kind !== 'mapping') return [name, service] as const;
    const place = { file, root, path: [`${name} of ${file}`] };
    return [name, { ...service, value: extendService(service.value, place, extending) }] as const;
  });
  const value: YamlMapping = { ...entry.value, entries: new Map(services) };
  return { ...root, entries: new Map([...root.entries, ['services', { ...entry, value }]]) };
}
