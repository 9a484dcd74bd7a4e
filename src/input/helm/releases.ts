/** Finds the Redis charts that Flux and Argo CD install, and collects their values. */
import { dirname, join, resolve } from 'node:path';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { addError, type Problems, throwIfErrors, UNSUPPORTED_RULE } from '../../util/parsing/problems.ts';
import { pathKind, requireText } from '../../util/parsing/readFiles.ts';
import { readGoYaml, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { shellQuote } from '../../util/text/shellCommand.ts';
import { mapping } from '../compose/parser/yamlNodes.ts';
import { field, isTrueAt, listAt, type ManifestField, textAt } from '../kubernetes/fields.ts';
import { findManifests, type ManifestFile } from '../kubernetes/manifestFiles.ts';
import { type KubernetesObject, parseManifests } from '../kubernetes/objects.ts';
import { enablesSentinel } from './chartDetection.ts';
import { merge, toNode, typed } from './helmYaml.ts';

export interface Release {
  readonly object: KubernetesObject;
  readonly chart: string;
  /** The address of the chart's repository, or else its name in Flux. */
  readonly repository: string;
  readonly version: ManifestField;
  readonly values: YamlNode;
  /** The sources of values that were not found. */
  readonly missing: readonly string[];
}

type ValuesLayer = YamlNode | string;

/** A block's values keep their lines in the file. */
function parseBlock(node: ManifestField): readonly ValuesLayer[] {
  if (node?.kind !== 'scalar') return node === undefined ? [] : [typed(node)];
  return parseValues('\n'.repeat(node.at.line) + node.text, node.at.file);
}

function parseValues(text: string, file: string): readonly ValuesLayer[] {
  const problems: Problems = [];
  const roots = readGoYaml(text, file, problems);
  return roots.length === 0 && problems.length > 0
    ? [`valid YAML in ${file}`]
    : roots.filter(({ kind }) => kind === 'mapping').map(typed);
}

const nested = (path: string, value: YamlNode): YamlNode =>
  path.split('.').reduceRight((inner, key) => mapping({ [key]: inner }, value.at), value);

/** As with `--set`. Its large integers are printed in full, like text. */
function setting(path: string, value: ManifestField, isText = false): ValuesLayer {
  if (value?.kind !== 'scalar' || /[[\\]/.test(path)) return `the value of ${path}`;
  if (isText) return nested(path, { ...value, value: value.text });
  if (/^\{.*\}$/.test(value.text)) return nested(path, toNode(value.text.slice(1, -1).split(','), value.at));
  const isTyped = /^(?:true|false|null|0|[1-9]\d{0,5})$/i.test(value.text);
  return nested(path, toNode(isTyped ? JSON.parse(value.text.toLowerCase()) : value.text, value.at));
}

/** In Flux, the release's own values override those that it refers to, unless these have a `targetPath`. */
function fluxLayers(spec: ManifestField, objects: readonly KubernetesObject[]): readonly ValuesLayer[] {
  const layersOf = (entry: YamlNode): readonly ValuesLayer[] => {
    const [kind, name, path] = ['kind', 'name', 'targetPath'].map((key) => textAt(entry, key));
    const { root } = objects.find((each) => each.kind === kind && each.name === name) ?? {};
    const key = textAt(entry, 'valuesKey') ?? 'values.yaml';
    const value = field(root, 'sops')
      ? undefined
      : field(root, kind === 'Secret' ? 'stringData' : 'data', key);
    // Any password gives the same result.
    if (path?.endsWith('.password') || (root === undefined && isTrueAt(entry, 'optional'))) return [];
    if (value === undefined) return [`the ${kind} ${name}`];
    if (path === undefined) return parseBlock(value);
    const [, , quoted] = /^(["'])(.*)\1$/s.exec(textAt(value) ?? '') ?? [];
    return [quoted === undefined ? setting(path, value) : setting(path, toNode(quoted, value.at), true)];
  };
  const referenced = (hasPath: boolean) =>
    listAt(spec, 'valuesFrom')
      .filter((entry) => (field(entry, 'targetPath') !== undefined) === hasPath)
      .flatMap(layersOf);
  const packaged = listAt(spec, 'chart', 'spec', 'valuesFiles').map((each) => `the chart's ${textAt(each)}`);
  return [...packaged, ...referenced(false), ...parseBlock(field(spec, 'values')), ...referenced(true)];
}

/** `$values/` is the root of a repository, which is taken to be a folder above the Application. */
function valuesFile(name: string, { file }: Position): readonly ValuesLayer[] {
  const relative = /^\$[\w-]+\/(.*)/.exec(name)?.[1];
  for (let folder = dirname(file); relative !== undefined; folder = join(folder, '..')) {
    const path = join(folder, relative);
    if (pathKind(path) === 'file') return parseValues(requireText(path), path);
    if (resolve(folder) === resolve(folder, '..') || pathKind(join(folder, '.git')) !== 'missing') break;
  }
  return name === 'values.yaml' ? [] : [`the file ${name}`];
}

function argoLayers(helm: ManifestField): readonly ValuesLayer[] {
  return [
    ...listAt(helm, 'valueFiles').flatMap((each) => valuesFile(textAt(each) ?? '', each.at)),
    ...parseBlock(field(helm, 'valuesObject') ?? field(helm, 'values')),
    ...listAt(helm, 'parameters').map((each) =>
      setting(textAt(each, 'name') ?? '', field(each, 'value'), isTrueAt(each, 'forceString')),
    ),
  ];
}

function releasesOf(object: KubernetesObject, objects: readonly KubernetesObject[]): Release[] {
  const spec = field(object.root, 'spec');
  const release = (
    chart: string | undefined,
    repository = '',
    version: ManifestField,
    layers: () => readonly ValuesLayer[],
  ) => {
    if (chart === undefined || !/redis|valkey/.test(chart)) return [];
    const all = layers();
    const values = all.filter((each) => typeof each !== 'string').reduce(merge, mapping({}, object.at));
    return [
      { object, chart, repository, version, values, missing: all.filter((each) => typeof each === 'string') },
    ];
  };
  if (object.kind === 'Application')
    return listAt(spec, field(spec, 'sources') ? 'sources' : 'source').flatMap((source) =>
      release(textAt(source, 'chart'), textAt(source, 'repoURL'), field(source, 'targetRevision'), () =>
        argoLayers(field(source, 'helm')),
      ),
    );
  if (object.kind !== 'HelmRelease') return [];
  const reference = textAt(spec, 'chartRef', 'name');
  if (reference !== undefined) {
    const { root } = objects.find((each) => each.kind === 'OCIRepository' && each.name === reference) ?? {};
    const [, repository, chart = reference] = /^(.*)\/([^/]+)$/.exec(textAt(root, 'spec', 'url') ?? '') ?? [];
    return release(
      chart,
      repository ?? 'REPOSITORY',
      field(root, 'spec', 'ref', 'semver') ?? field(root, 'spec', 'ref', 'tag'),
      () => fluxLayers(spec, objects),
    );
  }
  const chart = field(spec, 'chart', 'spec');
  const name = textAt(chart, 'sourceRef', 'name');
  const source = objects.find((each) => each.kind === 'HelmRepository' && each.name === name);
  return release(
    textAt(chart, 'chart'),
    textAt(source?.root, 'spec', 'url') ?? name,
    field(chart, 'version'),
    () => fluxLayers(spec, objects),
  );
}

/** The releases in the files that may have Sentinels. What they refer to may be anywhere in their folders. */
export function findReleases(files: readonly ManifestFile[]): readonly Release[] {
  return files
    .filter(
      ({ text }) => /^kind: *["']?(?:HelmRelease|Application)\b/m.test(text) && /redis|valkey/.test(text),
    )
    .flatMap((own) => {
      const beside = pathKind(own.file) === 'file' ? findManifests(dirname(own.file)) : [];
      const { objects } = parseManifests([own], undefined, []);
      const all = [...objects, ...parseManifests(beside, undefined, []).objects];
      return objects.flatMap((object) => releasesOf(object, all));
    })
    .filter(
      ({ chart, values, missing }) => missing.length > 0 || enablesSentinel(values) || chart.endsWith('-ha'),
    );
}

/** @throws InputError with the command that renders the release, unless its values can be read as Bitnami's. */
export function assertReadable({ object, chart, repository, version, values, missing }: Release): void {
  const problems: Problems = [];
  const isBitnami = /bitnami/i.test(repository) && /^(?:redis|valkey)$/.test(chart);
  const reason = !isBitnami
    ? `its chart ${chart} is not known to be Bitnami's`
    : missing.length > 0
      ? `its values need ${missing.join(' and ')}`
      : !enablesSentinel(values) && 'its values enable no Sentinel';
  if (reason === false) return;
  const location = /^https?:/.test(repository)
    ? [chart, '--repo', repository]
    : [`${repository.includes('.') && !repository.startsWith('oci:') ? 'oci://' : ''}${repository}/${chart}`];
  const words = [
    'helm',
    'template',
    object.name,
    ...location,
    ...(version ? ['--version', textAt(version) ?? ''] : []),
  ];
  addError(problems, object.at, `could not read the ${object.kind} ${object.name}: ${reason}`, {
    hint: `save its values as values.yaml, and run ${words.map((word) => shellQuote(word)).join(' ')} -f values.yaml | sentinelsim check -`,
    rule: UNSUPPORTED_RULE,
  });
  throwIfErrors(problems);
}
