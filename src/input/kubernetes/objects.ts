/** Parses manifests into Kubernetes objects, and decides the namespace of those that name none. */

import { maxBy } from 'es-toolkit';
import type { Position } from '../../util/parsing/diagnostic.ts';
import { addWarning, type Problems } from '../../util/parsing/problems.ts';
import { reportInvalidByte } from '../../util/parsing/readFiles.ts';
import { readGoYaml, type YamlNode } from '../../util/parsing/yamlTree.ts';
import { groupBy } from '../../util/sorted.ts';
import { splitAppended } from './appendedObjects.ts';
import { field, listAt, scalarsBelow, textAt } from './fields.ts';
import type { ManifestFile } from './manifestFiles.ts';
import { SourceLines } from './sourceLines.ts';

export interface KubernetesObject {
  readonly kind: string;
  readonly name: string;
  readonly namespace: string;
  readonly root: YamlNode;
  /** The position of its name. */
  readonly at: Position;
}

/** What the missing Secrets are taken to hold. */
export interface AssumedSecret {
  readonly password: string;
  /** The ACL hashes that are taken to be those of the password. */
  readonly digests: readonly string[];
}

export interface Manifests {
  readonly assumedSecret?: AssumedSecret | undefined;
  readonly objects: readonly KubernetesObject[];
  readonly clusterDomain: string;
  readonly lines: SourceLines;
}

/** Kinds that are large or numerous, and never concern Redis. */
const SKIPPED_KIND =
  /^kind: *["']?(?:CustomResourceDefinition|(?:Cluster)?Role(?:Binding)?|PrometheusRule)["']? *$/m;

/** Replaces the documents that need no parsing by empty lines, so that positions stay the same. */
function withoutSkippedDocuments(text: string): string {
  return text
    .split(/(?=^---(?: .*)?$)/m)
    .map((document) => (SKIPPED_KIND.test(document) ? document.replace(/[^\n]+/g, '') : document))
    .join('');
}

const isList = (root: YamlNode) => textAt(root, 'kind')?.endsWith('List') === true;

function documentsOf({ file, text }: ManifestFile, problems: Problems): readonly YamlNode[] {
  reportInvalidByte(file, text, problems);
  const found: Problems = [];
  const documents = Array.from(splitAppended(text), (part, index) => {
    const roots = readGoYaml(withoutSkippedDocuments(part), file, found);
    if (index > 0 && roots[0] !== undefined && /^\s*\w/.test(part) && !isList(roots[0]))
      addWarning(
        problems,
        roots[0].at,
        'this object is read separately, but kubectl needs a --- line before it',
      );
    return roots;
  }).flat();
  // Charts often repeat a label, and the last entry counts.
  problems.push(...found.filter(({ code }) => code !== 'duplicate-key'));
  const flatten = (root: YamlNode): readonly YamlNode[] => {
    if (root.kind === 'list') return root.items.flatMap(flatten);
    if (isList(root)) return listAt(root, 'items').flatMap(flatten);
    if (textAt(root, 'kind') !== undefined) return [root];
    if (['apiVersion', 'metadata', 'spec', 'data'].some((key) => field(root, key) !== undefined))
      addWarning(problems, root.at, 'this object is not read, because it has no kind', {
        hint: 'add kind, or remove the --- line above it',
      });
    return [];
  };
  return documents.flatMap(flatten);
}

function mostFrequent(values: readonly string[]): string | undefined {
  return maxBy([...groupBy(values, (value) => value).values()], ({ length }) => length)?.[0];
}

const SERVICE_NAME = /(?<![\w-])([a-z\d-]+)\.([a-z\d-]+)\.svc\b(?:\.([a-z\d-]+(?:\.[a-z\d-]+)+))?/g;

/**
 * The namespace of objects without one is chosen by `kubectl -n`. The full names in the files show which one
 * their author uses.
 */
function inferNames(roots: readonly YamlNode[]): { namespace: string; clusterDomain: string } {
  const services = roots.filter((root) => textAt(root, 'kind') === 'Service');
  const named = (root: YamlNode) => textAt(root, 'metadata', 'name') ?? '';
  const namespaceOf = (root: YamlNode) => textAt(root, 'metadata', 'namespace');
  const references = roots
    .flatMap((root) => [...scalarsBelow(field(root, 'spec')), ...scalarsBelow(field(root, 'data'))])
    .flatMap(({ text }) =>
      text.includes('.svc') ? [...text.replace(/^\s*#.*/gm, '').matchAll(SERVICE_NAME)] : [],
    )
    .filter(([, service]) => services.some((root) => named(root) === service));
  const unplaced = references.filter(([, service]) =>
    services.every((root) => named(root) !== service || namespaceOf(root) === undefined),
  );
  const namespace =
    mostFrequent(unplaced.map((match) => match[2]!)) ??
    mostFrequent(roots.flatMap((root) => namespaceOf(root) ?? [])) ??
    roots.filter((root) => textAt(root, 'kind') === 'Namespace').map(named)[0];
  const clusterDomain = mostFrequent(references.flatMap((match) => match[3] ?? []));
  return { namespace: namespace ?? 'default', clusterDomain: clusterDomain ?? 'cluster.local' };
}

/** As with `kubectl apply`, a later object replaces an earlier one of the same name. */
function withoutReplaced(
  objects: readonly KubernetesObject[],
  problems: Problems,
): readonly KubernetesObject[] {
  const byName = new Map<string, KubernetesObject>();
  for (const object of objects) {
    const { kind, namespace, name, at } = object;
    const key = `${kind}/${namespace}/${name}`;
    const earlier = byName.get(key);
    if (earlier !== undefined && /^(?:StatefulSet|Deployment|Service|ConfigMap|Secret)$/.test(kind)) {
      addWarning(
        problems,
        at,
        `this ${kind} ${name} replaces the one at ${earlier.at.file}:${earlier.at.line}`,
        {
          hint: 'pass only the files that you apply together',
        },
      );
    }
    byName.set(key, object);
  }
  return [...byName.values()];
}

/** `namespace` is that of the objects that name none. */
export function parseManifests(
  files: readonly ManifestFile[],
  namespace: string | undefined,
  problems: Problems,
): Manifests {
  const lines = new SourceLines(files);
  const roots = files.flatMap((file) => {
    const found: Problems = [];
    const documents = documentsOf(file, found);
    problems.push(...found.map((each) => ({ ...each, at: lines.inTemplate(each.at, file) })));
    return documents.map((root) => lines.withTemplatePositions(root, file));
  });
  const inferred = inferNames(roots);
  const objects = roots.map((root) => ({
    kind: /^[A-Z][A-Za-z\d]*$/.exec(textAt(root, 'kind')!)?.[0] ?? 'object',
    name: textAt(root, 'metadata', 'name') ?? '',
    namespace: textAt(root, 'metadata', 'namespace') || (namespace ?? inferred.namespace),
    root,
    at: (field(root, 'metadata', 'name') ?? root).at,
  }));
  return {
    objects: withoutReplaced(objects, problems),
    clusterDomain: inferred.clusterDomain,
    lines,
  };
}

export function findObject(
  { objects }: Manifests,
  kind: string,
  namespace: string,
  name: string,
): KubernetesObject | undefined {
  return objects.find((each) => each.kind === kind && each.namespace === namespace && each.name === name);
}

export const isWorkload = ({ kind }: KubernetesObject): boolean =>
  kind === 'StatefulSet' || kind === 'Deployment';

/** The words in the values below a node, by which it may refer to other objects. */
export function wordsOf(node: YamlNode | undefined): ReadonlySet<string> {
  return new Set(scalarsBelow(node).flatMap(({ text }) => text.split(/[^\w-]+/)));
}
