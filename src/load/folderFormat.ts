/** Decides which kind of files a folder stands for, if it has several. */
import type { LoadOptions } from '../domain/deployment/loadOptions.ts';
import {
  declaresContainers,
  hasComposeFile,
  listRedisComposeFiles,
} from '../input/compose/parser/findFiles.ts';
import { readCompose } from '../input/compose/readCompose.ts';
import { valuesFileOf } from '../input/helm/valuesFiles.ts';
import { findManifests } from '../input/kubernetes/manifestFiles.ts';
import { definesRedis } from '../input/kubernetes/relatedManifests.ts';
import { unlessInputError } from '../util/parsing/diagnostic.ts';
import { listFolder } from '../util/parsing/readFiles.ts';

/** Whether it has config files of Sentinels, or Helm values. */
export function hasPlainFiles(folder: string): boolean {
  return (
    listFolder(folder).some((name) => /sentinel.*\.conf$/i.test(name)) ||
    valuesFileOf(folder, [], []) !== undefined
  );
}

/** A file with `services` that runs no Redis does not hide the deployment beside it. */
export function isComposeFolder(folder: string, options: LoadOptions): boolean {
  if (!hasComposeFile(folder)) return false;
  if (listRedisComposeFiles(folder).some(declaresContainers) || options.file?.length) return true;
  if (!hasPlainFiles(folder) && !findManifests(folder).some(definesRedis)) return true;
  const nodes = unlessInputError(() => readCompose(folder, options))?.nodes;
  return nodes !== undefined && nodes.origins.size + nodes.failed.length > 0;
}

export function hasDeploymentFiles(folder: string): boolean {
  return hasComposeFile(folder) || hasPlainFiles(folder) || findManifests(folder).some(definesRedis);
}
