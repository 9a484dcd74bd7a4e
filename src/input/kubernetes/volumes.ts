/** The volumes of a pod, and where its containers mount them. */
import { posix } from 'node:path';
import type { Volume, VolumeMount } from '../../domain/deployment/platforms/containerSetup.ts';
import { addError } from '../../util/parsing/problems.ts';
import { typoSuggestion } from '../../util/parsing/typoSuggestion.ts';
import type { YamlNode, YamlScalar } from '../../util/parsing/yamlTree.ts';
import { type DataKind, type ReadContext, referencedData } from './configData.ts';
import { expandVariables, podField } from './environment.ts';
import { expectedFiles } from './expectedKeys.ts';
import { countAt, field, isTrueAt, listAt, type ManifestField, textAt } from './fields.ts';
import type { PlannedPod } from './pods.ts';
import { resourceField } from './resources.ts';

export interface PodVolume {
  /** Its entry of `volumes` or `volumeClaimTemplates`. */
  readonly source: YamlNode;
  readonly volume: Volume;
  /** The manifest's value behind each file. */
  readonly sources: ReadonlyMap<string, YamlScalar>;
}

interface ProjectedFile {
  readonly path: string;
  readonly value: YamlScalar;
  readonly mode: number;
}

const DEFAULT_MODE = 0o644;

function dataFiles(
  kind: DataKind,
  source: ManifestField,
  mode: number,
  context: ReadContext,
): readonly ProjectedFile[] {
  if (source === undefined) return [];
  const items = listAt(source, 'items');
  const keyOf = (item: YamlNode) => textAt(item, 'key') ?? '';
  const nameKey = field(source, 'secretName') === undefined ? 'name' : 'secretName';
  const data = referencedData(kind, source, items.map(keyOf), context, nameKey);
  if (items.length === 0) return [...data].map(([path, value]) => ({ path, value, mode }));
  return items.flatMap((item) => {
    const value = data.get(keyOf(item));
    const path = textAt(item, 'path') ?? keyOf(item);
    return value === undefined ? [] : { path, value, mode: countAt(item, 'mode', mode, context.problems) };
  });
}

/** The files of a volume, or of one source of a projected volume. */
function filesOf(
  source: YamlNode,
  inherited: number,
  pod: PlannedPod,
  context: ReadContext,
): readonly ProjectedFile[] {
  const modeOf = (key: string) => countAt(field(source, key), 'defaultMode', inherited, context.problems);
  return [
    ...dataFiles('ConfigMap', field(source, 'configMap'), modeOf('configMap'), context),
    ...dataFiles('Secret', field(source, 'secret'), modeOf('secret'), context),
    ...listAt(source, 'downwardAPI', 'items').flatMap((item) => {
      const resource = field(item, 'resourceFieldRef');
      const path = field(resource, 'resource') ?? field(item, 'fieldRef', 'fieldPath');
      if (path?.kind !== 'scalar') return [];
      const text =
        resource === undefined
          ? podField(path.text, pod)
          : resourceField(resource, undefined, pod, context.problems);
      return {
        path: textAt(item, 'path') ?? '',
        value: { ...path, text },
        mode: countAt(item, 'mode', modeOf('downwardAPI'), context.problems),
      };
    }),
    ...listAt(source, 'projected', 'sources').flatMap((each) =>
      filesOf(each, modeOf('projected'), pod, context),
    ),
  ];
}

function kindOf(source: YamlNode): Volume['kind'] {
  const has = (key: string) => source.kind === 'mapping' && source.entries.has(key);
  if (['configMap', 'secret', 'projected', 'downwardAPI'].some(has)) return 'config';
  // A volume without a source is an emptyDir.
  return has('emptyDir') || has('ephemeral') || (source.kind === 'mapping' && source.entries.size === 1)
    ? 'emptyDir'
    : 'persistent';
}

/** Returns the volume of a name. Volumes are read on demand, so that only those of simulated containers matter. */
export function findVolume(name: string, pod: PlannedPod, context: ReadContext): PodVolume | undefined {
  const claim = listAt(pod.workload.root, 'spec', 'volumeClaimTemplates').find(
    (each) => textAt(each, 'metadata', 'name') === name,
  );
  const source = claim ?? listAt(pod.spec, 'volumes').find((each) => textAt(each, 'name') === name);
  if (source === undefined) return undefined;
  const kind = source === claim ? 'persistent' : kindOf(source);
  const read = (expectedKeys: () => readonly string[], problems = context.problems) =>
    kind === 'config' ? filesOf(source, DEFAULT_MODE, pod, { ...context, problems, expectedKeys }) : [];
  const files = read(() => {
    // The other sources of a projected volume supply some of the files.
    const supplied = read(() => [], []).map(({ path }) => path);
    return expectedFiles(name, pod, context.manifests).filter((path) => !supplied.includes(path));
  });
  const stored = files.map(({ path, value, mode }) => [
    posix.normalize(path),
    { text: value.text, executable: (mode & 0o111) !== 0 },
  ]);
  return {
    source,
    volume: {
      name: `${pod.name}/${name}`,
      kind,
      ...(textAt(source, 'emptyDir', 'medium') === 'Memory' && { isInMemory: true }),
      files: Object.fromEntries(stored),
      at: source.at,
    },
    sources: new Map(files.map(({ path, value }) => [path, value])),
  };
}

export function readMounts(
  container: YamlNode,
  pod: PlannedPod,
  variables: ReadonlyMap<string, string>,
  context: ReadContext,
): readonly (PodVolume & { readonly mount: VolumeMount })[] {
  return listAt(container, 'volumeMounts').flatMap((entry) => {
    const name = textAt(entry, 'name') ?? '';
    const found = findVolume(name, pod, context);
    if (found === undefined) {
      const names = listAt(pod.spec, 'volumes').flatMap((each) => textAt(each, 'name') ?? []);
      addError(
        context.problems,
        entry.at,
        `Kubernetes creates no pod of ${pod.workload.name}, because it has no volume ${name}`,
        {
          shown: name,
          expected: 'the name of an entry of volumes or volumeClaimTemplates',
          hint: typoSuggestion(name, names),
        },
      );
      return [];
    }
    const subPath =
      textAt(entry, 'subPath') ?? expandVariables(textAt(entry, 'subPathExpr') ?? '', variables);
    const mount = {
      volume: found.volume.name,
      target: posix.resolve('/', textAt(entry, 'mountPath') ?? ''),
      subPath: posix.resolve('/', subPath).slice(1),
      readOnly: found.volume.kind === 'config' || isTrueAt(entry, 'readOnly'),
      at: entry.at,
    };
    return { ...found, mount };
  });
}
