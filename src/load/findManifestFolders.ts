/** Finds the folders of a repository whose Kubernetes manifests have Sentinels. */
import { dirname, resolve } from 'node:path';
import type { DeploymentDraft } from '../domain/deployment/deploymentDraft.ts';
import { hasSentinelResource } from '../input/kubernetes/customResources.ts';
import { findManifests, isKustomization, isManifestText } from '../input/kubernetes/manifestFiles.ts';
import { readManifests } from '../input/kubernetes/readManifests.ts';
import { InputError, readOrError } from '../util/parsing/diagnostic.ts';
import { hasErrors } from '../util/parsing/problems.ts';
import { describeNodes, type FoundDeployment } from './foundDeployment.ts';
import type { RepositoryFolder } from './repositoryFiles.ts';

/** Each folder costs up to four emulated starts. */
const FOLDERS_MAX = 12;

const STARTS_SENTINEL = /(?:redis|valkey|-)-sentinel|sentinel\S*\.conf|sentinel monitor|26379/;
const WORKLOAD = /^kind: *["']?(?:StatefulSet|Deployment)/m;

const manifestsOf = ({ yamlFiles }: RepositoryFolder) => yamlFiles.filter(({ text }) => isManifestText(text));

function definesSentinels(folder: RepositoryFolder): boolean {
  return manifestsOf(folder).some(
    ({ path, text }) =>
      hasSentinelResource({ file: path, text }) ||
      (WORKLOAD.test(text) && STARTS_SENTINEL.test(text) && /image: .*(?:redis|valkey|sentinel)/i.test(text)),
  );
}

function isWhole(draft: DeploymentDraft | null): draft is DeploymentDraft {
  return (
    draft !== null &&
    draft.redis.length > 0 &&
    draft.sentinels.length > 0 &&
    !hasErrors(draft.problems) &&
    !draft.unknownNames?.size
  );
}

const lacksObjects = (draft: DeploymentDraft | null) =>
  draft?.problems.some(({ code }) => code === 'missing-object') ?? false;

/**
 * A folder that is not whole is completed by its subfolders, else by those of its parent, else by all others.
 * Null for an application that only names the Sentinels that it connects to.
 */
function deploymentIn(folder: RepositoryFolder, all: readonly RepositoryFolder[]): FoundDeployment | null {
  const { path } = folder;
  let mayRunServer = false;
  const read = (overrides: readonly string[]): DeploymentDraft | null => {
    const result = readOrError(() => readManifests(path, findManifests(path), { file: overrides }));
    const isRejected = result instanceof InputError;
    if (!isRejected || !result.diagnostics.some(({ code }) => code === 'no-server')) mayRunServer = true;
    return isRejected ? null : result;
  };
  const parts = all
    .filter(
      (other) =>
        !definesSentinels(other) &&
        manifestsOf(other).some(({ text }) => /redis|valkey|sentinel/i.test(text)),
    )
    .map((other) => other.path);
  const around = (parent: string) =>
    parts.filter((other) => [resolve(other), dirname(resolve(other))].includes(parent));
  const isBuilt = folder.names.some(isKustomization);
  let best = { overrides: [] as readonly string[], draft: read([]) };
  let tried = 0;
  const countOf = (draft: DeploymentDraft | null) =>
    (draft?.redis.length ?? 0) + (draft?.sentinels.length ?? 0);
  for (const overrides of isBuilt ? [] : [around(resolve(path)), around(dirname(resolve(path))), parts]) {
    if (isWhole(best.draft) || overrides.length <= tried) continue;
    tried = overrides.length;
    const draft = read(overrides);
    if (
      isWhole(draft) ||
      countOf(draft) > countOf(best.draft) ||
      (lacksObjects(best.draft) && !lacksObjects(draft))
    )
      best = { overrides, draft };
  }
  if (!mayRunServer) return null;
  const { overrides, draft } = best;
  return {
    path,
    overrides,
    summary: isBuilt
      ? 'a kustomization'
      : `Kubernetes manifests${isWhole(draft) ? ` with ${describeNodes(draft)}` : ''}`,
    parts: [path, ...overrides].map((each) => resolve(each)),
    isPartial: false,
  };
}

export function findManifestFolders(folders: readonly RepositoryFolder[]): readonly FoundDeployment[] {
  return folders
    .filter(definesSentinels)
    .slice(0, FOLDERS_MAX)
    .flatMap((folder) => deploymentIn(folder, folders) ?? []);
}
