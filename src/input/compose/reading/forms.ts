/** Compose allows several forms of most things. Here each gets its long one, with paths that lead somewhere from here. */
import type { Problems } from '../../../util/parsing/problems.ts';
import type { YamlEntry, YamlMapping, YamlNode } from '../../../util/parsing/yamlTree.ts';
import { isNull, list, mapEntries, mapping, scalar, textOf, unsetIn, type YamlScalar } from './nodes.ts';
import { isRemote, pathFrom } from './paths.ts';
import { reportNoText } from './shapes.ts';
import { longPort, longVolume } from './shortForms.ts';

export interface Base {
  /** What relative paths start from. */
  readonly folder: string;
  readonly problems: Problems;
}

type Form = (node: YamlNode, base: Base) => YamlNode;

type Forms = Readonly<Record<string, Form>>;

function withForms(node: YamlNode, forms: Forms, base: Base): YamlNode {
  if (node.kind !== 'mapping') return node;
  return mapEntries(node, (value, key) => (Object.hasOwn(forms, key) ? forms[key]!(value, base) : value));
}

/** Applies a form to every value. */
function each(form: Form): Form {
  return (node, base) => (node.kind === 'mapping' ? mapEntries(node, (value) => form(value, base)) : node);
}

function items(form: Form): Form {
  return (node, base) =>
    node.kind === 'list'
      ? list(
          node.items.map((item) => form(item, base)),
          node.at,
        )
      : node;
}

function scalars(form: (node: YamlScalar, base: Base) => YamlNode): Form {
  return (node, base) => (node.kind === 'scalar' && node.value !== null ? form(node, base) : node);
}

/** One or several. */
function many(form: Form = (node) => node): Form {
  return (node, base) =>
    items(form)(node.kind === 'list' || isNull(node) ? node : list([node], node.at), base);
}

const PATH = scalars((node, { folder }) => scalar(pathFrom(folder, node.text), node.at));

const MAYBE_REMOTE_PATH = scalars((node, base) => (isRemote(node.text) ? node : PATH(node, base)));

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

/** A list of names, or of `name=value`, as a mapping. */
const pairs: Form = (node, { problems }) => {
  if (node.kind !== 'list') return node;
  for (const item of node.items) if (item.kind !== 'scalar') reportNoText(item, problems);
  const texts = node.items.filter((item) => item.kind === 'scalar');
  return { kind: 'mapping', at: node.at, entries: new Map(texts.map(pair)) };
};

/** `{ name: address }` or `{ name: [address, ...] }` as a list of `name=address`. */
const hosts: Form = (node) => {
  if (node.kind !== 'mapping') return node;
  const lines = [...node.entries].flatMap(([name, { value }]) =>
    (value.kind === 'list' ? value.items : [value]).map((item) => scalar(`${name}=${textOf(item)}`, item.at)),
  );
  return list(lines, node.at);
};

/** A word where a mapping may stand says this of it. */
function wordFor(key: string): Form {
  return scalars((node) => mapping({ [key]: node }, node.at));
}

const VOLUME: Form = (node, base) => {
  const long = scalars((short) => longVolume(short, base.problems))(node, base);
  const isBind = long.kind === 'mapping' && textOf(long.entries.get('type')?.value) === 'bind';
  return isBind ? withForms(long, { source: PATH }, base) : long;
};

const BUILD: Form = (node, base) =>
  withForms(
    wordFor('context')(node, base),
    {
      context: MAYBE_REMOTE_PATH,
      args: pairs,
      additional_contexts: (contexts, at) => each(MAYBE_REMOTE_PATH)(pairs(contexts, at), at),
    },
    base,
  );

const ENV_FILE: Form = (node, base) => withForms(wordFor('path')(node, base), { path: PATH }, base);

const SERVICE: Forms = {
  build: BUILD,
  configs: items(wordFor('source')),
  depends_on: pairs,
  env_file: many(ENV_FILE),
  environment: pairs,
  extends: (node, base) => withForms(wordFor('service')(node, base), { file: PATH }, base),
  extra_hosts: hosts,
  networks: pairs,
  ports: items((node, base) => scalars((short) => longPort(short, base.problems))(node, base)),
  secrets: items(wordFor('source')),
  tmpfs: many(),
  volumes: items(VOLUME),
};

/** A local volume that is a folder of this machine. */
const NAMED_VOLUME: Form = (node, base) => {
  const options = node.kind === 'mapping' ? node.entries.get('driver_opts')?.value : undefined;
  const isBind = options?.kind === 'mapping' && /\bbind\b/.test(textOf(options.entries.get('o')?.value));
  return isBind
    ? withForms(node, { driver_opts: (opts) => withForms(opts, { device: PATH }, base) }, base)
    : node;
};

const INCLUDE: Form = (node, base) =>
  withForms(
    wordFor('path')(node, base),
    { path: many(MAYBE_REMOTE_PATH), project_directory: PATH, env_file: many(PATH) },
    base,
  );

const FILE: Forms = {
  include: items(INCLUDE),
  services: each((node, base) => withForms(node, SERVICE, base)),
  volumes: each(NAMED_VOLUME),
  configs: each((node, base) => withForms(node, { file: PATH }, base)),
  secrets: each((node, base) => withForms(node, { file: PATH }, base)),
};

/** A whole compose file in its long form. */
export function inLongForm(root: YamlMapping, base: Base): YamlMapping {
  return withForms(root, FILE, base) as YamlMapping;
}
