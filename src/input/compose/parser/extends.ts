/** Resolves `extends`, by which a service inherits the definition of another. */
import { dirname } from 'node:path';
import { addError } from '../../../util/parsing/problems.ts';
import { child, type YamlMapping, type YamlNode } from '../../../util/parsing/yamlTree.ts';
import { type FileScope, type LoadState, loadSingleFile } from './loadSingleFile.ts';
import { merge } from './merge.ts';
import { suggestName } from './suggestName.ts';
import { textOf } from './yamlNodes.ts';

interface ExtendsContext {
  readonly scope: FileScope;
  readonly state: LoadState;
  /** Cache of the files that base services come from. An entry is null if the file is unreadable. */
  readonly files: Map<string, YamlMapping | null>;
  /** Cache from a service as written to its resolved definition. */
  readonly resolved: Map<YamlMapping, YamlMapping>;
}

/** The file in which a service is looked up, and the `extends` chain that led there. */
interface ExtendsChain {
  readonly file: string;
  readonly root: YamlMapping;
  readonly path: readonly string[];
}

const CHAIN_LENGTH_MAX = 100;

/** Loads the file that an `extends` names, defaulting to the current file. Null if it is unreadable. */
function fileOf(extend: YamlNode, lookup: ExtendsChain, context: ExtendsContext): ExtendsChain | null {
  const node = child(extend, 'file');
  const file = textOf(node);
  if (file === '') return lookup;
  const { scope, state, files } = context;
  if (!files.has(file)) {
    files.set(file, loadSingleFile(file, node!.at, { ...scope, folder: dirname(file) }, state));
  }
  const root = files.get(file)!;
  return root === null ? null : { ...lookup, file, root };
}

/**
 * Finds the base service of an `extends` and its location. Reports an error and returns null if it is missing
 * or the chain is cyclic.
 */
function baseOf(
  extend: YamlNode,
  lookup: ExtendsChain,
  context: ExtendsContext,
): { readonly base: YamlMapping; readonly found: ExtendsChain } | null {
  const from = fileOf(extend, lookup, context);
  if (from === null) return null;
  const { problems } = context.state;
  const name = textOf(child(extend, 'service'));
  const services = child(from.root, 'services');
  const base = child(services, name);
  const step = `${name} of ${from.file}`;
  const path = [...from.path, step];
  if (from.path.includes(step) || path.length > CHAIN_LENGTH_MAX) {
    const cycle = path.slice(Math.max(0, from.path.indexOf(step))).join(' -> ');
    addError(problems, extend.at, 'the extends entries form a cycle', { shown: cycle });
    return null;
  }
  if (base?.kind === 'mapping') return { base, found: { ...from, path } };
  const names = services?.kind === 'mapping' ? [...services.entries.keys()] : [];
  addError(
    problems,
    extend.at,
    `the service ${name} cannot be extended, because ${from.file} does not define it`,
    {
      shown: name,
      hint: suggestName(name, names),
    },
  );
  return null;
}

function extendService(service: YamlMapping, lookup: ExtendsChain, context: ExtendsContext): YamlMapping {
  const extend = child(service, 'extends');
  const known = context.resolved.get(service);
  if (extend === undefined || known !== undefined) return known ?? service;
  const entries = new Map(service.entries);
  entries.delete('extends');
  const override: YamlMapping = { ...service, entries };
  const other = baseOf(extend, lookup, context);
  const result = other === null ? override : merge(extendService(other.base, other.found, context), override);
  context.resolved.set(service, result);
  return result;
}

/** Resolves `extends` in all services of a file. */
export function resolveExtends(
  root: YamlMapping,
  file: string,
  scope: FileScope,
  state: LoadState,
): YamlMapping {
  const entry = root.entries.get('services');
  if (entry?.value.kind !== 'mapping') return root;
  const context: ExtendsContext = { scope, state, files: new Map(), resolved: new Map() };
  const services = [...entry.value.entries].map(([name, service]) => {
    if (service.value.kind !== 'mapping') return [name, service] as const;
    const lookup = { file, root, path: [`${name} of ${file}`] };
    return [name, { ...service, value: extendService(service.value, lookup, context) }] as const;
  });
  const value: YamlMapping = { ...entry.value, entries: new Map(services) };
  return { ...root, entries: new Map([...root.entries, ['services', { ...entry, value }]]) };
}
