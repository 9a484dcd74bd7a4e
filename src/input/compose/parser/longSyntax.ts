/** Normalizes a compose file: converts short syntax to long syntax and resolves relative paths. */
import type { Problems } from '../../../util/parsing/problems.ts';
import type { YamlEntry, YamlMapping, YamlNode, YamlScalar } from '../../../util/parsing/yamlTree.ts';
import { reportNonScalarItem } from './composeSchema.ts';
import { isRemote, resolveComposePath } from './paths.ts';
import { expandPort, expandVolume } from './shortSyntax.ts';
import { isNull, list, mapEntries, mapping, scalar, textOf, unsetIn } from './yamlNodes.ts';

export interface NormalizeContext {
  /** The base folder for relative paths. */
  readonly folder: string;
  readonly problems: Problems;
}

type Normalizer = (node: YamlNode, context: NormalizeContext) => YamlNode;

type NormalizersByKey = Readonly<Record<string, Normalizer>>;

function normalizeKeys(node: YamlNode, normalizers: NormalizersByKey, context: NormalizeContext): YamlNode {
  if (node.kind !== 'mapping') return node;
  return mapEntries(node, (value, key) =>
    Object.hasOwn(normalizers, key) ? normalizers[key]!(value, context) : value,
  );
}

/** Applies a normalizer to every value of a mapping. */
function eachValue(normalize: Normalizer): Normalizer {
  return (node, context) =>
    node.kind === 'mapping' ? mapEntries(node, (value) => normalize(value, context)) : node;
}

function eachItem(normalize: Normalizer): Normalizer {
  return (node, context) =>
    node.kind === 'list'
      ? list(
          node.items.map((item) => normalize(item, context)),
          node.at,
        )
      : node;
}

function ifScalar(normalize: (node: YamlScalar, context: NormalizeContext) => YamlNode): Normalizer {
  return (node, context) => (node.kind === 'scalar' && node.value !== null ? normalize(node, context) : node);
}

/** Wraps a single value in a list and applies the normalizer to every item. */
function oneOrMany(normalize: Normalizer = (node) => node): Normalizer {
  return (node, context) =>
    eachItem(normalize)(node.kind === 'list' || isNull(node) ? node : list([node], node.at), context);
}

const PATH = ifScalar((node, { folder }) => scalar(resolveComposePath(folder, node.text), node.at));

const MAYBE_REMOTE_PATH = ifScalar((node, context) => (isRemote(node.text) ? node : PATH(node, context)));

function pair(item: YamlNode): readonly [string, YamlEntry] {
  const text = textOf(item);
  const equals = text.indexOf('=');
  const unset = unsetIn(item);
  const value: YamlNode =
    equals === -1
      ? { ...scalar('', item.at), value: null }
      : { ...scalar(text.slice(equals + 1), item.at), ...(unset.length > 0 && { unset }) };
  return [equals === -1 ? text : text.slice(0, equals), { keyAt: item.at, value }];
}

/** Converts a list of `name` or `name=value` items to a mapping. */
const pairs: Normalizer = (node, { problems }) => {
  if (node.kind !== 'list') return node;
  for (const item of node.items) if (item.kind !== 'scalar') reportNonScalarItem(item, problems);
  const texts = node.items.filter((item) => item.kind === 'scalar');
  return { kind: 'mapping', at: node.at, entries: new Map(texts.map(pair)) };
};

/** Converts `{ name: address }` or `{ name: [address, ...] }` to a list of `name=address`. */
const hosts: Normalizer = (node) => {
  if (node.kind !== 'mapping') return node;
  const lines = [...node.entries].flatMap(([name, { value }]) =>
    (value.kind === 'list' ? value.items : [value]).map((item) => scalar(`${name}=${textOf(item)}`, item.at)),
  );
  return list(lines, node.at);
};

/** Expands a scalar shorthand to the mapping `{ [key]: scalar }`. */
function shorthandFor(key: string): Normalizer {
  return ifScalar((node) => mapping({ [key]: node }, node.at));
}

const VOLUME: Normalizer = (node, context) => {
  const long = ifScalar((short) => expandVolume(short, context.problems))(node, context);
  const isBind = long.kind === 'mapping' && textOf(long.entries.get('type')?.value) === 'bind';
  return isBind ? normalizeKeys(long, { source: PATH }, context) : long;
};

const BUILD: Normalizer = (node, context) =>
  normalizeKeys(
    shorthandFor('context')(node, context),
    {
      context: MAYBE_REMOTE_PATH,
      args: pairs,
      additional_contexts: (contexts, inner) => eachValue(MAYBE_REMOTE_PATH)(pairs(contexts, inner), inner),
    },
    context,
  );

const ENV_FILE: Normalizer = (node, context) =>
  normalizeKeys(shorthandFor('path')(node, context), { path: PATH }, context);

const SERVICE: NormalizersByKey = {
  build: BUILD,
  configs: eachItem(shorthandFor('source')),
  depends_on: pairs,
  env_file: oneOrMany(ENV_FILE),
  environment: pairs,
  extends: (node, context) => normalizeKeys(shorthandFor('service')(node, context), { file: PATH }, context),
  extra_hosts: hosts,
  networks: pairs,
  ports: eachItem((node, context) => ifScalar((short) => expandPort(short, context.problems))(node, context)),
  secrets: eachItem(shorthandFor('source')),
  tmpfs: oneOrMany(),
  volumes: eachItem(VOLUME),
};

/** Resolves the `device` path of a named volume that binds a host folder. */
const NAMED_VOLUME: Normalizer = (node, context) => {
  const options = node.kind === 'mapping' ? node.entries.get('driver_opts')?.value : undefined;
  const isBind = options?.kind === 'mapping' && /\bbind\b/.test(textOf(options.entries.get('o')?.value));
  return isBind
    ? normalizeKeys(node, { driver_opts: (opts) => normalizeKeys(opts, { device: PATH }, context) }, context)
    : node;
};

const INCLUDE: Normalizer = (node, context) =>
  normalizeKeys(
    shorthandFor('path')(node, context),
    { path: oneOrMany(MAYBE_REMOTE_PATH), project_directory: PATH, env_file: oneOrMany(PATH) },
    context,
  );

const FILE: NormalizersByKey = {
  include: eachItem(INCLUDE),
  services: eachValue((node, context) => normalizeKeys(node, SERVICE, context)),
  volumes: eachValue(NAMED_VOLUME),
  configs: eachValue((node, context) => normalizeKeys(node, { file: PATH }, context)),
  secrets: eachValue((node, context) => normalizeKeys(node, { file: PATH }, context)),
};

/** Normalizes a whole compose file. */
export function toLongSyntax(root: YamlMapping, context: NormalizeContext): YamlMapping {
  return normalizeKeys(root, FILE, context) as YamlMapping;
}
