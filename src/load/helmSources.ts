/** Reads Helm values, and the releases of Flux and Argo CD, as deployments. */

import { basename, dirname, resolve } from 'node:path';
import type { DeploymentDraft } from '../domain/deployment/deploymentDraft.ts';
import type { LoadOptions } from '../domain/deployment/loadOptions.ts';
import { readHelmValues } from '../input/helm/helmValues.ts';
import { assertReadable, findReleases } from '../input/helm/releases.ts';
import { mergeValuesFiles } from '../input/helm/valuesFiles.ts';
import { isKustomization, type ManifestFile } from '../input/kubernetes/manifestFiles.ts';
import { definesRedis } from '../input/kubernetes/relatedManifests.ts';
import { readAllowKey } from '../lint/readAllowed.ts';
import { addNote, addWarning, CHOICE_RULE, type Problems } from '../util/parsing/problems.ts';
import { child, type YamlNode } from '../util/parsing/yamlTree.ts';
import { formatList } from '../util/text/format.ts';
import { shellQuote } from '../util/text/shellCommand.ts';
import type { SourcedDeployment } from './deploymentSource.ts';
import { hasPatches, overlaysOf } from './overlays.ts';
import { readProjectThresholds } from './projectThresholds.ts';
import type { ReadFiles } from './unreadInstructions.ts';

export function helmSource(
  name: string,
  draft: DeploymentDraft,
  values: YamlNode | undefined,
  files: Pick<ReadFiles, 'withSection' | 'others'>,
): SourcedDeployment {
  const section = child(values, 'x-sentinelsim');
  return {
    name,
    draft: {
      ...draft,
      allowed: readAllowKey(child(section, 'allow')),
      require: readProjectThresholds(section),
    },
    containers: true,
    readFiles: { ...files, section, keys: ['allow', 'require'] },
  };
}

export function readHelm(
  file: string,
  { file: more = [] }: LoadOptions,
  notes: Problems = [],
): SourcedDeployment {
  const root = mergeValuesFiles([file, ...more], notes);
  const name = basename(resolve(dirname(file)));
  const draft = readHelmValues(root, file);
  const withSection = [file, ...more];
  return helmSource(name, { ...draft, problems: [...notes, ...draft.problems] }, root, {
    withSection,
    others: [],
  });
}

/** Null if the files have no release of Flux or Argo CD, or also a StatefulSet or patches, which must not be dropped. */
export function readRelease(files: readonly ManifestFile[]): SourcedDeployment | null {
  const hasMore = ({ file, text }: ManifestFile) =>
    isKustomization(file)
      ? hasPatches(text)
      : text
          .split(/^---/m)
          .some((part) => /^kind: *StatefulSet/m.test(part) && definesRedis({ file, text: part }));
  const [release, ...others] = files.some(hasMore) ? [] : findReleases(files);
  if (release === undefined) return null;
  assertReadable(release);
  const { kind, name, at } = release.object;
  const draft = readHelmValues(release.values, at.file, {
    name: release.chart,
    isBitnami: true,
    version: release.version,
  });
  const unread =
    others.length === 0 ? '' : `, and not ${formatList(others.map(({ object }) => object.name))}`;
  addNote(draft.problems, at, `using the values of the ${kind} ${name}${unread}`, { rule: CHOICE_RULE });
  for (const overlay of overlaysOf(at.file, name)) {
    const command = `kubectl kustomize ${shellQuote(overlay)} | sentinelsim check -`;
    addWarning(draft.problems, at, `the patches of an overlay were not checked; run ${command}`, {
      rule: CHOICE_RULE,
      notChecked: 'overlay',
    });
  }
  return helmSource(name, draft, release.values, { withSection: [], others: files.map(({ file }) => file) });
}
